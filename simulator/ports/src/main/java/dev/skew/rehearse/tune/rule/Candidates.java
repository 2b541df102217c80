package dev.skew.rehearse.tune.rule;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/**
 * The thresholds and {@code for} durations that are tried for a rule.
 *
 * @param expressions one per threshold, from the most to the least sensitive
 * @param values the threshold of each expression; empty if the threshold is not varied
 * @param own the index of the rule's own expression
 * @param windowMillis how far the rule looks back, including its recording rules
 */
public record Candidates(
    Rule.Alerting rule,
    RuleGroup group,
    Optional<Threshold> threshold,
    List<Expr> expressions,
    List<Double> values,
    int own,
    long windowMillis) {

  private static final double[] FACTORS = {0.1, 0.2, 0.35, 0.5, 0.75, 1.5, 2, 3, 5, 10, 20, 50};

  private static final List<Long> FOR_DURATIONS_MILLIS =
      LongStream.of(0, 30, 60, 120, 180, 300, 600, 900, 1200, 1800, 3600)
          .mapToObj(seconds -> seconds * 1000)
          .toList();

  /** A threshold, as an index of {@link #expressions}, and a {@code for} duration. */
  public record Setting(int expression, long forMillis) {}

  public static Candidates of(
      Rule.Alerting rule, RuleGroup group, long windowMillis, boolean variesThreshold) {
    Expr written = rule.expression();
    Optional<Threshold> found = Threshold.in(written);
    if (!variesThreshold || found.filter(Threshold::isTunable).isEmpty()) {
      return new Candidates(rule, group, found, List.of(written), List.of(), 0, windowMillis);
    }
    Threshold threshold = found.orElseThrow();
    List<Double> values = values(threshold);
    List<Expr> expressions =
        values.stream()
            .map(
                value ->
                    value == threshold.value() ? written : threshold.replacedIn(written, value))
            .toList();
    return new Candidates(
        rule, group, found, expressions, values, values.indexOf(threshold.value()), windowMillis);
  }

  /** Counts stay whole. Ratios stay in range: above one half, their headroom is scaled. */
  private static List<Double> values(Threshold threshold) {
    double value = threshold.value();
    Expr measured = threshold.measured();
    boolean isCount = threshold.isCount();
    double scale = ExpressionTraits.fullScale(measured);
    boolean isRatio = value > 0 && value < scale && Double.isFinite(scale);
    TreeSet<Double> values = new TreeSet<>(List.of(value));
    for (double factor : FACTORS) {
      double scaled =
          isRatio && value > scale / 2
              ? scale - (scale - value) * factor
              : (value == 0 ? 1 : value) * factor;
      if (!Double.isFinite(scaled)) {
        continue;
      }
      double other = isCount ? Math.rint(scaled) : Threshold.rounded(scaled);
      boolean exceedsScale = value <= scale && other >= scale && (isRatio || !threshold.isUpper());
      if (other != 0 && (other < 0) == (value < 0) && !exceedsScale) {
        values.add(other);
      }
    }
    if (threshold.isUpper() && value > 0 && value < 10) {
      // The threshold may be in seconds for milliseconds, or a fraction for a percentage.
      if (ExpressionTraits.isInMilliseconds(measured)) {
        DoubleStream.of(1000, 2000, 5000)
            .forEach(each -> values.add(Threshold.rounded(value * each)));
      } else if (scale == 100 && value < 1) {
        values.add(Threshold.rounded(value * scale));
      }
    }
    return List.copyOf(threshold.isUpper() ? values : values.descendingSet());
  }

  public Setting current() {
    return new Setting(own, rule.forMillis());
  }

  /** All combinations, the current one first. */
  public List<Setting> settings() {
    Set<Setting> settings = new LinkedHashSet<>(List.of(current()));
    for (int i = 0; i < expressions.size(); i++) {
      for (long forMillis : forDurations()) {
        settings.add(new Setting(i, forMillis));
      }
    }
    return List.copyOf(settings);
  }

  private TreeSet<Long> forDurations() {
    TreeSet<Long> forDurations = new TreeSet<>(FOR_DURATIONS_MILLIS);
    forDurations.add(rule.forMillis());
    return forDurations;
  }

  public RuleVariant variant(Setting setting) {
    TreeSet<Long> forDurations = forDurations();
    int forSteps =
        forDurations.headSet(setting.forMillis).size()
            - forDurations.headSet(rule.forMillis()).size();
    return new RuleVariant(
        rule.withCondition(expressions.get(setting.expression), setting.forMillis),
        Math.abs(setting.expression - own) + Math.abs(forSteps));
  }

  /** Rules that fire exactly while each of the expressions is true. */
  public List<Rule.Alerting> probes() {
    return expressions.stream()
        .map(
            each ->
                new Rule.Alerting(rule.name(), each, 0, 0, rule.labels(), Map.of(), rule.source()))
        .toList();
  }

  /**
   * A rule with its original or a changed threshold and {@code for}.
   *
   * @param steps its distance from the original, in candidate steps of both settings
   */
  public record RuleVariant(Rule.Alerting rule, int steps) {}
}
