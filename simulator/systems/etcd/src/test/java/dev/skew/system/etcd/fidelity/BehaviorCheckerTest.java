package dev.skew.system.etcd.fidelity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.system.etcd.fidelity.Experiment.Cluster;
import dev.skew.system.etcd.fidelity.Experiment.Failover;
import dev.skew.system.etcd.fidelity.Experiment.MoveLeader;
import dev.skew.system.etcd.fidelity.Experiment.Recorded;
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BehaviorCheckerTest {

  private static final int BIMODAL = 2;
  private static final int MOVE = 14;

  @Test
  void moveLeaderTakesOneHeartbeatOnFastLinks() {
    assertThat(moved(5, 101)).extracting(BehaviorResult::number).contains(MOVE);
    assertThat(moved(5, 101)).allMatch(BehaviorResult::reproduced);
    assertThat(moved(5, 201)).noneMatch(BehaviorResult::reproduced);
  }

  @Test
  void moveLeaderTakesFourOneWayDelaysOnSlowLinks() {
    assertThat(moved(50, 301)).allMatch(BehaviorResult::reproduced);
    assertThat(moved(50, 101)).noneMatch(BehaviorResult::reproduced);
  }

  @Test
  void bimodalFailoverIsCheckedOnlyForTwoSurvivorsWithoutDelay() {
    assertThat(failedOver(Cluster.of(3, 0))).extracting(BehaviorResult::number).contains(BIMODAL);
    assertThat(failedOver(Cluster.of(5, 0)))
        .extracting(BehaviorResult::number)
        .doesNotContain(BIMODAL);
    assertThat(failedOver(Cluster.of(3, 50)))
        .extracting(BehaviorResult::number)
        .doesNotContain(BIMODAL);
  }

  private static List<BehaviorResult> moved(double oneWayMillis, double rpcMillis) {
    SeriesBuilder series = new SeriesBuilder();
    series.add("rpc", Series.Unit.MILLIS, rpcMillis);
    series.add("rpc_to_itself", Series.Unit.MILLIS, 1);
    series.add("rpc_to_unreachable " + Gateway.CLIENT_TIMEOUT, Series.Unit.MILLIS, 5_001);
    series.add("leader_stays_after_failed_move", Series.Unit.COUNT, 1);
    return check(new MoveLeader(recorded(), Cluster.of(3, oneWayMillis)), series);
  }

  private static List<BehaviorResult> failedOver(Cluster cluster) {
    SeriesBuilder series = new SeriesBuilder();
    series.add("campaigns_until_leader", Series.Unit.COUNT, 1);
    series.add("campaigns_until_leader", Series.Unit.COUNT, 3);
    return check(new Failover(recorded(), cluster, Failover.Mode.CRASH), series);
  }

  private static List<BehaviorResult> check(Experiment experiment, SeriesBuilder series) {
    return BehaviorChecker.check(Map.of(experiment, new Observations(series.build(), 0)));
  }

  private static Recorded recorded() {
    return new Recorded("experiment", Map.of(), 1, List.of());
  }
}
