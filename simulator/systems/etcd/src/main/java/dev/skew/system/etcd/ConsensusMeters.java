package dev.skew.system.etcd;

import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.OperationMeters;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.world.kv.Outcome;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.RaftState;
import dev.skew.world.raft.Role;
import dev.skew.world.topology.NodeId;
import java.util.function.IntPredicate;
import java.util.function.LongBinaryOperator;

/** Meters for leadership and log contents. */
final class ConsensusMeters {

  private static final double SECONDS_PER_NANO = 1e-9;

  private ConsensusMeters() {}

  /** The maximum number of simultaneous leaders. */
  static Meter maxConcurrentLeaders(LeadershipTracker watch) {
    return watch.new LeaderCountMeter() {
      private int max;

      @Override
      void onLeaderCount(long atNanos, int count) {
        max = Math.max(max, count);
      }

      @Override
      public double value(long atNanos) {
        return max;
      }
    };
  }

  static Meter leaders(LeadershipTracker watch) {
    return atNanos -> watch.count();
  }

  /** Total time with more than one leader, in seconds. */
  static Meter splitBrainTime(LeadershipTracker watch) {
    return time(watch, count -> count > 1, Long::sum);
  }

  /** Longest time without a leader, in seconds. */
  static Meter leaderlessTime(LeadershipTracker watch) {
    return time(watch, count -> count == 0, Math::max);
  }

  /** Combines the lengths of the periods in which the number of leaders meets a condition. */
  private static Meter time(
      LeadershipTracker watch, IntPredicate condition, LongBinaryOperator combine) {
    return watch.new LeaderCountMeter() {
      private long sinceNanos = -1;
      private long endedNanos;

      @Override
      void onLeaderCount(long atNanos, int count) {
        if (!condition.test(count)) {
          endedNanos = nanos(atNanos);
          sinceNanos = -1;
        } else if (sinceNanos < 0) {
          sinceNanos = atNanos;
        }
      }

      @Override
      public double value(long atNanos) {
        return nanos(atNanos) * SECONDS_PER_NANO;
      }

      private long nanos(long atNanos) {
        return combine.applyAsLong(endedNanos, sinceNanos < 0 ? 0 : atNanos - sinceNanos);
      }
    };
  }

  /** Elections won, excluding the first of a run. */
  static Meter leaderChanges() {
    return new Meter.OfRecords(EtcdLogged.class) {
      private long won;
      private boolean sawFirst;

      @Override
      public void begin(long atNanos) {
        sawFirst = atNanos > 0;
      }

      @Override
      public void onTrace(long atNanos, TraceEvent event) {
        if (event instanceof EtcdLogged logged
            && logged.notice() instanceof RaftNotice.RoleChanged changed
            && changed.to() == Role.LEADER) {
          won += sawFirst ? 1 : 0;
          sawFirst = true;
        }
      }

      @Override
      public double value(long atNanos) {
        return won;
      }
    };
  }

  /** The longest sampled log suffix that conflicts with the committed log. */
  static Meter forkLength(ConsensusGroup view) {
    return new Meter() {
      private long longest;

      @Override
      public void onSample(long atNanos) {
        NodeId reference = null;
        long committed = -1;
        for (NodeId node : view.members()) {
          if (view.isUp(node) && view.commitIndex(node) > committed) {
            reference = node;
            committed = view.commitIndex(node);
          }
        }
        if (reference == null) {
          return;
        }
        for (NodeId node : view.members()) {
          if (view.isUp(node) && !node.equals(reference)) {
            longest = Math.max(longest, fork(view, node, reference));
          }
        }
      }

      @Override
      public double value(long atNanos) {
        return longest;
      }
    };
  }

  /** Compares entries, because after a split two clusters can each commit different ones. */
  private static long fork(ConsensusGroup view, NodeId node, NodeId reference) {
    RaftState referenceState = view.state(reference);
    RaftState nodeState = view.state(node);
    long last = Math.min(nodeState.lastIndex(), referenceState.commit());
    long oldest = Math.max(nodeState.log().firstIndex(), referenceState.log().firstIndex());
    long index = last;
    while (index >= oldest
        && !nodeState.log().entryAt(index).isSameAs(referenceState.log().entryAt(index))) {
      index--;
    }
    return index == last ? 0 : nodeState.lastIndex() - index;
  }

  static Meter minorityWritesSucceeded(QuorumReachability sides) {
    return OperationMeters.completed(
        (invocation, end) ->
            OperationMeters.isWrite(invocation)
                && end.outcome() == Outcome.OK
                && sides.wasInMinoritySince(invocation.node(), invocation.invokedNanos()));
  }

  static Meter majorityWriteAvailability(QuorumReachability sides) {
    return OperationMeters.availability(
        (invocation, end) ->
            OperationMeters.isWrite(invocation)
                && sides.wasInMajoritySince(invocation.node(), invocation.invokedNanos()));
  }

  static Meter minorityReadAvailability(QuorumReachability sides) {
    return OperationMeters.availability(
        (invocation, end) ->
            OperationMeters.isSerializableRead(invocation)
                && sides.wasInMinoritySince(invocation.node(), invocation.invokedNanos()));
  }

  static Meter elections(Model model) {
    return Meter.events(
        EtcdLogged.class, event -> isCampaign(((EtcdLogged) event).notice(), model));
  }

  /** A round of pre-votes raises no term and disturbs no leader. Only frozen models count it. */
  static boolean isCampaign(RaftNotice notice, Model model) {
    return notice instanceof RaftNotice.CampaignStarted round
        && !(round.preVote() && ModelFeature.UNCOUNTED_PRE_VOTES.isIn(model));
  }
}
