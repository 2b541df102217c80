package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.testkit.Checkout;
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
class ServerIT {

  private RunningServer server;
  private String crisis;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
    crisis = "/api/sandboxes/" + server.sandboxAt("truth-crisis", 100, "").get("id").asText();
    server.post(crisis + "/commands", "{\"command\": \"chaos network partition --nodes 1\"}");
    server.runTo(crisis, 150, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void servesDashboardsAlertsAndSql() {
    assertThat(server.get(crisis + "/dashboards/truth-health").get("panels")).hasSize(7);
    assertThat(server.get(crisis + "/alerts").get("alerts")).isNotEmpty();
    JsonNode sql =
        server.post(
            crisis + "/sql",
            "{\"query\": \"SELECT count(*) FROM events WHERE level = ?\", \"values\": [\"info\"]}");
    assertThat(sql.get("rows").get(0).get(0).asInt()).isPositive();
  }

  @Test
  void grafanaDashboardsAreListedByName() {
    assertThat(
            server.get(crisis + "/grafana-dashboards").get("dashboards").findValuesAsText("name"))
        .containsExactly("etcd", "hosts", "kubernetes", "mysql", "pekko", "postgres");
    assertThat(server.get(crisis + "/grafana-dashboards/hosts").get("panels")).isNotEmpty();
  }

  @Test
  void scenariosAreListedWithTheirKind() {
    assertThat(server.get("/api/scenarios").get("scenarios"))
        .extracting(each -> each.get("name").asText() + " " + each.get("kind").asText())
        .contains(
            "truth-crisis drills", "multiple-leaders faults", "incidents/github-2018 incidents");
  }

  @Test
  void scenariosAreFoundByAnUnambiguousLastPart() {
    JsonNode created = server.post("/api/sandboxes", "{\"scenario\": \"loss-none\", \"speed\": 0}");
    server.send("DELETE", "/api/sandboxes/" + created.get("id").asText(), "", "");

    assertThat(created.get("scenario").asText()).isEqualTo("calibration/loss-none");
    assertThat(server.send("GET", "/api/trends/standup?scenario=loss-none", "", "").statusCode())
        .isEqualTo(200);
    assertThat(server.get("/api/scenarios/fsync-skipped").get("detail").asText())
        .endsWith("use safe/fsync-skipped or unsafe/fsync-skipped");
    assertThat(server.get("/api/scenarios/github-2019").get("detail").asText())
        .endsWith("did you mean github-2018?");
  }

  @Test
  void aFullScenarioNameWinsOverALastPart() throws IOException {
    assertThat(server.send("GET", "/api/scenarios/multiple-leaders", "", "").body())
        .isEqualTo(Files.readString(Checkout.path("scenarios/multiple-leaders.yaml")))
        .isNotEqualTo(Files.readString(Checkout.path("scenarios/drills/multiple-leaders.yaml")));
  }

  @Test
  void commandsAreIdempotentById() {
    String command = "{\"command\": \"chaos network heal\", \"id\": \"once\"}";

    JsonNode first = server.post(crisis + "/commands", command);
    JsonNode second = server.post(crisis + "/commands", command);

    assertThat(first.get("outcome")).hasSize(1);
    assertThat(second).isEqualTo(first);
    HttpResponse<String> other =
        server.send(
            "POST", crisis + "/commands", "{\"command\": \"chaos clear\", \"id\": \"once\"}", "");
    assertThat(other.statusCode()).isEqualTo(409);
  }

  @Test
  void alertsAreAcknowledgedAndSilenced() {
    JsonNode alert = server.get(crisis + "/alerts").get("alerts").get(0);
    String fingerprint = alert.get("fingerprint").asText();

    JsonNode acknowledged =
        server.post(crisis + "/alerts/" + fingerprint + "/acknowledge", "{\"by\": \"ada\"}");
    assertThat(acknowledged.get("acknowledged").get(fingerprint).get("by").asText())
        .isEqualTo("ada");

    JsonNode silences =
        server.post(
            crisis + "/silences",
            "{\"matchers\": [{\"name\": \"severity\", \"value\": \"warn|page\", \"isRegex\":"
                + " true}]}");
    String id = silences.get("silences").get(0).get("id").asText();
    JsonNode ended = RunningServer.json(server.send("DELETE", crisis + "/silences/" + id, "", ""));
    assertThat(ended.get("silences").get(0).get("until"))
        .isEqualTo(ended.get("silences").get(0).get("from"));
  }

  @Test
  void silencedAlertsDoNotPage() {
    String quiet = "/api/sandboxes/" + server.sandboxAt("truth-crisis", 1, "").get("id").asText();
    server.post(
        quiet + "/silences",
        "{\"matchers\": [{\"name\": \"alertname\", \"value\": \".+\", \"isRegex\": true}],"
            + " \"delay\": \"10s\", \"duration\": \"2m\"}");
    server.runTo(quiet, 130, "");

    JsonNode alerts = server.get(quiet + "/alerts");
    assertThat(alerts.get("alerts").findValuesAsText("state")).contains("firing");
    assertThat(alerts.get("pages")).isEmpty();
    assertThat(alerts.get("paged")).isEmpty();
    assertThat(alerts.at("/silences/0/from").asDouble()).isEqualTo(11);
    assertThat(alerts.at("/silences/0/until").asDouble()).isEqualTo(131);

    server.runTo(quiet, 250, "");
    assertThat(server.get(quiet + "/alerts").get("pages")).isNotEmpty();
    assertThat(server.get(quiet + "/alerts").get("paged")).isNotEmpty();
  }

  @Test
  void recordingReproducesTheRun() {
    HttpResponse<String> recording = server.send("GET", crisis + "/recording", "", "");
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
  void reportCoversTheRunSoFar() {
    JsonNode report = server.get(crisis + "/report");

    assertThat(report.get("virtualSeconds").asDouble()).isEqualTo(150);
    assertThat(report.get("traceHash")).isEqualTo(server.get(crisis).get("traceHash"));
    assertThat(server.send("GET", crisis + "/report?format=junit", "", "").body())
        .contains("<testsuite ");
    assertThat(server.send("GET", crisis + "/report?format=openmetrics", "", "").body())
        .endsWith("# EOF\n");
  }

  @Test
  void forkSharesTheHistoryAndThenDiverges() {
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
  void searchFindsABlindSpotAndCanBeCanceled() throws IOException {
    Path rules = Checkout.path("scenarios/rules/blind-spots/absent-metric.yml");
    String request =
        new ObjectMapper()
            .createObjectNode()
            .put("scenario", "plain-cluster")
            .put("rules", Files.readString(rules))
            .put("runs", 10_000)
            .toString();
    String search = "/api/searches/" + server.post("/api/searches", request).get("id").asText();
    Poll.until(() -> !server.get(search).at("/result/findings").isEmpty());
    server.send("DELETE", search, "", "");
    Poll.until(() -> server.get(search).get("over").asBoolean());

    JsonNode result = server.get(search).get("result");
    assertThat(result.get("runs").asInt()).isBetween(1, 9_999);
    assertThat(result.at("/findings/0/silent/0/reason").asText())
        .startsWith("http_client_requests_duration_seconds_bucket")
        .contains("matches no series");
  }

  @Test
  void aSweepHasTheRunsOfItsSeeds() throws IOException {
    JsonNode started =
        server.post("/api/sweeps", "{\"scenario\": \"calibration/loss-none\", \"lastSeed\": 5}");
    String sweep = "/api/sweeps/" + started.get("id").asText();
    Poll.until(() -> server.get(sweep).get("over").asBoolean());

    assertThat(server.get(sweep).get("done").asInt()).isEqualTo(5);
    assertThat(server.get(sweep).get("failed").asInt()).isZero();
    List<String> runs = server.send("GET", sweep + "/runs?from=2", "", "").body().lines().toList();
    assertThat(runs).hasSize(3);
    assertThat(server.send("GET", sweep + "/runs?failed=true", "", "").body()).isEmpty();
    assertThat(server.send("GET", sweep + "/scenario", "", "").body())
        .isEqualTo(server.send("GET", "/api/scenarios/calibration/loss-none", "", "").body());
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
