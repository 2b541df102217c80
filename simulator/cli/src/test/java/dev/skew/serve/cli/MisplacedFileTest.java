package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.JDBC;

/** A command that is given another's file names the right command. */
class MisplacedFileTest {

  private static final String ADVICE = " looks like ";

  private static final List<String> COMMANDS =
      List.of(
          "run",
          "replay",
          "import",
          "tune",
          "audit",
          "backtest",
          "test-rules",
          "check",
          "drill",
          "train",
          "search",
          "debt",
          "restore",
          "promql-test",
          "shell");

  private static Path directory = Path.of("");

  @BeforeAll
  static void writeFiles(@TempDir Path temporary) throws IOException, SQLException {
    directory = temporary;
    write(
        "postmortem.md",
        "# Outage\n\n- 2024-03-05 09:00 UTC Checkout fails.\n- 09:10 It recovers.\n");
    write("undated.md", "# Outage\n\n- 09:00 Checkout fails.\n- 09:10 It recovers.\n");
    write("rules.yml", "groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]\n");
    write("tests.yml", "rule_files: [rules.yml]\ntests: []\n");
    write("routing.yml", "route: {receiver: a}\nreceivers: [{name: a}]\n");
    write("profile.yml", "scrape_interval: 30s\n");
    write("decision.yml", type("show carts-last-write-wins").out());
    // The timeline reader finds rows in this scenario.
    write("scenario.yaml", type("show github-2018").out());
    write("broken.yaml", "name: [\n- 2024-03-05 09:00 UTC Checkout fails.\n");
    write("compose.yaml", "services: {web: {image: nginx}}\n");
    write("empty.yml", "");
    write("readme.md", "# Monitoring\n\nOur rules.\n");
    type("run plain-cluster --until 1s --record run.recording");
    try (Connection database =
            new JDBC().connect("jdbc:sqlite:" + path("backup.db"), new Properties());
        Statement statement = database.createStatement()) {
      statement.execute("CREATE TABLE journal_version (version INTEGER)");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "postmortem.md, import",
    "undated.md, import",
    "rules.yml, tune audit backtest check",
    "tests.yml, test-rules check",
    "routing.yml, audit check",
    "profile.yml, check",
    "decision.yml, debt check",
    "scenario.yaml, run check drill train search",
    "run.recording, replay",
    "backup.db, restore"
  })
  void everyOtherCommandNamesTheFirstThatReadsTheFile(String file, String readBy) {
    List<String> readers = List.of(readBy.split(" ", -1));

    assertThat(COMMANDS)
        .filteredOn(command -> !readers.contains(command))
        .allSatisfy(
            command -> {
              Answer answer = type(command + " " + file + storageOf(command));

              assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
              assertThat(answer.err())
                  .contains("\n  ./skew " + readers.get(0) + " " + path(file) + "\n");
            });
  }

  @ParameterizedTest
  @CsvSource({
    "tune scenario.yaml, as --system",
    "tune rules.yml postmortem.md, as --incidents",
    "run scenario.yaml rules.yml, as --rules",
    "import scenario.yaml, as --scenario",
    "query up --scenario run.recording, as --recording",
    "run scenario.yaml --alerts --rules routing.yml, as --routing",
    "shell github-2018, as --scenario github-2018",
    "replay github-2018, ./skew import github-2018",
    "postmortem.md, ./skew import"
  })
  void coversOptionsAndBuiltInNames(String line, String advice) {
    assertThat(type(line).err()).contains(advice);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run broken.yaml",
        "run compose.yaml",
        "run empty.yml",
        "run readme.md",
        "run absent.md",
        "run scenario.yaml --jobs 0",
        "backtest rules.yml tests.yml routing.yml",
        "audit rules.yml scenario.yaml --namespace a",
        "check broken.yaml --rules profile.yml",
        "backup rules.yml --data server.data"
      })
  void otherErrorsGetNoAdvice(String line) {
    Answer answer = type(line);

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).doesNotContain(ADVICE);
  }

  @Test
  void aPostmortemThatQuotesAScenarioIsImported() throws IOException {
    write(
        "quoting.md",
        "# Outage\n\ntopology: three nodes\n\n- 2024-03-05 09:00 UTC Checkout fails.\n");

    assertThat(type("import quoting.md").exitCode()).isEqualTo(ExitCode.MET);
  }

  private static String storageOf(String command) {
    return switch (command) {
      case "restore" -> " --data server.data";
      case "train" -> " --progress progress.jsonl";
      default -> "";
    };
  }

  /** A word with a dot is a file in the test's directory. */
  private static Answer type(String line) {
    return Terminal.real()
        .in(directory)
        .type(
            Stream.of(line.split(" ", -1))
                .map(word -> word.contains(".") ? path(word) : word)
                .toArray(String[]::new));
  }

  private static String path(String name) {
    return directory.resolve(name).toString();
  }

  private static void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }
}
