package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServerTest {

  private RunningServer server;
  private String crisis;

  @BeforeAll
  void start(@TempDir Path folder) {
    server = new RunningServer(folder, "");
    crisis = "/api/sandboxes/" + server.sandboxAt("truth-crisis", 100, "").get("id").asText();
    server.post(crisis + "/commands", "{\"command\": \"chaos network partition --nodes 1\"}");
    server.runTo(crisis, 150, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void answersWhatEngineersAsk() {
    assertThat(server.get(crisis + "/dashboards/truth-health").get("panels")).hasSize(7);
    assertThat(server.get(crisis + "/alerts").get("alerts")).isNotEmpty();
    JsonNode sql =
        server.post(
            crisis + "/sql",
            "{\"query\": \"SELECT count(*) FROM events WHERE level = ?\", \"values\": [\"info\"]}");
    assertThat(sql.get("rows").get(0).get(0).asInt()).isPositive();
  }

  @Test
  void scenariosAreFoundByAnUnambiguousLastPart() {
    JsonNode made = server.post("/api/sandboxes", "{\"scenario\": \"loss-none\", \"speed\": 0}");
    server.ask("DELETE", "/api/sandboxes/" + made.get("id").asText(), "", "");

    assertThat(made.get("scenario").asText()).isEqualTo("calibration/loss-none");
    assertThat(server.ask("GET", "/api/trends/standup?scenario=loss-none", "", "").statusCode())
        .isEqualTo(200);
    assertThat(server.get("/api/scenarios/fsync-skipped").get("detail").asText())
        .endsWith("use safe/fsync-skipped or unsafe/fsync-skipped");
    assertThat(server.get("/api/scenarios/github-2019").get("detail").asText())
        .endsWith("did you mean github-2018?");
  }

  @Test
  void aFullScenarioNameWinsOverALastPart() throws IOException {
    assertThat(server.ask("GET", "/api/scenarios/multiple-leaders", "", "").body())
        .isEqualTo(Files.readString(Path.of("../scenarios/multiple-leaders.yaml")))
        .isNotEqualTo(Files.readString(Path.of("../scenarios/drills/multiple-leaders.yaml")));
  }

  @Test
  void aCommandIsDoneOnceUnderItsId() {
    String command = "{\"command\": \"chaos network heal\", \"id\": \"once\"}";

    JsonNode first = server.post(crisis + "/commands", command);
    JsonNode second = server.post(crisis + "/commands", command);

    assertThat(first.get("outcome")).hasSize(1);
    assertThat(second).isEqualTo(first);
    HttpResponse<String> other =
        server.ask(
            "POST", crisis + "/commands", "{\"command\": \"chaos clear\", \"id\": \"once\"}", "");
    assertThat(other.statusCode()).isEqualTo(409);
  }

  @Test
  void alertsAreTakenAndSilenced() {
    JsonNode alert = server.get(crisis + "/alerts").get("alerts").get(0);
    String fingerprint = alert.get("fingerprint").asText();

    JsonNode taken =
        server.post(crisis + "/alerts/" + fingerprint + "/acknowledge", "{\"by\": \"ada\"}");
    assertThat(taken.get("acknowledged").get(fingerprint).get("by").asText()).isEqualTo("ada");

    JsonNode silences =
        server.post(
            crisis + "/silences",
            "{\"matchers\": [{\"name\": \"severity\", \"value\": \"warn|page\", \"isRegex\":"
                + " true}]}");
    String id = silences.get("silences").get(0).get("id").asText();
    JsonNode ended = RunningServer.json(server.ask("DELETE", crisis + "/silences/" + id, "", ""));
    assertThat(ended.get("silences").get(0).get("until"))
        .isEqualTo(ended.get("silences").get(0).get("from"));
  }

  @Test
  void nobodyIsPagedForWhatIsSilenced() {
    String quiet = "/api/sandboxes/" + server.sandboxAt("truth-crisis", 1, "").get("id").asText();
    server.post(
        quiet + "/silences",
        "{\"matchers\": [{\"name\": \"alertname\", \"value\": \".+\", \"isRegex\": true}],"
            + " \"delay\": \"10s\", \"duration\": \"2m\"}");
    server.runTo(quiet, 130, "");

    JsonNode heard = server.get(quiet + "/alerts");
    assertThat(heard.get("alerts").findValuesAsText("state")).contains("firing");
    assertThat(heard.get("pages")).isEmpty();
    assertThat(heard.at("/silences/0/from").asDouble()).isEqualTo(11);
    assertThat(heard.at("/silences/0/until").asDouble()).isEqualTo(131);

    server.runTo(quiet, 250, "");
    assertThat(server.get(quiet + "/alerts").get("pages")).isNotEmpty();
  }

  @Test
  void aRecordingHasTheSameHistoryAgain() {
    HttpResponse<String> recording = server.ask("GET", crisis + "/recording", "", "");
    assertThat(recording.body()).contains("chaos network partition --nodes 1");

    String replayed =
        "/api/sandboxes/"
            + server.post("/api/recordings?rush=true", recording.body()).get("id").asText();
    Poll.until(() -> server.get(replayed).get("state").asText().equals("paused"));

    assertThat(server.get(replayed).get("virtualSeconds").asInt()).isEqualTo(150);
    assertThat(server.get(replayed).get("traceHash"))
        .isEqualTo(server.get(crisis).get("traceHash"));
  }

  @Test
  void theReportJudgesWhatHasHappenedSoFar() {
    JsonNode report = server.get(crisis + "/report");

    assertThat(report.get("virtualSeconds").asDouble()).isEqualTo(150);
    assertThat(report.get("traceHash")).isEqualTo(server.get(crisis).get("traceHash"));
    assertThat(server.ask("GET", crisis + "/report?format=junit", "", "").body())
        .contains("<testsuite ");
    assertThat(server.ask("GET", crisis + "/report?format=openmetrics", "", "").body())
        .endsWith("# EOF\n");
  }

  @Test
  void aForkHasTheSamePastAndAnotherFuture() {
    JsonNode forked =
        server.post(
            crisis + "/forks",
            "{\"at\": \"90s\", \"with\": [{\"command\": \"chaos network heal\"}],"
                + " \"without\": [\"partition --nodes 1\"]}");

    assertThat(forked.get("comparison").get("fork").get("with")).hasSize(1);
    String other = "/api/sandboxes/" + forked.get("id").asText();
    assertThat(server.get(other).get("virtualSeconds").asInt()).isEqualTo(90);
    server.runTo(other, 150, "");
    assertThat(server.get(other).get("traceHash"))
        .isNotEqualTo(server.get(crisis).get("traceHash"));
  }

  @Test
  void aSearchFindsABlindSpotAndEndsWhenItIsNotWanted() throws IOException {
    Path rules = Path.of("../scenarios/rules/blind-spots/absent-metric.yml");
    String order =
        new ObjectMapper()
            .createObjectNode()
            .put("scenario", "plain-cluster")
            .put("rules", Files.readString(rules))
            .put("runs", 10_000)
            .toString();
    String search = "/api/searches/" + server.post("/api/searches", order).get("id").asText();
    Poll.until(() -> !server.get(search).at("/result/findings").isEmpty());
    server.ask("DELETE", search, "", "");
    Poll.until(() -> server.get(search).get("over").asBoolean());

    JsonNode result = server.get(search).get("result");
    assertThat(result.get("runs").asInt()).isBetween(1, 9_999);
    assertThat(result.at("/findings/0/silent/0/reason").asText())
        .startsWith("http_client_requests_duration_seconds_bucket")
        .contains("matches no series");
  }

  @Test
  void aSweepHasTheRunsOfItsSeeds() throws IOException {
    JsonNode begun =
        server.post("/api/sweeps", "{\"scenario\": \"calibration/loss-none\", \"lastSeed\": 5}");
    String sweep = "/api/sweeps/" + begun.get("id").asText();
    Poll.until(() -> server.get(sweep).get("over").asBoolean());

    assertThat(server.get(sweep).get("done").asInt()).isEqualTo(5);
    assertThat(server.get(sweep).get("failed").asInt()).isZero();
    List<String> runs = server.ask("GET", sweep + "/runs?from=2", "", "").body().lines().toList();
    assertThat(runs).hasSize(3);
    assertThat(server.ask("GET", sweep + "/runs?failed=true", "", "").body()).isEmpty();
    assertThat(server.ask("GET", sweep + "/scenario", "", "").body())
        .isEqualTo(server.ask("GET", "/api/scenarios/calibration/loss-none", "", "").body());
    JsonNode third = new ObjectMapper().readTree(runs.get(0));
    assertThat(third.get("seed").asInt()).isEqualTo(3);

    String alone =
        "/api/sandboxes/"
            + server
                .post(
                    "/api/sandboxes",
                    "{\"scenario\": \"calibration/loss-none\", \"seed\": 3, \"speed\": 0}")
                .get("id")
                .asText();
    server.runTo(alone, third.get("virtualSeconds").asInt(), "");
    assertThat(server.get(alone).get("traceHash")).isEqualTo(third.get("traceHash"));
  }
}
