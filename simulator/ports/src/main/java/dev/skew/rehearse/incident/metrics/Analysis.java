package dev.skew.rehearse.incident.metrics;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.rehearse.incident.metrics.RecordedApplication.Period;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.scenario.Scenario;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster and faults inferred from recorded metrics, without a simulation. */
public final class Analysis {
  /** Time for the simulated cluster to elect a leader before the first sample. */
  private static final long WARM_UP_MILLIS = 15_000;

  private static final Duration MAX_PERIOD = Duration.ofDays(2);
  private static final long LATEST_PLAUSIBLE_MILLIS =
      Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();

  /** A timeline entry that is not a fault, but puts the cluster in the recorded state. */
  public record Setup(Instant at, String command, String reason) {}

  private final RecordedMetrics metrics;
  private final ServerInventory inventory;
  private final ClusterDescription cluster;
  private final DetectorResults evidence;
  private final Optional<RecordedApplication> application;
  private final Period period;

  private Analysis(
      RecordedMetrics metrics,
      ServerInventory inventory,
      Optional<RecordedApplication> application) {
    this.metrics = metrics;
    this.inventory = inventory;
    this.application = application;
    this.period = period(metrics.source(), inventory, application);
    this.evidence = detect(inventory);
    this.cluster = new ClusterDescription(inventory, application, evidence);
    inventory.detect(Detector.Stage.UNEXPLAINED, evidence);
    new DetectionCoverage(inventory, evidence).note();
    application.ifPresent(this::add);
    metrics.caveat().ifPresent(evidence::note);
    metrics.notes().forEach(evidence::note);
  }

  /**
   * Analyzes metrics.
   *
   * @throws MetricsException unless they cover at most 48 hours of one cluster per system
   */
  public static Analysis of(RecordedMetrics metrics) {
    return of(metrics, null);
  }

  /**
   * Analyzes metrics with the call graph and the services of the user's scenario, if there is one.
   */
  public static Analysis of(RecordedMetrics metrics, @Nullable Scenario own) {
    ServerInventory servers = ServerInventory.of(metrics, /* wantsHosts= */ false);
    boolean hasServers = !servers.servers().isEmpty();
    // Servers count their own requests under the names that services use.
    Set<String> targets =
        servers.servers().stream()
            .map(each -> RecordedTarget.key(each.target().labels()))
            .collect(Collectors.toSet());
    RecordedMetrics others =
        metrics.keeping(labels -> !hasServers || !targets.contains(RecordedTarget.key(labels)));
    Optional<RecordedApplication> application;
    try {
      application =
          MetricNames.APPLICATIONS.flatMap(
              reader -> reader.read(others, hasServers, Optional.ofNullable(own)));
    } catch (MetricsException e) {
      if (!hasServers) {
        throw e;
      }
      return new Analysis(
          metrics.plusNotes(List.of("Services were not analyzed. " + e.getMessage() + ".")),
          servers,
          Optional.empty());
    }
    ServerInventory inventory =
        hasServers || application.isPresent() ? servers : ServerInventory.of(metrics, true);
    if (inventory.servers().isEmpty() && application.isEmpty()) {
      throw metrics.notes().isEmpty()
          ? ServerInventory.noServers(metrics.source())
          : new MetricsException(
              "no series has a service, a signal and two samples:\n"
                  + String.join("\n", metrics.notes()));
    }
    return new Analysis(metrics, inventory, application);
  }

  private static Period period(
      String source, ServerInventory inventory, Optional<RecordedApplication> application) {
    List<Period> parts =
        new ArrayList<>(application.map(RecordedApplication::period).stream().toList());
    if (!inventory.servers().isEmpty()) {
      parts.add(
          new Period(inventory.firstMillis(), inventory.lastMillis(), inventory.intervalMillis()));
    }
    long first = parts.stream().mapToLong(Period::firstMillis).min().orElseThrow();
    long last = parts.stream().mapToLong(Period::lastMillis).max().orElseThrow();
    if (first < 0 || last > LATEST_PLAUSIBLE_MILLIS) {
      throw new MetricsException(source + ": implausible timestamps; expected seconds since 1970");
    }
    requirePeriod(source, first, last);
    return new Period(
        first, last, parts.stream().mapToLong(Period::intervalMillis).max().orElseThrow());
  }

  private void add(RecordedApplication services) {
    for (DetectedFault server : evidence.all()) {
      if (services.faults().stream().anyMatch(each -> each.when().overlaps(server.when(), 0))) {
        evidence.note(
            "The services changed during the %s, which can be the cause. The scenario does not connect them to those servers."
                .formatted(server.toFinding().summary()));
      }
    }
    services.faults().forEach(evidence::add);
    services.notes().forEach(evidence::note);
  }

