package dev.skew.system.etcd.fidelity;

import static dev.skew.system.etcd.fidelity.Evidence.fraction;
import static dev.skew.system.etcd.fidelity.Evidence.max;
import static dev.skew.system.etcd.fidelity.Evidence.mean;
import static dev.skew.system.etcd.fidelity.Evidence.median;
import static dev.skew.system.etcd.fidelity.Evidence.min;
import static dev.skew.system.etcd.fidelity.Evidence.percent;
import static dev.skew.system.etcd.fidelity.Evidence.range;

import dev.skew.system.etcd.fidelity.Experiment.Failover;
import dev.skew.system.etcd.fidelity.Experiment.Failover.Mode;
import dev.skew.system.etcd.fidelity.Experiment.Leases;
import dev.skew.system.etcd.fidelity.Experiment.MoveLeader;
import dev.skew.system.etcd.fidelity.Experiment.Partition;
import dev.skew.system.etcd.fidelity.Experiment.WriterTimeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Checks which recorded behaviors the simulated measurements reproduce, skipping those that no
 * available experiment can show.
 */
record BehaviorChecker(Evidence evidence) {

  private static final double HEARTBEAT_MILLIS = 100;

  static List<BehaviorResult> check(Map<Experiment, Observations> observed) {
    Evidence evidence = new Evidence(observed, new ArrayList<>());
    new BehaviorChecker(evidence).check();
    new LatencyBehaviors(evidence).check();
    return evidence.conclusions();
  }

  private void check() {
    electionTimerTicks();
    leaseMakesFailoverBimodal();
    roundTripsMatterLittle();
    connectionResetDoesNotSpeedUpFailover();
    isolatedLeader();
    rejoiningMemberDisrupts();
    reconnectDelay();
    failedPutsCanCommit();
    restartKeepsTermAndLeader();
    metricsOfLeaderChanges();
    isolatedTermIsHidden();
    evidence.experiments(MoveLeader.class).stream().findFirst().ifPresent(this::checkMoves);
    leases();
  }

  private void electionTimerTicks() {
    double[] first = evidence.values(Failover.class, "first_election_timeout");
    if (first.length == 0) {
      return;
    }
    evidence.conclude(
        1,
        "the election timer is tick-based: the first campaign starts after 0.8 to 2 "
            + "s, sooner with more surviving members",
        min(first) >= 799 && max(first) <= 2_100,
        "first campaigns at %s",
        range(first));
  }

  /**
   * Visible only with two survivors and no link delay; otherwise split votes can take any number of
   * rounds.
   */
  private void leaseMakesFailoverBimodal() {
    Predicate<Failover> pair =
        one ->
            one.cluster().nodes() == 3
                && one.cluster().oneWayMillis() < 1
                && !one.cluster().preVote();
    double[] campaigns = evidence.values(Failover.class, pair, "campaigns_until_leader");
    if (campaigns.length == 0) {
      return;
    }
    double[] once = evidence.values(Failover.class, pair, "one_round_election");
    double[] more = evidence.values(Failover.class, pair, "several_rounds_election");
    double[] ignored = evidence.values(Failover.class, pair, "lease_ignored_votes");
    evidence.conclude(
        2,
        "voters with recent leader contact ignore vote requests, so failover takes "
            + "one round or three",
        max(campaigns) >= 3 && max(ignored) >= 1 && median(more) - median(once) > 500,
        "%s of elections in one campaign, %s in three or more; leader after %.0f or %.0f ms;"
            + " votes ignored in %s",
        percent(fraction(campaigns, n -> n == 1)),
        percent(fraction(campaigns, n -> n >= 3)),
        median(once),
        median(more),
        percent(fraction(ignored, n -> n > 0)));
  }

  private void roundTripsMatterLittle() {
    for (Failover experiment : evidence.experiments(Failover.class)) {
      double[] toLeader =
          evidence.values(Failover.class, e -> e.equals(experiment), "campaign_to_leader");
      double roundTripMillis = 2 * experiment.cluster().oneWayMillis();
      if (toLeader.length > 0) {
        evidence.conclude(
            3,
            "a leader is elected one round trip after the winning campaign starts",
            median(toLeader) >= roundTripMillis && median(toLeader) <= roundTripMillis + 5,
            "%s: %s at a round trip of %.0f ms",
            experiment.name(),
            range(toLeader),
            roundTripMillis);
        return;
      }
    }
  }

