package dev.skew.rehearse.shell;

/**
 * A system with names and addresses that belong to no machine, and that tools cannot connect to.
 */
public interface VirtualHosts {

  boolean hasHost(String nameOrAddress);
}
