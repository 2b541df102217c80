package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingReader;
import dev.skew.rehearse.recording.RecordingWriter;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.testkit.Checkout;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Drills are scored by the resulting state of the cluster. */
class DrillOutcomeIT {

  static final String ETCD =
      """
      name: three
      duration: 5m
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: etcd, count: 1, spare: true }
          - { role: client }
      workloads:
        - { name: config, target: consensus, open: { rate: 5/s }, keys: { count: 20 }, mix: { linearizable: 1, write: 1 } }
      """;

  static final String MYSQL =
      """
      name: replicas
      duration: 12m
      topology:
        nodes:
          - { role: mysql, count: 3 }
          - { role: client }
      workloads:
        - { name: orders, target: replicas, open: { rate: 5/s }, keys: { count: 20 }, mix: { one: 1, write: 1 } }
      """;

  private static final String DEAD = at30s(ETCD, "chaos node crash --nodes etcd-0");
  private static final String PARTITIONED = at30s(ETCD, "chaos network partition --nodes etcd-1");
  private static final String HEALING =
      at30s(ETCD, "chaos network partition --nodes etcd-1 --duration 40s");
  private static final String PURGED =
      at30s(
          MYSQL + "replication: { retention: 20s, fileSize: 4KiB }\n",
          "chaos replication stop --nodes mysql-2 --duration 90s");
  private static final String FIXED =
      "40s claim partition etcd-1\n45s ssh etcd-1 sudo iptables -F\n";

  @Test
  void replacingADeadMemberWinsGold() throws Exception {
    PlayedDrill drill =
        play(
            DEAD,
            """
            50s claim crash etcd-0
            60s etcdctl member remove fecf4b594409e830
            80s etcdctl member add etcd-3 --peer-urls=http://etcd-3:2380 | ssh etcd-3 "sudo tee -a /etc/default/etcd; sudo systemctl start etcd"
            """);

    Score score = drill.score();
    assertThat(score.earned()).isNotEmpty().allMatch(each -> each.mark().medal() == Medal.GOLD);
    assertThat(outcome(score).mitigateSeconds()).as("clients fail over").isZero();
    assertThat(outcome(score).resolveSeconds()).isBetween(50.0, 60.0);
    assertThat(drill.report().virtualNanos()).isLessThan(3 * SimTime.MINUTE);
  }

  @Test
  void pagesAboutAReplacedMemberResolve() throws Exception {
    Scenario scenario = ScenarioReader.read("scenario.yaml", DEAD);
    String script =
        """
        90s alerts | grep 'firing.*severity="page"'
        95s etcdctl member remove fecf4b594409e830
        110s etcdctl member add etcd-3 --peer-urls=http://etcd-3:2380 | ssh etcd-3 "sudo tee -a /etc/default/etcd; sudo systemctl start etcd"
        150s alerts | grep 'firing.*severity="page"'
        """;

    List<PlayedDrill.LineResult> answers =
        ScriptedDrills.play(
                RunRequest.of(scenario, 1),
                DrillScript.read("script", script, scenario),
                RunListener.NONE)
            .answers();

    assertThat(answers.get(0).answer().out()).contains("MemberWithoutLeader", "etcd-0");
    assertThat(answers.get(3).answer().text()).isEmpty();
  }

  @Test
  void removingADeadMemberOnlyMitigates() throws Exception {
    DrillOutcome outcome =
        outcome(scoreAfter(3, DEAD, "60s etcdctl member remove fecf4b594409e830"));

    assertThat(outcome.mitigateSeconds()).isLessThan(35);
    assertThat(outcome.remaining()).containsExactly("etcd has 2 of its 3 voting members");
  }

  @Test
  void deletingThePodOfADeadMachineResolvesNothing() throws Exception {
    Score score = scoreAfter(3, DEAD, "50s claim crash etcd-0\n60s kubectl delete pod etcd-0");

    assertThat(resolution(score)).isEqualTo(Medal.FAIL);
    assertThat(outcome(score).remaining()).contains("etcd-0 is powered off");
  }

