package dev.skew.rehearse.simulation;

import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.simulation.Report.Level;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.world.check.Violation;
import dev.skew.world.fault.FaultEvent;
import dev.skew.world.node.ClockStepped;
import dev.skew.world.node.EtcdLogged;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.node.NtpdLogged;
import dev.skew.world.node.ProcessPanicked;
import dev.skew.world.node.VersionStarted;
import dev.skew.world.node.VoteEvent;
import dev.skew.world.node.WritesLost;
import dev.skew.world.quorum.StoreEvent;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.Role;
import dev.skew.world.replica.ReplicaEvent;
import dev.skew.world.service.ServiceEvent;
import dev.skew.world.topology.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Picks from the trace what a person should read, and says it in a line each. */
final class TimelineWriter {

  /** Of each invariant. */
  private static final int MOST_VIOLATIONS = 5;

  private final TimelineLines lines = new TimelineLines();
  private final Map<String, Integer> violations = new LinkedHashMap<>();
  private final ServiceLines services = new ServiceLines();
  private final ByzantineLines byzantine = new ByzantineLines();
  private long campaigns;
  private long conflicts;
  private long queuedConflicts;
  private long differingHashes;

  void listenTo(Trace trace) {
    trace.listen(
        this::onTraceEvent,
        List.of(
            FaultEvent.class,
            EtcdLogged.class,
            ReplicaEvent.class,
            MachineChanged.class,
            ProcessPanicked.class,
            WritesLost.class,
            VersionStarted.class,
            ClockStepped.class,
            NtpdLogged.class,
            StoreEvent.class,
            VoteEvent.class));
    trace.listen(this::onTraceEvent, ServiceLines.SUBJECTS);
  }

