package dev.skew.serve.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.WrappedText;
import dev.skew.serve.cli.FakeRunner;
import dev.skew.serve.cli.Terminal;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tools of {@code skew mcp --author --from} give the results of init, audit and tune. */
class AssistantParityIT {

  private static final String HANDSHAKE =
      """
      {"jsonrpc":"2.0","id":0,"method":"initialize","params":{"protocolVersion":"2025-11-25","capabilities":{},"clientInfo":{"name":"case","version":"1"}}}
      {"jsonrpc":"2.0","method":"notifications/initialized"}
      """;

  /** Only the source shows that web calls stock. */
  private static final Map<String, String> SHOP =
      Map.of(
          "compose.yaml",
          """
          services:
            web: { build: ., ports: ["80:80"], environment: { SEARCH_URL: "http://search" } }
            search: { build: . }
            Stock_API: { build: ., environment: { SEARCH_URL: "http://search" } }
          """,
          "my src/app.js",
          "const stock = discover('stock');\napp.get('/', () => stock.get('/items'));\n",
          "rules.yml",
          "groups: [{name: a, rules: [{alert: Down, expr: 'up{job=\"web\"} == 0', labels: {severity: critical}}]}]");

  private static final Map<String, Object> CALL =
      Map.of(
          "set",
          "web:Stock_API=required",
          "file",
          "my src/app.js",
          "line",
          2,
          "reason",
          "no catch");
  private static final Map<String, Object> RATE = Map.of("set", "users=1/s", "fromUser", true);

  private Path directory;
  private Path repository;
  private Path project;

  @BeforeEach
  void write(@TempDir Path temporary) throws IOException {
    directory = temporary;
    repository = directory.resolve("shop");
    project = repository.resolve("skew");
    Files.createDirectories(repository.resolve("my src"));
    for (var file : SHOP.entrySet()) {
      Files.writeString(repository.resolve(file.getKey()), file.getValue());
    }
  }

  @Test
  void answersGiveTheDraftOfInit() throws IOException {
    List<String> replies =
        serve(call("draft", Map.of()), call("answer", Map.of("answers", List.of(CALL, RATE))));

    Path own = directory.resolve("own");
    Terminal.real()
        .type(
            "init",
            own.toString(),
            "--from=" + repository.resolve("compose.yaml"),
            "--from=" + repository.resolve("rules.yml"),
            "--set=web:Stock_API=required # my%20src/app.js:2 no catch",
            "--set=users=1/s # stated by the user");
    assertThat(replies.get(0))
        .contains("1. No request or job reaches", "web:Stock_API=required | ", "NOT REACHED");
    assertThat(replies.get(1))
        .contains("web:Stock_API required; confirmed: my%20src/app.js:2 no catch")
        .doesNotContain("NOT REACHED");
    for (String name : List.of("scenario.yaml", "profile.yml", "corrections.txt")) {
      assertThat(project.resolve(name)).hasSameTextualContentAs(own.resolve(name));
    }
  }

  @Test
  void oneBadAnswerKeepsNone() {
    Map<String, Object> misspelled = Map.of("set", "web:stok.timeout=none", "fromUser", true);
    Map<String, Object> uncited = Map.of("set", "web=entry");
    Map<String, Object> twoLines = Map.of("set", "web=entry\nzones=3", "fromUser", true);

    List<String> replies =
        serve(
            call("answer", Map.of("answers", List.of(RATE, misspelled))),
            call(
                "answer",
                Map.of("answers", List.of(RATE, uncited, twoLines), "withdraw", List.of("zones"))),
            call("map", Map.of()));

    assertThat(replies).allMatch(each -> each.startsWith("error: "));
    assertThat(replies.get(0)).contains("web:stok.timeout fits nothing", "Stock_API");
    assertThat(replies.get(1))
        .contains(
            "web=entry: give the file", "expected one SUBJECT=VALUE", "zones: there is no such");
    assertThat(replies.get(2)).contains("call draft first");
    assertThat(project).doesNotExist();
  }

  @Test
  void anAnswerIsWithdrawnUnderEitherName() {
    List<String> replies =
        serve(
            call("answer", Map.of("answers", List.of(CALL, RATE))),
            call("answer", Map.of("withdraw", List.of("web:stock-api"))));

    assertThat(replies.get(1)).contains("NOT REACHED");
    assertThat(project.resolve("corrections.txt")).hasContent("users=1/s # stated by the user");
  }

  @Test
  void theAuditIsThatOfTheCommand() {
    repository = Checkout.path("docs/example-monitoring").normalize();

    String reply = serve(call("audit", Map.of("verbose", true))).get(0);

    assertThat(reply)
        .contains("not-scraped")
        .isEqualTo(Terminal.real().type("audit", "-v", repository.toString()).unwrapped().out());
  }

  @Test
  void tuneGivesTheSameMapFromTheSameRuns() {
    String fault = "app-backends-down-stock-api";
    List<String> replies =
        serve(
            call("answer", Map.of("answers", List.of(CALL, RATE))),
            call("map", Map.of("faults", List.of(fault), "seconds", 3600)),
            call("map", Map.of("faults", List.of(fault), "seconds", 3600, "show", "gaps")));

    // This runner gives no telemetry, so only the cache can give the map.
    Terminal.Answer printed =
        new Terminal(new FakeRunner())
            .in(project)
            .cachingIn(directory)
            .type("tune", "--until=losses", "--faults=" + fault, "--format=json");
    JsonNode map = JsonText.parse(printed.out()).get("map");
    assertThat(map.get("summary"))
        .isNotEmpty()
        .allMatch(line -> replies.get(1).contains(line.asText()));
    assertThat(replies.get(1))
        .contains("are down: gap; 100 % fail", fault)
        .contains("Questions about the monitoring", "web.metrics=scraped | web.metrics=none")
        .doesNotContain("The time ran out");
    assertThat(replies.get(2))
        .contains(
            map.at("/actions/0/text").textValue(), map.at("/failures/0/sentence").textValue());
  }

  @Test
  void theInputsAreCheckedAtTheStart() {
    assertThat(Terminal.real().type("mcp", "--from=" + repository).err())
        .contains("requires --author");
    assertThat(Terminal.real().type("mcp", "--author", "--project=a").err())
        .contains("requires --from");
    assertThat(
            Terminal.real()
                .type("mcp", "--author", "--from", repository.toString(), project.toString())
                .err())
        .contains("skew: no such file");
  }

  private static Map<String, Object> call(String tool, Map<String, Object> arguments) {
    return Map.of("name", tool, "arguments", arguments);
  }

  /** The text of each reply, with wrapped lines joined. */
  private List<String> serve(Map<?, ?>... calls) {
    StringBuilder input = new StringBuilder(HANDSHAKE);
    for (int i = 0; i < calls.length; i++) {
      input
          .append(
              JsonText.of(
                  Map.of(
                      "jsonrpc", "2.0", "id", i + 1, "method", "tools/call", "params", calls[i])))
          .append('\n');
    }
    Terminal.Answer answer =
        Terminal.real()
            .cachingIn(directory)
            .piped(input.toString())
            .type("mcp", "--author", "--from=" + repository);
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    return answer
        .out()
        .lines()
        .skip(1)
        .map(line -> JsonText.parse(line).get("result"))
        .map(
            each ->
                (each.get("isError").asBoolean() ? "error: " : "")
                    + WrappedText.joined(each.at("/content/0/text").asText()))
        .toList();
  }
}
