package dev.skew.rehearse.drill;

import static dev.skew.kernel.SimTime.SECOND;
import static dev.skew.rehearse.drill.SmallDrill.SHOP;
import static dev.skew.rehearse.drill.SmallDrill.play;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A drill that simulates 2 of 100 requests a second reports the 100. */
class SampledCountsTest {

  private static final String SAMPLED =
      SHOP
          + "workloads: [{ name: users, target: services,"
          + " open: { rate: 100/s, sample: 2/s, fullUpTo: 1/s } }]\n";
  private static final String KILL_WEB = "10s node crash --kind kill --nodes web-0";

  @Test
  void theImpactAndWhatRemainsCountTheFullTraffic() throws Exception {
    SmallDrill drill = play(scenario(SAMPLED, KILL_WEB), "", 60);

    UserImpact impact = drill.monitor().impactAt(50 * SECOND).orElseThrow();

    assertThat(impact.total()).isBetween(2_000L, 4_000L);
    assertThat(impact.failed()).isEqualTo(impact.total());
    assertThat(drill.outcome().remaining().get(0))
        .matches("about [23],\\d{3} of [23],\\d{3} service requests in the last 30 s .*");
  }

  @Test
  void harmCountsTheFullTrafficExceptInAFrozenModel() throws Exception {
    String fault = "5s node pause --nodes search-0";
    String script = "30s chaos unit stop --nodes web-0";

    Harm harm = play(scenario(SAMPLED, fault), script, 60).harm();
    Harm frozen = play(scenario("model: 6\n" + SAMPLED, fault), script, 60).harm();

    assertThat(harm.failedRequests()).isBetween(1_000L, 2_500L);
    assertThat(frozen.failedRequests()).isBetween(20L, 50L);
  }
}
