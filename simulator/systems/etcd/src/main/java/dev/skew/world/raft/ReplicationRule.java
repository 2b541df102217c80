package dev.skew.world.raft;

import dev.skew.world.raft.RaftMessage.AppendEntries;
import dev.skew.world.raft.RaftMessage.AppendResponse;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** The leader's side of replication (paper §5.3, §5.4.2; windows and probes as in etcd). */
final class ReplicationRule {

  private ReplicationRule() {}

  /** Appends to the leader's log and advances its own match index. */
  static void appendOwn(Draft draft, List<Payload> payloads) {
    for (Payload payload : payloads) {
      draft.append(payload);
    }
    int self = draft.peer(draft.self);
    draft.setPeer(self, draft.peers[self].acknowledged(draft.log.lastIndex()));
    advanceCommit(draft);
  }

  /** Sends pending entries, or at least the commit index, to every peer. */
  static void broadcast(Draft draft) {
    for (int i = 0; i < draft.peers.length; i++) {
      if (!draft.peers[i].member().equals(draft.self)) {
        send(draft, i, /* evenIfEmpty= */ true);
      }
    }
  }

  /**
   * Sends one append message to a member, unless it is paused.
   *
   * @param evenIfEmpty whether to send without entries, for the commit index
   * @return whether anything was sent
   */
  static boolean send(Draft draft, int peer, boolean evenIfEmpty) {
    Progress progress = draft.peers[peer];
    if (progress.isPaused(draft.settings.limits().inflightMessages())) {
      return false;
    }
    RaftLog log = draft.log;
    boolean isRetained = progress.next() >= log.firstIndex();
    boolean empty = !isRetained || progress.next() > log.lastIndex();
    if (empty && !evenIfEmpty) {
      return false;
    }
    if (!isRetained) {
      return SnapshotRule.send(draft, peer);
    }
    EntryList entries =
        empty
            ? EntryList.EMPTY
            : log.sliceFrom(progress.next(), draft.settings.limits().messageBytes());
    long previous = progress.next() - 1;
    draft.send(
        progress.member(),
        new AppendEntries(draft.term, previous, log.termAt(previous), draft.commit, entries));
    if (!empty) {
      recordSent(draft, peer, entries.last().index());
    }
    return true;
  }

  private static void recordSent(Draft draft, int peer, long lastIndex) {
    Progress progress = draft.peers[peer];
    draft.setPeer(
        peer,
        progress.mode() == Progress.Mode.REPLICATE
            ? progress.sent(lastIndex)
            : progress.withProbeSent(true));
  }

  static void onAppendResponse(Draft draft, NodeId from, AppendResponse response) {
    int peer = draft.peer(from);
    if (!draft.isLeader() || peer < 0) {
      return;
    }
    draft.setPeer(peer, draft.peers[peer].withRecentActive(true));
    if (response.rejected()) {
      onRejected(draft, peer, response);
    } else {
      onAccepted(draft, peer, response.index());
    }
  }

  private static void onRejected(Draft draft, int peer, AppendResponse response) {
    long hint =
        response.hintTerm() > 0
            ? draft.log.lastIndexWithin(response.hintIndex(), response.hintTerm())
            : response.hintIndex();
    Progress progress = draft.peers[peer];
    if (!progress.isStaleRejection(response.index())) {
      draft.setPeer(peer, progress.rejected(response.index(), hint));
      send(draft, peer, /* evenIfEmpty= */ true);
    }
  }

  private static void onAccepted(Draft draft, int peer, long index) {
    Progress before = draft.peers[peer];
    Progress after = before.acknowledged(index);
    if (after.match() == before.match()) {
      draft.setPeer(peer, after);
      return;
    }
    boolean wasPaused = before.isPaused(draft.settings.limits().inflightMessages());
    draft.setPeer(peer, resumed(after));

    if (advanceCommit(draft)) {
      ReadIndexRule.releasePostponed(draft);
      broadcast(draft);
    } else if (wasPaused) {
      send(draft, peer, /* evenIfEmpty= */ true); // it may lack the newest commit index
    }
    while (send(draft, peer, /* evenIfEmpty= */ false)) {
      // as many messages as the window now allows
    }
    TransferRule.onCaughtUp(draft, peer);
  }

  private static Progress resumed(Progress progress) {
    return switch (progress.mode()) {
      case PROBE -> progress.replicating();
      case REPLICATE -> progress;
      case SNAPSHOT ->
          progress.match() >= progress.pendingSnapshot()
              ? progress.probing().replicating()
              : progress;
    };
  }

  /** Returns to probing after a transport failure, since pipelined messages are probably lost. */
  static void onUnreachable(Draft draft, NodeId member) {
    int peer = draft.peer(member);
    if (draft.isLeader() && peer >= 0 && draft.peers[peer].mode() == Progress.Mode.REPLICATE) {
      draft.setPeer(peer, draft.peers[peer].probing());
    }
  }

  /**
   * Commits the majority's match index if its entry is from the current term (§5.4.2, figure 8).
   */
  static boolean advanceCommit(Draft draft) {
    long index = majorityMatch(draft);
    if (index <= draft.commit || draft.log.termAt(index) != draft.term) {
      return false;
    }
    draft.commitTo(index);
    return true;
  }

  /** The highest index that a majority of the voters holds. */
  private static long majorityMatch(Draft draft) {
    long[] matches = new long[draft.peers.length];
    int voters = 0;
    for (Progress progress : draft.peers) {
      if (progress.learner()) {
        continue;
      }
      int at = voters++;
      while (at > 0 && matches[at - 1] < progress.match()) {
        matches[at] = matches[at - 1];
        at--;
      }
      matches[at] = progress.match(); // descending order
    }
    return voters == 0 ? 0 : matches[voters / 2];
  }
}
