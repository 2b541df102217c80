package dev.skew.system.etcd.fidelity;

import static dev.skew.kernel.SimTime.MILLISECOND;

import dev.skew.system.etcd.fidelity.Bench.LogEntry;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.Role;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The members' logs from a given time on, analyzed as the recordings' driver analyzed etcd's logs.
 */
record TrialLog(List<LogEntry> lines, long fromNanos) {

  /** The lines logged at or after {@code fromNanos}. */
  static TrialLog since(Bench bench, long fromNanos) {
    List<LogEntry> all = bench.log();
    int first = all.size();
    while (first > 0 && all.get(first - 1).atNanos() >= fromNanos) {
      first--;
    }
    return new TrialLog(all.subList(first, all.size()), fromNanos);
  }

  TrialLog of(IntPredicate members) {
    return where(line -> members.test(line.member()));
  }

  TrialLog until(long untilNanos) {
    return where(line -> line.atNanos() <= untilNanos);
  }

  /** Campaigns and pre-vote rounds. */
  TrialLog electionRounds() {
    return where(line -> line.notice() instanceof RaftNotice.CampaignStarted);
  }

  /** "became candidate": a member incremented its term and requested votes. */
  TrialLog campaigns() {
    return where(
        line -> line.notice() instanceof RaftNotice.CampaignStarted round && !round.preVote());
  }

  /** "became pre-candidate": a member requested pre-votes without incrementing its term. */
  TrialLog preVoteRounds() {
    return where(
        line -> line.notice() instanceof RaftNotice.CampaignStarted round && round.preVote());
  }

  TrialLog electedLeaders() {
    return where(
        line ->
            line.notice() instanceof RaftNotice.RoleChanged change && change.to() == Role.LEADER);
  }

  /** The lines in which a member lost its leader. */
  TrialLog lostLeaders() {
    return where(
        line ->
            line.notice() instanceof RaftNotice.LeaderChanged change
                && change.from() != null
                && change.to() == null);
  }

  TrialLog stepDowns() {
    return where(line -> line.notice() instanceof RaftNotice.QuorumLost);
  }

  TrialLog ignoredVotes() {
    return where(line -> line.notice() instanceof RaftNotice.VoteIgnored);
  }

  TrialLog newLeadersSeen() {
    return where(
        line -> line.notice() instanceof RaftNotice.LeaderChanged change && change.to() != null);
  }

  int size() {
    return lines.size();
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  LogEntry first() {
    return lines.get(0);
  }

  LogEntry last() {
    return lines.get(lines.size() - 1);
  }

  /**
   * Milliseconds from the start to the first line, with the log's resolution of one millisecond.
   */
  double firstMillis() {
    return millis(first());
  }

  double lastMillis() {
    return millis(last());
  }

  private double millis(LogEntry line) {
    return (Math.floorDiv(line.atNanos(), MILLISECOND) * MILLISECOND - fromNanos) / 1e6;
  }

  private TrialLog where(Predicate<LogEntry> filter) {
    return new TrialLog(lines.stream().filter(filter).toList(), fromNanos);
  }
}
