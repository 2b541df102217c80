package dev.skew.history.threshold;

import dev.skew.history.edit.ValueScale;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.setting.Margin;
import dev.skew.observe.time.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * The incidents in which a value went clearly beyond everything else, and a level between them and
 * the rest.
 *
 * @param background the highest level to stay above
 * @param weakest the lowest level of these incidents
 */
record StandOuts(List<Episode> incidents, double usual, double background, double weakest) {

  /** How many times further from the usual value than anything else a single incident must go. */
  static final double CLEAR = 3;

  /** How many times further from the usual value than anything else several incidents must go. */
  private static final double REPEATED = 1.5;

  /** The factor that is enough if the scope of an incident, or the threshold, confirms it. */
  static final double DISTINCT = 2;

  /** The least factor between the rise of normal peaks and that of a threshold or an incident. */
  private static final double NARROW = 1.25;

  /** A rise by this factor shows that a distant threshold is on another scale than the value. */
  private static final double OTHER_SCALE = 10;

  private static final double MIN_HEADROOM_ON_OTHER_SCALE = 0.05;

  /** A single incident must also use up this share of the distance to the rule's threshold. */
  private static final double MIN_HEADROOM_USED = 0.25;

  /** Several must move the value by this share of its level, or of that distance. */
  private static final double MIN_MOVEMENT = 0.1;

  /**
   * Slightly toward the background, of which a history has many more examples than of incidents.
   */
  private static final double SHARE_OF_WEAKEST = 0.4;

  /**
   * What a movement of the value is compared with, in the units of its levels.
   *
   * @param magnitude the magnitude of the rule's usual value
   * @param headroom the distance from there to the rule's threshold
   */
  record Yardstick(double usual, double magnitude, double headroom) {

    static Yardstick of(ValueScale scale) {
      return new Yardstick(
          scale.usual(),
          Math.abs(scale.usual()),
          Math.max(0, scale.signedThreshold() - scale.usual()));
    }
  }

  /**
   * Finds the most incidents that stand out in a period.
   *
   * @param allowedPeaks how many peaks outside incidents may be as high, if twice as many incidents
   *     are
   */
  static Optional<StandOuts> in(
      Prominence prominence, TimeRange period, Yardstick yardstick, int allowedPeaks) {
    List<Double> peaks = prominence.peaksIn(period);
    Optional<StandOuts> best = Optional.empty();
    int bestWorth = 0;
    for (int higher = 0; higher <= allowedPeaks && higher < peaks.size(); higher++) {
      double background = Math.max(yardstick.usual, peaks.get(higher));
      List<Episode> found = above(prominence, period, yardstick, background);
      int worth = 2 * found.size() - higher;
      if (found.size() >= 2 * higher && worth > bestWorth) {
        double weakest = found.stream().mapToDouble(prominence::levelIn).min().orElseThrow();
        best = Optional.of(new StandOuts(found, yardstick.usual, background, weakest));
        bestWorth = worth;
      }
    }
    return best;
  }

  /** An incident whose scope names the rule only has to be higher at all. */
  private static List<Episode> above(
      Prominence prominence, TimeRange period, Yardstick yardstick, double background) {
    double spread = background - yardstick.usual;
    double single = Math.max(CLEAR * spread, MIN_HEADROOM_USED * yardstick.headroom);
    double repeated =
        Math.max(
            REPEATED * spread, MIN_MOVEMENT * Math.min(yardstick.magnitude, yardstick.headroom));
    ToDoubleFunction<Episode> movement = each -> prominence.levelIn(each) - yardstick.usual;
    List<Episode> all = prominence.incidentsIn(period);
    boolean isRepeated =
        all.stream().filter(each -> movement.applyAsDouble(each) > repeated).count() > 1;
    double needed = isRepeated ? Math.min(single, repeated) : single;
    return all.stream()
        .filter(
            each ->
                movement.applyAsDouble(each)
                    > Math.min(needed, neededWithEvidence(each, prominence, yardstick, spread)))
        .toList();
  }

  /**
   * The movement that is enough in an incident whose scope selects the series, or in which the
   * value went most of the way from its normal peaks to the rule's own threshold.
   */
  private static double neededWithEvidence(
      Episode incident, Prominence prominence, Yardstick yardstick, double spread) {
    if (incident.namesAlerts()) {
      return spread;
    }
    if (Double.isInfinite(prominence.reading().cut())) {
      return Double.POSITIVE_INFINITY;
    }
    double halfway = (spread + yardstick.headroom) / 2;
    if (incident.scope().isEmpty()) {
      return Math.max(DISTINCT * spread, halfway);
    }
    double scale = Math.max(spread, yardstick.magnitude);
    double onOtherScale =
        scale == 0
            ? Double.POSITIVE_INFINITY
            : Math.max(OTHER_SCALE * scale, MIN_HEADROOM_ON_OTHER_SCALE * yardstick.headroom);
    double distinct = Math.max(DISTINCT * spread, MIN_HEADROOM_USED * yardstick.headroom);
    return Math.min(Math.min(onOtherScale, distinct), Math.max(NARROW * spread, halfway));
  }

  /**
   * How far above the background a threshold leaves room for more noise and for a smaller incident.
   */
  double gap() {
    double wanted =
        Math.max(Margin.USUAL.beyond(background - usual), SHARE_OF_WEAKEST * (weakest - usual));
    return Math.min(usual + wanted, highestThreshold()) - background;
  }

  /** The smallest gap that a somewhat higher peak does not close. */
  double leastGap() {
    double wanted =
        Math.max(NARROW * (background - usual), SHARE_OF_WEAKEST / 2 * (weakest - usual));
    return Math.min(usual + wanted, highestThreshold()) - background;
  }

  /** The level halfway to the weakest incident. */
  double highestThreshold() {
    return (background + weakest) / 2;
  }
}
