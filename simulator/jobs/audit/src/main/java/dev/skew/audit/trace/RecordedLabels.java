package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.LabelValueText;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.ruler.RemoteRuler;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares a selector with the labels that recording rules give their series. */
final class RecordedLabels {
  private static final Fact NO_OTHER_WRITER =
      Origin.ASSUMED.says("only the rules in these files write the metrics that they record");
  private static final List<PartialLabels> ANY = List.of(PartialLabels.ANY);

  private final PrometheusServer server;
  private final RecordingRules rules;
  private final boolean hasAllRules;

  /** Assumes nothing about the scraped series, so that only the rules decide. */
  private final ExpressionLabels labels;

  private final IdentityHashMap<Rule, Origin> places = new IdentityHashMap<>(); // never iterated

  RecordedLabels(
      PrometheusServer server, List<RuleUnit> units, RecordingRules rules, boolean hasAllRules) {
    this.server = server;
    this.rules = rules;
    this.hasAllRules = hasAllRules;
    this.labels = new ExpressionLabels(selector -> ANY, rules);
    units.forEach(unit -> unit.allRules().forEach(rule -> places.put(rule, unit.originOf(rule))));
  }

  /** The matchers of a selector on the labels that only the rules of its metric decide. */
  List<LabelMatcher> decidedIn(VectorSelector selector) {
    String metric = selector.metric();
    boolean mayBeScraped =
        ScrapeConfig.isOfScrape(metric) || KnownExporter.ofMetric(metric).isPresent();
    return selector.matchers().stream()
        .filter(
            each -> !mayBeScraped && !each.name().equals(Labels.NAME) && !mayBeAdded(each.name()))
        .toList();
  }

  /** A store that a remote ruler queries gets the external labels of all that write to it. */
  private boolean mayBeAdded(String label) {
    return RemoteRuler.of(server).stream()
        .flatMap(ruler -> Stream.concat(Stream.of(server), ruler.dataSources().stream()))
        .anyMatch(each -> !each.alerting().externalLabels().lacks(label));
  }

  boolean mayWrite(Rule rule, List<LabelMatcher> matchers) {
    return matchers.isEmpty()
        || labels.ofRecord(rule).stream().anyMatch(each -> each.satisfy(matchers).isPossible());
  }

  /**
   * Explains a selector that no rule {@link #mayWrite}. Empty if no rule records its metric, or if
   * it probably means other rules, as with a metric that each service records under its own label.
   */
  Optional<Presence> explain(VectorSelector selector) {
    String metric = selector.metric();
    List<Rule> writers =
        rules.writersOf(new VectorSelector(metric, List.of(), selector.shift(), selector.span()));
    List<LabelMatcher> matchers = decidedIn(selector);
    boolean isProven = hasAllRules && !server.hasUnknownJobs() && metric.contains(":");
    if (writers.isEmpty()
        || writers.stream().anyMatch(each -> mayWrite(each, matchers))
        || (rules.writersOf(selector).isEmpty() && !(isProven && !hasOtherSources()))) {
      return Optional.empty();
    }
    List<PartialLabels> written =
        writers.stream().flatMap(each -> labels.ofRecord(each).stream()).toList();
    Origin place = Objects.requireNonNull(places.get(writers.get(0)));
    List<Fact> evidence = new ArrayList<>(List.of(place.says("records " + metric)));
    if (!isProven || hasOtherSources()) {
      evidence.add(NO_OTHER_WRITER);
    }
    return Optional.of(Presence.missing(gap(metric, matchers, written), evidence));
  }

  private boolean hasOtherSources() {
    return server.origin().equals(Origin.ASSUMED) || MissingRecords.importsSeries(server);
  }

  private Presence.Gap gap(
      String metric, List<LabelMatcher> matchers, List<PartialLabels> written) {
    Optional<LabelMatcher> unmet =
        matchers.stream()
            .filter(
                matcher -> written.stream().noneMatch(each -> each.satisfy(matcher).isPossible()))
            .findFirst();
    if (unmet.isEmpty()) {
      return gap(
          "no series of " + metric + " has " + Listing.of(matchers, 6), "correct the selector");
    }
    String label = unmet.get().name();
    List<String> values =
        written.stream()
            .flatMap(each -> each.value(label).stream())
            .filter(value -> !value.isEmpty())
            .map(LabelValueText::redacted)
            .distinct()
            .toList();
    return values.isEmpty()
        ? gap(
            "%s is recorded without the label %s".formatted(metric, label),
            "keep %s in the recording rule, or remove the matcher".formatted(label))
        : gap(
            "%s is never recorded with %s".formatted(metric, unmet.get()),
            "select one of the recorded values: " + Listing.of(values, 6));
  }

  private Presence.Gap gap(String reason, String fix) {
    return new Presence.Gap(
        Presence.Cause.NOT_RECORDED, hasOtherSources() ? Level.NOTE : Level.ERROR, reason, fix);
  }
}
