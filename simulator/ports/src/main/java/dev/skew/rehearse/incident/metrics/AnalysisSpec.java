package dev.skew.rehearse.incident.metrics;

import dev.skew.kernel.text.YamlBlock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Declares how the analysis reads the metrics of one system. Only the constructor is required:
 * crashes, pauses, clock steps and disk faults are found for every system.
 */
public final class AnalysisSpec {
  final String product;
  final String prefix;
  final List<String> metrics;
  final List<String> clusterLabels = new ArrayList<>();
  final List<String> counters = new ArrayList<>(List.of(MetricNames.CPU));
  final Map<String, Function<RecordedCluster, YamlBlock>> sections = new LinkedHashMap<>();
  final List<Map.Entry<Detector.Stage, Detector>> detectors = new ArrayList<>();

  /** The metric prefix of each companion, by scrape job. */
  final Map<String, String> companions = new LinkedHashMap<>();

  // An empty name matches no series.
  String upMetric = "";
  String uptimeMetric = "";
  String syncMetric = "";
  String syncLabel = "";
  String versionMetric = "";
  String versionLabel = "";
  boolean standsInForHosts;
  Predicate<String> isSimulatedVersion = version -> false;
  Predicate<RecordedTarget> startsAsReplica = target -> false;
  Function<RecordedTarget, Set<String>> knownMembers = target -> Set.of();
  BiFunction<RecordedServer, RecordedServer, List<Curve>> lostContact = (from, to) -> List.of();
  BiFunction<RecordedServer, RecordedServer, Curve> roundTrip = (from, to) -> Curve.EMPTY;
  @Nullable Function<RecordedServer, Curve> startTime;
  Function<RecordedCluster, Map<String, Integer>> uses = cluster -> Map.of();
  Consumer<Signal.Builder> signals = builder -> {};
  Function<RecordedCluster, RequestRates> load = cluster -> new RequestRates("");
  BiFunction<RecordedCluster, Instant, List<Analysis.Setup>> setup = (cluster, start) -> List.of();

  /**
   * Starts a declaration.
   *
   * @param product the name of the real software, for messages
   * @param prefix a target is a server of this system if one of its metrics starts with this
   * @param metrics all that the declaration reads, the most characteristic first
   */
  public AnalysisSpec(String product, String prefix, List<String> metrics) {
    this.product = product;
    this.prefix = prefix;
    this.metrics = List.copyOf(metrics);
  }

  /** Adds a label that distinguishes clusters, as {@code job} and {@code namespace} do. */
  public AnalysisSpec clusterLabel(String label) {
    clusterLabels.add(label);
    return this;
  }

  /** The IDs of the members that a server knows. Disjoint sets mean several clusters. */
  public AnalysisSpec knownMembers(Function<RecordedTarget, Set<String>> ids) {
    knownMembers = ids;
    return this;
  }

  /** Numbers these servers last, because the first node of a scenario starts as the primary. */
  public AnalysisSpec startsAsReplica(Predicate<RecordedTarget> test) {
    startsAsReplica = test;
    return this;
  }

  /** The label that has the version of a server. */
  public AnalysisSpec version(String metric, String label) {
    versionMetric = metric;
    versionLabel = label;
    return this;
  }

  /** The recorded versions that a node of a scenario can have. */
  public AnalysisSpec simulatedVersions(Pattern versions) {
    isSimulatedVersion = versions.asMatchPredicate();
    return this;
  }

  /** Adds counters that a restart resets. */
  public AnalysisSpec counters(String... names) {
    counters.addAll(List.of(names));
    return this;
  }

  /**
   * Declares an exporter in its own process, whose {@code up} and process metrics describe itself.
   */
  public AnalysisSpec separateExporter(String serverUp, String serverUptime) {
    upMetric = serverUp;
    uptimeMetric = serverUptime;
    counters.remove(MetricNames.CPU);
    return this;
  }

  /**
   * The time in epoch seconds that a server recorded when it started, so that any change is a
   * restart.
   */
  public AnalysisSpec startTime(Function<RecordedServer, Curve> seconds) {
    startTime = seconds;
    return this;
  }

  /**
   * Adds another scraped program on each server's machine, whose series {@link
   * RecordedServer#companion} returns.
   *
   * @param job its scrape job in a simulation
   * @param metricPrefix a target is this program if one of its metrics starts with this
   */
  public AnalysisSpec companion(String job, String metricPrefix) {
    companions.put(job, metricPrefix);
    return this;
  }

  /**
   * The number of nodes of each other role that the servers need. They are added if the metrics
   * have none.
   */
  public AnalysisSpec uses(Function<RecordedCluster, Map<String, Integer>> nodes) {
    uses = nodes;
    return this;
  }

  /** The histogram in which a server times its disk syncs, and what findings call them. */
  public AnalysisSpec diskSyncs(String histogram, String label) {
    syncMetric = histogram;
    syncLabel = label;
    return this;
  }

  /** Curves of the first server that are positive when it loses contact with the second. */
  public AnalysisSpec lostContact(BiFunction<RecordedServer, RecordedServer, List<Curve>> curves) {
    lostContact = curves;
    return this;
  }

  /** The round-trip time between two servers in seconds, which sets the latency of the links. */
  public AnalysisSpec roundTrip(BiFunction<RecordedServer, RecordedServer, Curve> seconds) {
    roundTrip = seconds;
    return this;
  }

  /** The quantities of a server on which a simulation is compared with the recording. */
  public AnalysisSpec signals(Consumer<Signal.Builder> declaration) {
    signals = declaration;
    return this;
  }

  /** The request rates in normal operation. The default is an assumed rate of writes. */
  public AnalysisSpec load(Function<RecordedCluster, RequestRates> rates) {
    load = rates;
    return this;
  }

  /**
   * Adds the value of a top-level scenario key; an empty block omits the key. Blocks with the same
   * key are merged. Of two values for one setting, a measurement of the analysis, such as a round
   * trip, is used, or else that of the first system.
   */
  public AnalysisSpec section(String key, Function<RecordedCluster, YamlBlock> value) {
    sections.put(key, value);
    return this;
  }

  /** The commands that put a scenario with the given start in the recorded state. */
  public AnalysisSpec setup(BiFunction<RecordedCluster, Instant, List<Analysis.Setup>> commands) {
    setup = commands;
    return this;
  }

  /** Lets idle nodes of this system represent the machines of a dump that has no servers. */
  public AnalysisSpec standsInForHosts() {
    standsInForHosts = true;
    return this;
  }

  /** Adds a detector. It runs only if the metrics have servers of this system. */
  public AnalysisSpec detector(Detector.Stage stage, Detector detector) {
    detectors.add(Map.entry(stage, detector));
    return this;
  }

  /**
   * Adds a note on the servers whose data cannot show a fault. Their names replace its {@code %s}.
   */
  public AnalysisSpec blindSpot(Predicate<RecordedServer> isAffected, String note) {
    return detector(
        Detector.Stage.BLIND_SPOTS,
        (cluster, results) -> results.noteAffected(cluster.servers(), isAffected, note));
  }
}
