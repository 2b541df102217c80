package dev.skew.alerts.search;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The parameters of a search.
 *
 * @param file the scenario's name in error messages
 * @param text the scenario, whose timeline is ignored
 * @param rules empty unless a property concerns paging
 * @param rulesName their display name
 * @param grace how long an SLO violation may last without a page
 * @param runs how many schedules to try
 * @param seed the seed of the first run and of the search itself
 * @param routing the user's configuration, which a page must pass
 */
public record SearchSpec(
    String file,
    String text,
    Set<PropertyKind> properties,
    List<RuleGroup> rules,
    String rulesName,
    Duration grace,
    int runs,
    long seed,
    Optional<Routing> routing) {

  public SearchSpec {
    properties = Set.copyOf(properties);
    rules = List.copyOf(rules);
  }
}
