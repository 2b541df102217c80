package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single rules of the scoring policies, on an idle cluster without alerts. */
class ScoringPolicyIT {

  private static final String MODEL_1 = "model: 1";
  private static final String COURSE = "drill: { level: 1 }";
  private static final String PAUSE =
      "{ at: 10s, for: 5s, fault: chaos node pause --nodes etcd-1 }";

  @ParameterizedTest
  @CsvSource({"1, 32, GOLD", "2, 62, NONE"})
  void onlyModel1IgnoresALateWrongClaimAndRewardsSelfHealing(
      int model, double seconds, Medal resolution) throws Exception {
    String script = "11s claim disk etcd-0; 12s claim pause etcd-1; 13s claim disk etcd-0";

    Score.FaultScore score = play("model: " + model, PAUSE, script, 60).faults().get(0);

    assertThat(score.detection().value()).isEqualTo(seconds);
    assertThat(score.resolution().medal()).isEqualTo(resolution);
  }

  @ParameterizedTest
  @CsvSource({"etcd-1, GOLD", "etcd-2, FAIL"})
  void inModel1NtpEndsAClockFaultOnItsNode(String node, Medal resolution) throws Exception {
    String fault = "{ at: 10s, fault: chaos time drift --rate 10ppm --nodes etcd-1 }";

    Score score = play(MODEL_1, fault, "12s ssh " + node + " sudo systemctl restart ntp", 60);

    assertThat(score.faults().get(0).resolution().medal()).isEqualTo(resolution);
  }

  @Test
  void inModel1AnOutageLowersTheDiagnosisOfAQuietDrill() throws Exception {
    Score score = play(MODEL_1, "", "10s chaos unit stop --nodes all; 12s claim nothing", 20);

    assertThat(score.medal()).isEqualTo(Medal.SILVER);
  }

  @Test
  void aQuietDrillFailsIfTheLastClaimNamesAFault() throws Exception {
    assertThat(play("", "", "1s claim nothing; 2s claim disk etcd-0", 3).medal())
        .isEqualTo(Medal.FAIL);
  }

  @Test
  void oneClaimMayNameTheNodesOfTwoFaultsOfAClass() throws Exception {
    String faults = PAUSE + ", " + PAUSE.replace("etcd-1", "etcd-2");

    assertThat(play("", faults, "12s claim pause etcd-1,etcd-2", 13).faults())
        .extracting(each -> each.detection().medal())
        .containsExactly(Medal.GOLD, Medal.GOLD);
  }

  @Test
  void waitingForALongFaultToEndIsNoResolution() throws Exception {
    Grade resolution = play("", PAUSE.replace("5s", "610s"), "", 680).faults().get(0).resolution();

    assertThat(resolution.medal()).isEqualTo(Medal.FAIL);
    assertThat(resolution.evidence()).contains("no action shortened that");
  }

  @ParameterizedTest
  @CsvSource({"etcd-0 etcd-1, GOLD", "etcd-2, GOLD", "etcd-1 etcd-2, FAIL"})
  void aFirewallMayBeClaimedForItsHostsOrForTheSmallerSide(String nodes, Medal detection)
      throws Exception {
    String fault =
        "{ at: 10s, fault: 'chaos network partition --cause firewall --nodes etcd-0,etcd-1' }";

    Score score = play(COURSE, fault, "11s claim firewall " + nodes, 12);

    assertThat(score.faults().get(0).detection().medal()).isEqualTo(detection);
  }

  @ParameterizedTest
  @CsvSource({
    "chaos host reset-nic --nodes etcd-1, 0",
    "chaos host reset-nic --nodes etcd-2, 1",
    "chaos time restart --nodes etcd-1, 1",
    "chaos node cordon --nodes etcd-2, 0",
    "ssh etcd-2 \"echo ETCD_QUOTA_BACKEND_BYTES=4294967296 | sudo tee -a /etc/default/etcd\", 0"
  })
  void aChangeMustFitTheLayerAndPlaceOfTheFault(String action, int points) throws Exception {
    Score score = play(COURSE, PAUSE, "12s " + action, 14);

    assertThat(score.outcome().orElseThrow().harm().mark().value()).isEqualTo(points);
  }

  private static Score play(String keys, String timeline, String script, int seconds)
      throws Exception {
    String text =
        """
        name: drill
        duration: 12m
        topology: { nodes: [{ role: etcd, count: 3 }] }
        timeline: [%s]
        %s
        """
            .formatted(timeline, keys);
    Scenario scenario = ScenarioReader.read("drill.yaml", text);
    PlayedDrill drill =
        PlayedDrill.of(
            new RunRequest(scenario, 1, List.of(), OptionalLong.of(seconds * SimTime.SECOND)),
            DrillScript.read("script", script.replace("; ", "\n"), scenario),
            AlertingConfig.of(List.of()),
            RunListener.NONE);
    assertThat(drill.answers()).allMatch(each -> each.answer().exitCode() == 0);
    return drill.score();
  }
}