  @Test
  void rejoiningADeadMachineDoesNotRepairIt() throws Exception {
    assertThat(outcome(scoreAfter(2, DEAD, "60s chaos raft rejoin --nodes etcd-0")).remaining())
        .anyMatch(each -> each.contains("still in force on etcd-0"));
  }

  @Test
  void disarmingTheAlarmResolvesOnlyADatabaseThatHasRoom() throws Exception {
    String scenario =
        at30s(
            ETCD + "consensus: { backend: { quota: 16MiB } }\n",
            "chaos etcd runaway-writer --rate 4MiB --duration 20s");

    assertThat(outcome(scoreAfter(2, scenario, "60s etcdctl alarm disarm")).remaining())
        .contains("etcd-0 is still near its quota");

    Score raised =
        play(
                scenario,
                """
                50s claim nospace
                55s chaos etcd configure --quota 1GiB
                60s ssh etcd-0 sudo systemctl restart etcd
                75s ssh etcd-1 sudo systemctl restart etcd
                90s ssh etcd-2 sudo systemctl restart etcd
                105s etcdctl alarm disarm
                """)
            .score();
    assertThat(raised.earned()).isNotEmpty().allMatch(each -> each.mark().medal() == Medal.GOLD);
  }

  @Test
  void aBrokenReplicaKeepsTheDrillRunningPastTheBronzeThreshold() throws Exception {
    PlayedDrill drill = play(PURGED, "50s claim replica-lag mysql-2");

    assertThat(resolution(drill.score())).isEqualTo(Medal.FAIL);
    assertThat(outcome(drill.score()).remaining())
        .containsExactly("mysql-2 does not replicate: error 1236");
    assertThat(drill.report().virtualNanos()).isEqualTo(31 * SimTime.MINUTE);
  }

  @Test
  void repairingTheDamageOfATimedFaultEarnsAMedal() throws Exception {
    Score score = play(PURGED, "3m chaos replication rebuild --nodes mysql-2").score();

    assertThat(resolution(score)).isEqualTo(Medal.GOLD);
    assertThat(outcome(score).exercise()).isEqualTo(DrillOutcome.Exercise.RECOVERY);
  }

  @Test
  void aRecoveryMustHoldUntilTheEnd() throws Exception {
    Score score =
        scoreAfter(3, PARTITIONED, FIXED + "2m kubectl scale deployment api-server --replicas=0");

    assertThat(resolution(score)).isEqualTo(Medal.FAIL);
    assertThat(outcome(score).remaining()).contains("writes to etcd are frozen");
    assertThat(outcome(score).harm().failedRequests()).isBetween(100L, 200L);
  }

  @Test
  void aScriptKeepsTheDrillOpenAndItsNeedlessOutageLosesGold() throws Exception {
    String scale = " kubectl scale deployment api-server --replicas=";
    Score score = play(PARTITIONED, FIXED + "3m" + scale + "0\n10m20s" + scale + "1").score();

    assertThat(outcome(score).resolveSeconds()).isGreaterThan(580);
    assertThat(outcome(score).harm().mark().medal()).isEqualTo(Medal.SILVER);
  }

  @Test
  void wrongClaimsCostWheneverTheyAreMade() throws Exception {
    Score score =
        scoreAfter(
            2,
            PARTITIONED,
            """
            10s claim overload
            31s claim partition etcd-0
            32s claim partition etcd-2
            33s claim partition etcd-1
            34s claim disk etcd-0
            34s claim crash etcd-0
            34s claim clock etcd-0
            34s claim liar etcd-0
            34s claim delay etcd-0
            34s claim loss etcd-0
            45s ssh etcd-1 sudo tc qdisc del dev eth0 root
            """);

    assertThat(score.faults().get(0).detection().value()).isEqualTo(3 + 9 * 30);
    assertThat(resolution(score)).isEqualTo(Medal.FAIL);
  }

