package dev.skew.system.postgres.incident;

import static dev.skew.system.postgres.incident.PostgresAnalysis.ARCHIVED;
import static dev.skew.system.postgres.incident.PostgresAnalysis.CURRENT_LAG;
import static dev.skew.system.postgres.incident.PostgresAnalysis.LAG;
import static dev.skew.system.postgres.incident.PostgresAnalysis.NOT_ARCHIVED;
import static dev.skew.system.postgres.incident.PostgresAnalysis.PATRONI;
import static dev.skew.system.postgres.incident.PostgresAnalysis.REPLAY_PAUSED;
import static dev.skew.system.postgres.incident.PostgresAnalysis.SENT;
import static dev.skew.system.postgres.incident.PostgresAnalysis.SLOT_ACTIVE;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.DetectedFault;
import dev.skew.rehearse.incident.metrics.DetectorResults;
import dev.skew.rehearse.incident.metrics.Episode;
import dev.skew.rehearse.incident.metrics.Finding.Kind;
import dev.skew.rehearse.incident.metrics.RecordedCluster;
import dev.skew.rehearse.incident.metrics.RecordedServer;
import dev.skew.rehearse.incident.metrics.RecordedTarget;
import dev.skew.rehearse.meter.Units;
import dev.skew.system.postgres.fault.PostgresAction;
import dev.skew.system.postgres.fault.StateFaults;
import java.util.List;

/** Finds what keeps one server from passing on, archiving or applying WAL. */
record WalFaults(RecordedCluster cluster, RecordedServer server, DetectorResults evidence) {
  private static final Kind SLOT =
      Kind.fault("inactive slot", chaos(StateFaults.AbandonedSlot.class), "slot");
  private static final Kind ARCHIVE =
      Kind.fault("failing archive", chaos(StateFaults.ArchiveFailure.class).toString(), "archive");
  private static final Kind PAUSED =
      Kind.fault("paused replay", chaos(PostgresAction.PauseReplay.class), "replay");
  private static final Kind RESUMED =
      Kind.action("resumed replay", chaos(PostgresAction.ResumeReplay.class), "resume-replay");

  /** A consumer that restarts is away for less than this. */
  private static final long MIN_INACTIVE_MILLIS = 60_000;

  /** A conflict with a query holds replay for up to 30 seconds by default. */
  private static final double MIN_LAG_SECONDS = 45;

  void detect() {
    detectSlots();
    detectArchiveFailures();
    detectPausedReplay();
    detectLag();
  }

  private void detectSlots() {
    RecordedTarget target = server.target();
    String metric = SLOT_ACTIVE.stream().filter(target::has).findFirst().orElse("");
    Curve scrapes = PostgresAnalysis.asPrimary(server, PostgresAnalysis.answers(server));
    for (String name : target.values(metric, "slot_name")) {
      Curve active = target.max(metric, "slot_name", name);
      boolean isLogical =
          target.series(metric).keySet().stream()
              .filter(each -> each.get("slot_name").equals(name))
              .anyMatch(each -> each.has("database") || each.get("slot_type").equals("logical"));
      for (Episode idle :
          scrapes.compute(time -> active.at(time, 0) == 0 ? 1 : 0).episodes(value -> value == 1)) {
        if (idle.last() - idle.first() >= MIN_INACTIVE_MILLIS
            && (isLogical || !involvesStandby(idle))) {
          // A name must be valid, and unlike postgres_N, which the simulated standbys use.
          boolean isFree = name.matches("(?!postgres_\\d+$)[a-z0-9_]{1,63}");
          String text = "Its replication slot " + (isFree ? name + " " : "") + "had no consumer.";
          evidence.add(
              DetectedFault.of(SLOT, server, idle, text).withFlags(isFree ? "--name " + name : ""));
        }
      }
    }
  }

  /** Whether a fault of another server, or one that isolates this one, explains an idle slot. */
  private boolean involvesStandby(Episode when) {
    return evidence.on(cluster.servers()).stream()
        .filter(
            each ->
                !each.nodes().equals(List.of(server.name()))
                    || Leadership.ISOLATING.contains(each.kind()))
        .filter(each -> !each.kind().isAction())
        .anyMatch(each -> each.when().overlaps(when, cluster.intervalMillis()));
  }

