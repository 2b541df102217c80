package dev.skew.serve.http;

import static dev.skew.serve.http.JsonCompatibility.differences;
import static dev.skew.serve.http.RunningServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.recording.RecordingReader;
import dev.skew.rehearse.recording.ReplayComparison;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.serve.result.FinishedRun;
import dev.skew.serve.result.RunJson;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data stored by release 46efa10e opens and gives the responses that the release gave. */
class ReleaseFixtureTest {

  private static final ReleaseFixture RELEASE = new ReleaseFixture("46efa10e");
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "store", "mysql", "services"})
  void recordingReplaysWithItsReleasedResult(String name) throws Exception {
    String text = Files.readString(RELEASE.file("recordings/" + name + ".recording"));
    Recording recording = RecordingReader.read(new StringReader(text));
    Scenario scenario = ScenarioReader.read(name, recording.scenarioText(), recording.model());
    RunRequest request =
        new RunRequest(scenario, recording.seed(), recording.commands(), recording.untilNanos());
    ReplayComparison comparison = new ReplayComparison(recording);

    ObjectNode result = toJson(new Simulation().run(request, comparison));

    result
        .putObject("replay")
        .put("equal", comparison.isEqual())
        .put("equalCheckpoints", comparison.equalCheckpoints())
        .put("whole", recording.flaw().isEmpty())
        .put("recordedBy", recording.version());
    JsonNode released = RELEASE.json("answers/recording-" + name + ".json").get(0);
    assertThat(differences(name, released, result)).isEmpty();
  }

  @Test
  void sqliteJournalGivesTheReleasedResponses(@TempDir Path data) throws Exception {
    RELEASE.copyJournal(data);

    assertCompatibleAcrossRestart(data, "");
  }

  @Test
  void postgresJournalGivesTheReleasedResponses(
      @TempDir Path database, @TempDir Path scratch, @TempDir Path data) throws Exception {
    try (PostgresServer postgres = PostgresServer.in(database)) {
      String url = postgres.url("postgres");
      RELEASE.copyJournalToPostgres(url, scratch);

      assertCompatibleAcrossRestart(
          data,
          "journal { kind = postgresql, url = \"%s\", user = %s, password = %s }"
              .formatted(url, PostgresServer.USER, PostgresServer.PASSWORD));
    }
  }

  private static void assertCompatibleAcrossRestart(Path data, String settings) throws Exception {
    List<JsonNode> requests = new ArrayList<>();
    RELEASE.json("manifest.json").get("questions").forEach(requests::add);
    List<JsonNode> statesAndScore =
        requests.stream()
            .filter(each -> each.get("answer").asText().matches(".*-(state|score).*"))
            .toList();
    assertThat(requests).hasSize(37);
    assertThat(statesAndScore).hasSize(8);

    try (RunningServer server = new RunningServer(data, settings)) {
      assertThat(routes(server)).containsAll(Files.readAllLines(RELEASE.file("routes.txt")));
      assertThat(incompatibilities(server, requests)).as("after the upgrade").isEmpty();
    }
    try (RunningServer server = new RunningServer(data, settings)) {
      assertThat(incompatibilities(server, statesAndScore)).as("after a restart").isEmpty();
    }
  }

  private static List<String> routes(RunningServer server) {
    List<String> routes = new ArrayList<>();
    for (var path : server.get("/openapi.json").get("paths").properties()) {
      for (var method : path.getValue().properties()) {
        routes.add(method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey());
      }
    }
    return routes;
  }

  private static List<String> incompatibilities(RunningServer server, List<JsonNode> requests)
      throws Exception {
    List<String> found = new ArrayList<>();
    for (JsonNode request : requests) {
      String name = request.get("answer").asText();
      String path = request.get("path").asText();
      JsonNode released = RELEASE.json(name);
      HttpResponse<Stream<String>> response = send(server, request);
      try (Stream<String> lines = response.body()) {
        assertThat(response.statusCode()).as(name).isEqualTo(request.get("status").asInt());
        JsonNode current =
            path.endsWith("/events")
                ? events(lines.iterator(), released.size())
                : json(String.join("\n", lines.toList()));
        if (request.has("answered")) {
          int entries = released.get("history").size();
          released = storedMaturity(released, request.get("answered"), entries);
          current = storedMaturity(current, request.get("answered"), entries);
        }
        found.addAll(differences(name, released, current));
      }
    }
    return found;
  }

  private static HttpResponse<Stream<String>> send(RunningServer server, JsonNode request)
      throws Exception {
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(server.uri(request.get("path").asText()))
            .timeout(Duration.ofSeconds(60));
    if (request.has("token")) {
      builder.header("Authorization", "Bearer " + request.get("token").asText());
    }
    if (request.has("body")) {
      builder.POST(HttpRequest.BodyPublishers.ofString(request.get("body").toString()));
    }
    return CLIENT.send(builder.build(), HttpResponse.BodyHandlers.ofLines());
  }

  /** Reads server-sent events up to a count, the end of the stream, or an idle heartbeat. */
  private static JsonNode events(Iterator<String> lines, int count) {
    ArrayNode events = NODES.arrayNode();
    ObjectNode event = NODES.objectNode();
    while (events.size() < count && lines.hasNext()) {
      String line = lines.next();
      if (line.startsWith(":")) {
        break;
      }
      if (line.isEmpty()) {
        if (event.has("data")) {
          events.add(event);
        }
        event = NODES.objectNode();
      } else {
        String[] field = line.split(": ?", 2);
        event.set(field[0], field[0].equals("data") ? json(field[1]) : NODES.textNode(field[1]));
      }
    }
    return events;
  }

  /** The team's answers and history. Points from evidence expire, so they are not compared. */
  private static JsonNode storedMaturity(JsonNode maturity, JsonNode answered, int entries) {
    ObjectNode items = NODES.objectNode();
    maturity.get("items").forEach(item -> items.set(item.get("item").asText(), item));
    ObjectNode stored = NODES.objectNode();
    answered.forEach(name -> stored.set(name.asText(), items.get(name.asText())));
    ArrayNode history = stored.putArray("history");
    for (int i = 0; i < entries; i++) {
      history.add(maturity.get("history").get(i));
    }
    return stored;
  }

  private static ObjectNode toJson(Report report) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator generator = new JsonFactory().createGenerator(text)) {
      generator.writeStartObject();
      RunJson.write(generator, new FinishedRun(report, 1));
      RunJson.timeline(generator, report);
      generator.writeEndObject();
    }
    return (ObjectNode) json(text.toString());
  }
}