  @Test
  void aClaimDoesNothingAboutDuplicateWrites() throws Exception {
    Score score = scoreAfter(2, builtIn("duplicate-operations"), "60s claim slow-service database");

    assertThat(resolution(score)).isEqualTo(Medal.FAIL);
    assertThat(outcome(score).remaining())
        .contains("database applies retried writes more than once");
  }

  @Test
  void aDrillOutlastsItsDurationForAHumanPace() throws Exception {
    Score score =
        play(
                builtIn("cascading-timeouts"),
                """
                85s claim slow-service database
                3m30s chaos service shed --service api-gw --by non-critical --duration 25s
                3m40s chaos service timeout-budget
                """)
            .score();

    assertThat(score.medal()).isEqualTo(Medal.GOLD);
  }

  @Test
  void aSelfHealingFaultEarnsNoResolutionMedalEvenIfFixedSooner() throws Exception {
    for (String script : List.of("40s claim partition etcd-1", FIXED)) {
      Score score = play(HEALING, script).score();

      assertThat(resolution(score)).isEqualTo(Medal.NONE);
      assertThat(outcome(score).exercise()).isEqualTo(DrillOutcome.Exercise.DETECTION);
      assertThat(score.medal()).isEqualTo(Medal.GOLD);
    }
  }

  @Test
  void aDetectionExerciseFailsIfTheResponderLeavesTheClusterBroken() throws Exception {
    Score score = scoreAfter(3, HEALING, FIXED + "50s chaos node cordon --nodes etcd-2");

    assertThat(score.medal()).isEqualTo(Medal.FAIL);
    assertThat(outcome(score).remaining()).containsExactly("etcd-2 is still cordoned");
  }

  @Test
  void restartingHealthyServersLosesGold() throws Exception {
    String restart = "50s chaos unit restart --nodes ";
    String paused = at30s(ETCD, "chaos node pause --nodes etcd-1");
    String claim = "40s claim pause etcd-1\n";

    assertThat(play(paused, claim + restart + "etcd-1").score().medal()).isEqualTo(Medal.GOLD);
    Score score = play(paused, claim + restart + "etcd-0,etcd-1,etcd-2").score();
    assertThat(outcome(score).harm().restarts()).containsExactlyInAnyOrder("etcd-0", "etcd-2");
    assertThat(score.medal()).isEqualTo(Medal.SILVER);
  }

  @Test
  void stoppingTheMinorityOfASplitBrainIsNotHarm() throws Exception {
    String runbook = Files.readString(Checkout.path("scenarios/drills/split-brain.drill"));

    assertThat(outcome(scoreAfter(3, builtIn("split-brain"), runbook)).harm().restarts()).isEmpty();
  }

  @Test
  void tryingEveryFixLosesGold() throws Exception {
    StringBuilder script = new StringBuilder(FIXED);
    for (String node : List.of("etcd-0", "etcd-1", "etcd-2")) {
      script.append("50s ssh ").append(node).append(" sudo iptables -F\n");
      script.append("50s ssh ").append(node).append(" sudo systemctl restart ntp\n");
    }

    Score score = play(PARTITIONED, script.toString()).score();
    assertThat(resolution(score)).isEqualTo(Medal.GOLD);
    assertThat(score.medal()).isEqualTo(Medal.SILVER);
  }

  @Test
  void onlyAWrongEscalationIsHarm() throws Exception {
    String claim = "40s claim crash etcd-0\n";
    String right = "50s chaos escalate --team datacenter --nodes etcd-0 --evidence ping\n";

    assertThat(play(DEAD, claim + right).score().medal()).isEqualTo(Medal.GOLD);
    Score score = play(DEAD, claim + right + right.replace("datacenter", "network")).score();
    assertThat(outcome(score).harm().wrongEscalations())
        .containsExactly("network team about etcd-0");
    assertThat(score.medal()).isEqualTo(Medal.SILVER);
  }

