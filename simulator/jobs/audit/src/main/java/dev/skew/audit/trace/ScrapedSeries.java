package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.chart.DefaultRules;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.MetricFamily;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.TargetPrograms;
import dev.skew.monitoring.source.DefaultBuckets;
import dev.skew.monitoring.source.SourceCode;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Concludes from the scrape configuration which series a server has. */
public final class ScrapedSeries implements SeriesLookup {
  private static final Fact EXPORTS =
      Origin.ASSUMED.says(
          "the scraped programs export the metrics and labels that the rules select");
  private static final Fact IS_OF_APPLICATION =
      Origin.ASSUMED.says(
          "one of the scraped applications exports each metric for which neither the rule nor the name tells the job");
  private static final Fact IS_RECORDED_HERE =
      Origin.ASSUMED.says("only the rules in these files write metrics that have two colons");
  private static final Fact DISCOVERS =
      Origin.ASSUMED.says("service discovery finds the targets that these files do not list");
  private static final Fact HAS_SERVICE =
      Origin.ASSUMED.says(
          "a monitor finds the Service or the pods that a chart or an operator creates, under their usual name");

  private final PrometheusServer server;
  private final Wiring wiring;
  private final Scrapes scrapes;
  private final RulePlaces places;
  private final MissingTargets missing;
  private final ExportedMetrics exported;
  private final StateMetrics stateMetrics;
  private final OwnMetrics own;
  private final StockExporters stock;
  private final UnscrapedPrograms unscraped;
  private final ProbeLabels probes;
  private final List<PartialLabels> ofUnknownSource;
  private final boolean relabelsMetrics;

  // None of the maps is iterated.
  private final Map<SeriesRequest, Sources> sources = new HashMap<>();
  private final Map<Question, Presence> found = new HashMap<>();

  /** The name of the metric is empty if it does not matter. */
  private record Question(SeriesRequest request, String metric) {}

  public ScrapedSeries(PrometheusServer server, Wiring wiring, SourceCode code) {
    this.server = server;
    this.stock = new StockExporters(server, wiring);
    this.ofUnknownSource = List.of(SeriesLookup.anySeriesOf(server));
    this.wiring = wiring;
    this.places = new RulePlaces(wiring, server);
    this.scrapes = new Scrapes(server, new TargetPrograms(wiring.hosts()));
    this.missing = new MissingTargets(server, wiring, scrapes);
    this.unscraped = new UnscrapedPrograms(server, wiring, scrapes);
    this.probes = new ProbeLabels(scrapes, missing);
    this.own = new OwnMetrics(wiring, code, new ServedDefinitions(scrapes, wiring));
    this.exported = new ExportedMetrics(server, wiring, scrapes);
    this.stateMetrics = new StateMetrics(server, wiring);
    this.relabelsMetrics =
        server.jobs().stream().anyMatch(job -> !job.metricRelabeling().steps().isEmpty());
  }

  @Override
  public List<PartialLabels> labelsOf(VectorSelector selector) {
    boolean isComputed = selector.metric().contains(":") || selector.metric().startsWith("ALERTS");
    return isComputed
        ? ofUnknownSource
        : Optional.of(sourcesOf(selector))
            .filter(Sources::areFound)
            .map(Sources::labels)
            .orElse(ofUnknownSource);
  }

  @Override
  public Optional<DefaultBuckets> bucketsOf(VectorSelector selector) {
    return DefaultBuckets.of(selector.metric())
        .filter(buckets -> missing.doubts().isEmpty() && own.keeps(buckets, sourcesOf(selector)));
  }

  private Sources sourcesOf(VectorSelector selector) {
    Sources best = sourcesOf(SeriesRequest.of(selector, scrapes));
    boolean mayBeOwn =
        best.fit() == SeriesRequest.Fit.UNLIKELY
            && best.request().exporter().filter(KnownExporter::isExclusive).isEmpty();
    return mayBeOwn && own.borrowsName(selector.metric())
        ? sourcesOf(best.request().ofApplication())
        : best;
  }

  private Sources sourcesOf(SeriesRequest request) {
    return sources.computeIfAbsent(request, key -> Sources.find(key, scrapes, places));
  }

