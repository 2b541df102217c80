package dev.skew.judge.setting;

import java.util.List;
import java.util.Optional;

/**
 * What simulated runs show in favor of a setting.
 *
 * @param delays the delays, one for each fault that the rule is responsible for and the setting
 *     usually detects
 * @param hasMargin whether benign events show that the setting keeps its {@link Margin}
 */
public record SimulatedSupport(List<Delay> delays, boolean hasMargin) implements Support {

  /** A smaller gain in time to detect does not justify a larger change. */
  public static final double MIN_GAIN_SECONDS = 45;

  private static final double MIN_GAIN_RATIO = 0.2;

  /** The mean time for which a fault goes undetected, before and after the change. */
  public record Delay(double beforeSeconds, double afterSeconds) {
    private boolean isClearlyShorter() {
      return beforeSeconds - afterSeconds
          >= Math.max(MIN_GAIN_SECONDS, MIN_GAIN_RATIO * beforeSeconds);
    }
  }

  @Override
  public boolean isGain(Goal goal) {
    return goal != Goal.TIGHTEN || delays.stream().anyMatch(Delay::isClearlyShorter);
  }

  /** A looser setting with little margin is still better than a noisy rule. */
  @Override
  public Optional<Obstacle> doubt(Goal goal) {
    return goal == Goal.TIGHTEN && !hasMargin ? Optional.of(Obstacle.NO_MARGIN) : Optional.empty();
  }
}
