package dev.skew.rehearse.tune;

/** What a run of a zone's fault cannot tell, because it depends on where the monitoring runs. */
public enum MonitoringDoubt {
  NONE,
  /** The monitoring survives in the run, but may really fail with the zone. */
  SURVIVAL,
  /** A replica of Prometheus beyond the partition sees other series, and may page too. */
  OTHER_REPLICA,
  /** It is unknown from which side of a partition the alerts come. */
  SIDE;

  /**
   * Whether the real system could have the opposite result.
   *
   * @param pages whether the fault paged in its runs
   * @param hasHeartbeat whether a failure of the monitoring would page
   */
  public boolean canReverse(boolean pages, boolean hasHeartbeat) {
    return switch (this) {
      case NONE -> false;
      case SURVIVAL -> pages != hasHeartbeat;
      case OTHER_REPLICA -> !pages;
      case SIDE -> true;
    };
  }
}
