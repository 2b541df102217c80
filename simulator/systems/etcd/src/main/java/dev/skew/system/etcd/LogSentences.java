package dev.skew.system.etcd;

import dev.skew.rehearse.scene.Mechanism.Explanation;
import dev.skew.rehearse.scene.Mechanism.Topic;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.network.WireMessage;
import dev.skew.world.raft.Progress;
import dev.skew.world.raft.RaftMessage;
import dev.skew.world.raft.RaftState;
import dev.skew.world.topology.NodeId;
import java.util.Optional;

/** Explains what one input did to a member's log and commit index. */
record LogSentences(RaftState before, RaftState after) {

  Optional<Explanation> ofOwnChange() {
    return after.isLeader() && hasGrown() ? write(proposal("a proposal")) : Optional.empty();
  }

  Optional<Explanation> ofMessage(NodeId from, WireMessage message) {
    if (isOverwritten()) {
      return Explanation.of(
          Topic.LEADERSHIP, "%s receives the log of %s.%s".formatted(self(), from, truncation()));
    } else if (message instanceof RaftMessage.AppendResponse response && after.isLeader()) {
      return acknowledgment(from, response);
    } else if (hasGrown()) {
      return write(
          after.isLeader()
              ? proposal("a write from " + from)
              : "%s copies %s from the leader %s, and will confirm once its disk has the data."
                  .formatted(self(), entries(before.lastIndex(), after.lastIndex()), from));
    } else if (after.commit() > before.commit()) {
      return write(
          "%s learns from %s that a majority has %s, so it moves its commit point."
              .formatted(self(), from, entries(before.commit(), after.commit())));
    } else if (message instanceof ClientRequest request
        && request.operation().isWrite()
        && !after.isLeader()) {
      return write(
          "%s receives a write from %s. Only a leader can append it, and %s."
              .formatted(
                  self(),
                  from,
                  after.hasLeader()
                      ? "the one that it knows is " + after.leader()
                      : "it knows of none"));
    } else if (message instanceof RaftMessage.Heartbeat
        && from.equals(after.leader())
        && after.electionElapsed() == 0) {
      return Explanation.of(
          Topic.ROUTINE,
          "%s receives a heartbeat from the leader %s, so it restarts its election timer."
              .formatted(self(), from));
    } else if (message instanceof RaftMessage.HeartbeatResponse && after.isLeader()) {
      return Explanation.of(
          Topic.ROUTINE,
          "%s answers a heartbeat, so the leader %s knows that it is still reachable."
              .formatted(from, self()));
    }
    return Optional.empty();
  }

  /** A further sentence if entries were overwritten; otherwise empty. */
  String truncation() {
    return isOverwritten()
        ? " It discards its own entries that conflict with the leader's; they were never committed."
        : "";
  }

  private boolean isOverwritten() {
    long last = before.lastIndex();
    return last >= after.log().firstIndex() && after.log().termAt(last) != before.log().lastTerm();
  }

  private String proposal(String subject) {
    return "The leader %s appends %s to its log as %s. A commit needs copies on %d of %d voters."
        .formatted(
            self(),
            subject,
            entries(before.lastIndex(), after.lastIndex()),
            after.configuration().quorum(),
            voters());
  }

  private Optional<Explanation> acknowledgment(NodeId from, RaftMessage.AppendResponse response) {
    if (response.rejected()) {
      return write(
          "%s tells %s that their logs do not match at entry %d, so it needs earlier entries first."
              .formatted(from, self(), response.index()));
    } else if (match(after, from) <= match(before, from)) {
      return Optional.empty();
    }
    long copies =
        after.configuration().voters().stream()
            .filter(each -> match(after, each) >= response.index())
            .count();
    String result = commitResult(response);
    return write(
        "%s confirms entry %d to %s, which now knows of copies on %d of %d voters: %s."
            .formatted(from, response.index(), self(), copies, voters(), result));
  }

  private String commitResult(RaftMessage.AppendResponse response) {
    if (response.index() <= before.commit()) {
      return "it was already committed";
    }
    return response.index() <= after.commit()
        ? "that is a majority, so it is committed"
        : "it is not committed yet";
  }

  private static long match(RaftState leader, NodeId member) {
    Progress progress = leader.progress(member);
    return progress == null ? 0 : progress.match();
  }

  private static String entries(long previous, long last) {
    return last == previous + 1 ? "entry " + last : "entries " + (previous + 1) + " to " + last;
  }

  private static Optional<Explanation> write(String sentence) {
    return Explanation.of(Topic.WRITES, sentence);
  }

  private boolean hasGrown() {
    return after.lastIndex() > before.lastIndex();
  }

  private int voters() {
    return after.configuration().voters().size();
  }

  private NodeId self() {
    return after.self();
  }
}