  private void connectionResetDoesNotSpeedUpFailover() {
    double[] crash = campaigns(Mode.CRASH);
    double[] stop = campaigns(Mode.STOP);
    double[] isolate = campaigns(Mode.ISOLATE);
    if (crash.length == 0 || (stop.length == 0 && isolate.length == 0)) {
      return;
    }
    double[] silent = stop.length > 0 ? stop : isolate;
    evidence.conclude(
        4,
        "a connection reset does not speed up failover",
        Math.abs(median(crash) - median(silent)) < 0.15 * median(silent),
        "median time to first campaign: crash %.0f, stop %.0f, isolate %.0f ms",
        median(crash),
        median(stop),
        median(isolate));
  }

  private double[] campaigns(Mode mode) {
    return evidence.values(Failover.class, e -> e.mode() == mode, "first_election_timeout");
  }

  private void isolatedLeader() {
    double[] down = evidence.values(Failover.class, "old_leader_stepdown_poll");
    if (down.length == 0) {
      return;
    }
    double[] overlap = evidence.values(Failover.class, "two_leaders_overlap");
    double[] put = evidence.values(Failover.class, "put_on_isolated_leader");
    double[] timedOut = evidence.values(Failover.class, "put_on_isolated_timed_out");
    double[] noLeader =
        evidence.values(
            Partition.class, PartitionTrial.metric("minority", "put", 20.5, Gateway.DEADLINE));
    double[] read =
        evidence.values(
            Partition.class, PartitionTrial.metric("minority", "lin_read", 20, Gateway.TIMED_OUT));
    boolean waits = min(put) >= 7_000 && max(put) < 7_100 && timedOut.length == put.length;
    boolean reads = read.length == 0 || (min(read) >= 7_000 && max(read) < 14_100);
    evidence.conclude(
        7,
        "an isolated leader steps down after 1 to 2 s and can overlap with its "
            + "successor; puts to it fail after 7 s, reads after 7 to 14 s",
        min(down) >= 990 && max(down) <= 2_100 && max(overlap) > 0 && waits && reads,
        "stepped down after %s; two leaders in %s of trials, longest %.0f ms; put %s; put without"
            + " a leader %s; read %s",
        range(down),
        percent(fraction(overlap, ms -> ms > 0)),
        max(overlap),
        range(put),
        range(noLeader),
        range(read));
  }

  private void rejoiningMemberDisrupts() {
    double[] gap = gapAfterHeal(/* preVote= */ false);
    double[] gapWithPreVote = gapAfterHeal(/* preVote= */ true);
    if (gap.length == 0) {
      return;
    }
    evidence.conclude(
        8,
        "a rejoining member disrupts the cluster unless pre-vote is enabled",
        median(gap) > 1_000 && (gapWithPreVote.length == 0 || max(gapWithPreVote) < 500),
        "write outage after heal %s; with pre-vote %s",
        range(gap),
        range(gapWithPreVote));
  }

  private double[] gapAfterHeal(boolean preVote) {
    return evidence.values(
        Partition.class,
        e -> e.cluster().preVote() == preVote,
        "majority_max_write_gap_after_heal");
  }

  private void reconnectDelay() {
    double[] lost = withoutPreVote("majority_lost_leader_after_heal_log");
    if (lost.length == 0) {
      return;
    }
    double[] failedCampaigns = withoutPreVote("failed_campaigns_of_minority");
    double[] catchUp = withoutPreVote("catch_up_revision");
    evidence.conclude(
        9,
        "after a partition heals, peers take up to 1.1 s to reconnect, stale members "
            + "lose their elections, and an up-to-date member wins",
        max(lost) > 300
            && max(lost) < 1_400
            && max(failedCampaigns) >= 1
            && median(catchUp) > 1_500,
        "majority lost its leader after %s; %.1f failed campaigns per run; caught up " + "after %s",
        range(lost),
        mean(failedCampaigns),
        range(catchUp));
  }

  private double[] withoutPreVote(String metric) {
    return evidence.values(Partition.class, e -> !e.cluster().preVote(), metric);
  }

  private double[] lateCommits(boolean leaderSide) {
    return evidence.values(
        Partition.class,
        e -> e.leaderSide() == leaderSide && !e.cluster().preVote(),
        "minority_puts_found_after_heal");
  }

  private void failedPutsCanCommit() {
    double[] lateCommits = lateCommits(/* leaderSide= */ true);
    if (lateCommits.length == 0) {
      return;
    }

    evidence.conclude(
        10,
        "a failed put can still commit after the partition heals if it was forwarded "
            + "to a leader that had stepped down",
        max(lateCommits) >= 1,
        "seen in %s of runs with the leader partitioned, %.1f per run; %.1f per run " + "otherwise",
        percent(fraction(lateCommits, n -> n > 0)),
        mean(lateCommits),
        mean(lateCommits(/* leaderSide= */ false)));
  }