  /** Throws a {@link MetricsException} if a period is too long to analyze. */
  public static void requirePeriod(String source, long fromMillis, long toMillis) {
    if (toMillis - fromMillis > MAX_PERIOD.toMillis()) {
      throw new MetricsException(
          "%s: the period from %s to %s exceeds %d hours; narrow it with --from and --to"
              .formatted(
                  source, Units.time(fromMillis), Units.time(toMillis), MAX_PERIOD.toHours()));
    }
  }

  /** The order matters: each step ignores the symptoms of earlier findings. */
  static DetectorResults detect(ServerInventory inventory) {
    DetectorResults evidence = new DetectorResults();
    inventory.servers().forEach(each -> new Outages(inventory, each, evidence).detect());
    new ClockFaults(inventory, evidence).detect();
    inventory.detect(Detector.Stage.PARTITIONS, evidence);
    DiskFaults.detect(inventory, evidence);
    inventory.detect(Detector.Stage.SYMPTOMS, evidence);
    return evidence;
  }

  public RecordedMetrics metrics() {
    return metrics;
  }

  public ClusterDescription cluster() {
    return cluster;
  }

  /** The findings, in the order of their starts. */
  public List<Finding> findings() {
    return evidence.findings().stream()
        .map(
            each ->
                each.start().isBefore(start()) ? each.with(start(), each.end(), each.size()) : each)
        .toList();
  }

  /** The limitations of the data, and symptoms that were not reported as faults. */
  public List<String> notes() {
    return evidence.notes();
  }

  /** The services, by how likely the incident began in them. */
  public Ranking ranking() {
    return application.map(RecordedApplication::ranking).orElse(Ranking.NONE);
  }

  /** What the users of each service saw, in the order of the ranking. */
  public List<RecordedSymptom> symptoms() {
    return application.map(RecordedApplication::symptoms).orElse(List.of());
  }

  /** What the description of the services and their faults rests on. */
  public List<String> assumptions() {
    return application.map(RecordedApplication::assumptions).orElse(List.of());
  }

  /** The metrics that {@link #observe} reads. */
  public List<String> observedMetrics() {
    return Stream.concat(
            MetricNames.ALL.stream(),
            application.stream().flatMap(each -> each.observedMetrics().stream()))
        .toList();
  }

  /** The value of {@code metrics} in the monitoring profile of a run that is to be observed. */
  public YamlBlock bindings() {
    return application.map(RecordedApplication::bindings).orElseGet(YamlBlock::new);
  }

  /** The latest start for a scenario, shortly before the first sample. */
  public Instant start() {
    return Instant.ofEpochSecond(Math.max(0, period.firstMillis() - WARM_UP_MILLIS) / 1000);
  }

  /** Shortly after the last sample. */
  public Instant end() {
    return Instant.ofEpochSecond(period.lastMillis() / 1000 + 1);
  }

  /** The scrape interval of the servers, or else of the services. */
  public Duration scrapeInterval() {
    return Duration.ofMillis(
        inventory.servers().isEmpty()
            ? application.orElseThrow().scrapeMillis()
            : inventory.intervalMillis());
  }

  /** The precision of the findings' times. The rows of a CSV file can be many scrapes apart. */
  public Duration resolution() {
    return Duration.ofMillis(period.intervalMillis());
  }

  public List<Setup> setup() {
    return inventory.roles().stream()
        .flatMap(role -> role.spec().setup.apply(inventory.cluster(role), start()).stream())
        .filter(each -> each.at().isBefore(end()))
        .toList();
  }

  /** The recorded quantities that a simulation can be compared with. */
  public List<Signal> signals() {
    return Stream.concat(
            Signal.of(inventory, role -> 1).stream(),
            application.stream().flatMap(each -> each.signals().stream()))
        .toList();
  }

  /**
   * Observes a simulation of this cluster at the times of the recorded scrapes.
   *
   * @param isRelabeled whether the run used the cluster's monitoring profile or the default one
   */
  public Observation observe(SeriesSource simulated, boolean isRelabeled) {
    ServerInventory present = inventory.inSimulation(simulated, isRelabeled);
    List<Signal> signals = new ArrayList<>(Signal.of(present, cluster::loadFactor));
    DetectorResults observed = detect(present);
    if (application.isPresent()) {
      RecordedApplication.Simulated services = application.get().observe(simulated);
      signals.addAll(services.signals());
      services.faults().forEach(observed::add);
    }
    return new Observation(signals, observed.findings());
  }

  /** The signals of a simulation, and the findings that the detectors make in them. */
  public record Observation(List<Signal> signals, List<Finding> findings) {}
}
