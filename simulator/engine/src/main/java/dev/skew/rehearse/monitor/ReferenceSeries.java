package dev.skew.rehearse.monitor;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.binding.PossibleSignals;
import dev.skew.observe.lint.LintContext;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.simulation.SystemFactory;
import dev.skew.world.meter.Signal;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

  /** A tuning lints its rules several times under one profile. */
  private static final ValueCache<MonitoringProfile, List<Labels>> LATEST = new ValueCache<>(1);

  private static final Pattern OF_ANY_PROCESS = Pattern.compile("up|(scrape|process)_.*");

  private ReferenceSeries() {}

  /** All series as they are stored under a profile. */
  public static List<Labels> of(MonitoringProfile profile) {
    return LATEST.get(
        profile,
        any -> byTarget(profile, metric -> true).values().stream().flatMap(List::stream).toList());
  }

  /** Analyzes rules against the series and scrape intervals of a profile. */
  public static SelectorCoverage coverage(List<RuleGroup> groups, MonitoringProfile profile) {
    List<Labels> series =
        byTarget(profile, SelectorCoverage.metricsReadBy(groups)).values().stream()
            .flatMap(List::stream)
            .toList();
    return new SelectorCoverage(
            groups, series, scrapeMillisByJob(profile), profile.mode(), Long.MAX_VALUE)
        .suggesting(metrics(profile));
  }

  /** The names of all metrics under a profile, before relabeling. */
  public static Set<String> metrics(MonitoringProfile profile) {
    Set<String> names = new TreeSet<>();
    ScrapeJob.all()
        .forEach(
            job ->
                exposed(job, profile.metrics().versionOf(job))
                    .forEach(each -> names.add(each.metric())));
    for (String service : Stream.concat(Stream.of(""), profile.namedServices().stream()).toList()) {
      profile
          .metrics()
          .bindingsOf(service, SCENARIO.model())
          .forEach(each -> names.addAll(each.sampleNames()));
    }
    return names;
  }

  /** The names of the metrics of a job's exporters, in any version. */
  public static List<String> metricsOf(ScrapeJob job) {
    return (job.versions().isEmpty() ? Stream.of("") : job.versions().stream())
        .flatMap(version -> exposed(job, version).stream())
        .map(Labels::metric)
        .distinct()
        .toList();
  }

  /** The shortest scrape interval for each value of the {@code job} label. */
  public static Map<String, Long> scrapeMillisByJob(MonitoringProfile profile) {
    return RunCoverage.scrapeMillisByJob(targets(profile), profile);
  }

  /** The context in which to lint rules under a profile. */
  public static LintContext lintContext(List<RuleGroup> groups, MonitoringProfile profile) {
    return lintContext(groups, profile, profile.longestScrapeInterval().toMillis());
  }

  /**
   * The same with another scrape interval. The default profile implies nothing about a user's
   * labels, and an assumed binding nothing about a metric.
   */
  public static LintContext lintContext(
      List<RuleGroup> groups, MonitoringProfile profile, long scrapeMillis) {
    List<Binding> declared = new ArrayList<>();
    Set<String> assumed = new TreeSet<>();
    for (MetricSettings.Entry entry : profile.metrics().entries()) {
      if (entry.isAssumed()) {
        entry.bindings().forEach(each -> assumed.addAll(each.sampleNames()));
      } else {
        declared.addAll(entry.bindings());
      }
    }
    List<Labels> series = profile.equals(MonitoringProfile.DEFAULT) ? List.of() : of(profile);
    return new LintContext(
        scrapeMillis,
        groups,
        series.stream().filter(each -> !assumed.contains(each.metric())).toList(),
        declared);
  }

  /**
   * The stored series of each target.
   *
   * @param filter selects metrics by name, unless the profile may rename them
   */
  public static Map<ScrapedTarget, List<Labels>> byTarget(
      MonitoringProfile profile, Predicate<String> filter) {
    Scraper scraper = new Scraper(new TimeSeriesStore(1), profile.scrapeSettings(), 0);
    Map<ScrapedTarget, List<Labels>> stored = new LinkedHashMap<>();
    for (DiscoveredTarget target : targets(profile)) {
      DiscoveredTarget.Resolved resolved = target.resolveIfValid(profile).orElse(null);
      if (resolved == null) {
        continue;
      }
      Predicate<String> isKept =
          target.settings(profile).metricRelabeling().isEmpty() ? filter : metric -> true;
      List<Labels> series = new ArrayList<>();
      List<Labels> scraped = new ArrayList<>();
      for (Labels each : exposed(target, profile, isKept)) {
        if (each.metric().equals("up") || each.metric().startsWith("scrape_")) {
          series.add(resolved.labels().with(Labels.NAME, each.metric())); // never relabeled
        } else {
          boolean isOld = profile.mode() == Mode.V2 && each.has("le");
          scraped.add(isOld ? each.with("le", each.get("le").replaceFirst("\\.0$", "")) : each);
        }
      }
      ScrapeTarget scrape =
          new ScrapeTarget(
              resolved.labels(),
              sink -> {},
              () -> ScrapeResponses.IMMEDIATE,
              Optional.of(resolved.config()));
      series.addAll(scraper.storedAs(scrape, scraped));
      stored.put(new ScrapedTarget(target, resolved.labels()), series);
    }
    return stored;
  }

  /**
   * Whether a target is an example of the planned application, and not of the reference cluster.
   */
  public static boolean isOfApplication(DiscoveredTarget target) {
    return ScrapeJob.ofServices().contains(target.job())
        ? !SERVICES.contains(target.service())
        : target.job().equals(ScrapeJob.BLACKBOX);
  }

  /** The targets of the reference cluster, and those of one node for each system that it lacks. */
  private static List<DiscoveredTarget> targets(MonitoringProfile profile) {
    List<DiscoveredTarget> targets = new ArrayList<>(DiscoveredTarget.of(SCENARIO));
    for (SystemSchema system : SystemSchema.all()) {
      String role = system.name();
      for (ScrapeJob job : ScrapeJob.ofRole(role)) {
        if (!EXPOSED.containsKey(job.label())) {
          targets.add(new DiscoveredTarget(job, role + "-0", role, "local", job.port()));
        }
      }
    }
    addExamples(targets, profile);
    return targets;
  }

  /** Adds an instance of each planned component and each service of the profile, and a probe. */
  private static void addExamples(List<DiscoveredTarget> targets, MonitoringProfile profile) {
    DiscoveredTarget entry =
        targets.stream().filter(ReferenceSeries::isEntry).findFirst().orElseThrow();
    for (String name :
        Stream.concat(ExampleSignals.components().stream(), profile.namedServices().stream())
            .distinct()
            .toList()) {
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
            ExampleSignals.componentOf(Signal.PROBE_SUCCESS),
            new DiscoveredTarget.Probe(ExampleSignals.URL, "")));
  }

  private static boolean isEntry(DiscoveredTarget target) {
    return target.service().equals(SERVICES.get(0)) && !target.job().equals(ScrapeJob.NODE);
  }

  /** The series of one version of a job's exporter, without target labels. */
  public static List<Labels> exposed(ScrapeJob job, String version) {
    List<Labels> series =
        new ArrayList<>(EXPOSED.getOrDefault(job.label(), List.of(Labels.of(Labels.NAME, "up"))));
    Plugins.named(SystemFactory.class, job.label())
        .ifPresent(system -> series.addAll(system.exportedSeries()));
    Plugins.of(TargetSource.class).forEach(each -> series.addAll(each.exampleSeries(job, version)));
    return series;
  }

  private static List<Labels> exposed(
      DiscoveredTarget target, MonitoringProfile profile, Predicate<String> filter) {
    Map<String, String> names = profile.metrics().displacedNames();
    String service = target.service();
    boolean isExample = isOfApplication(target) || profile.namedServices().contains(service);
    boolean isServer =
        service.equals(ExampleSignals.SERVER) || !ExampleSignals.components().contains(service);
    List<Labels> series = new ArrayList<>();
    for (Labels each : exposed(target.job(), profile.metrics().versionOf(target.job()))) {
      String name = names.getOrDefault(each.metric(), each.metric());
      if (filter.test(name) && (isServer || OF_ANY_PROCESS.matcher(name).matches())) {
        series.add(each.with(Labels.NAME, name));
      }
    }
    if (!service.isEmpty() && !target.job().equals(ScrapeJob.NODE)) {
      List<Binding> bindings = profile.metrics().bindingsOf(service, SCENARIO.model());
      List<PossibleSignals> signals = new ArrayList<>();
      if (!isOfApplication(target)) {
        signals.add(ExampleSignals.ofCaller(SERVICES.subList(1, SERVICES.size())));
      }
      if (isExample) {
        signals.add(ExampleSignals.of(service, stores(), bindings));
      }
      List<Binding> read =
          bindings.stream().filter(each -> each.sampleNames().stream().anyMatch(filter)).toList();
      signals.forEach(each -> series.addAll(BoundSeries.of(read, profile.mode(), target, each)));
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