  @Override
  public Presence find(VectorSelector selector) {
    Sources best = sourcesOf(selector);
    Optional<Presence> ofUnscraped = unscraped.check(selector.metric(), best);
    if (ofUnscraped.isPresent()) {
      return ofUnscraped.get();
    }
    boolean doesNameMatter = relabelsMetrics || best.request().exporter().isPresent();
    Presence presence =
        found.computeIfAbsent(
            new Question(best.request(), doesNameMatter ? selector.metric() : ""),
            key -> best.areFound() ? from(best, selector.metric()) : missing.explain(best));
    return presence.answer() == Answer.YES
        ? withoutExternalLabel(selector, best)
            .or(() -> withoutDroppedLabel(selector, best))
            .or(() -> probes.check(selector, best))
            .or(() -> stateMetrics.check(selector.metric(), best.scrapes()))
            .or(() -> stock.checkAllowlist(selector))
            .or(() -> unknownToExporter(selector, best))
            .or(() -> own.check(selector.metric(), best))
            .orElse(presence)
        : presence;
  }

  private Optional<Presence> unknownToExporter(VectorSelector selector, Sources best) {
    String metric = selector.metric();
    return metric.contains(":")
        ? Optional.empty()
        : exported.check(selector, best).filter(any -> !own.borrowsName(metric));
  }

  /** A chart can record the metric, and some programs put a colon after their own name. */
  @Override
  public Presence findUnrecorded(VectorSelector selector, Presence fromRules) {
    String metric = selector.metric();
    Optional<Fact> ofChart = DefaultRules.recording(metric, wiring.repository());
    if (ofChart.isPresent() && server.container().isEmpty()) {
      return Presence.of(Conclusion.yes(ofChart.get(), EXPORTS));
    }
    boolean isExported =
        fromRules.gap().isEmpty()
            && metric.indexOf(':') == metric.lastIndexOf(':')
            && sourcesOf(selector).scrapes().stream()
                .anyMatch(each -> each.program().isNamedAfter(MetricFamily.of(metric)));
    if (isExported) {
      return find(selector);
    }
    return fromRules.gap().isEmpty() && isNeverRecorded(metric)
        ? Presence.missing(
            new Presence.Gap(
                Presence.Cause.NOT_RECORDED,
                Level.ERROR,
                "no rule of this server records " + metric,
                "correct the name, or add the recording rule"),
            List.of(IS_RECORDED_HERE))
        : fromRules;
  }

  /**
   * Whether a name has the form level:metric:operations, and all rules of the server are known to
   * lack it.
   */
  private boolean isNeverRecorded(String metric) {

    return metric.indexOf(':') < metric.lastIndexOf(':')
        && hasAllRuleFiles(server, wiring)
        && missing.doubts().isEmpty()
        && scrapes.all().stream().noneMatch(each -> each.program().isRelay())
        && wiring.units().stream().noneMatch(unit -> mayRecord(unit, metric));
  }

  static boolean hasAllRuleFiles(PrometheusServer server, Wiring wiring) {
    return server.rules() instanceof RulePatterns patterns
        && patterns.entries().stream().noneMatch(RulePatterns.Entry::isUnexplained)
        && wiring.firstUnread(Subject.RULES).isEmpty();
  }

  static boolean hasUnreadRules(RuleUnit unit) {
    return !unit.problems().isEmpty() || !unit.rules().skipped().isEmpty();
  }

  private static boolean mayRecord(RuleUnit unit, String metric) {
    return hasUnreadRules(unit)
        || unit.allRules().stream()
            .anyMatch(rule -> rule.name().equals(metric) || Placeholders.areIn(rule.name()));
  }

  private Presence from(Sources best, String metric) {
    List<Scrape> keeping =
        best.scrapes().stream().filter(each -> each.stepThatDrops(metric).isEmpty()).toList();
    if (keeping.isEmpty()) {
      return withoutMetric(best, metric);
    }
    Optional<Presence> misspelled =
        best.request().exporter().flatMap(any -> stock.checkSpelling(metric));
    if (misspelled.isPresent()) {
      return misspelled.get();
    }

    // What discovery may find elsewhere does not make up for a target of the repository.
    List<Scrape> stated = keeping.stream().filter(each -> !each.isDiscovered()).toList();
    List<Scrape> needed = stated.isEmpty() ? keeping : stated;
    Scrape first =
        Collections.max(needed, Comparator.comparing(each -> each.job().isActive().answer()));
    Conclusion isScraped =
        first.job().isActive().and(Conclusion.YES.because(evidence(first, best)));
    if (!isScraped.isPossible() && best.fit() == SeriesRequest.Fit.APPLICATION) {
      isScraped = Conclusion.unknown(Doubt.SUSPECTED_DEFECT).because(isScraped.evidence());
    }
    return Presence.of(isScraped).relyingOn(relianceOn(needed, best));
  }

