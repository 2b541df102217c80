package dev.skew.system.etcd.server;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.raft.BallotBook.DoubleVote;
import dev.skew.world.topology.NodeId;

/** Trace events about a member that votes twice in a term. */
public sealed interface VoteEvent extends TraceEvent {

  /** The member that recorded it. */
  NodeId node();

  /** A member granted a second vote in a term. */
  record VotedTwice(NodeId node, NodeId peer, NodeId voted, long term) implements VoteEvent {

    @Override
    public String kind() {
      return "lie-told";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("peer", peer.name()).put("voted", voted.name());
      fields.put("term", term).put("what", "vote");
    }
  }

  /** A member has proof that a peer voted twice in a term. */
  record Accused(NodeId node, DoubleVote proof) implements VoteEvent {

    @Override
    public String kind() {
      return "accused";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("peer", proof.voter().name()).put("term", proof.term());
      fields.put("candidate", proof.candidate().name()).put("other", proof.other().name());
    }
  }

  /** A member that has the proof applied the removal of the Byzantine member. */
  record Expelled(NodeId node, NodeId peer) implements VoteEvent {

    @Override
    public String kind() {
      return "expelled";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("peer", peer.name());
    }
  }
}