  @Test
  void anEarlierFaultKeepsItsResolutionWhenALaterOneBegins() throws Exception {
    Score score =
        scoreAfter(
            5, PARTITIONED + "  - { at: 4m, fault: chaos node crash --nodes etcd-2 }\n", FIXED);

    assertThat(score.faults())
        .extracting(each -> each.resolution().medal())
        .containsExactly(Medal.GOLD, Medal.FAIL);
  }

  @Test
  void claimAndHintAreShellCommands() throws Exception {
    Scenario scenario = ScenarioReader.read("scenario.yaml", PARTITIONED);
    try (DrillSession session =
        new DrillSession(
            RunRequest.of(scenario, 1), AlertingConfig.of(List.of()), RunListener.NONE)) {
      session.advanceTo(40 * SimTime.SECOND);

      assertThat(session.type("ann", "hint").out()).contains("endpoint status");
      assertThat(session.type("ann", "claim partitoin").err()).contains("did you mean partition");
      assertThat(session.type("ann", "claim --help").out()).contains("etcd-quota", "certificate");
      session.type("ann", "claim partition etcd-1 && ssh etcd-1 sudo iptables -F");

      PlayedDrill drill = session.finish();
      assertThat(drill.score().medal()).isEqualTo(Medal.GOLD);
      assertThat(drill.path()).hasSize(4);
    }
  }

  @Test
  void trafficContinuesAndTheRecordingReplays() throws Exception {
    String text = PARTITIONED.replace("keys:", "stop: 20s, keys:");
    PlayedDrill drill = play(text, FIXED);
    RunRequest request = drill.request();
    StringWriter file = new StringWriter();
    RecordingWriter writer = new RecordingWriter(file);
    writer.begin(
        new Recording(
            "test",
            "scenario.yaml",
            text,
            1,
            request.commands(),
            request.untilNanos(),
            List.of(),
            Optional.empty(),
            request.scenario().model(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of(),
            true,
            Optional.empty(),
            List.of()));
    new Simulation().run(request, writer);
    writer.end();

    RunRequest replay =
        RecordingReader.read(new StringReader(file.toString()))
            .request(ScenarioReader.read("scenario.yaml", text));
    assertThat(outcome(drill.score()).mitigateSeconds()).isPositive();
    assertThat(new Simulation().run(replay, RunListener.NONE).traceHash())
        .isEqualTo(drill.report().traceHash());
  }

  @Test
  void aStoredScoreReadsBack() throws Exception {
    Score score = scoreAfter(2, HEALING, "50s chaos unit stop --nodes etcd-2");

    String json = JsonText.object(out -> ScoreJson.write(out, score));
    assertThat(ScoreReader.read(json).outcome()).isEqualTo(score.outcome());
    assertThat(ScoreReader.read(json).earned()).isEqualTo(score.earned());
  }

  static String at30s(String scenario, String fault) {
    return scenario + "timeline:\n  - { at: 30s, fault: \"" + fault + "\" }\n";
  }

  static DrillOutcome outcome(Score score) {
    return score.outcome().orElseThrow();
  }

  static Medal resolution(Score score) {
    return score.faults().get(0).resolution().medal();
  }

  /** The score if the drill is stopped after some minutes. */
  static Score scoreAfter(int minutes, String scenario, String script) throws Exception {
    return play(scenario, script, OptionalLong.of(minutes * SimTime.MINUTE)).score();
  }

  static PlayedDrill play(String scenario, String script) throws Exception {
    return play(scenario, script, OptionalLong.empty());
  }

  private static PlayedDrill play(String text, String script, OptionalLong until) throws Exception {
    Scenario scenario = ScenarioReader.read("scenario.yaml", text);
    return PlayedDrill.of(
        new RunRequest(scenario, 1, List.of(), until),
        DrillScript.read("script", script, scenario),
        AlertingConfig.of(List.of()),
        RunListener.NONE);
  }

  private static String builtIn(String drill) throws Exception {
    return Files.readString(Checkout.path("scenarios/drills", drill + ".yaml"));
  }
}
