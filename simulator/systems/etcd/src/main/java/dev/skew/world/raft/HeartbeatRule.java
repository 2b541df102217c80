package dev.skew.world.raft;

import dev.skew.world.raft.RaftMessage.Heartbeat;
import dev.skew.world.raft.RaftMessage.HeartbeatResponse;
import dev.skew.world.topology.NodeId;

/** Leader ticks, heartbeats and heartbeat responses. */
final class HeartbeatRule {

  private HeartbeatRule() {}

  /** Handles a tick of a leader. */
  static void tick(Draft draft) {
    draft.heartbeatElapsed++;
    draft.electionElapsed++;
    if (draft.electionElapsed >= draft.settings.electionTicks()) {
      draft.electionElapsed = 0;
      if (draft.settings.checkQuorum()) {
        LeaseRule.checkQuorum(draft);
      }
      TransferRule.abort(draft); // a transfer has one election timeout (thesis §3.10)
    }
    if (draft.isLeader() && draft.heartbeatElapsed >= draft.settings.heartbeatTicks()) {
      draft.heartbeatElapsed = 0;
      broadcast(draft, ReadIndexRule.newestContext(draft));
    }
  }

  static void broadcast(Draft draft, long readContext) {
    for (Progress progress : draft.peers) {
      if (!progress.member().equals(draft.self)) {
        // Beyond the match index, the follower's log may differ.
        long commit = Math.min(progress.match(), draft.commit);
        draft.send(progress.member(), new Heartbeat(draft.term, commit, readContext, draft.ticks));
      }
    }
  }

  static void onHeartbeat(Draft draft, NodeId from, Heartbeat message) {
    if (FollowerRule.acceptLeader(draft, from)) {
      draft.commitTo(message.commit());
      draft.send(
          from, new HeartbeatResponse(draft.term, message.readContext(), message.sentTick()));
    }
  }

  static void onHeartbeatResponse(Draft draft, NodeId from, HeartbeatResponse response) {
    int peer = draft.peer(from);
    if (!draft.isLeader() || peer < 0) {
      return;
    }
    Progress progress =
        draft
            .peers[peer]
            .withRecentActive(true)
            .withProbeSent(false)
            .withLeaseTick(response.sentTick());
    int window = draft.settings.limits().inflightMessages();
    if (progress.mode() == Progress.Mode.REPLICATE && progress.isPaused(window)) {
      progress = progress.withInflights(progress.inflights().withoutOldest());
    }
    draft.setPeer(peer, progress);
    if (progress.match() < draft.log.lastIndex()) {
      ReplicationRule.send(draft, peer, /* evenIfEmpty= */ true);
    }
    ReadIndexRule.onConfirmed(draft, from, response.readContext());
  }
}
