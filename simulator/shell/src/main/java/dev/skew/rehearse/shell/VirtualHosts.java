package dev.skew.rehearse.shell;

import java.util.Optional;

/** A system with names and addresses that belong to no machine. */
public interface VirtualHosts {

  boolean hasHost(String nameOrAddress);

  /**
   * What is behind one of them.
   *
   * @param namespace the one that is searched for a short name; empty for the default
   */
  Optional<Peer> peer(String nameOrAddress, String namespace);
}