  /** The archiver pauses between attempts, so a failure lasts until the next success. */
  private void detectArchiveFailures() {
    Curve failed = server.target().max(NOT_ARCHIVED).increases();
    Curve archived = server.target().max(ARCHIVED).increases();
    Curve outcomes = failed.with(archived, WalFaults::failureFlag);
    Curve isFailing = failed.compute(time -> outcomes.at(time, Episode.OPEN) == 1 ? 1 : 0);
    for (Episode each : isFailing.lasting(value -> value == 1)) {
      double count = failed.during(each).values().sum();
      if (count > 1) {
        String text =
            "Its archive_command failed %d times in a row. It may have been broken since its last success.";
        // The interval with the last success can also have the first failure.
        Episode when =
            failed.at(each.before(), 0) > 0
                ? each.startingIn(each.before() - server.intervalMillis(), each.before())
                : each;
        evidence.add(DetectedFault.of(ARCHIVE, server, when, text.formatted(Math.round(count))));
      }
    }
  }

  /** 1 if every attempt failed, 0 if any succeeded, and NaN without attempts. */
  private static double failureFlag(double failures, double successes) {
    if (successes > 0) {
      return 0;
    }
    return failures > 0 ? 1 : Double.NaN;
  }

  /** Patroni resumes replay in its next cycle, unless it is paused itself. */
  private void detectPausedReplay() {
    for (Episode paused :
        server.companion(PATRONI).max(REPLAY_PAUSED).episodes(value -> value == 1)) {
      addPause(
          DetectedFault.of(PAUSED, server, paused, "Patroni reported that its replay was paused."));
    }
  }

  private void addPause(DetectedFault pause) {
    evidence.add(pause);
    Episode when = pause.when();
    if (!when.isOpen()) {
      Episode end = Episode.startingBetween(when.last(), when.after());
      evidence.add(DetectedFault.of(RESUMED, server, end, "Its replay advanced again."));
    }
  }

  /**
   * The lag is the age of the last replayed commit. Older exporters also report it while nothing is
   * received, as with an idle primary or a partition.
   */
  private void detectLag() {
    Curve lag = server.target().max(LAG);
    for (Episode behind : lag.episodes(seconds -> seconds >= MIN_LAG_SECONDS)) {
      List<Kind> causes =
          evidence.on(cluster.servers()).stream()
              .filter(each -> !each.kind().isAction() && each.when().overlaps(behind, 0))
              .map(DetectedFault::kind)
              .toList();
      double seconds = lag.at(behind.last(), 0);
      long stoppedMillis = behind.last() - Math.round(1000 * seconds);
      // Replay has stopped if the last replayed commit is the same at both ends of the episode.
      boolean hasStopped =
          Math.abs(behind.first() - 1000 * lag.at(behind.first(), 0) - stoppedMillis) < 1000;
      boolean hasWrites =
          cluster.peers(server).stream()
              .anyMatch(each -> keptWriting(each, stoppedMillis, behind.last()));
      if (hasStopped
          && behind.samples() > 1
          && hasWrites
          && causes.stream().allMatch(WalFaults::letsReplayGoOn)) {
        String text =
            "It replayed nothing for " + Units.duration(seconds) + " while its primary wrote.";
        Episode when = behind.startingIn(stoppedMillis, stoppedMillis + 1000);
        DetectedFault pause = DetectedFault.of(PAUSED, server, when, text);
        boolean hasOlderExporter = !server.target().has(CURRENT_LAG);
        addPause(pause.withAlternativeIf(hasOlderExporter, Kind.PARTITION));
      } else if (causes.isEmpty()) {
        evidence.note(
            "The lag of %s reached %s at %s, and the metrics show no cause; its primary may have had no writes."
                .formatted(server.name(), Units.duration(seconds), Units.time(behind.last())));
      }
    }
  }

  private static boolean keptWriting(RecordedServer peer, long fromMillis, long toMillis) {
    Curve written = peer.target().max(SENT).increases();
    return written.between(fromMillis + 2 * peer.intervalMillis(), toMillis).median() > 0;
  }

  private static boolean letsReplayGoOn(Kind fault) {
    return fault.equals(SLOT) || fault.equals(ARCHIVE) || SessionFaults.KINDS.contains(fault);
  }
}
