package dev.skew.system.store;

import dev.skew.kernel.Trace;
import dev.skew.rehearse.simulation.Report.Level;
import dev.skew.rehearse.simulation.TimelineSink;
import dev.skew.world.quorum.RepairEvent;
import dev.skew.world.quorum.StorageEvent;
import dev.skew.world.quorum.StoreEvent;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Timeline entries for peers, conflicts and Byzantine nodes; a recurring event is reported once.
 */
final class StoreTimeline {

  private final TimelineSink timeline;
  private final Set<String> reported = new HashSet<>();
  private final Map<NodeId, String> repairResults = new HashMap<>(); // never iterated
  private long conflicts;
  private long queuedConflicts;
  private long hashMismatches;

  StoreTimeline(TimelineSink timeline) {
    this.timeline = timeline;
  }

  void listenTo(Trace trace) {
    trace.on(StoreEvent.class, this::onStore);
    trace.on(
        VersionStarted.class,
        (atNanos, started) ->
            note(
                atNanos,
                "%s started with %s (was %s)"
                    .formatted(started.node(), started.version(), started.previous())));
  }

  private void onStore(long atNanos, StoreEvent event) {
    onByzantine(atNanos, event);
    if (event instanceof StoreEvent.PeerJudged status) {
      String state = status.isSuspect() ? " as down" : " as up";
      note(atNanos, status.node() + " marked " + status.peer() + state);
    } else if (event instanceof StoreEvent.RevisionHeard announced) {
      String from = " through a beacon from " + announced.peer();
      note(atNanos, announced.node() + " learned of " + announced.version() + from);
    } else if (event instanceof StoreEvent.StateHashDiffered differed && hashMismatches++ == 0) {
      note(atNanos, describeMismatch(differed));
    } else if (event instanceof StoreEvent.ConflictQueued queued && queuedConflicts++ == 0) {
      note(
          atNanos,
          "first conflict queued for manual merge: %s on key %s, %d siblings"
              .formatted(queued.ticket(), queued.key(), queued.versions()));
    } else if (event instanceof RepairEvent repair && !(event instanceof RepairEvent.Started)) {
      // A repair schedule would otherwise fill the timeline.
      if (!repair.kind().equals(repairResults.put(repair.node(), repair.kind()))) {
        note(atNanos, repair.node() + ": " + MaintenanceLogLines.text(repair));
      }
    } else if (event instanceof StorageEvent.TombstoneExpired expired) {
      once(
          atNanos,
          "tombstone",
          Level.NOTE,
          "first tombstone past gc grace: " + expired.tombstone().key() + " on " + expired.node());
    } else if (event instanceof StoreEvent.MergeRefused refused) {
      note(atNanos, refused.node() + " cannot merge " + refused.key() + ": " + refused.reason());
    } else if (event instanceof StoreEvent.ConflictDetected conflict && conflicts++ == 0) {
      note(atNanos, "first conflict: " + conflict.key() + " on " + conflict.node());
    }
  }

  private static String describeMismatch(StoreEvent.StateHashDiffered differed) {
    return "first state hash mismatch: %s (%s) and %s (%s)"
        .formatted(differed.node(), differed.own(), differed.peer(), differed.theirs());
  }

  private void onByzantine(long atNanos, StoreEvent event) {
    if (event instanceof StoreEvent.LieTold lie) {
      once(
          atNanos,
          "lie of " + lie.node(),
          Level.FAULT,
          "%s sent %s its first Byzantine response (%s) for %s"
              .formatted(lie.node(), lie.peer(), lie.what(), lie.key()));
    } else if (event instanceof StoreEvent.Accused accused) {
      once(
          atNanos,
          accused.node() + " accuses " + accused.peer(),
          Level.NOTE,
          "%s accused %s of a Byzantine response for %s"
              .formatted(accused.node(), accused.peer(), accused.key()));
    } else if (event instanceof StoreEvent.QuarantineDecided decided) {
      String verdict = decided.isLifted() ? " released from quarantine" : " quarantined";
      String by = " by majority vote (epoch " + decided.epoch() + ")";
      timeline.add(atNanos, Level.HEAL, decided.peer() + verdict + by);
    } else if (event instanceof StoreEvent.ChargeDismissed dismissed) {
      String text = dismissed.peer() + " not quarantined: " + dismissed.reason();
      once(atNanos, text, Level.NOTE, text);
    }
  }

  private void note(long atNanos, String text) {
    timeline.add(atNanos, Level.NOTE, text);
  }

  private void once(long atNanos, String key, Level level, String text) {
    if (reported.add(key)) {
      timeline.add(atNanos, level, text);
    }
  }
}
