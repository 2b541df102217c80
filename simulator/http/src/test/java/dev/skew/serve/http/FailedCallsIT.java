package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingReader;
import dev.skew.rehearse.recording.UnreadableRecordingException;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.runs.document.HtmlWriter;
import dev.skew.runs.report.OverviewSections;
import dev.skew.runs.report.RunDocument;
import dev.skew.runs.report.RunOverview;
import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sandbox in which one etcdctl call of the on-call engineer has failed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailedCallsIT {

  private static final int END_SECOND = 25;
  private static final String CORDON = "chaos node cordon --nodes etcd-1";
  private static final String FORGED =
      "chaos etcd failed-call --node etcd-0 --method put --code Unavailable";
  private static final String FAILURES =
      "promql 'grpc_server_handled_total{grpc_method=\"MemberAdd\",grpc_code!=\"OK\"} > 0'";

  private Path directory;
  private RunningServer server;
  private String sandbox;
  private String onCall;
  private String trainer;
  private String liveFailures;
  private String recording;

  @BeforeAll
  void failACall(@TempDir Path temporary) {
    directory = temporary;
    server = new RunningServer(directory, "");
    JsonNode created = server.sandboxAt("plain-cluster", 7, ", \"drill\": true");
    sandbox = "/api/sandboxes/" + created.get("id").asText();
    onCall = created.get("tokens").get("onCall").asText();
    trainer = created.get("tokens").get("trainer").asText();
    shell(sandbox, onCall, "etcdctl member add etcd-2 --peer-urls=http://etcd-2:2380; " + CORDON);
    server.runTo(sandbox, END_SECOND, trainer);
    liveFailures = failures(sandbox, onCall);
    recording = server.send("GET", sandbox + "/recording", "", trainer).body();
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private HttpResponse<String> post(String path, String token, String field, String value) {
    String body = new ObjectMapper().createObjectNode().put(field, value).toString();
    return server.send("POST", path, body, token);
  }

  private JsonNode shell(String path, String token, String line) {
    return RunningServer.json(post(path + "/shell", token, "line", line));
  }

  private String failures(String path, String token) {
    return shell(path, token, FAILURES).get("out").asText();
  }

  @Test
  void etcdctlCountsTheCallForTheOnCallRole() {
    assertThat(liveFailures).contains("FailedPrecondition").containsOnlyOnce("=> 1");
    assertThat(recording).containsOnlyOnce("chaos etcd failed-call");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {FORGED, "chaos etcd chown --nodes etcd-0 --owner etcd && sleep 1s && " + FORGED})
  void onCallRoleCannotForgeAFailedCall(String line) {
    assertThat(post(sandbox + "/commands", onCall, "command", line).statusCode()).isEqualTo(403);
    assertThat(shell(sandbox, onCall, line.replace("&&", "'&&'")).get("err").asText())
        .contains("only the trainer");
  }

  @Test
  void aReplayHasTheSameMetrics() {
    JsonNode created = server.post("/api/recordings?speed=0", recording);
    String replay = "/api/sandboxes/" + created.get("id").asText();
    String token = created.get("tokens").get("trainer").asText();
    server.runTo(replay, END_SECOND, token);

    assertThat(failures(replay, token)).isEqualTo(liveFailures);
  }

  @Test
  void recoveryFromTheJournalHasTheSameMetrics() {
    server.close();
    server = new RunningServer(directory, "");
    server.runTo(sandbox, END_SECOND, trainer);

    assertThat(failures(sandbox, onCall)).isEqualTo(liveFailures);
  }

  @Test
  void theTimelineAndTheReportOmitTheCall() throws IOException, UnreadableRecordingException {
    Recording read = RecordingReader.read(new StringReader(recording));
    RunRequest request = read.request(TestScenarios.read(read.scenarioText()));
    RunOverview overview = RunOverview.evaluating(request, List.of());

    Report report = new Simulation().run(request, overview);

    assertThat(String.join("\n", TestScenarios.texts(report)))
        .contains(CORDON)
        .doesNotContain("failed-call");
    OverviewSections events = new OverviewSections(report, overview, Routing.usual());
    assertThat(HtmlWriter.page(RunDocument.withCharts(events, "", "")))
        .contains(CORDON)
        .doesNotContain("failed-call");
  }
}
