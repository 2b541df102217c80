package dev.skew.world.raft;

import dev.skew.world.raft.RaftMessage.AppendResponse;
import dev.skew.world.raft.RaftMessage.InstallSnapshot;
import dev.skew.world.topology.NodeId;

/** Log compaction and snapshot transfer (paper §7). */
final class SnapshotRule {

  private SnapshotRule() {}

  /** Sends the snapshot to a member that needs compacted entries, if it was recently active. */
  static boolean send(Draft draft, int peer) {
    Progress progress = draft.peers[peer];
    if (!progress.recentActive()) {
      return false;
    }
    Snapshot snapshot = draft.log.snapshot();
    draft.send(progress.member(), new InstallSnapshot(draft.term, snapshot));
    draft.setPeer(peer, progress.awaitingSnapshot(snapshot.index()));
    return true;
  }

  static void onInstallSnapshot(Draft draft, NodeId from, InstallSnapshot message) {
    if (FollowerRule.acceptLeader(draft, from)) {
      boolean restored = restore(draft, message.snapshot());
      long matchIndex = restored ? draft.log.lastIndex() : draft.commit;
      draft.send(from, AppendResponse.accepted(draft.term, matchIndex));
    }
  }

  private static boolean restore(Draft draft, Snapshot snapshot) {
    if (snapshot.index() <= draft.commit || !snapshot.configuration().contains(draft.self)) {
      return false;
    }
    if (draft.log.termAt(snapshot.index()) == snapshot.term()) {
      draft.commitTo(snapshot.index()); // the log already contains the snapshot's entries
      return false;
    }
    draft.restore(snapshot);
    MembershipRule.restore(draft, snapshot.configuration());
    return true;
  }

  static void onSent(Draft draft, NodeId member, boolean arrived) {
    int peer = draft.peer(member);
    if (!draft.isLeader() || peer < 0 || draft.peers[peer].mode() != Progress.Mode.SNAPSHOT) {
      return;
    }
    Progress progress = draft.peers[peer];
    Progress probing = arrived ? progress.probing() : progress.probingWithoutSnapshot();
    // Waits for the follower's response or, after a failure, for the next heartbeat response.
    draft.setPeer(peer, probing.withProbeSent(true));
  }

  static void requestSnapshotIfDue(Draft draft) {
    long since = Math.max(draft.snapshotDue, draft.log.snapshot().index());
    if (draft.applied - since > draft.settings.limits().snapshotEntries()) {
      draft.snapshotDue = draft.applied;
      draft.emit(new RaftEffect.SnapshotDue(draft.applied));
    }
  }

  static void compact(Draft draft, Snapshot snapshot) {
    if (snapshot.index() > draft.applied) {
      throw new IllegalArgumentException(
          "snapshot at " + snapshot.index() + " is beyond the applied index " + draft.applied);
    }
    if (snapshot.index() > draft.log.snapshot().index()) {
      draft.log = draft.log.compactedTo(snapshot, draft.settings.limits().keptEntries());
    }
  }
}
