package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.ACTIVE_PEERS;
import static dev.skew.rehearse.incident.metrics.MetricNames.COMMANDS;
import static dev.skew.rehearse.incident.metrics.MetricNames.COUNT;
import static dev.skew.rehearse.incident.metrics.MetricNames.FSYNC;
import static dev.skew.rehearse.incident.metrics.MetricNames.MYSQL_UP;
import static dev.skew.rehearse.incident.metrics.MetricNames.REQUEST_LATENCY;
import static dev.skew.rehearse.incident.metrics.MetricNames.RETRANSMITS;
import static dev.skew.rehearse.incident.metrics.MetricNames.ROUND_TRIP;
import static dev.skew.rehearse.incident.metrics.MetricNames.SEGMENTS;
import static dev.skew.rehearse.incident.metrics.MetricNames.SERVER_ID;
import static dev.skew.rehearse.incident.metrics.MetricNames.SUM;
import static dev.skew.rehearse.incident.metrics.MetricNames.TIME;
import static dev.skew.rehearse.incident.metrics.MetricNames.UNAME;
import static dev.skew.rehearse.incident.metrics.MetricNames.WRITES;
import static dev.skew.rehearse.incident.metrics.MetricNames.WRITE_TIME;

import dev.skew.observe.telemetry.Labels;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A recorded server and the simulated node that represents it.
 *
 * @param host its node_exporter, or {@link RecordedTarget#NONE}
 */
record RecordedServer(String name, ServerRole role, RecordedTarget target, RecordedTarget host) {
  private static final double RECOVERY_FACTOR = 5;
  private static final double NOTABLE_RETRANSMISSIONS = 0.02;

  long intervalMillis() {
    return target.intervalMillis();
  }

  /** 1 at each successful scrape of the server, and 0 at the others. */
  Curve availability() {
    return target.scrapes().with(target.max(MYSQL_UP), (up, server) -> server == 0 ? 0 : up);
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

  /** The target that measures its disk: etcd times its own syncs. */
  RecordedTarget diskTarget() {
    return target.has(FSYNC + SUM) && target.has(FSYNC + COUNT) ? target : host;
  }

  /** The total time spent on disk writes. */
  Curve diskTime() {
    return diskTarget().sum(FSYNC + SUM).orElse(busiestDevice(WRITE_TIME));
  }

  Curve diskWrites() {
    return diskTarget().sum(FSYNC + COUNT).orElse(busiestDevice(WRITES));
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
  Curve retransmissions() {
    return host.mean(host.sum(RETRANSMITS), host.sum(SEGMENTS));
  }

  /** The periods in which its machine retransmitted notably. */
  List<Episode> packetLoss() {
    return retransmissions().episodes(fraction -> fraction > NOTABLE_RETRANSMISSIONS).stream()
        .filter(each -> each.samples() > 1)
        .toList();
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

  boolean losesPackets(Episode when) {
    return packetLoss().stream().anyMatch(each -> each.overlaps(when, 0));
  }

  /** The IDs by which other etcd members label it. */
  List<String> memberIds() {
    return Stream.concat(
            target.values(SERVER_ID, "server_id").stream(),
            target.values(ACTIVE_PEERS, "Local").stream())
        .distinct()
        .toList();
  }

  /** The mean round-trip time to another etcd member, at each probe. */
  Curve roundTrip(RecordedServer peer) {
    return target.mean(ROUND_TRIP, "To", peer.memberIds().toArray(String[]::new));
  }

  /** The mean latency of the reads that a store node coordinates, or else of its writes. */
  Curve coordinatorLatency() {
    return target
        .mean(REQUEST_LATENCY, "clientrequest", "Read")
        .orElse(target.mean(REQUEST_LATENCY, "clientrequest", "Write"));
  }

  /** The number of statements that changed data on a MySQL server. */
  Curve writeStatements() {
    return target.sum(COMMANDS, "command", "insert", "update", "replace", "delete");
  }
}
