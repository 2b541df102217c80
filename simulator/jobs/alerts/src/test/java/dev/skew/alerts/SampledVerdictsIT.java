package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Some series of a data store behind a sampled workload do not show its real load. */
class SampledVerdictsIT {

  private final CaseFiles files;

  SampledVerdictsIT(@TempDir Path directory) throws IOException {
    files = new CaseFiles(directory);
  }

  private void writeScenario(int model) throws IOException {
    files.write(
        "sampled.yaml",
        """
        name: sampled
        model: %d
        duration: 1m
        topology:
          nodes: [{ role: service, service: web }, { role: mysql }, { role: client }]
        services:
          graph: [{ name: web }]
          edges: [{ from: web, to: mysql }]
        workloads: [{ name: users, target: services, open: { rate: 100/s, sample: 1/s } }]
        timeline: [{ at: 20s, fault: chaos node crash --nodes mysql-0 }]
        """
            .formatted(model));
  }

  /** At three times the rate, the machine needs 1.5 s for the messages of each second. */
  @ParameterizedTest
  @CsvSource({"2000, gap, measured", "50, not-tested, sampled"})
  void aMapDoesNotCallAHiddenOverloadHarmless(int fullUpTo, String outcome, String reason)
      throws IOException {
    files.write(
        "busy.yaml",
        """
        name: busy
        duration: 1m
        topology: { nodes: [{ role: service, service: web }] }
        nodes: { default: { service: 25ms } }
        services: { graph: [{ name: web }] }
        workloads: [{ name: users, target: services, open: { rate: 20/s, sample: 2/s, fullUpTo: %d/s } }]
        """
            .formatted(fullUpTo));
    files.rules("rules.yml", "alert: Full, expr: node_filesystem_avail_bytes < 1");

    var report = files.tune("rules.yml").onSystem("busy.yaml").faults("app-traffic-high").json();

    var fault = report.findParent("reasonText");
    assertThat(fault.path("outcome").asText()).isEqualTo(outcome);
    assertThat(fault.path("reason").asText()).isEqualTo(reason);
    assertThat(report.path("notes").toString().contains("the CPU of web-0"))
        .isEqualTo(reason.equals("sampled"));
  }

  @ParameterizedTest
  @CsvSource({"3, Busy Large", "4, Large"})
  void tuneDoesNotJudgeARuleOnASeriesThatShowsOnlyTheSample(int model, String names)
      throws IOException {
    writeScenario(model);
    files.rules(
        "rules.yml",
        "alert: Down, expr: mysql_up == 0",
        "record: 'instance:queries:rate1m', expr: 'rate(mysql_global_status_queries[1m])'",
        "alert: Busy, expr: 'instance:queries:rate1m > 50'",
        "alert: Large, expr: 'mysql_binlog_size_bytes > 1e9'");

    var untested =
        files
            .tune("rules.yml")
            .withDefaultRoutine()
            .onScenario("sampled.yaml")
            .json()
            .get("untested");

    assertThat(untested).hasSameSizeAs(names.split(" ", -1));
    assertThat(untested.toString())
        .contains(names.split(" ", -1))
        .contains("mysql_binlog_size_bytes depends on the load of mysql");
  }
}