  void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof FaultEvent fault) {
      onFault(atNanos, fault);
    } else if (event instanceof EtcdLogged logged) {
      onRaft(atNanos, logged.node(), logged.notice());
    } else if (event instanceof ReplicaEvent replicaEvent) {
      ReplicaSentences.of(replicaEvent).ifPresent(line -> add(atNanos, line.level(), line.text()));
    } else if (event instanceof MachineChanged changed) {
      onMachine(atNanos, changed);
    } else if (event instanceof ProcessPanicked panicked) {
      add(atNanos, Level.FAULT, panicked.node() + " panicked: " + panicked.complaint());
    } else if (event instanceof WritesLost lost) {
      String torn = lost.torn() ? ", starting with a torn write" : "";
      String records = Sentences.count(lost.records(), "unsynced log record");
      add(atNanos, Level.FAULT, lost.node() + " lost " + records + torn);
    } else if (event instanceof VersionStarted started) {
      String was = " (was " + started.former() + ")";
      add(atNanos, Level.NOTE, started.node() + " started with " + started.version() + was);
    } else if (event instanceof ClockStepped stepped) {
      if (!stepped.program().equals("date")) { // which is told as the command that it was
        add(atNanos, Level.HEAL, ClockSentences.of(stepped));
      }
    } else if (event instanceof NtpdLogged logged) {
      add(atNanos, Level.NOTE, ClockSentences.of(logged));
    } else if (event instanceof ServiceEvent service) {
      services.of(service).ifPresent(line -> add(atNanos, Level.NOTE, line));
    } else if (event instanceof StoreEvent store) {
      onStore(atNanos, store);
    } else if (event instanceof VoteEvent vote) {
      byzantine.of(vote).ifPresent(line -> add(atNanos, line.level(), line.text()));
    }
  }

  private void onStore(long atNanos, StoreEvent event) {
    byzantine.of(event).ifPresent(line -> add(atNanos, line.level(), line.text()));
    if (event instanceof StoreEvent.PeerJudged judged) {
      String state = judged.isSuspect() ? " as down" : " as up";
      add(atNanos, Level.NOTE, judged.node() + " marked " + judged.peer() + state);
    } else if (event instanceof StoreEvent.RevisionHeard heard) {
      String from = " through a beacon from " + heard.peer();
      add(atNanos, Level.NOTE, heard.node() + " learned of " + heard.version() + from);
    } else if (event instanceof StoreEvent.StateHashDiffered differed && differingHashes++ == 0) {
      add(atNanos, Level.NOTE, disagreement(differed));
    } else if (event instanceof StoreEvent.ConflictQueued queued && queuedConflicts++ == 0) {
      add(
          atNanos,
          Level.NOTE,
          "first conflict queued for manual merge: %s on key %s, %d siblings"
              .formatted(queued.ticket(), queued.key(), queued.versions()));
    } else if (event instanceof StoreEvent.MergeRefused refused) {
      add(
          atNanos,
          Level.NOTE,
          refused.node() + " cannot merge " + refused.key() + ": " + refused.reason());
    } else if (event instanceof StoreEvent.ConflictDetected conflict && conflicts++ == 0) {
      add(atNanos, Level.NOTE, "first conflict: " + conflict.key() + " on " + conflict.node());
    }
  }

  private static String disagreement(StoreEvent.StateHashDiffered differed) {
    return "first state hash mismatch: %s (%s) and %s (%s)"
        .formatted(differed.node(), differed.own(), differed.peer(), differed.theirs());
  }

  /** The first few of each invariant are told one by one, the others are counted. */
  void violated(Violation violation) {
    if (violations.merge(violation.invariant(), 1, Integer::sum) > MOST_VIOLATIONS) {
      return;
    }
    lines.add(
        new TimelineEntry(
            violation.atNanos(),
            Level.VIOLATION,
            violation.invariant() + " violated: " + violation.detail()));
  }

  List<TimelineEntry> entries(long endNanos) {
    List<TimelineEntry> all = lines.entries(endNanos);
    violations.forEach(
        (invariant, count) -> {
          if (count > MOST_VIOLATIONS) {
            String more = " violated: " + (count - MOST_VIOLATIONS) + " more not shown";
            all.add(new TimelineEntry(endNanos, Level.VIOLATION, invariant + more));
          }
        });
    return all;
  }

  /** An alert begins to fire, or the last of its name is over. */
  void onAlert(long atNanos, String alert, boolean isBegun) {
    add(atNanos, Level.NOTE, "alert " + alert + (isBegun ? " firing" : " resolved"));
  }

  private void onFault(long atNanos, FaultEvent fault) {
    if (fault instanceof FaultEvent.Injected injected) {
      add(atNanos, Level.FAULT, injected.line() + on(injected.nodes()));
    } else if (fault instanceof FaultEvent.Cleared cleared) {
      add(atNanos, Level.HEAL, "ended: " + cleared.line() + on(cleared.nodes()));
    } else if (fault instanceof FaultEvent.Refused refused) {
      answer(atNanos, "refused: " + refused.line() + ": " + refused.reason());
    } else if (fault instanceof FaultEvent.Answered answered) {
      String verdict = answered.done() ? "" : "Error: ";
      answer(atNanos, answered.line() + ": " + verdict + answered.answer());
    }
  }

  /** What somebody was told who had typed a command stays, as the command does. */
  private void answer(long atNanos, String text) {
    lines.add(new TimelineEntry(atNanos, Level.NOTE, text));
  }

  private void onRaft(long atNanos, NodeId node, RaftNotice notice) {
    if (notice instanceof RaftNotice.CampaignStarted) {
      campaigns++;
    } else if (notice instanceof RaftNotice.RoleChanged changed) {
      if (changed.to() == Role.LEADER) {
        String after = campaigns > 1 ? " after " + campaigns + " campaigns" : "";
        add(atNanos, Level.NOTE, node + " became leader in term " + changed.term() + after);
        campaigns = 0;
      } else if (changed.from() == Role.LEADER) {
        add(atNanos, Level.NOTE, node + " lost leadership");
      }
    } else if (notice instanceof RaftNotice.QuorumLost lost) {
      add(atNanos, Level.NOTE, node + " lost quorum in term " + lost.term());
    }
  }

  private void onMachine(long atNanos, MachineChanged changed) {
    switch (changed.status()) {
      case "down" -> add(atNanos, Level.FAULT, changed.node() + " is down");
      case "paused" -> add(atNanos, Level.FAULT, changed.node() + " is paused");
      case "running" -> {
        if (atNanos > 1_000_000_000L) {
          add(atNanos, Level.HEAL, changed.node() + " is up");
        }
      }
      default -> {}
    }
  }

  private void add(long atNanos, Level level, String text) {
    TimelineEntry entry = new TimelineEntry(atNanos, level, text);
    if (level == Level.NOTE) {
      lines.addNote(entry);
    } else {
      lines.add(entry);
    }
  }

  private static String on(List<NodeId> nodes) {
    return nodes.isEmpty()
        ? ""
        : "  [" + nodes.stream().map(NodeId::name).collect(Collectors.joining(", ")) + "]";
  }
}
