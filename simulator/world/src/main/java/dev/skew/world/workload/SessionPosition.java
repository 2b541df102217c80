package dev.skew.world.workload;

/**
 * How much of a replication log a client session has seen, for {@link SessionContext#OF_SESSION}.
 * The system that defines the notation of positions provides this interface as a service.
 */
public interface SessionPosition {

  /** The position that also covers that of a response. A late response cannot move it back. */
  SessionPosition advancedBy(String responsePosition);

  /** The position as the next request carries it; empty before the first response. */
  String text();
}
