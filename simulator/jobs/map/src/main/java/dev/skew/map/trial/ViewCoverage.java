package dev.skew.map.trial;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.RuleView;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which alerts of a view the series of a run can exercise. Most runs of a tuning have the same
 * series as an earlier one, so it keeps the latest answers. Thread-safe.
 */
final class ViewCoverage {

  private static final int MAX_KEPT = 16;

  /** Of a metric that the view does not read, only the name matters, as a suggestion. */
  private record Key(
      List<Labels> read, Set<String> otherNames, Map<String, Long> scrapeMillisByJob) {}

  private final RuleView view;
  private final List<Rule.Alerting> alerts;
  private final Predicate<String> isRead;
  private final SelectorCoverage graph;
  private final IdentityHashMap<Rule, List<Rule>> recordings =
      new IdentityHashMap<>(); // never iterated

  /** The least recently used comes first. */
  private final Map<Key, IdentityHashMap<Rule, RuleCoverage>> kept =
      new LinkedHashMap<>(MAX_KEPT, 0.75f, true);

  ViewCoverage(RuleView view) {
    this.view = view;
    this.alerts = AlertingConfig.of(view.groups()).alerts();
    this.isRead = SelectorCoverage.metricsReadBy(view.groups());
    this.graph = new SelectorCoverage(view.groups(), List.of());
    for (Rule alert : allAlerts()) {
      recordings.computeIfAbsent(
          alert,
          any ->
              graph.dependencies(alert.expression()).stream()
                  .filter(Rule.Recording.class::isInstance)
                  .toList());
    }
  }

  RuleView view() {
    return view;
  }

  /** The alerts in its groups, including those of other views that can affect its own. */
  List<Rule.Alerting> alerts() {
    return alerts;
  }

  private List<Rule.Alerting> allAlerts() {
    return Stream.concat(alerts.stream(), view.alerts().stream()).toList();
  }

  /** Its rules without any series. Not thread-safe. */
  SelectorCoverage graph() {
    return graph;
  }

  List<Rule> recordingsReadBy(Rule alert) {
    return Objects.requireNonNull(recordings.get(alert));
  }

  /** The coverage of each of its alerts in a run with these series. */
  Function<Rule, RuleCoverage> in(List<Labels> series, Map<String, Long> scrapeMillisByJob) {
    Key key = new Key(new ArrayList<>(), new HashSet<>(), scrapeMillisByJob);
    for (Labels each : series) {
      if (isRead.test(each.metric())) {
        key.read.add(each);
      } else {
        key.otherNames.add(each.metric());
      }
    }
    IdentityHashMap<Rule, RuleCoverage> byAlert =
        find(key).orElseGet(() -> keep(key, analyze(series, scrapeMillisByJob)));
    return alert -> Objects.requireNonNull(byAlert.get(alert));
  }

  private IdentityHashMap<Rule, RuleCoverage> analyze(
      List<Labels> series, Map<String, Long> scrapeMillisByJob) {
    SelectorCoverage selectors = new SelectorCoverage(view.groups(), series, scrapeMillisByJob);
    IdentityHashMap<Rule, RuleCoverage> byAlert = new IdentityHashMap<>(); // never iterated
    allAlerts().forEach(alert -> byAlert.computeIfAbsent(alert, selectors::of));
    return byAlert;
  }

  private synchronized Optional<IdentityHashMap<Rule, RuleCoverage>> find(Key key) {
    return Optional.ofNullable(kept.get(key));
  }

  private synchronized IdentityHashMap<Rule, RuleCoverage> keep(
      Key key, IdentityHashMap<Rule, RuleCoverage> byAlert) {
    kept.put(key, byAlert);
    if (kept.size() > MAX_KEPT) {
      kept.remove(kept.keySet().iterator().next());
    }
    return byAlert;
  }
}
