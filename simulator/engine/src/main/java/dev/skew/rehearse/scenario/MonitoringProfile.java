package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * The Prometheus configuration of a run. A profile never affects the trace hash.
 *
 * @param evaluationInterval the default for rule groups and subqueries
 * @param global the settings of all jobs
 * @param jobs the per-job overrides
 * @param source the file that it was read from; empty if the scenario file determines the profile
 * @param services the overrides for the instances of a service, on top of those of their job
 * @param hasTraces whether the traces of requests are collected
 * @param externalLabels added to the alerts that lack them, before they are routed
 */
public record MonitoringProfile(
    Mode mode,
    Duration evaluationInterval,
    JobSettings global,
    Map<ScrapeJob, JobSettings> jobs,
    Optional<SourceText> source,
    Map<String, JobSettings> services,
    MetricSettings metrics,
    boolean hasTraces,
    Labels externalLabels) {

  public static final MonitoringProfile DEFAULT =
      new MonitoringProfile(
          RuleFile.Dialect.DEFAULT.mode(),
          Duration.ofMillis(RuleFile.Dialect.DEFAULT.intervalMillis()),
          JobSettings.NONE,
          Map.of(),
          Optional.empty());

  public static final List<String> BUILT_IN = List.of("kube-prometheus", "cassandra-mixin");

  /** The most services that a profile can name in one place. */
  public static final int MAX_SERVICES = 50;

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("a monitoring profile", "jobs, labels or scrape_interval");

  public MonitoringProfile {
    jobs = Collections.unmodifiableMap(new TreeMap<>(jobs));
    services = Collections.unmodifiableMap(new TreeMap<>(services));
  }

  /** Creates a profile without external labels. */
  public MonitoringProfile(
      Mode mode,
      Duration evaluationInterval,
      JobSettings global,
      Map<ScrapeJob, JobSettings> jobs,
      Optional<SourceText> source,
      Map<String, JobSettings> services,
      MetricSettings metrics,
      boolean hasTraces) {
    this(
        mode, evaluationInterval, global, jobs, source, services, metrics, hasTraces, Labels.EMPTY);
  }

  /** Creates a profile with traces. */
  public MonitoringProfile(
      Mode mode,
      Duration evaluationInterval,
      JobSettings global,
      Map<ScrapeJob, JobSettings> jobs,
      Optional<SourceText> source,
      Map<String, JobSettings> services,
      MetricSettings metrics) {
    this(mode, evaluationInterval, global, jobs, source, services, metrics, /* hasTraces= */ true);
  }

  /** Creates a profile with the default metric names, and the same settings for all services. */
  public MonitoringProfile(
      Mode mode,
      Duration evaluationInterval,
      JobSettings global,
      Map<ScrapeJob, JobSettings> jobs,
      Optional<SourceText> source) {
    this(mode, evaluationInterval, global, jobs, source, Map.of(), MetricSettings.DEFAULT);
  }

  /**
   * Reads a profile. The text may also be just the name of a built-in one.
   *
   * @throws BadFileException with every problem
   */
  public static MonitoringProfile read(String name, String text) throws BadFileException {
    Problems problems = new Problems(name);
    Node root = YamlTree.read(text, KIND, problems);
    MonitoringProfile profile =
        root == null
            ? null
            : ProfileTable.PROFILE.read(root, new Place(problems, new ArrayList<>()), null);
    problems.throwIfAny();
    return Objects.requireNonNull(profile).withSource(Optional.of(new SourceText(name, text)));
  }

  public static Optional<MonitoringProfile> builtIn(String name) {
    if (!BUILT_IN.contains(name)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          read(name, BundledText.read(MonitoringProfile.class, "/profiles/" + name + ".yml")));
    } catch (BadFileException e) {
      throw new IllegalStateException("invalid built-in profile " + name, e);
    }
  }

  MonitoringProfile withSource(Optional<SourceText> other) {
    return new MonitoringProfile(
        mode,
        evaluationInterval,
        global,
        jobs,
        other,
        services,
        metrics,
        hasTraces,
        externalLabels);
  }

  /** The same profile in another PromQL mode. */
  public MonitoringProfile withMode(Mode other) {
    return new MonitoringProfile(
        other,
        evaluationInterval,
        global,
        jobs,
        source,
        services,
        metrics,
        hasTraces,
        externalLabels);
  }

  /** The same profile with other metric names. */
  public MonitoringProfile withMetrics(MetricSettings other) {
    return new MonitoringProfile(
        mode, evaluationInterval, global, jobs, source, services, other, hasTraces, externalLabels);
  }

  /** The same profile with a separate exporter for a service, unless it has one. */
  public MonitoringProfile withExporter(String service, String upMetric) {
    Scraping scraping =
        new Scraping(
            Optional.empty(),
            Optional.of(new Scraping.SeparateExporter(upMetric)),
            Optional.empty(),
            Optional.empty(),
            Scraping.Source.INHERITED);
    Map<String, JobSettings> changed = new TreeMap<>(services);
    changed.merge(service, JobSettings.NONE.with(scraping), JobSettings::over);
    return new MonitoringProfile(
        mode,
        evaluationInterval,
        global,
        jobs,
        source,
        changed,
        metrics,
        hasTraces,
        externalLabels);
  }

  /** The same profile if Prometheus scraped every target. */
  public MonitoringProfile withAllScraped() {
    Map<ScrapeJob, JobSettings> allJobs = new TreeMap<>(jobs);
    Map<String, JobSettings> allServices = new TreeMap<>(services);
    allJobs.replaceAll((job, own) -> own.scraped());
    allServices.replaceAll((service, own) -> own.scraped());
    return new MonitoringProfile(
        mode,
        evaluationInterval,
        global,
        allJobs,
        source,
        allServices,
        metrics,
        hasTraces,
        externalLabels);
  }

  /** The default profile with the metric names of this one, which belong to the processes. */
  public MonitoringProfile onlyMetrics() {
    return new MonitoringProfile(
        DEFAULT.mode,
        DEFAULT.evaluationInterval,
        JobSettings.NONE,
        Map.of(),
        Optional.empty(),
        Map.of(),
        metrics);
  }

  /** The services that it has settings or bindings for. */
  public List<String> namedServices() {
    return Stream.concat(services.keySet().stream(), metrics.namedServices()).distinct().toList();
  }

  /** The effective settings of a job, before relabeling. */
  public JobSettings job(ScrapeJob job) {
    return jobs.getOrDefault(job, JobSettings.NONE).over(global).over(JobSettings.defaultsOf(job));
  }

  /** How rule files are read. */
  public RuleFile.Dialect dialect() {
    return new RuleFile.Dialect(mode, evaluationInterval.toMillis());
  }

  /** How queries are parsed and evaluated. */
  public PromqlOptions promqlOptions() {
    return PromqlOptions.of(mode).withSubqueryStep(evaluationInterval.toMillis());
  }

  public ScrapeSettings scrapeSettings() {
    return new ScrapeSettings(global.intervalNanos(), global.timeoutNanos(), 0, mode == Mode.V3);
  }

  /** The longest scrape interval of any job. */
  public Duration longestScrapeInterval() {
    return Duration.ofNanos(
        Stream.concat(
                ScrapeJob.all().stream().map(this::job),
                services.values().stream().filter(each -> each.interval().isPresent()))
            .mapToLong(JobSettings::intervalNanos)
            .max()
            .orElseThrow());
  }
}
