package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Poll;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A program moves the clock, schedules and ends faults, and gets a report that it can trust. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExactControlIT {

  static final String SYSTEM =
      """
      name: orders
      duration: 3m
      topology: { nodes: [{ role: service, service: orders, count: 2 }] }
      services: { graph: [{ name: orders }] }
      workloads: [{ name: users, target: services, open: { rate: 5/s } }]
      expect: [{ measure: request-success, comparator: at-least, value: 99% }]
      """;
  static final String FAIL = "chaos service fail --service orders";
  private static final String TYPO = "chaos service fail --service ordrs";
  static final String CRASH = "chaos node crash --nodes orders-1";

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "limits.sandboxes = 100");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void anUndecidedExpectationIsNotPassed() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    box.runUntil("10s");
    box.command("errors", FAIL);
    box.runUntil("170s");

    assertThat(box.verdict()).isEqualTo("undecided");
    assertThat(box.get("/report").at("/expectations/0/decided").asText()).isEqualTo("false");
    assertThat(box.junit())
        .contains("failures=\"1\"", "request-success", "undecided: the run stopped at 2:50");

    box.runUntil("3m");

    assertThat(box.verdict()).isEqualTo("failed");
    assertThat(box.get("/report").has("undecided")).isFalse();
  }

  @Test
  void aFrozenModelKeepsItsVerdictAndSaysWhatIsUndecided() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM + "model: 5");
    box.command("typo", TYPO);
    box.runUntil("10s");

    assertThat(box.verdict()).isEqualTo("passed");
    assertThat(box.get("/report").get("undecided").toString()).contains("request-success", "ordrs");
    assertThat(box.junit()).contains("failures=\"0\"", "skipped=\"2\"");
  }

  @Test
  void aMisspelledServiceKeepsTheReportFromPassingAlsoInARecording() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);

    assertThat(box.command("typo", TYPO).get("reason").asText()).contains("did you mean orders?");

    box.runUntil("3m");

    assertThat(box.verdict()).isEqualTo("undecided");
    assertThat(box.junit()).contains("failures=\"1\"", "did you mean orders?");
    assertThat(box.replayed().verdict()).isEqualTo("undecided");
  }

  @Test
  void anInvalidCommandCountsBeforeTheClockMovesOn() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM.replaceAll("expect.*", ""));
    box.runUntil("5s");
    assertThat(box.verdict()).isEqualTo("passed");

    box.command("typo", TYPO);

    assertThat(box.verdict()).isEqualTo("undecided");
  }

  @Test
  void aTraineesTypoDoesNotKeepTheReportFromPassing() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    server.send(
        "POST",
        box.path() + "/shell",
        "{\"line\": \"chaos unit restart --nodes ordrs-1\"}",
        box.onCall());
    box.runUntil("3m");

    assertThat(box.get("/report").at("/refusals/0/reason").asText()).contains("ordrs-1");
    assertThat(box.verdict()).isEqualTo("passed");
    assertThat(box.replayed().verdict()).isEqualTo("passed");
  }

  @Test
  void aStepThatWaitsMovesTheClockOnceHoweverOftenItIsSent() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    String step = "{'action': 'step', 'by': '2m', 'wait': true, 'id': 'a'}";

    List<JsonNode> responses =
        IntStream.range(0, 4).parallel().mapToObj(i -> box.post("/clock", step)).toList();

    assertThat(box.command("errors", FAIL).get("at").asDouble()).isEqualTo(120);

    box.runUntil("130s");

    assertThat(responses).containsOnly(box.post("/clock", step));
    assertThat(box.get("").get("virtualSeconds").asDouble()).isEqualTo(130);
    assertThat(box.send("POST", "/clock", step.replace("2m", "1s")).statusCode()).isEqualTo(409);
  }

  @Test
  void theClockStopsInTheSecondInWhichAnAlertFiresOrResolves() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    box.command("crash", CRASH);

    JsonNode early =
        box.post("/clock", "{'action': 'run-until', 'alert': 'Down', 'within': '29s'}");
    JsonNode fired = box.post("/clock", "{'action': 'run-until', 'alert': 'Down', 'within': '2m'}");
    box.end("crash");
    JsonNode resolved =
        box.post("/clock", "{'action': 'run-until', 'alertResolved': 'Down', 'until': '3m'}");

    JsonNode alerts = box.get("/alerts").get("alerts");
    assertThat(early.toString()).contains("\"met\":false", "Down is pending");
    assertThat(fired.get("met").asBoolean()).isTrue();
    assertThat(fired.get("virtualSeconds").asDouble())
        .isEqualTo(Math.ceil(times(alerts, "firedAt").min().orElseThrow()));
    assertThat(resolved.get("virtualSeconds").asDouble())
        .isEqualTo(Math.ceil(times(alerts, "resolvedAt").max().orElseThrow()));
  }

  private static DoubleStream times(JsonNode alerts, String field) {
    return alerts.findValues(field).stream()
        .filter(JsonNode::isNumber)
        .mapToDouble(JsonNode::asDouble);
  }

  @Test
  void aQueryThatNeverHoldsEndsWithTheRunAndSaysWhy() {
    JsonNode result =
        ControlledSandbox.create(server, SYSTEM)
            .post("/clock", "{'action': 'run-until', 'query': 'node_lod1 > 0', 'within': '1h'}");

    assertThat(result.toString())
        .contains(
            "\"state\":\"over\"",
            "\"met\":false",
            "the run ended first",
            "did you mean node_load1?");
  }

  @Test
  void aStepBeyondTheEndSaysWhyItFellShort() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    String step = "{'action': 'step', 'by': '5m', 'wait': true, 'id': 'a'}";

    JsonNode result = box.post("/clock", step);

    assertThat(result.get("met").asBoolean()).isFalse();
    assertThat(result.get("detail").asText()).isEqualTo("the run ended first, at 180 s");
    assertThat(box.post("/clock", step)).isEqualTo(result);
  }

  @ParameterizedTest
  @ValueSource(strings = {"up == 0", "vector(0) > 1", "absent(up)", "up unless up"})
  void aMissedDeadlineAlwaysHasAReason(String query) {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    box.runUntil("30s");

    JsonNode result =
        box.post(
            "/clock", "{'action': 'run-until', 'query': '%s', 'within': '1s'}".formatted(query));

    assertThat(result.get("met").asBoolean()).isFalse();
    assertThat(result.path("detail").asText()).isNotEmpty();
  }

  @Test
  void aCanceledCommandKeepsItsIdAlsoAfterARestart(@TempDir Path directory) {
    ControlledSandbox before;
    try (RunningServer first = new RunningServer(directory, "")) {
      before = ControlledSandbox.create(first, SYSTEM);
      before.schedule("errors", "20s", FAIL);
      before.schedule("repair", "30s", "chaos end --id errors");
      before.end("errors");
      assertStaysCanceled(before, "errors", "20s", FAIL);
      // The restart reads one cancellation from a snapshot, and one from a later event.
      IntStream.range(0, 100).forEach(i -> before.runUntil("0s"));
      before.schedule("crash", "10s", CRASH);
      before.end("crash");
    }
    try (RunningServer second = new RunningServer(directory, "")) {
      ControlledSandbox after = new ControlledSandbox(second, before.path(), "");
      assertStaysCanceled(after, "crash", "10s", CRASH);
      assertStaysCanceled(after, "repair", "30s", "chaos end --id errors");
      after.runUntil("40s");
      assertStaysCanceled(after, "errors", "20s", FAIL);

      String other = "{'id': 'errors', 'at': '50s', 'command': '%s'}".formatted(FAIL);
      assertThat(after.send("POST", "/commands", other).statusCode()).isEqualTo(409);
      assertThat(after.get("/faults").get("faults")).isEmpty();
    }
  }

  private static void assertStaysCanceled(
      ControlledSandbox box, String id, String at, String line) {
    assertThat(box.end(id)).isEqualTo(204);
    JsonNode repeated =
        box.post("/commands", "{'id': '%s', 'at': '%s', 'command': '%s'}".formatted(id, at, line));
    assertThat(repeated.toString()).contains("\"scheduled\":false", "\"canceled\":true");
    assertThat(box.get("/commands").get("commands")).isEmpty();
  }

  @Test
  void aWaitForRecoveryIsNotSatisfiedSilentlyByWhatNeverExisted() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);

    JsonNode alert =
        box.post("/clock", "{'action': 'run-until', 'alertResolved': 'Down', 'within': '20s'}");
    JsonNode metric =
        box.post("/clock", "{'action': 'run-until', 'query': 'absent(node_lod1)', 'within': '1s'}");
    HttpResponse<String> name =
        box.send(
            "POST",
            "/clock",
            "{'action': 'run-until', 'query': 'absent(ALERTS{alertname=`Dwn`})', 'within': '1s'}");

    assertThat(alert.toString()).contains("\"met\":false", "Down has never fired");
    assertThat(metric.toString()).contains("\"met\":false", "not tested", "node_load1");
    assertThat(name.body()).contains("\"status\":400", "did you mean Down?");
  }

  @Test
  void aMisspelledSelectorDoesNotMeetAWait() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    String wait =
        "{'action': 'run-until', 'query': 'absent(up{instance=~`%s-.*`} == 1)', 'within': '40s'}";
    box.runUntil("20s");
    box.command("down", "chaos node crash --nodes orders-0,orders-1");

    assertThat(box.post("/clock", wait.formatted("order")).toString())
        .contains("\"met\":false", "matches no series");
    assertThat(box.post("/clock", wait.formatted("orders")).get("met").asBoolean()).isTrue();
  }

  @Test
  void anAlertThatFiresForLackOfSeriesDoesNotMeetAWait() {
    String rules =
        "groups: [{name: own, rules: [{alert: Gone, expr: 'absent(up{job=\"orders\"} == 1)'}]}]";
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM, rules);

    JsonNode answer =
        box.post("/clock", "{'action': 'run-until', 'alert': 'Gone', 'within': '100s'}");

    assertThat(answer.toString()).contains("\"met\":false", "not tested", "matches no series");
  }

  @Test
  void anAlertIsNotResolvedByTheEndOfAnEarlierFault() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    String wait = "{'action': 'run-until', '%s': 'Down', 'within': '%s'}";
    box.command("first", CRASH + " --duration 50s");
    assertThat(box.post("/clock", wait.formatted("alertResolved", "2m")).get("met").asBoolean())
        .isTrue();
    box.runUntil("150s");
    box.command("second", CRASH);

    assertThat(box.post("/clock", wait.formatted("alertResolved", "1s")).toString())
        .contains("\"met\":false", "has not fired since the latest fault");
  }

  @Test
  void aRefusedFaultIsNotMadeUpForByAnotherKind() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    box.command("delay", "chaos network delay --latency 1ms --nodes orders-0");
    box.command("refused", "chaos node crash --nodes leader");
    box.runUntil("3m");

    assertThat(box.verdict()).isEqualTo("undecided");
  }

  @Test
  void anAlertIsNotResolvedByStoppingPrometheus() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    String wait = "{'action': 'run-until', '%s': 'Down', 'within': '%s'}";
    box.command("down", CRASH);
    assertThat(box.post("/clock", wait.formatted("alert", "60s")).get("met").asBoolean()).isTrue();
    box.command("stop", "chaos monitoring stop --server prometheus --duration 20s");

    JsonNode stopped = box.post("/clock", wait.formatted("alertResolved", "10s"));
    JsonNode restarted = box.post("/clock", wait.formatted("alertResolved", "60s"));

    assertThat(stopped.toString()).contains("\"met\":false", "only because Prometheus was stopped");
    assertThat(restarted.toString()).contains("\"met\":false", "Down is firing");
  }

  @Test
  void aScheduledEndFollowsItsFaultAndIsCanceledWithIt() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    box.schedule("errors", "20s", FAIL);
    box.schedule("repair", "30s", "chaos end --id errors");

    assertThat(
            box.send("POST", "/commands", "{'at': '10s', 'command': 'chaos end --id errors'}")
                .body())
        .contains("before the start of errors (20 s)");

    box.end("errors");

    assertThat(box.get("/commands").get("commands")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
      clock    | 'action': 'run-until', 'alert': 'Dwn', 'within': '1m'          | did you mean Down?
      clock    | 'action': 'run-until', 'alert': 'Down'                         | needs one deadline
      clock    | 'action': 'run-until', 'query': 'up ==', 'within': '1m'        | query:
      clock    | 'action': 'run-until', 'query': 'up == bool 0', 'within': '1m' | remove bool
      clock    | 'action': 'run-until', 'query': 'time()', 'within': '1m'       | instant vector
      clock    | 'action': 'run-until', 'query': 'up > on() up', 'within': '1m' | the evaluation failed
      clock    | 'action': 'run-until', 'until': '1s', 'wait': true             | before the current time
      clock    | 'action': 'run-until', 'query': 'sum(up == bool 0)'            | remove bool
      clock    | 'action': 'run-until', 'query': 'up == 0 or vector(0)'         | always returns
      clock    | 'action': 'pause', 'wait': true                                | step or run-until
      clock    | 'action': 'step', 'id': 'a'                                    | id requires
      commands | 'command': 'chaos clear', 'at': '1s'                           | before the current time
      commands | 'command': 'chaos clear', 'at': '3m'                           | before the end
      commands | 'command': 'chaos node crash --nodes ordrs-1', 'at': '1m'      | did you mean orders-1?
      commands | 'command': 'chaos end --id errors', 'at': '1m'                 | unknown fault ID
      """)
  void anInvalidRequestGetsItsReason(String route, String fields, String reason) {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    box.runUntil("2s");

    HttpResponse<String> response = box.send("POST", "/" + route, "{" + fields + "}");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains(reason);
  }

  @Test
  void aWaitEndsWhenTheClockIsChangedOrTheSandboxIsDeleted() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM.replace("3m", "20d"));

    CompletableFuture<Integer> paused = waitForDays(box);
    box.post("/clock", "{'action': 'pause'}");
    assertThat(paused.join()).isEqualTo(409);

    CompletableFuture<Integer> deleted = waitForDays(box);
    box.send("DELETE", "", "");
    assertThat(deleted.join()).isEqualTo(404);
  }

  private static CompletableFuture<Integer> waitForDays(ControlledSandbox box) {
    CompletableFuture<Integer> status =
        CompletableFuture.supplyAsync(
            () ->
                box.send("POST", "/clock", "{'action': 'step', 'by': '19d', 'wait': true}")
                    .statusCode(),
            task -> new Thread(task).start());
    Poll.until(() -> box.get("").get("state").asText().equals("rushing"));
    return status;
  }

  @Test
  void oneFaultIsEndedByItsId() {
    ControlledSandbox box = ControlledSandbox.create(server, SYSTEM);
    box.command("errors", FAIL);
    box.command("crash", CRASH);
    box.command("once", "chaos network heal");
    box.post("/shell", "{'line': 'chaos unit restart --nodes orders-0'}");
    box.runUntil("10s");

    assertThat(Stream.of("errors", "errors", "erors", "once").map(box::end))
        .containsExactly(204, 204, 404, 409);
    assertThat(box.get("/faults").get("faults"))
        .extracting(each -> each.get("id").asText() + " " + each.get("to"))
        .containsExactly("errors 10", "crash null");
    assertThat(box.get("/commands").get("commands")).hasSize(5);
  }

  @Test
  void aScheduleSurvivesARestartAndGivesTheSameRunAsCommandsAtThoseTimes(@TempDir Path directory) {
    ControlledSandbox direct = ControlledSandbox.create(server, SYSTEM);
    direct.runUntil("20s");
    String generatedId = direct.post("/commands", "{'command': '" + FAIL + "'}").get("id").asText();
    direct.runUntil("30s");
    direct.end(generatedId);
    direct.runUntil("3m");

    String step = "{'action': 'step', 'by': '5s', 'wait': true, 'id': 'a'}";
    ControlledSandbox before;
    try (RunningServer first = new RunningServer(directory, "")) {
      before = ControlledSandbox.create(first, SYSTEM);
      before.schedule("errors", "20s", FAIL);
      before.schedule("repair", "30s", "chaos end --id errors");
      before.schedule("crash", "10s", CRASH);
      // More events than lie between two snapshots.
      IntStream.range(0, 100).forEach(i -> before.runUntil("0s"));
      before.end("crash");
      before.post("/clock", step);
    }
    try (RunningServer second = new RunningServer(directory, "")) {
      ControlledSandbox after = new ControlledSandbox(second, before.path(), "");
      assertThat(after.post("/clock", step).get("virtualSeconds").asDouble()).isEqualTo(5);
      after.runUntil("3m");

      assertThat(List.of(after.hash(), after.replayed().hash())).containsOnly(direct.hash());
    }
  }

  @Test
  void anActionThatTheSystemRejectsAtOnceIsRefused() {
    String etcd = "name: etcd\nduration: 3m\ntopology: { nodes: [{ role: etcd, count: 3 }] }\n";
    ControlledSandbox box = ControlledSandbox.create(server, etcd);
    box.runUntil("10s");

    JsonNode response = box.command("add", "chaos etcd member-add --node etcd-0");

    assertThat(response.get("refused").asBoolean()).isTrue();
    assertThat(response.get("reason").asText()).contains("Peer URLs already exists");
  }
}
