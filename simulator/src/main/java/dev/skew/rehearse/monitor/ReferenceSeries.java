package dev.skew.rehearse.monitor;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.LintContext;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.simulation.SystemFactory;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The series of a cluster with every simulated system, including those that appear only during a
 * failure. They are read from a resource that a test generates, so no simulation is needed. Those
 * of signals come from the bindings of the profile.
 */
public final class ReferenceSeries {

  private static final Scenario SCENARIO = readScenario();
  private static final List<String> SERVICES = SCENARIO.machinery().services().serviceNames();

  private static final Map<String, List<Labels>> EXPOSED =
      SeriesListing.read(ReferenceSeries.class, "reference-series.txt");

  private ReferenceSeries() {}

  /** All series as they are stored under a profile. */
  public static List<Labels> of(MonitoringProfile profile) {
    return of(profile, metric -> true);
  }

  /** Only the series whose metric name, before relabeling, matches the filter. */
  static List<Labels> of(MonitoringProfile profile, Predicate<String> filter) {
    return byJob(profile, filter, true).values().stream().flatMap(List::stream).toList();
  }

  /** Analyzes rules against the series and scrape intervals of a profile. */
  public static SelectorCoverage coverage(List<RuleGroup> groups, MonitoringProfile profile) {
    return coverage(groups, profile, of(profile));
  }

  static SelectorCoverage coverage(
      List<RuleGroup> groups, MonitoringProfile profile, List<Labels> series) {
    return new SelectorCoverage(
        groups, series, scrapeMillisByJob(profile), profile.mode(), Long.MAX_VALUE);
  }

  /** The shortest scrape interval for each value of the {@code job} label. */
  public static Map<String, Long> scrapeMillisByJob(MonitoringProfile profile) {
    return RunCoverage.scrapeMillisByJob(targets(profile, false), profile);
  }

  /** The context in which to lint rules under a profile. */
  public static LintContext lintContext(List<RuleGroup> groups, MonitoringProfile profile) {
    return lintContext(groups, profile, profile.longestScrapeInterval().toMillis());
  }

  /**
   * The same with another scrape interval. The default profile implies nothing about a user's
   * labels.
   */
  public static LintContext lintContext(
      List<RuleGroup> groups, MonitoringProfile profile, long scrapeMillis) {
    return new LintContext(
        scrapeMillis, groups, profile.equals(MonitoringProfile.DEFAULT) ? List.of() : of(profile));
  }

  /**
   * The stored series by default job name, without those of components that only an application
   * has, such as an ingress or a queue.
   */
  public static Map<String, List<Labels>> byJob(MonitoringProfile profile) {
    return byJob(profile, metric -> true, false);
  }

  /** The stored series by default job name, with examples of all components of an application. */
  public static Map<String, List<Labels>> byJobWithExamples(MonitoringProfile profile) {
    return byJob(profile, metric -> true, true);
  }

  private static Map<String, List<Labels>> byJob(
      MonitoringProfile profile, Predicate<String> filter, boolean hasExamples) {
    Scraper scraper = new Scraper(new TimeSeriesStore(1), profile.scrapeSettings(), 0);
    Map<String, List<Labels>> stored = new TreeMap<>();
    for (DiscoveredTarget target : targets(profile, hasExamples)) {
      List<Labels> series = stored.computeIfAbsent(target.job().label(), job -> new ArrayList<>());
      target
          .resolveIfValid(profile)
          .ifPresent(
              resolved -> {
                List<Labels> scraped = new ArrayList<>();
                for (Labels each : exposed(target, profile, hasExamples)) {
                  if (each.metric().equals("up") || each.metric().startsWith("scrape_")) {
                    series.add(
                        resolved.labels().with(Labels.NAME, each.metric())); // never relabeled
                  } else if (filter.test(each.metric())) {
                    scraped.add(
                        profile.mode() == Mode.V3
                            ? each
                            : each.with("le", each.get("le").replaceFirst("\\.0$", "")));
                  }
                }
                series.addAll(
                    scraper.storedAs(
                        new ScrapeTarget(
                            resolved.labels(),
                            sink -> {},
                            () -> ScrapeResponses.IMMEDIATE,
                            Optional.of(resolved.config())),
                        scraped));
              });
    }
    return stored;
  }

