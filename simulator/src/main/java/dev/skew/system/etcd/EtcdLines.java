package dev.skew.system.etcd;

import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.system.etcd.server.VoteEvent;
import dev.skew.world.raft.BallotBook.DoubleVote;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.topology.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What members of the consensus group write; levels are those of etcd 3.4. */
final class EtcdLines {

  private static final String ETCD = "etcd";

  private EtcdLines() {}

  static LogLine of(EtcdLogged event) {
    RaftNotice notice = event.notice();
    return new LogLine(event.node(), level(notice), ETCD, message(notice), event);
  }

  static Optional<LogLine> of(VoteEvent event) {
    if (event instanceof VoteEvent.Accused accused) {
      DoubleVote proof = accused.proof();
      String message =
          "%s voted twice in term %d, for %s and for %s"
              .formatted(proof.voter(), proof.term(), proof.candidate(), proof.other());
      return Optional.of(new LogLine(event.node(), Level.ERROR, ETCD, message, event));
    }
    if (event instanceof VoteEvent.Expelled expelled) {
      String message = "removed member " + expelled.peer();
      return Optional.of(new LogLine(event.node(), Level.WARN, ETCD, message, event));
    }
    return Optional.empty(); // a lie, of which nobody writes
  }

  private static Level level(RaftNotice notice) {
    return notice instanceof RaftNotice.QuorumLost || notice instanceof RaftNotice.ChangeRefused
        ? Level.WARN
        : Level.INFO;
  }

  private static String message(RaftNotice notice) {
    if (notice instanceof RaftNotice.RoleChanged changed) {
      return "became " + changed.to().label() + " at term " + changed.term();
    }
    if (notice instanceof RaftNotice.TermChanged changed) {
      return "received a message with higher term " + changed.to() + " at term " + changed.from();
    }
    if (notice instanceof RaftNotice.LeaderChanged changed) {
      return leader(changed.from(), changed.to()) + " at term " + changed.term();
    }
    if (notice instanceof RaftNotice.CampaignStarted started) {
      return "starting a new election at term "
          + started.term()
          + (started.preVote() ? " (pre-vote)" : "");
    }
    if (notice instanceof RaftNotice.VoteDecided decided) {
      String verdict = decided.granted() ? "cast vote for " : "rejected vote request from ";
      return verdict + decided.candidate() + " at term " + decided.term();
    }
    if (notice instanceof RaftNotice.VoteIgnored ignored) {
      return "ignored vote request from " + ignored.candidate() + ": leader lease has not expired";
    }
    return other(notice);
  }

  private static String leader(@Nullable NodeId from, @Nullable NodeId to) {
    if (to == null) {
      return "lost leader " + from;
    }
    return from == null ? "elected leader " + to : "changed leader from " + from + " to " + to;
  }

  private static String other(RaftNotice notice) {
    if (notice instanceof RaftNotice.QuorumLost lost) {
      return "stepped down to follower at term " + lost.term() + ": quorum is not active";
    }
    if (notice instanceof RaftNotice.ChangeRefused refused) {
      return "rejected membership change: the change at index "
          + refused.pendingIndex()
          + " is still pending";
    }
    if (notice instanceof RaftNotice.TransferChanged changed) {
      return (changed.started() ? "transferring leadership to " : "aborted leadership transfer to ")
          + changed.to();
    }
    return "dropped read index request: no leader to confirm it";
  }
}
