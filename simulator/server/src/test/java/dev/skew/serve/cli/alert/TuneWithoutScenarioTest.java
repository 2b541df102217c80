package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.TuneFixture;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reports and gates of automatic plans. Host rules need the cheapest topology. */
@Order(3)
class TuneWithoutScenarioTest {

  private final TuneFixture skew;

  TuneWithoutScenarioTest(@TempDir Path directory) {
    skew = new TuneFixture(directory);
  }

  private static final String DOWN =
      "alert: Down, expr: up == 0, for: 5m, labels: {severity: critical}";
  private static final String GATE =
      "tune r.yml --faults host-down --seeds 1..2 --routine off --require recall>=1";

  @Test
  void theMatrixSeparatesPagesWarningsAndNoise() throws IOException {
    skew.rules("r.yml", DOWN, "alert: Blip, expr: up == 0, labels: {severity: warning}");

    Answer answer = skew.run("tune r.yml --seeds 1..2 --routine off,missed-scrape=7");

    assertThat(answer.out())
        .containsPattern("host-down +5:\\d\\d +P5m +w\\d+s")
        .containsPattern("host-reboot-loop +only warns")
        .containsPattern("Blip .*missed-scrape");
    assertThat(answer.err()).containsPattern("0 of \\d+ runs");
  }

  @Test
  void aWideMatrixIsSplitToFitTheTerminal() throws IOException {
    skew.rules(
        "r.yml",
        IntStream.range(0, 20)
            .mapToObj(i -> DOWN.replace("Down", "Down" + i))
            .toArray(String[]::new));

    String out =
        skew.run(new Terminal(new Simulation()).interactive(), GATE)
            .out()
            .replaceAll("\\e\\[[\\d;]*m", "");

    assertThat(out.lines().skip(1)).allMatch(line -> line.length() <= 80);
    assertThat(out.split("P5m", -1)).hasSize(21);
  }

