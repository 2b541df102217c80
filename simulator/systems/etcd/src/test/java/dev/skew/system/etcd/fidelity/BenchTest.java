package dev.skew.system.etcd.fidelity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.NodeSettings.Profile;
import dev.skew.system.etcd.fidelity.Experiment.Block;
import dev.skew.system.etcd.fidelity.Experiment.Cluster;
import dev.skew.system.etcd.fidelity.Experiment.Failover;
import dev.skew.system.etcd.fidelity.Experiment.Latency;
import dev.skew.system.etcd.fidelity.Experiment.Partition;
import dev.skew.system.etcd.fidelity.Experiment.Recorded;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BenchTest {

  private static final Recorded EMPTY_RECORDING = new Recorded("test", Map.of(), 1, List.of());

  @ParameterizedTest
  @EnumSource(Profile.class)
  void aPutThroughTheLeaderTakesTwoDelays(Profile machines) {
    Latency puts =
        new Latency(
            EMPTY_RECORDING, Cluster.of(3, 20), List.of(new Block("put", "leader", 9, 0, 3)));

    Observations observed = new SimulatedExperiments(machines).run(puts, new Seed(4));

    assertThat(observed.values("put leader")).hasSize(9);
    assertThat(median(observed, "put leader")).isBetween(41.0, 44.0);
  }

  @Test
  void lossAndDelayApplyToPeersOnly() {
    List<Block> blocks =
        List.of(
            new Block("put", "follower", 40, 0, 0), new Block("serial_read", "follower", 40, 0, 0));
    Latency lossy = new Latency(EMPTY_RECORDING, Cluster.of(3, 5).withLoss(0.1), blocks);

    Observations observed = new SimulatedExperiments(Profile.CONSTANT).run(lossy, new Seed(1));

    assertThat(values(observed, "put follower")).allMatch(ms -> ms > 20).anyMatch(ms -> ms > 40);
    assertThat(values(observed, "serial_read follower")).hasSize(40).allMatch(ms -> ms < 2);
  }

  @Test
  void aSurvivorIsElectedWithinSecondsOfACrash() {
    Observations observed = failovers(Cluster.of(5, 5), Failover.Mode.CRASH, 5);

    assertThat(values(observed, "elected_poll")).hasSize(5).allMatch(ms -> ms > 800 && ms < 5_000);
    assertThat(observed.values("restart_term_delta")).containsOnly(0);
  }

  /** The recorded medians are 69 ms without delay and 219 ms with 20 ms each way. */
  @ParameterizedTest
  @CsvSource({"0, 69", "20, 219"})
  void aRestartedMemberServesAfterSeveralRoundTrips(double delayMillis, double recordedMillis) {
    Observations observed = failovers(Cluster.of(3, delayMillis), Failover.Mode.CRASH, 25);

    assertThat(median(observed, "restart_to_serving"))
        .isCloseTo(recordedMillis, withinPercentage(15));
  }

  @Test
  void preVoteRoundsOfIsolatedMembersAreNotCampaigns() {
    Partition partition =
        new Partition(EMPTY_RECORDING, Cluster.of(5, 5).withPreVote(true), 2, false, 6);

    Observations observed = new SimulatedExperiments(Profile.LAB).run(partition, new Seed(1));

    assertThat(observed.values("campaigns_in_minority")).containsExactly(0);
    assertThat(median(observed, "prevote_rounds_in_minority")).isGreaterThan(3);
  }

  @Test
  void aFailoverWithPreVoteTakesOneCampaignAndShowsItsBehaviors() {
    Cluster cluster = Cluster.of(3, 0).withPreVote(true);

    Observations observed = failovers(cluster, Failover.Mode.ISOLATE, 5);

    assertThat(median(observed, "campaigns_until_leader")).isEqualTo(1);
    assertThat(
            BehaviorChecker.check(
                Map.of(new Failover(EMPTY_RECORDING, cluster, Failover.Mode.ISOLATE), observed)))
        .isNotEmpty()
        .allMatch(BehaviorResult::reproduced);
  }

  @Test
  void sameSeedGivesTheSameMeasurements() {
    Observations once = failovers(Cluster.of(3, 0), Failover.Mode.ISOLATE, 2);
    Observations again = failovers(Cluster.of(3, 0), Failover.Mode.ISOLATE, 2);

    assertThat(again.values("rejoin_old_leader_sees_leader"))
        .hasSize(2)
        .isEqualTo(once.values("rejoin_old_leader_sees_leader"));
    assertThat(again.events()).isEqualTo(once.events());
  }

  private static Observations failovers(Cluster cluster, Failover.Mode mode, int trials) {

    try (Bench bench = new Bench(ExperimentScenario.of(cluster, Profile.LAB).read(), new Seed(9))) {
      return new FailoverTrial(bench, mode, trials).observe();
    }
  }

  private static List<Double> values(Observations observed, String metric) {
    return Arrays.stream(observed.values(metric)).boxed().toList();
  }

  private static double median(Observations observed, String metric) {
    return Statistics.quantiles(observed.values(metric)).p50();
  }
}
