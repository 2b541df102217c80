package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.APP_INFO;
import static dev.skew.rehearse.incident.metrics.MetricNames.COUNT;
import static dev.skew.rehearse.incident.metrics.MetricNames.RETRANSMITS;
import static dev.skew.rehearse.incident.metrics.MetricNames.SEGMENTS;
import static dev.skew.rehearse.incident.metrics.MetricNames.SUM;
import static dev.skew.rehearse.incident.metrics.MetricNames.TIME;
import static dev.skew.rehearse.incident.metrics.MetricNames.UNAME;
import static dev.skew.rehearse.incident.metrics.MetricNames.WRITES;
import static dev.skew.rehearse.incident.metrics.MetricNames.WRITE_TIME;

import dev.skew.observe.telemetry.Labels;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** A recorded server and the simulated node that represents it. */
public final class RecordedServer {
  private static final double RECOVERY_FACTOR = 5;
  private static final double NOTABLE_RETRANSMISSIONS = 0.02;

  private final String name;
  private final ServerRole role;
  private final RecordedTarget target;
  private final RecordedTarget host;
  private final Map<String, RecordedTarget> companions = new LinkedHashMap<>();

  /**
   * @param beside finds the target on its machine that has a metric prefix
   */
  RecordedServer(
      String name,
      ServerRole role,
      RecordedTarget target,
      Function<String, RecordedTarget> beside) {
    this.name = name;
    this.role = role;
    this.target = target;
    this.host = role.isHost() ? target : beside.apply(ServerRole.HOST.spec().prefix);
    role.spec().companions.forEach((job, prefix) -> companions.put(job, beside.apply(prefix)));
  }

  /** The name of the simulated node. */
  public String name() {
    return name;
  }

  public RecordedTarget target() {
    return target;
  }

  /** Its node_exporter, or {@link RecordedTarget#NONE}. */
  RecordedTarget host() {
    return host;
  }

  /** A {@linkplain AnalysisSpec#companion companion}. It has no series if the data lacks it. */
  public RecordedTarget companion(String job) {
    return companions.getOrDefault(job, RecordedTarget.NONE);
  }

  /** Its host or the companion that has a metric prefix, or {@link RecordedTarget#NONE}. */
  RecordedTarget beside(String prefix) {
    return Stream.concat(Stream.of(host), companions.values().stream())
        .filter(each -> each.hasPrefix(prefix))
        .findFirst()
        .orElse(RecordedTarget.NONE);
  }

  ServerRole role() {
    return role;
  }

  public long intervalMillis() {
    return target.intervalMillis();
  }

  /** 1 at each successful scrape of the server, and 0 at the others. */
  public Curve availability() {
    return target
        .scrapes()
        .with(target.max(role.spec().upMetric), (up, server) -> server == 0 ? 0 : up);
  }

  /** The names by which users and other servers may refer to it. */
  List<String> aliases() {
    Labels labels = target.labels();
    return Stream.concat(
            Stream.of(
                RecordedTarget.host(target.instance()), labels.get("pod"), labels.get("node")),
            host.values(UNAME, "nodename").stream())
        .filter(each -> !each.isEmpty())
        .distinct()
        .toList();
  }

  /** Whether the server times its own disk syncs. */
  boolean timesSyncs() {
    return target.has(role.spec().syncMetric + SUM) && target.has(role.spec().syncMetric + COUNT);
  }

  RecordedTarget diskTarget() {
    return timesSyncs() ? target : host;
  }

  /** The total time spent on disk writes. */
  Curve diskTime() {
    return timesSyncs() ? target.sum(role.spec().syncMetric + SUM) : busiestDevice(WRITE_TIME);
  }

  public Curve diskWrites() {
    return timesSyncs() ? target.sum(role.spec().syncMetric + COUNT) : busiestDevice(WRITES);
  }

  Curve diskLatency() {
    return diskTarget().mean(diskTime(), diskWrites());
  }

  private Curve busiestDevice(String metric) {
    return host.values(WRITES, "device").stream()
        .max(
            Comparator.comparingDouble(
                device ->
                    host.sum(WRITES, "device", device).increases(host.intervalMillis()).sum()))
        .map(device -> host.sum(metric, "device", device))
        .orElseGet(() -> host.sum(metric));
  }

  /** Seconds by which its machine's clock is ahead of the clock of Prometheus. */
  Curve clockOffset() {
    Curve clock = host.max(TIME);
    return clock.compute(time -> clock.at(time, 0) - time / 1000.0);
  }

  /** The fraction of its machine's TCP segments that were retransmitted. */
  public Curve retransmissions() {
    return host.mean(host.sum(RETRANSMITS), host.sum(SEGMENTS));
  }

  /** The periods in which its machine retransmitted notably. */
  public List<Episode> packetLoss() {
    return retransmissions().lasting(fraction -> fraction > NOTABLE_RETRANSMISSIONS);
  }

  /** The write latency without a fault. A disk can be slow from the start, and recover later. */
  double baselineDiskLatency() {
    Curve latency = diskLatency();
    if (latency.isEmpty()) {
      return Double.NaN;
    }
    Curve end = latency.between(latency.time(Math.max(0, latency.size() - 3)), Episode.OPEN);
    return latency.baseline() > RECOVERY_FACTOR * end.median() ? end.median() : latency.baseline();
  }

  public boolean losesPackets(Episode when) {
    return packetLoss().stream().anyMatch(each -> each.overlaps(when, 0));
  }

  /** The median rate of a counter, or its mean rate if events are rare; 0 without samples. */
  public double usualRate(Function<RecordedTarget, Curve> counter) {
    Curve rates = counter.apply(target).rates(intervalMillis());
    if (rates.isEmpty()) {
      return 0;
    }
    return rates.median() > 0 ? rates.median() : rates.sum() / rates.size();
  }

  /** Returns an empty string if the metrics do not have it. */
  public String version() {
    return Stream.concat(
            target.values(role.spec().versionMetric, role.spec().versionLabel).stream(),
            target.values(APP_INFO, "app_version").stream())
        .findFirst()
        .orElse("");
  }
}
