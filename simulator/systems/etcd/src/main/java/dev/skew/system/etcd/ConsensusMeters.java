package dev.skew.system.etcd;

import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.OperationMeters;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.world.kv.Outcome;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.RaftState;
import dev.skew.world.topology.NodeId;

/** Meters for elections, quorums and log contents. */
final class ConsensusMeters {

  private ConsensusMeters() {}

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
