package dev.skew.history.threshold;

import dev.skew.judge.score.Tally;
import dev.skew.observe.alert.Rule;
import java.util.List;
import java.util.Map;

/**
 * A rule to be used beside another: a comparison with the recent level, or the other without its
 * guards.
 *
 * @param whole its result for the incidents that it is for, which the other rule does not catch
 * @param caveats what it misses or costs
 */
public record AdditionalRule(Rule.Alerting rule, Tally whole, List<String> caveats) {

  /** The annotations of the original rule would describe another condition. */
  static AdditionalRule named(
      String name, Rule.Alerting variant, Tally whole, List<String> caveats) {
    Rule.Alerting rule =
        new Rule.Alerting(
            name,
            variant.expression(),
            variant.forMillis(),
            variant.keepFiringForMillis(),
            variant.labels(),
            Map.of(),
            Map.of());
    return new AdditionalRule(rule, whole, caveats);
  }
}
