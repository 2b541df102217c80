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

class SqlCommandTest {

  private static final String HEARTBEATS =
      "SELECT node_id, 1.5 AS n FROM node_heartbeats ORDER BY ALL";

  private final Terminal terminal = new Terminal(new Simulation());
  private Path folder = Path.of("");
  private Path scenario = Path.of("");

  @BeforeEach
  void writeAScenario(@TempDir Path folder) throws IOException {
    this.folder = folder;
    this.scenario =
        Files.writeString(
            folder.resolve("two.yaml"),
            """
            name: two
            start: 2026-11-01T09:00:00Z
            duration: 20s
            topology: { nodes: [{ role: etcd, count: 2 }] }
            """);
  }

  @Test
  void aTableIsForPeople() {
    Answer answer = sql(HEARTBEATS);

    assertThat(answer.exitCode()).as(answer.err()).isEqualTo(ExitCode.MET);
    assertThat(answer.out().lines())
        .containsExactly("node_id    n", "etcd-0   1.5", "etcd-1   1.5", "2 rows");
    assertThat(answer.err()).isEmpty();
  }

  @Test
  void aLineForEachValueWhereItIsAskedFor() {
    Answer answer = sql(HEARTBEATS + " LIMIT 1\\G");

    assertThat(answer.out().lines())
        .containsExactly(
            "*************************** 1. row ***************************",
            "node_id: etcd-0",
            "      n: 1.5",
            "1 row");
  }

  @Test
  void jsonKeepsTypesAndHints() throws IOException {
    Answer answer = sql("SELECT 1.5 AS n, NULL, count(*), 'x' FROM conflicts", "--format", "json");
    JsonNode json = new ObjectMapper().readTree(answer.out());

    assertThat(json.at("/columns/0/name").asText()).isEqualTo("n");
    assertThat(json.path("rows").toString()).isEqualTo("[[1.5,null,0,\"x\"]]");
    assertThat(json.at("/hints/0").asText()).isEqualTo("conflicts has no rows in this run");
  }

  @Test
  void csvIsQuotedWhereItMustBe() {
    Answer answer = sql("SELECT 'a,\"b\"' AS x, NULL AS y, now() AS z", "--format", "csv");

    assertThat(answer.out()).isEqualTo("x,y,z\r\n\"a,\"\"b\"\"\",,2026-11-01 09:00:20\r\n");
  }

  @Test
  void theQueryMayComeFromStandardInput() {
    Answer answer =
        new Terminal(new Simulation())
            .piped("SELECT count(*) AS n FROM raft_log\nWHERE node_id = ?;\n")
            .type("sql", "--scenario", scenario.toString(), "--at", "15s", "--value", "etcd-1");

    assertThat(answer.out().lines()).as(answer.err()).containsExactly("n", "1", "1 row");
  }

  @Test
  void aRecordingIsAskedLikeAScenario() {
    String recording = folder.resolve("two.recording").toString();
    terminal.type("run", scenario.toString(), "--seed", "7", "--record", recording);

    Answer answer = terminal.type("sql", HEARTBEATS, "--recording", recording);

    assertThat(answer.out()).as(answer.err()).contains("etcd-1").endsWith("2 rows\n");
    assertThat(terminal.type("sql", "SELECT 1", "--recording", recording, "--seed", "1").err())
        .contains("--seed requires --scenario");
  }

  @Test
  void anExportHoldsTheWholeAnswer() throws IOException {
    String parquet = folder.resolve("raft.parquet").toString();

    Answer answer = sql("SELECT * FROM raft_log", "--export", parquet);

    assertThat(answer.out()).as(answer.err()).isEqualTo("4 rows written to " + parquet + "\n");
    assertThat(Files.readString(Path.of(parquet), java.nio.charset.StandardCharsets.ISO_8859_1))
        .startsWith("PAR1");
  }

  @Test
  void whatCannotBeAnsweredIsBadInput() {
    assertBad(sql("SELECT * FROM nodes"), "1:15: unknown table nodes; expected one of conflicts,");
    assertBad(sql("SELECT 1", "--at", "1h"), "--at must be greater than 0s and at most 20s");
    assertBad(sql(" "), "the query is empty; try SHOW TABLES");
    assertBad(sql("SELECT 1", "--export", "rows.txt"), "--export must end in .parquet or .csv");
    assertBad(
        sql("SELECT 1", "--export", folder.resolve("none/rows.csv").toString()), "cannot write");
    assertBad(terminal.type("sql", "SELECT 1"), "no run specified; use --scenario FILE");
  }

  private static void assertBad(Answer answer, String problem) {
    assertThat(answer.err()).contains(problem);
    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.showsAStackTrace()).isFalse();
  }

  private Answer sql(String query, String... options) {
    List<String> words = new ArrayList<>(List.of("sql", query, "--scenario", scenario.toString()));
    words.addAll(List.of(options));
    return terminal.type(words.toArray(String[]::new));
  }
}