  /** The targets of the reference cluster, and those of one node for each system that it lacks. */
  private static List<DiscoveredTarget> targets(MonitoringProfile profile, boolean hasExamples) {
    List<DiscoveredTarget> targets = new ArrayList<>(DiscoveredTarget.of(SCENARIO));
    for (SystemSchema system : SystemSchema.all()) {
      String role = system.name();
      for (ScrapeJob job : ScrapeJob.ofRole(role)) {
        if (!EXPOSED.containsKey(job.label())) {
          targets.add(new DiscoveredTarget(job, role + "-0", role, "local", job.port()));
        }
      }
    }
    if (hasExamples) {
      addExamples(targets, profile);
    }
    return targets;
  }

  /** Adds an instance of each service that the profile names, and a probe. */
  private static void addExamples(List<DiscoveredTarget> targets, MonitoringProfile profile) {
    DiscoveredTarget entry =
        targets.stream().filter(ReferenceSeries::isEntry).findFirst().orElseThrow();
    for (String name : profile.namedServices()) {
      if (!SERVICES.contains(name)) {
        targets.add(
            new DiscoveredTarget(
                entry.job(),
                name + "-0",
                entry.role(),
                entry.region(),
                entry.port(),
                name,
                DiscoveredTarget.Probe.NONE));
      }
    }
    targets.add(
        new DiscoveredTarget(
            ScrapeJob.BLACKBOX,
            entry.node(),
            entry.role(),
            entry.region(),
            ScrapeJob.BLACKBOX.port(),
            entry.service(),
            new DiscoveredTarget.Probe(ExampleSignals.URL, "")));
  }

  private static boolean isEntry(DiscoveredTarget target) {
    return target.service().equals(SERVICES.get(0)) && !target.job().equals(ScrapeJob.NODE);
  }

  /** The series of the first target of each job, without target labels. */
  static Map<ScrapeJob, List<Labels>> exposed(MonitoringProfile profile) {
    Map<ScrapeJob, List<Labels>> series = new TreeMap<>();
    for (DiscoveredTarget target : targets(profile, true)) {
      series.computeIfAbsent(target.job(), job -> exposed(target, profile, true));
    }
    return series;
  }

  private static List<Labels> exposed(
      DiscoveredTarget target, MonitoringProfile profile, boolean hasExamples) {
    String job = target.job().label();
    Map<String, String> names = profile.metrics().displacedNames();
    List<Labels> series = new ArrayList<>();
    for (Labels each : EXPOSED.getOrDefault(job, List.of(Labels.of(Labels.NAME, "up")))) {
      series.add(each.with(Labels.NAME, names.getOrDefault(each.metric(), each.metric())));
    }
    Plugins.named(SystemFactory.class, job)
        .ifPresent(system -> series.addAll(system.exportedSeries()));
    Plugins.of(TargetSource.class).forEach(each -> series.addAll(each.exampleSeries(target.job())));
    if (!target.service().isEmpty() && !target.job().equals(ScrapeJob.NODE)) {
      boolean isExample =
          hasExamples && (isEntry(target) || profile.namedServices().contains(target.service()));
      List<String> peers = SERVICES.subList(1, SERVICES.size());
      series.addAll(
          BoundSeries.of(
              SCENARIO.withMonitoring(profile),
              target,
              isExample
                  ? ExampleSignals.ofAll(
                      peers,
                      stores(),
                      profile.metrics().bindingsOf(target.service(), SCENARIO.model()))
                  : ExampleSignals.ofCaller(peers)));
    }
    return series;
  }

  private static List<String> stores() {
    return SystemSchema.all().stream()
        .filter(each -> !each.runsServices() && each.target().isPresent())
        .map(SystemSchema::name)
        .toList();
  }

  /** The cluster that exports the series. */
  public static Scenario scenario() {
    return SCENARIO;
  }

  private static Scenario readScenario() {
    try {
      return ScenarioReader.read(
          "reference-cluster.yaml",
          BundledText.read(ReferenceSeries.class, "reference-cluster.yaml"));
    } catch (ScenarioException e) {
      throw new IllegalStateException(e);
    }
  }
}