  /** A rule that names no job is not harmed by a monitor that never gave it a target. */
  private static Reliance relianceOn(List<Scrape> needed, Sources best) {
    if (best.fit() != SeriesRequest.Fit.MEANT) {
      return Reliance.any(needed.stream().map(Scrape::reliance).toList());
    }
    List<Scrape> running =
        needed.stream()
            .filter(each -> !each.isPresumed() && each.job().isActive().isPossible())
            .toList();
    if (best.request().onJob().isEmpty() && running.size() < needed.size()) {
      return Reliance.any(needed.stream().map(Scrape::reliance).toList());
    }
    return Reliance.each(needed.stream().map(Scrape::reliance).toList());
  }

  private static List<Fact> evidence(Scrape scrape, Sources best) {
    if (best.fit() == SeriesRequest.Fit.APPLICATION) {
      return List.of(IS_OF_APPLICATION);
    }
    List<Fact> facts = new ArrayList<>();
    facts.add(scrape.target().origin().says("the job " + scrape.job().name() + " scrapes it"));
    if (!best.request().isOfScrape()) {
      facts.add(EXPORTS);
    }
    if (scrape.isDiscovered()) {
      facts.add(DISCOVERS);
    }
    if (scrape.isPresumed()) {
      facts.add(HAS_SERVICE);
    }
    return facts;
  }

  private Presence withoutMetric(Sources best, String metric) {
    List<Fact> evidence = new ArrayList<>();
    for (Scrape each : best.scrapes()) {
      evidence.add(
          each.stepThatDrops(metric)
              .orElseThrow()
              .says("drops it from the job " + each.job().name()));
    }
    return dropped(best, metric, "metric", evidence);
  }

  /** Returns empty unless each job removes a label that the selector needs. */
  private Optional<Presence> withoutDroppedLabel(VectorSelector selector, Sources best) {
    if (!relabelsMetrics) {
      return Optional.empty();
    }
    List<ScrapeConfig> jobs = best.scrapes().stream().map(Scrape::job).toList();
    for (LabelMatcher matcher : selector.matchers()) {
      List<Fact> steps =
          jobs.stream()
              .flatMap(
                  job ->
                      job.stepThatRemoves(matcher.name(), selector.metric()).stream()
                          .map(step -> step.says("removes it in the job " + job.name())))
              .toList();
      if (steps.size() == jobs.size() && PartialLabels.NONE.satisfy(matcher) == Answer.NO) {
        return Optional.of(dropped(best, "the label " + matcher.name(), "label", steps));
      }
    }
    return Optional.empty();
  }

  private Presence dropped(Sources best, String subject, String kind, List<Fact> steps) {
    List<Fact> evidence = new ArrayList<>(steps);
    boolean isMeant = best.fit() == SeriesRequest.Fit.MEANT;
    if (!isMeant && !missing.doubts().isEmpty()) {
      return missing.unknown(best.request());
    }
    if (server.hasUnknownJobs()
        || (best.request().onJob().isEmpty() && best.request().exporter().isEmpty())) {
      evidence.add(MissingTargets.NO_OTHER_JOB);
    }
    evidence.addAll(server.otherSources());
    Level level = isMeant && server.otherSources().isEmpty() ? Level.ERROR : Level.NOTE;
    return Presence.missing(
        new Presence.Gap(
            Presence.Cause.DROPPED_METRIC,
            level,
            "metric relabeling drops " + subject,
            "change the step so that it keeps this " + kind),
        evidence);
  }

  /**
   * Prometheus adds its external labels only to what leaves it, so its rules cannot select them.
   */
  private Optional<Presence> withoutExternalLabel(VectorSelector selector, Sources best) {
    Map<String, String> external = server.alerting().externalLabels().known();
    Level level = best.request().exporter().isPresent() ? Level.WARNING : Level.NOTE;
    return selector.matchers().stream()
        .filter(
            each ->
                external.containsKey(each.name())
                    && !each.matches("")
                    && each.matches(external.get(each.name())))
        .filter(
            each ->
                server.otherSources().isEmpty()
                    && best.labels().stream()
                        .allMatch(labels -> labels.closed().lacks(each.name())))
        .findFirst()
        .map(
            each ->
                Presence.missing(
                    new Presence.Gap(
                        Presence.Cause.NOT_SCRAPED,
                        level,
                        each + " is an external label, which rules do not see",
                        "remove the matcher, or give the targets this label"),
                    List.of(
                        server
                            .origin()
                            .says("gives the selected targets no label " + each.name()))));
  }
}
