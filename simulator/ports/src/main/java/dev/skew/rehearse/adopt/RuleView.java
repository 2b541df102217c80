package dev.skew.rehearse.adopt;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.rehearse.monitor.ScrapedTarget;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Alerts that are evaluated together, because they see a run's series under the same names. */
public final class RuleView {
  private final Naming naming;
  private final List<Rule.Alerting> alerts;
  private final List<RuleGroup> groups;
  private final Predicate<String> isRead;

  /** The runs of a tuning have mostly the same series. Never iterated. */
  private final Map<Scraped, Labels> knownNames = new ConcurrentHashMap<>();

  private record Scraped(Labels series, ScrapedTarget target) {}

  RuleView(Naming naming, List<Rule.Alerting> alerts, List<RuleGroup> groups) {
    this.naming = naming;
    this.alerts = List.copyOf(alerts);
    this.groups = groups;
    this.isRead = SelectorCoverage.metricsReadBy(groups);
  }

  /** All alerts of these groups, as they are written. */
  public static RuleView of(List<RuleGroup> groups) {
    return new RuleView(Naming.NONE, AlertingConfig.of(groups).alerts(), groups);
  }

  public List<Rule.Alerting> alerts() {
    return alerts;
  }

  /** The alerts, with the rules that can affect them. */
  public List<RuleGroup> groups() {
    return groups;
  }

  /** Equal for views that give the series of a run the same names. */
  public String names() {
    return naming.toString();
  }

  /** The same names and recording rules for other versions of its alerts. */
  public RuleView with(Function<Rule.Alerting, List<Rule.Alerting>> versions) {
    return new RuleView(
        naming,
        alerts.stream().flatMap(each -> versions.apply(each).stream()).toList(),
        replacing(groups, each -> alerts.contains(each) ? versions.apply(each) : List.of()));
  }

  /** Groups in which other versions take the place of each alert. */
  public static List<RuleGroup> replacing(
      List<RuleGroup> groups, Function<Rule.Alerting, List<Rule.Alerting>> versions) {
    return groups.stream()
        .map(
            group ->
                group.with(
                    group.rules().stream()
                        .<Rule>flatMap(
                            each ->
                                each instanceof Rule.Alerting alert
                                    ? versions.apply(alert).stream()
                                    : Stream.of(each))
                        .toList()))
        .toList();
  }

  /** The series of a run that its rules may read, under its names. */
  public List<Labels> labels(List<Labels> series, ScrapedTarget.Index run) {
    return naming.steps().isEmpty()
        ? series
        : series.stream()
            .filter(each -> isRead.test(each.metric()))
            .map(each -> named(each, run))
            .toList();
  }

  /** The scraped series of a run under its names. Not thread-safe. */
  public SeriesSource source(SeriesSource scraped, ScrapedTarget.Index run) {
    if (naming.steps().isEmpty()) {
      return scraped;
    }
    Map<Labels, Labels> names = new HashMap<>(); // never iterated
    return (matchers, fromMillis, toMillis) -> {
      List<LabelMatcher> unchanged =
          matchers.stream().filter(each -> !naming.changes(each.name())).toList();
      List<Series> selected = new ArrayList<>();
      for (Series each : scraped.select(unchanged, fromMillis, toMillis)) {
        Labels named = names.computeIfAbsent(each.labels(), labels -> named(labels, run));
        if (matchers.stream().allMatch(matcher -> matcher.matches(named))) {
          selected.add(new Renamed(named, each));
        }
      }
      selected.sort(Comparator.comparing(Series::labels));
      return selected;
    };
  }

  private Labels named(Labels series, ScrapedTarget.Index run) {
    return run.targetOf(series)
        .map(
            target ->
                knownNames.computeIfAbsent(
                    new Scraped(series, target), key -> naming.apply(series, target)))
        .orElse(series);
  }

  private record Renamed(Labels labels, Series series) implements Series {
    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
      series.read(fromMillis, toMillis, into);
    }
  }
}
