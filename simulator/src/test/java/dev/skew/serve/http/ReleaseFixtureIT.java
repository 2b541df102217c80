package dev.skew.serve.http;

import static dev.skew.serve.http.JsonCompatibility.differences;
import static dev.skew.serve.http.RunningServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.testkit.Poll;
import dev.skew.testkit.Soak;
import java.io.IOException;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Data stored by each release opens and gives the responses that the release gave. */
class ReleaseFixtureIT {

  private static final ReleaseFixture FIRST = new ReleaseFixture("46efa10e");
  private static final ReleaseFixture SECOND = new ReleaseFixture("f93305c2");
  private static final ReleaseFixture THIRD = new ReleaseFixture("2e5eb61f");
  private static final ReleaseFixture FOURTH = new ReleaseFixture("69ded023");
  private static final ReleaseFixture FIFTH = new ReleaseFixture("2deb4777");
  private static final ReleaseFixture SIXTH = new ReleaseFixture("d318cc39");
  private static final int MAX_ATTEMPTS = 20;
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  /**
   * Later releases have half-played drills and lessons, which their last requests play to the end.
   */
  private static final Pattern STABLE_RESPONSES =
      Pattern.compile(
          "answers/(?!(course|attempt|day|lesson)-half|lesson-own).*-(state|score|promql|step|channel|desk)");

  /** The requests of the sixth release run most of its sandboxes to their end. */
  private static final Pattern FINAL_RESPONSES =
      Pattern.compile("answers/(.*-(final-|score)|interrupted-state)");

  /** The responses of the releases with people that are compared outside the soak profile. */
  private static final Pattern QUICK_RESPONSES =
      Pattern.compile(
          "answers/(people|trainee|incident|tuning|coverage|app-|cassandra-|(lesson|day)-finished)");

  static Stream<ReleaseFixture> releasesWithPeople() {
    return Soak.ENABLED ? Stream.of(THIRD, FOURTH, FIFTH, SIXTH) : Stream.of(FIFTH, SIXTH);
  }

  static Stream<Arguments> recordings() {
    return Soak.ENABLED
        ? entries("recordings", FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH)
        : entries("recordings", FIRST, SECOND);
  }

  static Stream<Arguments> progressFiles() {
    return entries("progress", SECOND, THIRD, FOURTH, FIFTH, SIXTH);
  }

  static Stream<Arguments> commands() {
    return entries("commands", THIRD, FOURTH, FIFTH, SIXTH);
  }

  private static Stream<Arguments> entries(String key, ReleaseFixture... releases) {
    return Stream.of(releases)
        .flatMap(
            release -> release.manifest(key).stream().map(each -> Arguments.of(release, each)));
  }

