package dev.skew.serve.cli.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqlCommandIT {

  private static final String HEARTBEATS =
      "SELECT node_id, 1.5 AS n FROM node_heartbeats ORDER BY ALL";

  private final Terminal terminal = new Terminal(new Simulation());
  private Path directory = Path.of("");
  private Path scenario = Path.of("");

  @BeforeEach
  void writeScenario(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.scenario =
        Files.writeString(
            directory.resolve("two.yaml"),
            """
            name: two
            start: 2026-11-01T09:00:00Z
            duration: 20s
            topology: { nodes: [{ role: etcd, count: 2 }] }
            """);
  }

  @Test
  void printsATextTableByDefault() {
    Answer result = sql(HEARTBEATS);

    assertThat(result.exitCode()).as(result.err()).isEqualTo(ExitCode.MET);
    assertThat(result.out().lines())
        .containsExactly("node_id    n", "etcd-0   1.5", "etcd-1   1.5", "2 rows");
    assertThat(result.err()).isEmpty();
  }

  @Test
  void verticalFormatPrintsOneValuePerLine() {
    Answer result = sql(HEARTBEATS + " LIMIT 1\\G");

    assertThat(result.out().lines())
        .containsExactly(
            "*************************** 1. row ***************************",
            "node_id: etcd-0",
            "      n: 1.5",
            "1 row");
  }

  @Test
  void jsonKeepsTypesAndHints() throws IOException {
    Answer result = sql("SELECT 1.5 AS n, NULL, count(*), 'x' FROM conflicts", "--format", "json");
    JsonNode json = new ObjectMapper().readTree(result.out());

    assertThat(json.at("/columns/0/name").asText()).isEqualTo("n");
    assertThat(json.path("rows").toString()).isEqualTo("[[1.5,null,0,\"x\"]]");
    assertThat(json.at("/hints/0").asText()).isEqualTo("conflicts has no rows in this run");
  }

  @Test
  void csvQuotesOnlyWhereRequired() {
    Answer result = sql("SELECT 'a,\"b\"' AS x, NULL AS y, now() AS z", "--format", "csv");

    assertThat(result.out()).isEqualTo("x,y,z\r\n\"a,\"\"b\"\"\",,2026-11-01 09:00:20\r\n");
  }

  @Test
  void theQueryMayComeFromStandardInput() {
    Answer result =
        new Terminal(new Simulation())
            .piped("SELECT count(*) AS n FROM raft_log\nWHERE node_id = ?;\n")
            .type("sql", "--scenario", scenario.toString(), "--at", "15s", "--value", "etcd-1");

    assertThat(result.out().lines()).as(result.err()).containsExactly("n", "1", "1 row");
  }

  @Test
  void queriesARecordingLikeAScenario() {
    String recording = directory.resolve("two.recording").toString();
    terminal.type("run", scenario.toString(), "--seed", "7", "--record", recording);

    Answer result = terminal.type("sql", HEARTBEATS, "--recording", recording);

    assertThat(result.out()).as(result.err()).contains("etcd-1").endsWith("2 rows\n");
    assertThat(terminal.type("sql", "SELECT 1", "--recording", recording, "--seed", "1").err())
        .contains("--seed requires --scenario");
  }

  @Test
  void exportContainsTheFullResult() throws IOException {
    String parquet = directory.resolve("raft.parquet").toString();

    Answer result = sql("SELECT * FROM raft_log", "--export", parquet);

    assertThat(result.out()).as(result.err()).isEqualTo("4 rows written to " + parquet + "\n");
    assertThat(Files.readString(Path.of(parquet), java.nio.charset.StandardCharsets.ISO_8859_1))
        .startsWith("PAR1");
  }

  @Test
  void invalidQueryOrOptionIsBadInput() {
    assertBadInput(
        sql("SELECT * FROM nodes"), "1:15: unknown table nodes; expected one of conflicts,");
    assertBadInput(sql("SELECT 1", "--at", "1h"), "--at must be greater than 0s and at most 20s");
    assertBadInput(sql(" "), "the query is empty; try SHOW TABLES");
    assertBadInput(
        sql("SELECT 1", "--export", "rows.txt"), "--export must end in .parquet or .csv");
    assertBadInput(
        sql("SELECT 1", "--export", directory.resolve("none/rows.csv").toString()),
        "cannot be written");
    assertBadInput(terminal.type("sql", "SELECT 1"), "no run specified; use --scenario FILE");
  }

  private static void assertBadInput(Answer result, String problem) {
    assertThat(result.err()).contains(problem);
    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(result.showsAStackTrace()).isFalse();
  }

  private Answer sql(String query, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of("sql", query, "--scenario", scenario.toString()));
    arguments.addAll(List.of(options));
    return terminal.type(arguments.toArray(String[]::new));
  }
}
