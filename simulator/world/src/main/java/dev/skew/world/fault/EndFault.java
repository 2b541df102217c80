package dev.skew.world.fault;

/**
 * Ends the faults of one timeline entry or operator command, and keeps it from starting more.
 *
 * @param id the ID of that entry or command
 */
public record EndFault(String id) implements Fault {

  public EndFault {
    if (id.isEmpty()) {
      throw new IllegalArgumentException("--id must not be empty");
    }
  }
}
