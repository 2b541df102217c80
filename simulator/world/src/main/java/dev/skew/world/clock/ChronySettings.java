package dev.skew.world.clock;

import java.time.Duration;
import java.util.Optional;

/**
 * The directives of {@code chrony.conf} that decide how chronyd corrects a clock.
 *
 * @param maxSlewRatePpm the fastest correction of an offset
 * @param maxUpdateSkewPpm frequency estimates with a larger error bound are not applied
 * @param rtcSync whether chronyd marks the kernel clock as synchronized, on Linux
 */
public record ChronySettings(
    MakeStep makeStep,
    double maxSlewRatePpm,
    Optional<MaxChange> maxChange,
    double maxUpdateSkewPpm,
    boolean rtcSync) {

  /** The configuration of Debian 12 (chrony 4.3). */
  public static final ChronySettings DEFAULT =
      new ChronySettings(
          new MakeStep(Duration.ofSeconds(1), 3), 83_333.333, Optional.empty(), 100, true);

  /**
   * When to step the clock instead of slewing it.
   *
   * @param limit the number of clock updates after startup that may step; negative for all
   */
  public record MakeStep(Duration threshold, int limit) {}

  /**
   * The largest offset that a clock update accepts.
   *
   * @param start the number of updates after startup that are not checked
   * @param ignore the number of larger offsets to ignore before exiting; negative to never exit
   */
  public record MaxChange(Duration offset, int start, int ignore) {}
}