  @Test
  @Tag("soak")
  void aSavedPlanReproducesTheResults() throws IOException {
    skew.rules("r.yml", DOWN);

    JsonNode planned = skew.json("tune r.yml --save-plan plan/");
    JsonNode saved = skew.json("tune r.yml --per-entry --scenario plan/hosts.yaml");

    assertThat(planned.get("matrix").findValuesAsText("outcome")).contains("pages", "missed");
    assertThat(saved.get("rules").findValues("score"))
        .isEqualTo(planned.get("rules").findValues("score"));
    assertThat(skew.run("run plan/faults/host-down.yaml --seed 1 --alerts --rules r.yml").out())
        .contains("Down");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "expr: 'up{job=\"web\"} == 0' | no selected fault belongs to a system",
        "expr: job:fraud > 5 | fraud_score, read through job:fraud",
        "expr: up == 0 or fraud_score > 5 | in part: fraud_score",
        "expr: absent(fraud_score) | fraud_score matches no series",
        "expr: up == 0, for: 5h | exceeds the plan's limit of 4h",
        "expr: 'count_over_time({app=\"a\"} != \"ok\" [5m]) > 0' | skipped"
      })
  void anUntestedRuleFailsTheGateUnlessAccepted(String rule, String reason) throws IOException {
    skew.rules(
        "r.yml", DOWN, "record: 'job:fraud', expr: sum(fraud_score)", "alert: Other, " + rule);

    Answer answer = skew.run(GATE);

    assertThat(answer.exitCode()).as(answer.err()).isEqualTo(ExitCode.FAILED);
    assertThat(answer.out())
        .containsSubsequence("host-down: met", "rule coverage: not tested", reason);
    assertThat(skew.run(GATE + " --allow-untested").exitCode()).isEqualTo(ExitCode.MET);
  }

  @Test
  void aWarningMeetsRecallButNotPageRecall() throws IOException {
    skew.rules("r.yml", DOWN.replace("critical", "warning"));

    assertThat(skew.json(GATE + ",page-recall>=1").get("required").findValuesAsText("status"))
        .containsExactly("met", "not-met");
  }

  @Test
  void aDroppedAlertFailsTheGateEvenIfItNeverFires() throws IOException {
    skew.rules(
        "r.yml", DOWN.replace("critical", "urgent"), "alert: Many, expr: count(up == 0) > 50");

    Answer answer = skew.run(GATE + " --routing dropped.alertmanager.yml");

    assertThat(answer.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(answer.out())
        .containsSubsequence("alert delivery: not met", "Many", "no integration");
  }

  @Test
  @Tag("soak")
  void aFaultThatRetriesHideFromUsersIsStillDetected() throws IOException {
    skew.rules(
        "r.yml",
        "alert: Retries, expr: 'sum(rate(envoy_cluster_upstream_rq_retry[2m])) > 0', for: 8m");

    JsonNode report = skew.json(GATE.replace("host-down", "service-errors"));

    assertThat(report.at("/all/faults/service-errors/found").asInt()).isEqualTo(2);
  }

  @Test
  void aGateWithNothingToTestNeverPasses() throws IOException {
    skew.rules(
        "r.yml",
        "alert: Watchdog, expr: vector(1)",
        "alert: A, expr: 'up{job=\"kube-etcd\"} == 0'");

    Answer answer =
        skew.run("tune r.yml --no-adopt --allow-untested --require recall>=0,false-pages<=1/week");

    assertThat(answer.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(answer.out())
        .contains("recall>=0: not tested", "--profile kube-prometheus")
        .doesNotContain(": met", "fail");
  }

  @Test
  void aDroppedAlertFailsTheGateEvenIfAnotherIsDelivered() throws IOException {
    skew.rules("r.yml", DOWN, DOWN.replace("critical", "urgent"), DOWN.replace("critical", "info"));
    String line = GATE + " --routing dropped.alertmanager.yml";

    JsonNode required = skew.json(line).get("required");

    assertThat(required.findValuesAsText("status")).containsExactly("met", "not-met");
    assertThat(required.at("/1/reasons"))
        .singleElement()
        .asString()
        .contains("Down critical", "no integration");
    assertThat(skew.run(line + " --allow-undelivered").exitCode()).isEqualTo(ExitCode.MET);
  }

  @Test
  void htmlAndJunitCarryTheMatrixAndEscapeNames() throws IOException {
    skew.rules("r.yml", DOWN.replace("Down", "'<b>Down'"), "alert: Queue, expr: fraud_score > 5");

    assertThat(skew.run(GATE + " --format html").out())
        .contains("&lt;b&gt;Down<td class=\"pages\">", "fraud_score")
        .doesNotContain("<b>");
    assertThat(skew.run(GATE + " --format junit").out())
        .contains("<skipped", "failures=\"1\"", "P5m")
        .doesNotContain("<b>");
  }

  @Test
  @Tag("soak")
  void aDirectoryIsWrittenToADirectory() throws IOException {
    skew.rules("in/alerts.yml", "alert: Down, expr: 'node:up == 0', for: 15m");
    skew.rules("in/records.yml", "record: 'node:up', expr: up");

    Answer answer = skew.run("tune in/ --faults host-down --write out/");

    assertThat(answer.out()).contains("--faults host-down --seeds 5..8");
    assertThat(skew.read("out/alerts.yml")).contains("alert: Down").doesNotContain("15m");
    assertThat(skew.read("out/records.yml")).isEqualTo(skew.read("in/records.yml"));
  }

  @ParameterizedTest
  @CsvSource({
    "--faults nope, etcd-member-down",
    "--routine nope=1, rolling-restart",
    "--dry-run --require recall>=1, --dry-run has no results",
    "--scenario outage.yaml --faults crash, remove --scenario",
    "--scenario outage.yaml --scenario outage.yaml, rename one",
    "--require recall>=95, must be a ratio"
  })
  void invalidOptionsAreRejectedWithAHint(String options, String message) throws IOException {
    Answer answer = skew.run("tune hold.rules.yml " + options);

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains(message);
  }

  @Test
  @Tag("soak")
  void everyPlannedFaultIsInjectedOncePerSeedAndRunsToTheEnd() throws IOException {
    skew.rules(
        "r.yml",
        DOWN,
        "alert: Systems, expr: 'up{job=~\"etcd|store|mysql\"} == 0'",
        "alert: Apps, expr: 'up{job=~\"service|client\"} == 0'",
        "alert: Clock, expr: node_timex_sync_status == 0");

    JsonNode report = skew.json("tune r.yml --routine off");

    assertThat(report.get("plan")).hasSize(7);
    assertThat(report.get("cutShort").asInt()).isZero();
    assertThat(report.at("/all/faults").findValuesAsText("of")).hasSize(48).containsOnly("4");
  }
}
