package dev.skew.alerts.search;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.RunOptions;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Asks for fault schedules that violate a property. The constructor throws a {@link
 * BadInputException} if a number is out of range.
 *
 * @param scenario the scenario, with the user's profile; its timeline is ignored
 * @param runs how many schedules to try
 * @param seed the seed of the first run and of the search itself
 */
public record SearchRequest(
    ScenarioFile scenario,
    Set<PropertyKind> properties,
    Alerting alerting,
    int runs,
    long seed,
    OptionStyle style) {

  public static final Duration DEFAULT_GRACE = Duration.ofMinutes(2);
  public static final long DEFAULT_SEED = 1;

  private static final int MAX_RUNS = 1_000_000;

  /**
   * What must page. It is read only if a property concerns paging.
   *
   * @param name the name of the rules in messages; empty if they are the built-in ones
   * @param routing the user's configuration, which a page must pass
   * @param grace how long an SLO violation may last without a page
   */
  public record Alerting(
      List<RuleGroup> rules, Optional<String> name, Optional<Routing> routing, Duration grace) {}

  public SearchRequest {
    properties = Set.copyOf(properties);
    if (runs < 1 || runs > MAX_RUNS) {
      throw new BadInputException(
          "%s must be between 1 and %,d, got %d".formatted(style.name("runs"), MAX_RUNS, runs));
    }
    if (concernsPaging(properties)) {
      RunOptions.requireWithin(
          alerting.grace(), scenario.scenario().duration(), style.name("grace"));
    }
  }

  /** The rules to evaluate: none unless a property concerns paging. */
  List<RuleGroup> rules() {
    return concernsPaging(properties) ? alerting.rules() : List.of();
  }

  /** The scenario's name in error messages. */
  String file() {
    return scenario.file().toString();
  }

  public static boolean concernsPaging(Set<PropertyKind> properties) {
    return properties.stream().anyMatch(PropertyKind::needsPager);
  }
}
