package dev.skew.serve.cli.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.oracle.RealTools;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportIT {

  private static final String SCENARIO =
      """
      name: crash
      duration: 80s
      topology:
        nodes:
          - { role: etcd, count: 3 }
      timeline:
        - { at: 20s, fault: chaos node crash --nodes etcd-1 }
      """;

  private static final String RULES =
      """
      groups:
      - name: members
        interval: 15s
        rules:
        - alert: Gone
          expr: up{job="etcd"} == 0
          for: 15s
          labels: {severity: page}
          annotations: {summary: "{{ $labels.instance }} isn't there"}
      """;

  @TempDir Path directory = Path.of("");

  private final Terminal terminal = new Terminal(new Simulation());

  @BeforeEach
  void writeScenarioAndRules() throws IOException {
    Files.writeString(directory.resolve("crash.yaml"), SCENARIO);
    Files.writeString(directory.resolve("rules.yml"), RULES);
  }

  @Test
  void exportedRuleTestPasses() throws IOException {
    Answer run = run("--alerts", "--rules", path("rules.yml"), export("promtool", "a.yml"));

    Answer tested = terminal.type("test-rules", path("a.yml"));

    assertThat(run.err()).contains("telemetry written to " + path("a.yml"));
    assertThat(Files.readString(directory.resolve("a.yml")))
        .contains("rule_files: ['rules.yml']")
        .contains("exp_annotations: {summary: 'etcd-1:2379 isn''t there'}")
        .doesNotContain("node_time_seconds");
    assertThat(tested.out()).as(tested.err()).endsWith(" checks, 0 failures\n");
  }

  @Test
  void exportedRuleTestPassesInPromtool() throws IOException, InterruptedException {
    RealTools.require("promtool");

    run("--alerts", "--rules", path("rules.yml"), export("promtool", "own.yml"));
    run("--alerts", export("promtool", "shipped.tests.yml"));

    assertThat(directory.resolve("shipped.truth-health.yml")).exists();
    RealTools.promtool("test", "rules", path("own.yml"), path("shipped.tests.yml"));
  }

  @Test
  void parquetContainsEverySampleAndStalenessMarker() throws SQLException {
    Answer run = run(export("parquet", "a.parquet"), export("openmetrics", "a.om"));

    assertThat(run.err()).contains("a.parquet").contains("a.om");
    try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duckDb.createStatement();
        ResultSet row =
            statement.executeQuery(
                """
                SELECT count(*) FILTER (metric = 'up' AND value = 0),
                  count(*) FILTER (metric = 'etcd_server_has_leader' AND value IS NULL)
                FROM '%s' WHERE labels['instance'] = 'etcd-1:2379'
                """
                    .formatted(path("a.parquet")))) {
      row.next();
      assertThat(row.getInt(1)).as("scrapes after the crash").isEqualTo(4);
      assertThat(row.getInt(2)).isOne();
    }
  }

  @Test
  void invalidExportIsRejectedBeforeTheRun() {
    assertBadInput(
        run("--export", "xml"),
        "unknown format 'xml'; expected one of openmetrics, promtool, parquet");
    assertBadInput(run("--export", "parquet="), "unknown format 'parquet='");
    assertBadInput(run("--export", "promtool"), "--export promtool requires --alerts");
    assertBadInput(run(export("openmetrics", "none/a.om")), "its directory does not exist");
  }

  private static void assertBadInput(Answer result, String problem) {
    assertThat(result.err()).contains(problem);
    assertThat(result.out()).isEmpty();
    assertThat(result.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
  }

  private Answer run(String... options) {
    List<String> arguments = new ArrayList<>(List.of("run", path("crash.yaml")));
    arguments.addAll(List.of(options));
    return terminal.type(arguments.toArray(String[]::new));
  }

  private String export(String format, String file) {
    return "--export=" + format + "=" + path(file);
  }

  private String path(String name) {
    return directory.resolve(name).toString();
  }
}