  @Test
  void theCopiesAreComplete() {
    assertThat(entries("recordings", FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH))
        .hasSize(4 + 7 + 7 + 3 + 4 + 3);
    assertThat(progressFiles()).hasSize(2 + 2 + 1 + 2 + 1);
    assertThat(commands()).hasSize(2 + 3 + 4 + 5);
    assertThat(FIRST.manifest("questions")).hasSize(37);
    assertThat(SECOND.manifest("questions")).hasSize(163);
    assertThat(THIRD.manifest("questions")).hasSize(145);
    assertThat(FOURTH.manifest("questions")).hasSize(58);
    assertThat(FIFTH.manifest("questions")).hasSize(64);
    assertThat(SIXTH.manifest("questions")).hasSize(71);
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void recordingReplaysWithItsReleasedResult(ReleaseFixture release, JsonNode entry) {
    String file = release.file(entry.get("file").asText()).toString();

    assertReleasedOutput(release, entry, "replay", file, "--format", "json");
  }

  @ParameterizedTest
  @MethodSource("commands")
  @Tag("soak")
  void generatedScenarioRunsWithItsReleasedResult(ReleaseFixture release, JsonNode entry) {
    assertReleasedOutput(release, entry, release.arguments(entry).toArray(String[]::new));
  }

  @ParameterizedTest
  @MethodSource("progressFiles")
  void progressFileShowsItsAttempts(ReleaseFixture release, JsonNode entry, @TempDir Path directory)
      throws IOException {
    Path copy = Files.copy(release.file(entry.get("file").asText()), directory.resolve("progress"));
    List<String> arguments = new ArrayList<>(List.of("train", "--progress", copy.toString()));
    arguments.addAll(release.arguments(entry));

    Terminal.Answer train = Terminal.real().type(arguments.toArray(String[]::new));

    assertThat(train.exitCode()).as(train.err()).isZero();
    assertThat(train.err()).doesNotContain(copy.toString());
    for (JsonNode words : release.json(entry.get("answer").asText())) {
      assertThat(train.out().lines())
          .anySatisfy(
              line ->
                  assertThat(line.split(" +"))
                      .containsSubsequence(texts(words).toArray(String[]::new)));
    }
  }

  @Test
  void sqliteJournalOfTheFirstReleaseGivesItsResponses(@TempDir Path data) throws Exception {
    FIRST.copyJournal(data);

    assertCompatible(FIRST, data, "");
    if (Soak.ENABLED) {
      assertCompatibleAfterRestart(FIRST, data, "");
    }
  }

  @Test
  void sqliteJournalOfTheSecondReleaseGivesItsResponses(@TempDir Path data) throws Exception {
    SECOND.copyJournal(data);

    assertCompatible(SECOND, data, "");
    if (Soak.ENABLED) {
      assertCompatibleAfterRestart(SECOND, data, "");
    }
  }

  @ParameterizedTest
  @MethodSource("releasesWithPeople")
  void sqliteJournalWithPeopleGivesItsResponses(ReleaseFixture release, @TempDir Path data)
      throws Exception {
    release.copyJournal(data);

    if (Soak.ENABLED) {
      assertCompatible(release, data, settings(release));
      assertCompatibleAfterRestart(release, data, settings(release));
    } else {
      assertCompatible(release, data, settings(release), requests(release, QUICK_RESPONSES));
    }
  }

  @ParameterizedTest
  @MethodSource("releasesWithPeople")
  @Tag("soak")
  void backupIsRestored(ReleaseFixture release, @TempDir Path directory) throws Exception {
    JsonNode backup = release.manifest("backups").get(0);
    Path copy =
        Files.copy(release.file(backup.get("file").asText()), directory.resolve("backup.db"));
    Path data = directory.resolve("data");

    Terminal.Answer restore =
        Terminal.real().type("restore", copy.toString(), "--data", data.toString());

    assertThat(restore.exitCode()).as(restore.err()).isZero();
    try (RunningServer server =
        new RunningServer(data, settings(release), release.course(backup))) {
      assertThat(incompatibilities(release, server, backup.get("questions").valueStream().toList()))
          .isEmpty();
    }
  }

  @Test
  @Tag("soak")
  void storedIncidentReplaysWithItsReleasedHashAndIsDraftedAgain(@TempDir Path data)
      throws Exception {
    SECOND.copyJournal(data);
    String incident = "/api/incidents/" + SECOND.json("answers/incident.json").get("id").asText();
    try (RunningServer server = new RunningServer(data, "")) {
      server.post(incident + "/replay", "{}");
      Poll.until(() -> !server.get(incident + "/replay").get("state").asText().equals("running"));

      JsonNode result = server.get(incident + "/replay").get("result");
      assertThat(result.get("check").get("assumptions")).hasSize(1);
      assertThat(result.get("traceHash"))
          .isEqualTo(SECOND.json("answers/incident-replay.json").at("/result/traceHash"));
      JsonNode edited = server.post(incident + "/answers", "{\"answers\": {}}");
      assertThat(edited.at("/notices/0").asText()).contains("drafted again", "model 2");
      assertThat(edited.at("/events/0/status").asText()).isEqualTo("confirmed");
    }
  }

  @Test
  void postgresJournalOfTheFirstReleaseGivesItsResponses(
      @TempDir Path database, @TempDir Path scratch, @TempDir Path data) throws Exception {
    try (PostgresServer postgres = PostgresServer.startIn(database)) {
      String url = postgres.url("postgres");
      FIRST.copyJournalToPostgres(url, scratch);
      String settings =
          "journal { kind = postgresql, url = \"%s\", user = %s, password = %s }"
              .formatted(url, PostgresServer.USER, PostgresServer.PASSWORD);

      assertCompatible(FIRST, data, settings);
      assertCompatibleAfterRestart(FIRST, data, settings);
    }
  }

  /** The long limit keeps the half-played attempts from being recorded as abandoned. */
  private static String settings(ReleaseFixture release) {
    return "limits.attempt-time = 36500d, http.token = "
        + release.json("manifest.json").at("/serve/token");
  }

  private static void assertReleasedOutput(
      ReleaseFixture release, JsonNode entry, String... arguments) {
    Terminal.Answer result = Terminal.real().type(arguments);

    assertThat(result.exitCode()).as(result.err()).isZero();
    String name = entry.get("answer").asText();
    assertThat(differences(name, release.json(name), jsonLines(result.out().lines()))).isEmpty();
  }

  private static List<JsonNode> requests(ReleaseFixture release, Pattern responses) {
    List<JsonNode> requests =
        release.manifest("questions").stream()
            .filter(each -> responses.matcher(each.get("answer").asText()).lookingAt())
            .toList();
    assertThat(requests).hasSizeGreaterThanOrEqualTo(8);
    return requests;
  }

  private static void assertCompatible(ReleaseFixture release, Path data, String settings)
      throws Exception {
    assertCompatible(release, data, settings, release.manifest("questions"));
  }

  private static void assertCompatible(
      ReleaseFixture release, Path data, String settings, List<JsonNode> requests)
      throws Exception {
    try (RunningServer server = serve(release, data, settings)) {
      assertThat(routes(server)).containsAll(Files.readAllLines(release.file("routes.txt")));
      assertThat(incompatibilities(release, server, requests)).isEmpty();
    }
  }

  private static void assertCompatibleAfterRestart(
      ReleaseFixture release, Path data, String settings) throws Exception {
    Pattern stable = release.equals(SIXTH) ? FINAL_RESPONSES : STABLE_RESPONSES;
    try (RunningServer server = serve(release, data, settings)) {
      assertThat(incompatibilities(release, server, requests(release, stable)))
          .as("after a restart")
          .isEmpty();
    }
  }

  private static RunningServer serve(ReleaseFixture release, Path data, String settings) {
    return new RunningServer(data, settings, release.course(release.json("manifest.json")));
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

  private static List<String> incompatibilities(
      ReleaseFixture release, RunningServer server, List<JsonNode> requests) throws Exception {
    List<String> found = new ArrayList<>();
    for (JsonNode request : requests) {
      String name = request.get("answer").asText();
      JsonNode released = release.json(name);
      HttpResponse<Stream<String>> response = send(server, request);
      try (Stream<String> lines = response.body()) {
        assertThat(response.statusCode()).as(name).isEqualTo(request.get("status").asInt());
        JsonNode current =
            switch (response.headers().firstValue("Content-Type").orElse("").split(";", 2)[0]) {
              case "text/event-stream" -> events(lines.iterator(), released.size());
              case "application/x-ndjson" -> jsonLines(lines);
              default -> json(String.join("\n", lines.toList()));
            };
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
    for (int attempt = 1; ; attempt++) {
      HttpResponse<Stream<String>> response =
          CLIENT.send(builder.build(), HttpResponse.BodyHandlers.ofLines());
      // On a busy machine, 503 means that the sandbox is still being recovered.
      if (response.statusCode() != 503 || request.has("body") || attempt == MAX_ATTEMPTS) {
        return response;
      }
      response.body().close();
    }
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

  private static JsonNode jsonLines(Stream<String> lines) {
    return NODES.arrayNode().addAll(lines.map(line -> json(line)).toList());
  }

  private static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }
}
