package dev.skew.observe.lint;

import dev.skew.observe.alert.SkippedRule;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether the available series can exercise a rule or query.
 *
 * @param isTestable whether its result depends on the monitored system
 * @param firesWithoutData whether missing series can make it return a result, as with {@code
 *     absent()}; such an alert is neither a detection nor a false positive
 * @param gaps the parts that match nothing; a testable rule can have gaps, as in one operand of
 *     {@code or}
 */
public record RuleCoverage(boolean isTestable, boolean firesWithoutData, List<Gap> gaps) {

  private static final int MAX_GAPS_SHOWN = 2;

  public RuleCoverage {
    gaps = List.copyOf(gaps);
  }

  /**
   * Why neither the firing nor the silence of an alert reflects the system; empty if they do.
   *
   * @param rules all rules with the name of the alert
   */
  public static Optional<String> whyUntestable(List<RuleCoverage> rules) {
    boolean hasTestable = rules.stream().anyMatch(RuleCoverage::isTestable);
    return rules.stream()
        .filter(each -> each.firesWithoutData || !hasTestable)
        .map(RuleCoverage::reason)
        .findFirst();
  }

  /** Describes the gaps; empty if there are none. */
  public String reason() {
    return reason(List.of());
  }

  /** Describes the gaps, naming any skipped rule that would have recorded a missing metric. */
  public String reason(List<SkippedRule> skipped) {
    List<String> parts = new ArrayList<>();
    gaps.stream().limit(MAX_GAPS_SHOWN).forEach(gap -> parts.add(describe(gap, skipped)));
    if (gaps.size() > MAX_GAPS_SHOWN) {
      parts.add("and " + (gaps.size() - MAX_GAPS_SHOWN) + " more");
    }
    if (firesWithoutData) {
      parts.add("any result only reflects the missing data");
    }
    return String.join("; ", parts);
  }

  private static String describe(Gap gap, List<SkippedRule> skipped) {
    String metric = gap.expression() instanceof VectorSelector selector ? selector.metric() : "";
    return skipped.stream()
        .filter(rule -> rule.name().equals(metric))
        .findFirst()
        .map(rule -> gap.selector() + " matches no series (" + rule + ")")
        .orElseGet(gap::message);
  }
}
