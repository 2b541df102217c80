package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.FSYNC;
import static dev.skew.rehearse.incident.metrics.MetricNames.IO_NOW;
import static dev.skew.rehearse.incident.metrics.MetricNames.SUM;

import dev.skew.rehearse.incident.metrics.Finding.Kind;
import java.util.List;
import java.util.function.LongPredicate;

/** Finds slow and stalled disks. */
final class DiskFaults {
  private static final double MIN_ADDED_SECONDS = 0.01;
  private static final long MIN_DURATION_MILLIS = 15_000;
  private static final double MIN_FACTOR = 5;
  private static final double SATURATED_GROWTH = 1.5;

  private final Inventory inventory;
  private final Server server;
  private final Evidence evidence;
  private final long interval;
  private final double usual;

  private DiskFaults(Inventory inventory, Server server, Evidence evidence, double usual) {
    this.usual = usual;
    this.inventory = inventory;
    this.server = server;
    this.evidence = evidence;
    this.interval = server.diskTarget().interval();
  }

  static void detect(Inventory inventory, Evidence evidence) {
    List<DiskFaults> disks =
        inventory.servers().stream()
            .map(each -> new DiskFaults(inventory, each, evidence, each.usualDiskLatency()))
            .toList();
    for (DiskFaults disk : disks) {
      disk.detectStalls();
      disk.detectSlowness();
      disk.compareWithPeers(disks);
    }
  }

  /** No write completed although one was in progress. */
  private void detectStalls() {
    Curve time = server.diskTime().increases(interval);
    for (Episode idle : server.diskWrites().increases(interval).episodes(count -> count == 0)) {
      Curve pending = server.host().sum(IO_NOW).between(idle.first() - interval, idle.last());
      double idleSeconds = (idle.last() - idle.first() + interval) / 1000.0;
      boolean wasWaiting = pending.quantile(0) > 0 || time.at(idle.after(), 0) >= idleSeconds;
      if (wasWaiting && !evidence.isDown(server, idle.first(), 0)) {
        Episode when = idle.startingIn(idle.first() - 2 * interval, idle.first() - interval);
        String text = "No write completed for at least %s while one was in progress.";
        evidence.add(
            Fault.of(Kind.DISK_STALL, server, when, text.formatted(Units.duration(idleSeconds))));
      }
    }
  }

  /**
   * The time per write without queueing. A latency that keeps growing means that the disk is
   * saturated, and then its throughput gives that time.
   */
  private double serviceTime(Curve latency) {
    boolean isSaturated = latency.size() > 2 && latency.max() > SATURATED_GROWTH * latency.value(1);
    double throughput =
        server
            .diskWrites()
            .rates(interval)
            .between(latency.time(1), latency.time(latency.size() - 1))
            .median();
    return isSaturated && throughput > 0
        ? Math.max(MIN_ADDED_SECONDS + usual, Math.min(latency.median(), 1 / throughput))
        : latency.median();
  }

  /** A fault that covers all the data looks like the server's usual latency. */
  private void compareWithPeers(List<DiskFaults> disks) {
    List<Server> others = inventory.peers(server);
    disks.stream()
        .filter(disk -> others.contains(disk.server))
        .mapToDouble(disk -> disk.usual)
        .filter(Double::isFinite)
        .max()
        .ifPresent(
            peers -> {
              if (usual > limit(peers)) {
                evidence.note(
                    "Writes on %s took %s throughout, and at most %s on its peers. The scenario treats that as normal; if it is a fault, include earlier data."
                        .formatted(server.name(), Units.duration(usual), Units.duration(peers)));
              }
            });
  }

  private static double limit(double usual) {
    return Math.max(MIN_FACTOR * usual, usual + MIN_ADDED_SECONDS);
  }

  private void detectSlowness() {
    LongPredicate isStalled = Evidence.during(evidence.on(List.of(server), Kind.DISK_STALL), 0);
    List<Fault> absences =
        evidence.on(inventory.of(server.role()), Kind.CRASH, Kind.PAUSE, Kind.PARTITION);
    Curve latency = server.diskLatency().without(isStalled);
    double limit = limit(usual);
    for (Episode each : latency.episodes(seconds -> seconds > limit)) {
      // A server that catches up queues many writes, which then take longer.
      boolean isCatchingUp =
          absences.stream()
              .map(Fault::when)
              .anyMatch(
                  absence ->
                      each.first() > absence.last()
                          && each.last() <= absence.after() + 2 * interval);
      double slow = latency.between(each.first(), each.last()).median();
      String text =
          "The mean %s latency rose from %s to %s"
              .formatted(
                  server.diskTarget().has(FSYNC + SUM) ? "WAL fsync" : "disk write",
                  Units.duration(usual),
                  Units.duration(slow));
      if (isCatchingUp) {
        continue;
      }
      if (each.samples() > 1 && each.samples() * interval >= MIN_DURATION_MILLIS) {
        evidence.add(
            Fault.of(Kind.SLOW_DISK, server, each.ofIntervals(interval), text + ".")
                .sized(serviceTime(latency.between(each.first(), each.last())) - usual));
      } else {
        evidence.note(
            "%s on %s at %s, too briefly to report as a fault."
                .formatted(text, server.name(), Units.time(each.first())));
      }
    }
  }
}
