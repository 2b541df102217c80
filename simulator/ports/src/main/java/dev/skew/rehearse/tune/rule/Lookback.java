package dev.skew.rehearse.tune.rule;

import dev.skew.kernel.text.Listing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An alert that looks back further than the healthy data of a scenario. On a partly filled range,
 * an error ratio crosses its threshold sooner than in production.
 *
 * @param millis its longest chain of ranges and offsets, through recording rules
 */
public record Lookback(String rule, long millis) {

  /** A run fills such a range soon enough. */
  private static final long SHORT_MILLIS = 5 * 60_000;

  private static final int MAX_NAMED = 3;

  /** The selected alerts for which a scenario lacks data, longest first. */
  public static List<Lookback> unfilled(
      List<RuleGroup> groups, Predicate<Rule.Alerting> isSelected, Scenario scenario) {
    long filled = Math.max(SHORT_MILLIS, healthyMillis(scenario));
    RuleInputs.Resolver resolver = new RuleInputs.Resolver(groups);
    return AlertingConfig.of(groups).alerts().stream()
        .filter(isSelected)
        .map(rule -> new Lookback(rule.name(), resolver.of(rule).windowMillis()))
        .filter(each -> each.millis > filled)
        .distinct()
        .sorted(Comparator.comparingLong(Lookback::millis).reversed())
        .toList();
  }

  /** The history, and the run up to its first fault or its end. */
  private static long healthyMillis(Scenario scenario) {
    return scenario.history().toMillis()
        + scenario.timeline().stream()
            .filter(entry -> !entry.benign())
            .mapToLong(entry -> entry.window().from().toMillis())
            .min()
            .orElse(scenario.duration().toMillis());
  }

  /** The history that fills a lookback, as far as that is possible. */
  public static Duration historyFor(long millis) {
    return Duration.ofMillis(Math.min(millis, Scenario.MAX_HISTORY.toMillis()));
  }

  /** Names the first rules of a non-empty list, with their lookbacks. */
  public static String describe(List<Lookback> all) {
    return Listing.of(
        all.stream()
            .map(each -> "%s (%s)".formatted(each.rule, Durations.format(each.millis)))
            .toList(),
        MAX_NAMED);
  }

  /** A warning with the remedy, unless the scenario fills the lookbacks of the selected alerts. */
  public static Optional<String> warning(
      List<RuleGroup> groups, Predicate<Rule.Alerting> isSelected, Scenario scenario) {
    List<Lookback> unfilled = unfilled(groups, isSelected, scenario);
    if (unfilled.isEmpty()) {
      return Optional.empty();
    }

    Duration needed = historyFor(unfilled.get(0).millis);
    String text = Durations.format(needed.toMillis());
    return Optional.of(
        "%s %s back further than the %s of healthy data, and may fire at the wrong time; %s"
            .formatted(
                describe(unfilled),
                unfilled.size() == 1 ? "looks" : "look",
                Durations.format(healthyMillis(scenario)),
                needed.equals(scenario.history())
                    ? "history is limited to " + text
                    : "add \"history: %s\" to the scenario, or pass --history %s"
                        .formatted(text, text)));
  }
}
