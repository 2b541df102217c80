package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.ACTIVE_PEERS;
import static dev.skew.rehearse.incident.metrics.MetricNames.DOWN_ENDPOINTS;
import static dev.skew.rehearse.incident.metrics.MetricNames.FREE_SPACE;
import static dev.skew.rehearse.incident.metrics.MetricNames.ROUND_TRIP;
import static dev.skew.rehearse.incident.metrics.MetricNames.SUM;
import static dev.skew.rehearse.incident.metrics.MetricNames.TIME;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Notes which faults the data cannot show, so that an empty result is not taken as proof. */
final class DetectionCoverage {

  private static final double FULL_BYTES = 1 << 20;

  private DetectionCoverage() {}

  static void note(ServerInventory inventory, DetectorResults evidence) {
    BlindSpots spots = new BlindSpots(inventory, evidence);
    spots.check(
        each -> each.diskWrites().isEmpty(),
        "No disk latency for %s: slow disks cannot be found. Include node_exporter's disk metrics.");
    spots.check(
        each -> !each.host().has(TIME),
        "No node_time_seconds for %s: clock steps may go unnoticed.");
    spots.check(
        each -> each.role() == ServerRole.ETCD && each.target().series(ROUND_TRIP + SUM).isEmpty(),
        "No peer round-trip times for %s: link delay cannot be found.");
    spots.check(
        each -> each.role() == ServerRole.STORE && !each.target().has(DOWN_ENDPOINTS),
        "No " + DOWN_ENDPOINTS + " for %s: partitions cannot be found.");
    spots.check(
        each -> each.role() == ServerRole.MYSQL,
        "MySQL exports no link latency: delay on %s cannot be found.");
    spots.check(
        each ->
            each.target().scrapes().time(0) > inventory.firstMillis() + 3 * each.intervalMillis(),
        "The data starts later for %s; the scenario has all nodes from the start.");
    List<DetectedFault> outages =
        evidence.on(inventory.servers(), Finding.Kind.CRASH, Finding.Kind.PARTITION);
    spots.check(
        each -> hasUnexplainedLoss(each, outages),
        "Over 2%% of TCP segments were retransmitted at times on %s; packet loss is not fitted.");
    spots.check(
        DetectionCoverage::ranOutOfSpace,
        "A filesystem filled up on %s, which can be the cause of a crash; full disks are not fitted.");
    spots.check(
        each -> each.role() == ServerRole.HOST,
        "The data has only hosts, so idle store nodes stand in for them: %s.");
    noteMissingMembers(inventory, evidence);
    noteGaps(inventory, evidence);
    if (inventory.isResampled()) {
      evidence.note(
          "The timestamps are the steps of a range query, so events may be up to one scrape earlier than reported.");
    }
    if (!inventory.ignoredHosts().isEmpty()) {
      evidence.note(
          "Ignored hosts that match no server by name or address: %d, such as %s."
              .formatted(inventory.ignoredHosts().size(), inventory.ignoredHosts().get(0)));
    }
  }

  private record BlindSpots(ServerInventory inventory, DetectorResults evidence) {
    void check(Predicate<RecordedServer> isAffected, String template) {
      List<String> names =
          inventory.servers().stream().filter(isAffected).map(RecordedServer::name).toList();
      if (!names.isEmpty()) {
        evidence.note(template.formatted(String.join(", ", names)));
      }
    }
  }

  /** Read-only filesystems never have free space. */
  private static boolean ranOutOfSpace(RecordedServer server) {
    return server.host().series(FREE_SPACE).values().stream()
        .anyMatch(free -> free.quantile(0) < FULL_BYTES && free.max() > 100 * FULL_BYTES);
  }

  private static boolean hasUnexplainedLoss(RecordedServer server, List<DetectedFault> outages) {
    return server.packetLoss().stream()
        .anyMatch(loss -> outages.stream().noneMatch(each -> each.when().overlaps(loss, 0)));
  }

  private static void noteMissingMembers(ServerInventory inventory, DetectorResults evidence) {
    Set<String> ids = new TreeSet<>();
    List<RecordedServer> members = inventory.of(ServerRole.ETCD);
    members.forEach(each -> ids.addAll(each.target().values(ACTIVE_PEERS, "Remote")));
    members.forEach(each -> ids.removeAll(each.memberIds()));
    if (!ids.isEmpty()) {
      evidence.note(
          "The etcd members have peers without metrics (%s), so the scenario's cluster is too small."
              .formatted(String.join(", ", ids)));
    }
  }

  private static void noteGaps(ServerInventory inventory, DetectorResults evidence) {
    Curve scrapes =
        Curve.merge(
            inventory.servers().stream().map(each -> each.target().scrapes()).toList(), Math::max);
    for (int i = 1; i < scrapes.size(); i++) {
      if (scrapes.time(i) - scrapes.time(i - 1) > 3 * inventory.intervalMillis()) {
        evidence.note(
            "No server has samples between %s and %s."
                .formatted(Units.time(scrapes.time(i - 1)), Units.time(scrapes.time(i))));
      }
    }
  }
}
