package dev.skew.system.etcd;

import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.OperationMeters;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.world.kv.Outcome;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.RaftState;
import dev.skew.world.raft.Role;
import dev.skew.world.topology.NodeId;

/** Measures of who led, and of what logs held. */
final class ConsensusMeters {

  private static final double NANOS = 1e-9;

  private ConsensusMeters() {}

  /** Most claimants at one time. */
  static Meter leadersAtOnce(LeadershipWatch watch) {
    return watch.new Follower() {
      private int most;

      @Override
      void onClaimants(long atNanos, int count) {
        most = Math.max(most, count);
      }

      @Override
      public double value(long atNanos) {
        return most;
      }
    };
  }

  static Meter leaders(LeadershipWatch watch) {
    return atNanos -> watch.count();
  }

  /** Time with more than one claimant, summed up, in seconds. */
  static Meter splitBrainTime(LeadershipWatch watch) {
    return watch.new Follower() {
      private long sinceNanos = -1;
      private long totalNanos;

      @Override
      void onClaimants(long atNanos, int count) {
        if (count > 1 && sinceNanos < 0) {
          sinceNanos = atNanos;
        } else if (count <= 1 && sinceNanos >= 0) {
          totalNanos += atNanos - sinceNanos;
          sinceNanos = -1;
        }
      }

      @Override
      public double value(long atNanos) {
        return (totalNanos + (sinceNanos < 0 ? 0 : atNanos - sinceNanos)) * NANOS;
      }
    };
  }

  /** Longest time without a claimant, in seconds. */
  static Meter leaderlessTime(LeadershipWatch watch) {
    return watch.new Follower() {
      private long sinceNanos = -1;
      private long longestNanos;

      @Override
      void onClaimants(long atNanos, int count) {
        if (count == 0 && sinceNanos < 0) {
          sinceNanos = atNanos;
        } else if (count > 0 && sinceNanos >= 0) {
          longestNanos = Math.max(longestNanos, atNanos - sinceNanos);
          sinceNanos = -1;
        }
      }

      @Override
      public double value(long atNanos) {
        long running = sinceNanos < 0 ? 0 : atNanos - sinceNanos;
        return Math.max(longestNanos, running) * NANOS;
      }
    };
  }

  /** Elections won; the first of a run is not a change. */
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

  /** The longest suffix of a log that the committed log contradicts, as far as samples saw it. */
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

  /** Two clusters that both go on after a split have each committed what the other has not. */
  private static long fork(ConsensusGroup view, NodeId node, NodeId reference) {
    RaftState truth = view.state(reference);
    RaftState suspect = view.state(node);
    long last = Math.min(suspect.lastIndex(), truth.commit());
    long oldest = Math.max(suspect.log().firstIndex(), truth.log().firstIndex());
    long index = last;
    while (index >= oldest && !suspect.log().entryAt(index).isSameAs(truth.log().entryAt(index))) {
      index--;
    }
    return index == last ? 0 : suspect.lastIndex() - index;
  }

  static Meter minorityWritesSucceeded(SidesWatch sides) {
    return OperationMeters.ended(
        (asked, end) ->
            OperationMeters.isWrite(asked)
                && end.outcome() == Outcome.OK
                && sides.wasInMinoritySince(asked.node(), asked.invokedNanos()));
  }

  static Meter majorityWriteAvailability(SidesWatch sides) {
    return OperationMeters.availability(
        (asked, end) ->
            OperationMeters.isWrite(asked)
                && sides.wasInMajoritySince(asked.node(), asked.invokedNanos()));
  }

  static Meter minorityReadAvailability(SidesWatch sides) {
    return OperationMeters.availability(
        (asked, end) ->
            OperationMeters.isSerializableRead(asked)
                && sides.wasInMinoritySince(asked.node(), asked.invokedNanos()));
  }

  static Meter elections() {
    return Meter.events(
        EtcdLogged.class,
        event -> ((EtcdLogged) event).notice() instanceof RaftNotice.CampaignStarted);
  }
}
