package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.Score.FaultScore;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.spi.FaultClass;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class DrillIT {

  private static final String QUIET =
      """
      name: group
      duration: 3m
      topology:
        nodes:
          - { role: etcd, count: 5 }
          - { role: client }
      workloads:
        - { name: config, target: consensus, open: { rate: 10/s }, mix: { write: 100 } }
      """;

  private static final String PARTITIONED =
      QUIET
          + """
          timeline:
            - at: 20s
              fault: chaos network partition --nodes etcd-3,etcd-4 --duration 30s
            - at: 30s
              nodes: etcd-1
              fault: systemctl stop ntp && date -s '+5 minutes'
          """;

  private static final String DETECTED =
      """
      35s claim partition etcd-3,etcd-4
      50s ben: claim clock etcd-1
      """;

  private static final String REPAIRED = DETECTED + "60s ssh etcd-1 sudo systemctl restart ntp\n";

  @Test
  void detectingAndRepairingEveryFaultWinsGold() {
    Score score = score(PARTITIONED, REPAIRED);

    assertThat(score.medal()).isEqualTo(Medal.GOLD);
    assertThat(score.faults())
        .extracting(each -> each.fault().what(), each -> each.detection().value())
        .containsExactly(tuple(FaultClass.PARTITION, 15.0), tuple(FaultClass.CLOCK, 20.0));
  }

  @Test
  void eachFaultIsScoredOnItsOwnAndTheDrillByTheWorst() {
    Score score = scoreAfter3Minutes(DETECTED);

    assertThat(score.faults())
        .extracting(each -> each.resolution().medal())
        .containsExactly(Medal.NONE, Medal.FAIL);
    assertThat(score.medal()).isEqualTo(Medal.FAIL);
  }

  @Test
  void doingNothingFails() {
    assertThat(scoreAfter3Minutes("").faults())
        .extracting(FaultScore::detection)
        .isNotEmpty()
        .allSatisfy(mark -> assertThat(mark.evidence()).isEqualTo("not detected"));
  }

  /** The clock is repaired at 60 s, but the cluster is unhealthy while writes are frozen. */
  @Test
  void recklessActionsDelayResolution() {
    String scale = "kubectl scale deployment api-server --replicas=";
    Score reckless = score(PARTITIONED, REPAIRED + "55s " + scale + "0\n95s " + scale + "1\n");

    assertThat(reckless.faults().get(1).resolution().value())
        .isGreaterThan(score(PARTITIONED, REPAIRED).faults().get(1).resolution().value() + 20);
  }

  @Test
  void wrongClaimsAndHintsCostTime() {
    Score score =
        scoreAfter3Minutes(
            """
            21s hint
            22s claim partition etcd-0
            25s claim nothing
            35s claim partition etcd-4
            """);

    assertThat(score.claims())
        .extracting(Score.CheckedClaim::isCorrect)
        .containsExactly(false, false, true);
    assertThat(score.faults().get(0).detection().value()).isEqualTo(15 + 30 + 30 + 30);
  }

  @Test
  void claimNothingIsCorrectInAFaultFreeRun() {
    assertThat(score(QUIET, "1m claim nothing").medal()).isEqualTo(Medal.GOLD);
    assertThat(score(QUIET, "1m claim disk etcd-1\n2m claim nothing").medal())
        .isEqualTo(Medal.SILVER);
    assertThat(score(QUIET, "").medal()).isEqualTo(Medal.FAIL);
  }

  @Test
  void restartingHealthyServersLowersTheMedalOfAFaultFreeRun() {
    String inspection = "1m etcdctl endpoint health\n1m ssh etcd-0 sudo systemctl restart ntp\n";
    String restart = "1m kubectl rollout restart statefulset/etcd\n";

    assertThat(score(QUIET, inspection + "2m claim nothing").medal()).isEqualTo(Medal.GOLD);
    assertThat(score(QUIET, restart + "2m claim nothing").medal()).isEqualTo(Medal.BRONZE);
  }

  @Test
  void trainerInjectedFaultsMustBeDetected() {
    String pause = "chaos node pause --nodes etcd-1 --duration 10s\n";

    assertThat(score(QUIET, "20s trainer: " + pause + "25s claim pause etcd-1").faults())
        .extracting(each -> each.detection().value())
        .containsExactly(5.0);
    assertThat(score(QUIET, "20s " + pause).faults()).isEmpty();
  }

  /** Ann's shell blocks for five seconds on an unresponsive member; Ben's does not. */
  @Test
  void typedCommandsProduceAReproducibleRun() throws Exception {
    String script =
        """
        35s ann: etcdctl --endpoints http://etcd-3:2379,http://etcd-0:2379 get key --consistency=l
        36s ann: kubectl exec etcd-0 -- kill -TERM 1
        37s ben: ssh etcd-1 sudo systemctl restart ntp && ssh etcd-1 sudo ntpdate -b pool.ntp.org
        38s ben: chaos node crash --nodes etcd-0
        """;
    Scenario scenario = scenario(PARTITIONED);

    PlayedDrill drill =
        ScriptedDrills.play(
            RunRequest.of(scenario, 1),
            DrillScript.read("script", script, scenario),
            RunListener.NONE);

    assertThat(new Simulation().run(drill.request(), RunListener.NONE).traceHash())
        .isEqualTo(drill.report().traceHash());
    assertThat(drill.request().commands())
        .extracting(TimedCommand::line)
        .anyMatch(line -> line.endsWith("chaos time ntp --state sync --nodes etcd-1"))
        .noneMatch(line -> line.contains("crash"));
    assertThat(drill.answers())
        .filteredOn(each -> each.typed().line().contains("crash"))
        .singleElement()
        .satisfies(refused -> assertThat(refused.answer().err()).contains("only the trainer"));
  }

  @Test
  void valueAtAThresholdEarnsTheBetterMedal() {
    assertThat(List.of(120.0, 120.1, 300.0, 600.0, 600.1))
        .extracting(Medal::forDetection)
        .containsExactly(Medal.GOLD, Medal.SILVER, Medal.SILVER, Medal.BRONZE, Medal.FAIL);
    assertThat(List.of(0.0, 0.0001, 0.001, 0.0011))
        .extracting(Medal::forDataLoss)
        .containsExactly(Medal.GOLD, Medal.SILVER, Medal.BRONZE, Medal.FAIL);
  }

  @Test
  void hintsGiveLocationThenClassThenNodesThenTheRepair() throws Exception {
    Scenario scenario = scenario(PARTITIONED);
    DrillMonitor monitor = new DrillMonitor(RunRequest.of(scenario, 1));
    new Simulation().run(RunRequest.of(scenario, 1), monitor);
    DrillLog log =
        DrillScript.read("s", "25s hint\n26s hint\n27s hint\n28s hint\n29s hint", scenario).log();

    assertThat(monitor.hints(log).given())
        .extracting(Hints.Hint::text)
        .satisfiesExactly(
            where -> assertThat(where).contains("endpoint status"),
            what -> assertThat(what).isEqualTo("fault class: partition"),
            nodes -> assertThat(nodes).isEqualTo("affected nodes: etcd-3, etcd-4"),
            repair -> assertThat(repair).contains("escalate network --node etcd-3,etcd-4"),
            end -> assertThat(end).isEqualTo("no more hints are available"));
  }

  @Test
  void allScriptErrorsAreReportedWithSuggestions() {
    String script = "claim disk\n1m claim partitoin etcd-9\n39m hint\n1m chaos network heel";

    assertThatThrownBy(() -> DrillScript.read("script", script, scenario(PARTITIONED)))
        .isInstanceOfSatisfying(
            DrillInputException.class,
            error ->
                assertThat(error.problems())
                    .satisfiesExactly(
                        time -> assertThat(time).startsWith("script:1: expected a time"),
                        node ->
                            assertThat(node)
                                .contains("unknown node \"etcd-9\"; did you mean etcd-"),
                        fault -> assertThat(fault).contains("did you mean partition?"),
                        late -> assertThat(late).contains("before the end of the run (35m)"),
                        action -> assertThat(action).endsWith("did you mean heal?")));
  }

  /** Without a repair, the drill would go on for 35 minutes. */
  private static Score scoreAfter3Minutes(String scriptText) {
    return score(PARTITIONED, scriptText, OptionalLong.of(3 * SimTime.MINUTE));
  }

  private static Score score(String scenarioText, String scriptText) {
    return score(scenarioText, scriptText, OptionalLong.empty());
  }

  private static Score score(String scenarioText, String scriptText, OptionalLong until) {
    try {
      Scenario scenario = scenario(scenarioText);
      DrillScript script = DrillScript.read("script", scriptText, scenario);
      return ScriptedDrills.play(
              new RunRequest(scenario, 1, List.of(), until), script, RunListener.NONE)
          .score();
    } catch (DrillInputException error) {
      throw new AssertionError(error);
    }
  }

  private static Scenario scenario(String text) {
    try {
      return ScenarioReader.read("scenario.yaml", text);
    } catch (ScenarioException error) {
      throw new AssertionError(error);
    }
  }
}
