package dev.skew.history.edit;

import dev.skew.judge.rule.RuleLimit;
import dev.skew.judge.setting.Margin;
import dev.skew.judge.statistics.RoundNumbers;
import java.math.BigDecimal;
import java.math.MathContext;

/**
 * Chooses a new threshold for a rule from its recorded values.
 *
 * <p>The calculations use <em>signed</em> values, which are negated for a rule such as {@code x <
 * 50}, so that a higher value is always worse. The results are thresholds as a rule writes them.
 *
 * @param usual the median signed value
 * @param ceiling the signed value that no threshold may reach: the most that the value can be, or
 *     the threshold of a more severe rule
 * @param isWhole whether all values are whole numbers
 */
public record ValueScale(RuleLimit limit, double usual, double ceiling, boolean isWhole) {

  /** The largest gap, as a multiple of how far the noise went beyond the written threshold. */
  private static final double MAX_GAP_BY_OVERSHOOT = 2;

  /** The smallest gap, which applies if even the usual value is beyond the written threshold. */
  private static final double MIN_GAP_BY_OVERSHOOT = 0.25;

  // The range of the gap in which a threshold may be moved to make it round.
  private static final double LEAST_OF_GAP = 0.75;
  private static final double MOST_OF_GAP = 1.99;

  /**
   * The growth if the written threshold and the usual value are both 0, so that no ratio exists.
   * The size of an edit is the natural logarithm of its growth, so this edit has the size 1.
   */
  private static final double GROWTH_FROM_ZERO = Math.E;

  // A threshold is far from the written one beyond this growth, or this share of the range left.
  private static final double FAR_GROWTH = 5;
  private static final double FAR_SHARE_OF_RANGE = 0.6;

  /** The written threshold as a signed value. */
  public double signedThreshold() {
    return limit.sign() * limit.value();
  }

  /** The distance from the signed peak of the noise at which a threshold is just clear of it. */
  double gapAbove(double noise) {
    double overshoot = noise - signedThreshold();
    double wanted =
        Math.max(Margin.USUAL.gapAbove(noise - usual), MIN_GAP_BY_OVERSHOOT * overshoot);
    return Math.min(wanted, MAX_GAP_BY_OVERSHOOT * overshoot);
  }

  /** A round threshold about a gap above one signed value, and no higher than another. */
  public double roundAbove(double floor, double gap, double atMost) {
    double whole = Math.rint(floor + gap);
    if (isWhole && gap < 2 && whole > floor && whole <= atMost) {
      return limit.sign() * whole + 0.0; // The sum turns -0 into 0.
    }
    double unit = limit.unit();
    double near = limit.sign() * (floor + LEAST_OF_GAP * gap) / unit;
    double far = limit.sign() * Math.min(floor + MOST_OF_GAP * gap, atMost) / unit;
    BigDecimal units = roundest(Math.min(near, far), Math.max(near, far));
    return units.multiply(BigDecimal.valueOf(unit)).round(new MathContext(12)).doubleValue();
  }

  /** People prefer 25.5 to 25.6, although it has as many digits. */
  private static BigDecimal roundest(double low, double high) {
    BigDecimal plain = BigDecimal.valueOf(RoundNumbers.within(low, high)).stripTrailingZeros();
    BigDecimal doubled =
        BigDecimal.valueOf(RoundNumbers.within(2 * low, 2 * high)).stripTrailingZeros();
    return doubled.scale() < plain.scale() ? doubled.divide(BigDecimal.valueOf(2)) : plain;
  }

  /** Whether another threshold gives up most of the values for which the rule fires. */
  boolean isFar(double threshold) {
    double written = signedThreshold();
    return growthTo(threshold) > FAR_GROWTH
        || limit.sign() * threshold - written > FAR_SHARE_OF_RANGE * (ceiling - written);
  }

  /** How many times further from the usual value another threshold is than the written one. */
  double growthTo(double threshold) {
    double written = signedThreshold();
    double headroom =
        written > usual ? written - usual : Math.max(Math.abs(written), usual - written);
    return headroom > 0 ? 1 + (limit.sign() * threshold - written) / headroom : GROWTH_FROM_ZERO;
  }
}
