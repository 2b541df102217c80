package dev.skew.rehearse.simulation;

/**
 * Polls a run's cluster on its own schedule, between events, as a scraper or sampling agent does.
 * It must not affect the run.
 */
public interface Onlooker {

  /** The time of the next poll, after the last one; {@link Long#MAX_VALUE} for never. */
  long nextNanos();

  /** Polls the cluster, after all events due by this time. */
  void look(long atNanos);

  /** Estimated heap of what it has recorded, from counts. */
  default long estimatedBytes() {
    return 0;
  }
}
