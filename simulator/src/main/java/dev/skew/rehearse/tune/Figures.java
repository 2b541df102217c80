package dev.skew.rehearse.tune;

import dev.skew.kernel.text.YamlText;
import dev.skew.observe.pager.Undelivered;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.tune.Tuning.OfRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The figures of a tuning as people read them. */
public final class Figures {

  private Figures() {}

  /** A span as {@code 4:07}; {@code never} where it has no end. */
  public static String delay(double seconds) {
    if (Double.isNaN(seconds)) {
      return "-";
    }
    long whole = Math.round(seconds);
    return Double.isInfinite(seconds)
        ? "never"
        : String.format(Locale.ROOT, "%d:%02d", whole / 60, whole % 60);
  }

  /** As {@code 98 % [93, 100]}. */
  public static String share(Interval share) {
    return Double.isNaN(share.value())
        ? "-"
        : String.format(
            Locale.ROOT,
            "%.0f %% [%.0f, %.0f]",
            share.value() * 100,
            share.low() * 100,
            share.high() * 100);
  }

  /** As {@code 2.5 [0.3, 9]}. */
  public static String rate(Interval rate) {
    return !Double.isFinite(rate.high())
        ? "-"
        : "%s [%s, %s]".formatted(number(rate.value()), number(rate.low()), number(rate.high()));
  }

  /** How often a rule fires for nothing. */
  public static String inVain(Score score) {
    return score.isAlwaysOn() ? "always firing" : rate(score.falseAlarmsPerWeek());
  }

  /** Why alerts of a rule reached no receiver. */
  public static List<String> undelivered(OfRule rule) {
    return rule.delivery().problems().stream().map(Undelivered::message).distinct().toList();
  }

  public static String number(double value) {
    return value == 0 || value >= 10
        ? String.format(Locale.ROOT, "%,.0f", value)
        : String.format(Locale.ROOT, value < 0.1 ? "%.1g" : "%.1f", value);
  }

  /** What a version changes, as it is written into the rule. */
  public static List<String> changes(OfRule rule, Version version) {
    List<String> changes = new ArrayList<>();
    if (!version.rule().expression().equals(rule.rule().expression())) {
      changes.add("expr: " + YamlText.blockValue(PromqlEngine.format(version.rule().expression())));
    }
    if (version.rule().forMillis() != rule.rule().forMillis()) {
      changes.add("for: " + Durations.format(version.rule().forMillis()));
    }
    return changes;
  }
}
