package dev.skew.rehearse.search;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What is to be searched.
 *
 * @param file of the scenario, as problems show it
 * @param text of the scenario; its own timeline is left out
 * @param rules that page people; none where no promise is about that
 * @param rulesName what the rules are called
 * @param grace how long users may be served badly before somebody is paged
 * @param runs how many schedules are tried
 * @param seed of the first run, and of everything that the search draws
 * @param routing the user's configuration, which a page must pass
 */
public record SearchRequest(
    String file,
    String text,
    Set<PromiseKind> promises,
    List<RuleGroup> rules,
    String rulesName,
    Duration grace,
    int runs,
    long seed,
    Optional<Routing> routing) {

  public SearchRequest {
    promises = Set.copyOf(promises);
    rules = List.copyOf(rules);
  }

  /** A request without routing. */
  public SearchRequest(
      String file,
      String text,
      Set<PromiseKind> promises,
      List<RuleGroup> rules,
      String rulesName,
      Duration grace,
      int runs,
      long seed) {
    this(file, text, promises, rules, rulesName, grace, runs, seed, Optional.empty());
  }
}
