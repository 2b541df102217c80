package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.IO_NOW;

import dev.skew.rehearse.incident.metrics.Finding.Kind;
import dev.skew.rehearse.meter.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/** Finds slow and stalled disks. */
record DiskFaults(
    ServerInventory inventory,
    RecordedServer server,
    DetectorResults evidence,
    long intervalMillis,
    double baselineSeconds) {
  private static final double MIN_ADDED_SECONDS = 0.01;
  private static final long MIN_DURATION_MILLIS = 15_000;
  private static final double MIN_FACTOR = 5;
  private static final double SATURATED_GROWTH = 1.5;

  static void detect(ServerInventory inventory, DetectorResults evidence) {
    List<DiskFaults> disks = new ArrayList<>();
    for (RecordedServer each : inventory.servers()) {
      long interval = each.diskTarget().intervalMillis();
      disks.add(new DiskFaults(inventory, each, evidence, interval, each.baselineDiskLatency()));
    }
    for (DiskFaults disk : disks) {
      disk.detectStalls();
      disk.detectSlowness();
      disk.compareWithPeers(disks);
    }
  }

  /** No write completed although one was in progress. */
  private void detectStalls() {
    Curve time = server.diskTime().increases(intervalMillis);
    for (Episode idle :
        server.diskWrites().increases(intervalMillis).episodes(count -> count == 0)) {
      Curve pending = server.host().sum(IO_NOW).between(idle.first() - intervalMillis, idle.last());
      double idleSeconds = (idle.last() - idle.first() + intervalMillis) / 1000.0;
      boolean wasWaiting = pending.quantile(0) > 0 || time.at(idle.after(), 0) >= idleSeconds;
      if (wasWaiting && !evidence.isDown(server, idle.first(), 0)) {
        Episode when =
            idle.startingIn(idle.first() - 2 * intervalMillis, idle.first() - intervalMillis);
        String text = "No write completed for at least %s while one was in progress.";
        evidence.add(
            DetectedFault.of(
                Kind.DISK_STALL, server, when, text.formatted(Units.duration(idleSeconds))));
      }
    }
  }

  /**
   * The time per write without queueing. A latency that keeps growing means that the disk is
   * saturated, and then its throughput gives that time.
   */
  private double serviceTime(Curve latency) {
    boolean isSaturated = latency.size() > 2 && latency.max() > SATURATED_GROWTH * latency.value(1);
    Curve rates = server.diskWrites().rates(intervalMillis);
    double throughput = rates.between(latency.time(1), latency.time(latency.size() - 1)).median();
    return isSaturated && throughput > 0
        ? Math.max(MIN_ADDED_SECONDS + baselineSeconds, Math.min(latency.median(), 1 / throughput))
        : latency.median();
  }

  /** A fault that covers all the data looks like the server's baseline latency. */
  private void compareWithPeers(List<DiskFaults> disks) {
    List<RecordedServer> others = inventory.peers(server);
    double peers =
        disks.stream()
            .filter(disk -> others.contains(disk.server))
            .mapToDouble(disk -> disk.baselineSeconds)
            .filter(Double::isFinite)
            .max()
            .orElse(Double.NaN); // without peers, the comparison is false
    if (baselineSeconds > limit(peers)) {
      evidence.note(
          "Writes on %s took %s throughout, and at most %s on its peers. The scenario treats that as normal; if it is a fault, include earlier data."
              .formatted(server.name(), Units.duration(baselineSeconds), Units.duration(peers)));
    }
  }

  private static double limit(double baselineSeconds) {
    return Math.max(MIN_FACTOR * baselineSeconds, baselineSeconds + MIN_ADDED_SECONDS);
  }

  private void detectSlowness() {
    LongPredicate isStalled =
        DetectorResults.during(evidence.on(List.of(server), Kind.DISK_STALL), 0);
    List<DetectedFault> absences =
        evidence.on(inventory.of(server.role()), Kind.CRASH, Kind.PAUSE, Kind.PARTITION);
    Curve latency = server.diskLatency().without(isStalled);
    double limit = limit(baselineSeconds);
    for (Episode each : latency.episodes(seconds -> seconds > limit)) {
      // A server that catches up queues many writes, which then take longer.
      boolean isCatchingUp =
          absences.stream()
              .map(DetectedFault::when)
              .filter(absence -> each.first() > absence.last())
              .anyMatch(absence -> each.last() <= absence.after() + 2 * intervalMillis);
      String text =
          "The mean %s latency rose from %s to %s"
              .formatted(
                  server.timesSyncs() ? server.role().spec().syncLabel : "disk write",
                  Units.duration(baselineSeconds),
                  Units.duration(latency.during(each).median()));
      if (isCatchingUp) {
        continue;
      }
      if (each.samples() > 1 && each.samples() * intervalMillis >= MIN_DURATION_MILLIS) {
        evidence.add(
            DetectedFault.of(Kind.SLOW_DISK, server, each.ofIntervals(intervalMillis), text + ".")
                .withEstimatedSize(serviceTime(latency.during(each)) - baselineSeconds));
      } else {
        evidence.note(
            "%s on %s at %s, too briefly to report as a fault."
                .formatted(text, server.name(), Units.time(each.first())));
      }
    }
  }
}