  private void restartKeepsTermAndLeader() {
    double[] delta = evidence.values(Failover.class, "restart_term_delta");
    if (delta.length == 0) {
      return;
    }
    double[] serving = evidence.values(Failover.class, "restart_to_serving");
    evidence.conclude(
        11,
        "restarting a crashed member changes neither the term nor the leader",
        max(delta) == 0,
        "term increased by at most %.0f in %d restarts; serving after %s",
        max(delta),
        delta.length,
        range(serving));
  }

  private void metricsOfLeaderChanges() {
    double[] sinceRestart =
        evidence.values(WriterTimeline.class, "leader_changes_seen_since_restart");
    if (sinceRestart.length == 0) {
      return;
    }
    double[] scraped =
        evidence.values(WriterTimeline.class, "scrapes_without_leader_among_survivors");
    double[] losses = evidence.values(WriterTimeline.class, "leader_losses_of_a_survivor");
    double[] changes = evidence.values(WriterTimeline.class, "leader_changes_of_a_survivor");
    evidence.conclude(
        12,
        "the leader change counter counts only new leaders and is 1 after a restart; "
            + "a 1 s scrape interval can miss a leaderless period",
        max(sinceRestart) == 1 && min(sinceRestart) == 1 && min(scraped) == 0,
        "counter after restart %.0f; no scrape saw a leaderless member in %s of runs;"
            + " a surviving member lost its leader %.1f times and saw %.1f new leaders",
        median(sinceRestart),
        percent(fraction(scraped, n -> n == 0)),
        mean(losses),
        mean(changes));
  }

  private void isolatedTermIsHidden() {
    Predicate<Failover> raisesTerm = one -> !one.cluster().preVote();
    double[] shown = evidence.values(Failover.class, raisesTerm, "isolated_term_shown_above_start");
    double[] hidden =
        evidence.values(Failover.class, raisesTerm, "isolated_term_hidden_above_start");
    if (shown.length == 0) {
      return;
    }
    evidence.conclude(
        13,
        "the status API does not show the term of an isolated candidate",
        max(shown) == 0 && min(hidden) >= 1,
        "term increase: %.0f reported, %.0f to %.0f actual",
        max(shown),
        min(hidden),
        max(hidden));
  }

  /**
   * The old leader polls for a successor once per heartbeat interval, and learns of one after four
   * one-way delays: its order to campaign, the vote request, the vote and the first append.
   */
  private void checkMoves(MoveLeader experiment) {
    Predicate<MoveLeader> filter = experiment::equals;
    double[] rpc = evidence.values(MoveLeader.class, filter, "rpc");
    double[] itself = evidence.values(MoveLeader.class, filter, "rpc_to_itself");
    double[] unreachable =
        evidence.values(MoveLeader.class, filter, "rpc_to_unreachable " + Gateway.CLIENT_TIMEOUT);
    double[] stays = evidence.values(MoveLeader.class, filter, "leader_stays_after_failed_move");
    double polls = 1 + Math.floor(4 * experiment.cluster().oneWayMillis() / HEARTBEAT_MILLIS);
    evidence.conclude(
        14,
        "move-leader takes four one-way delays, rounded up to a heartbeat interval; "
            + "it returns immediately for the current leader and times out for an "
            + "unreachable member",
        median(rpc) >= polls * HEARTBEAT_MILLIS
            && median(rpc) < polls * HEARTBEAT_MILLIS + 10
            && max(itself) < 50
            && min(unreachable) >= 5_000
            && min(stays) == 1,
        "%s; to the current leader %s; to an unreachable member %s",
        range(rpc),
        range(itself),
        range(unreachable));
  }

  private void leases() {
    for (Leases experiment : evidence.experiments(Leases.class)) {
      if (experiment.crashAfterMillis() > 0) {
        continue;
      }
      double ttl = experiment.ttlSeconds() * 1_000;
      double[] steady =
          evidence.values(Leases.class, e -> e.equals(experiment), "expiry_since_grant");
      double[] renewed = evidence.values(Leases.class, "expiry_since_new_leader");
      boolean extended =
          renewed.length == 0 || (min(renewed) >= ttl + 990 && max(renewed) <= ttl + 1_700);
      evidence.conclude(
          16,
          "a lease expires about 0.5 s after its TTL at the latest; a new leader renews"
              + " it for the full TTL plus an election timeout",
          min(steady) >= ttl && max(steady) <= ttl + 650 && extended,
          "stable leader %s; after a leader change %s",
          range(steady),
          range(renewed));
      return;
    }
  }
}
