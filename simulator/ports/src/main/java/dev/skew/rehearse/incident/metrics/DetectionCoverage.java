package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.FREE_SPACE;
import static dev.skew.rehearse.incident.metrics.MetricNames.TIME;

import dev.skew.rehearse.meter.Units;
import java.util.function.Predicate;

/** Notes which faults the data cannot show, so that an empty result is not taken as proof. */
record DetectionCoverage(ServerInventory inventory, DetectorResults evidence) {
  private static final double FULL_BYTES = 1 << 20;

  void note() {
    note(
        each -> each.diskWrites().isEmpty(),
        "No disk latency for %s: slow disks cannot be found. Include node_exporter's disk metrics.");
    note(
        each -> !each.host().has(TIME),
        "No node_time_seconds for %s: clock steps may go unnoticed.");
    inventory.detect(Detector.Stage.BLIND_SPOTS, evidence);
    note(
        each ->
            each.target().scrapes().time(0) > inventory.firstMillis() + 3 * each.intervalMillis(),
        "The data starts later for %s; the scenario has all nodes from the start.");
    note(
        this::hasUnexplainedLoss,
        "Over 2%% of TCP segments were retransmitted at times on %s; packet loss is not fitted.");
    note(
        DetectionCoverage::ranOutOfSpace,
        "A filesystem filled up on %s, which can be the cause of a crash; full disks are not fitted.");
    note(
        each -> each.role().isHost(),
        "The data has only hosts, so idle "
            + ServerRole.HOST.name()
            + " nodes stand in for them: %s.");
    inventory.detect(Detector.Stage.MISSING_SERVERS, evidence);
    noteGaps();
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

  private void note(Predicate<RecordedServer> isAffected, String template) {
    evidence.noteAffected(inventory.servers(), isAffected, template);
  }

  /** Read-only filesystems never have free space. */
  private static boolean ranOutOfSpace(RecordedServer server) {
    return server.host().series(FREE_SPACE).values().stream()
        .anyMatch(free -> free.quantile(0) < FULL_BYTES && free.max() > 100 * FULL_BYTES);
  }

  private boolean hasUnexplainedLoss(RecordedServer server) {
    var outages = evidence.on(inventory.servers(), Finding.Kind.CRASH, Finding.Kind.PARTITION);
    return server.packetLoss().stream()
        .anyMatch(loss -> outages.stream().noneMatch(each -> each.when().overlaps(loss, 0)));
  }

  private void noteGaps() {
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
