package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.http.Contract;
import dev.skew.serve.http.RunningServer;
import dev.skew.serve.http.SmallMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command gives the same output with and without a server, also when it is stopped early. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
class TuneServerIT {
  private Path directory;
  private RunningServer server;
  private String remote;
  private List<String> map;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    directory = temporary;
    server = new RunningServer(directory.resolve("data"), "");
    remote = "--server=" + server.uri("");
    map =
        List.of(
            "tune",
            file("rules.yml", SmallMap.RULES),
            file("more.yml", "groups: [{name: more, rules: [{alert: Always, expr: up == 1}]}]"),
            "--system=" + file("system.yaml", SmallMap.SYSTEM),
            "--routing=" + file("routing.yml", SmallMap.ROUTING),
            "--routine=off");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void aServerGivesTheSameReportExitCodeAndFiles(@TempDir Path out) throws IOException {
    List<String> arguments =
        with(withFilesIn(out), "--faults=app-outage-web", "--require=coverage>=1", "--exhaustive");

    Answer local = type(Terminal.real().interactive(), arguments);
    Map<Path, String> written = takeFiles(out);
    Answer served = type(Terminal.real().interactive(), with(arguments, remote));

    assertThat(served.out())
        .as(served.err())
        .contains("--fault app-outage-web")
        .isEqualTo(local.out());
    assertThat(served.exitCode()).isEqualTo(local.exitCode()).isEqualTo(1);
    assertThat(written.keySet().toString())
        .contains("report.html", "more.yml", ".tests.yml", ".om");
    assertThat(takeFiles(out)).isEqualTo(written);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ctrlCGivesAPartialReportAndWritesNothingElse(boolean usesServer, @TempDir Path out)
      throws IOException {
    Terminal terminal = Terminal.real();
    terminal.interrupt();

    Answer answer =
        type(terminal, with(withFilesIn(out), "--format=json", "--faults=all", place(usesServer)));

    assertThat(answer.exitCode()).as(answer.err()).isEqualTo(130);
    assertThat(RunningServer.json(answer.out()).at("/map/partial").asBoolean()).isTrue();
    assertThat(answer.err())
        .contains("--write: nothing is written", "--export: nothing is written");
    assertThat(takeFiles(out)).containsOnlyKeys(out.resolve("report.html"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEndedBudgetFailsOnlyAGate(boolean usesServer) {
    List<String> arguments = with(map, "--time-budget=1ms", "--format=json", place(usesServer));

    Answer answer = type(Terminal.real(), arguments);

    assertThat(answer.exitCode()).as(answer.err()).isZero();
    assertThat(RunningServer.json(answer.out()).at("/map/faults").findValuesAsText("reason"))
        .contains("not-run");
    assertThat(
            type(Terminal.real(), with(arguments, "--require=coverage>=0", "--allow-untested"))
                .exitCode())
        .isEqualTo(1);
  }

  @Test
  void onlyAMapCanBeStopped() {
    String stopped =
        "/api/tunings/"
            + server
                .post("/api/tunings", SmallMap.request("all").put("export", true).toString())
                .get("id")
                .asText();
    assertThat(server.send("POST", stopped + "/stop", "", "").statusCode()).isEqualTo(200);
    JsonNode status = server.awaitJob(stopped);
    assertThat(status.at("/result/map/partial").asBoolean()).isTrue();
    assertThat(status.has("export")).isFalse();
    assertThat(Contract.errors("Tuning", status)).isEmpty();

    ObjectNode request =
        SmallMap.request()
            .put("scenario", "time-jump")
            .put("lastSeed", 1000)
            .put("jobs", 1)
            .remove(List.of("system", "faults"));
    String other =
        "/api/tunings/" + server.post("/api/tunings", request.toString()).get("id").asText();
    assertThat(server.send("POST", other + "/stop", "", "").statusCode()).isEqualTo(409);
    assertThat(server.send("DELETE", other, "", "").body()).contains("the job was canceled");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--dry-run",
        "--save-plan=plan",
        "--cache=runs",
        "--history=dump.om",
        "--time-budget=0s",
        "--time-budget=soon"
      })
  void anOptionThatCannotApplyIsNamed(String option) {
    Answer answer = type(Terminal.real(), with(map, remote, option));

    assertThat(answer.exitCode()).isEqualTo(2);
    assertThat(answer.err()).contains(option.replaceFirst("=.*", ""));
  }

  @Test
  void aFileWithASecretIsNotRewrittenWithoutIt(@TempDir Path out) throws IOException {
    String bundle =
        file(
            "bundle.yml",
            SmallMap.RULES.replace("site", "bundled")
                + "---\nkind: Secret\ndata: { key: made-up }\n");

    Answer answer = type(Terminal.real(), with(withFilesIn(out), bundle, remote));

    assertThat(answer.err()).contains("bundle.yml: has more than rules");
    assertThat(takeFiles(out)).isEmpty();
  }

  private String place(boolean usesServer) {
    return usesServer ? remote : "--no-cache";
  }

  private List<String> withFilesIn(Path out) {
    return with(
        map,
        "--write=" + out.resolve("tuned"),
        "--report=" + out.resolve("report.html"),
        "--export=" + out);
  }

  /** Reads and deletes the files below a directory. */
  private static Map<Path, String> takeFiles(Path out) throws IOException {
    Map<Path, String> texts = new TreeMap<>();
    try (Stream<Path> files = Files.walk(out)) {
      for (Path each : files.filter(Files::isRegularFile).toList()) {
        texts.put(each, Files.readString(each));
        Files.delete(each);
      }
    }
    return texts;
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private static List<String> with(List<String> arguments, String... more) {
    return Stream.concat(arguments.stream(), Stream.of(more)).toList();
  }

  private static Answer type(Terminal terminal, List<String> arguments) {
    return terminal.type(arguments.toArray(String[]::new));
  }
}
