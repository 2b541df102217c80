package dev.skew.world.service;

/**
 * The faults injected into a service.
 *
 * @param slowness the factor by which its work takes longer; 1 for none
 * @param failShare the fraction of requests that fail after their work is done
 * @param failsAs their status: {@link Status#ERROR} or {@link Status#INVALID}
 * @param extraPerSecond the rate of external requests, across all instances
 * @param failCode the HTTP status that replaces {@code failsAs}; 0 for none
 */
public record Trouble(
    double slowness, double failShare, Status failsAs, double extraPerSecond, int failCode) {

  public static final Trouble NONE = new Trouble(1, 0, Status.ERROR, 0);

  public Trouble(double slowness, double failShare, Status failsAs, double extraPerSecond) {
    this(slowness, failShare, failsAs, extraPerSecond, 0);
  }

  public Trouble {
    if (!(slowness > 0) || !(failShare >= 0 && failShare <= 1) || !(extraPerSecond >= 0)) {
      throw new IllegalArgumentException(
          ("slowness must be positive, the share be in [0, 1] and the rate not be negative, got"
                  + " %s, %s and %s")
              .formatted(slowness, failShare, extraPerSecond));
    }
  }
}
