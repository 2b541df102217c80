package dev.skew.rehearse.simulation;

/**
 * Looks at a run's cluster at instants of its own, between two events: an exporter is scraped, an
 * agent takes a sample. What it does must not reach back into the run.
 */
public interface Onlooker {

  /**
   * When it wants to look next, later than it has looked last; {@link Long#MAX_VALUE} for never.
   */
  long nextNanos();

  /** The instant has come, and everything due by then has happened. */
  void look(long atNanos);

  /** Estimated heap of what it has recorded, from counts. */
  default long estimatedBytes() {
    return 0;
  }
}
