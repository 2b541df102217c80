package dev.skew.rehearse.monitor;

import java.util.Map;

/** Client programs that a fault has started, which an operator can find and stop as deployments. */
public interface AddedClients {

  /** The virtual time at which each running one started, by name. */
  Map<String, Long> addedClients();

  /** The command that stops one of them. */
  String stopCommand(String name);
}
