package dev.skew.alerts;

import static dev.skew.alerts.MapReports.failure;
import static dev.skew.alerts.MapReports.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.map.coverage.MapStage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Coverage maps of systems with one server. */
class SingleServerMapIT {
  private static final String WEB =
      """
      name: site
      duration: 5m
      topology: { nodes: [{ role: service, service: web }] }
      services: { graph: [{ name: web }] }
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      """;
  private static final String DATABASE =
      """
      name: db
      duration: 5m
      topology: { nodes: [{ role: mysql }, { role: client }] }
      workloads: [{ name: app, target: replicas, open: { rate: 1/s }, keys: { count: 5 }, mix: { write: 1 } }]
      """;

  private CaseFiles files;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    files = new CaseFiles(directory);
    files.write("system.yaml", WEB);
    page("up == 0", "1m");
  }

  private void page(String expression, String hold) throws IOException {
    files.rules(
        "rules.yml",
        "alert: Down, labels: { severity: page }, expr: '%s', for: %s".formatted(expression, hold));
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgres", "mysql"})
  void refusedConnectionsHurtOnlyACallerThatKeepsNoneOpen(String store) throws IOException {
    assertThat(outcomeOfLeak(store, "none")).isIn("harmless", "unnoticed");
    assertThat(outcomeOfLeak(store, "0s")).isEqualTo("gap");
  }

  private String outcomeOfLeak(String store, String idleTimeout) throws IOException {
    files.write(
        "system.yaml",
        """
        name: site
        duration: 5m
        topology: { nodes: [{ role: service, service: web }, { role: %1$s }] }
        services:
          graph: [{ name: web, runtime: gunicorn }]
          edges: [{ from: web, to: %1$s, idleTimeout: %2$s }]
        workloads: [{ name: users, target: services, open: { rate: 1/s } }]
        """
                .formatted(store, idleTimeout)
            + (store.equals("postgres")
                ? "postgres: { patroni: { enabled: false } }\n"
                : "replication: { server: { connectionLifetime: 2h } }\n"));
    page("vector(0) > 1", "1m");
    TuneCase request =
        files.tune("rules.yml").onSystem("system.yaml").faults(store + "-connection-leak");
    return request.until(MapStage.PROVISIONAL).json().at("/map/faults/0/outcome").asText();
  }

  @Test
  void aFaultLastsUntilAPendingRuleFires() throws IOException {
    files.write(
        "system.yaml", "{ name: db, duration: 5m, topology: { nodes: [{ role: mysql }] } }");
    page("sum(up{job=~\"node|mysql\"}) < 2", "15m");

    assertThat(
            files.tune("rules.yml").onSystem("system.yaml").faults("mysql-targets-vanished").plan())
        .containsPattern("vanished +10m");
    JsonNode report =
        files.tune("rules.yml").onSystem("system.yaml").faults("mysql-targets-vanished").json();

    assertThat(failure(report, "mysql-targets-vanished").get("responseText").asText())
        .startsWith("Down pages after 1");
  }

  @Test
  void aSingleDatabaseServerHasNoFaultsOfReplicas() throws IOException {
    files.write("system.yaml", DATABASE);
    page("mysql_up == 0", "1m");

    String plan = files.tune("rules.yml").onSystem("system.yaml").plan();
    JsonNode report =
        files
            .tune("rules.yml")
            .onSystem("system.yaml")
            .faults("mysql-primary-down", "mysql-long-transaction")
            .json();

    assertThat(plan).contains("mysql-primary-down").doesNotContain("replica", "mysql-sql-stopped");
    assertThat(failure(report, "mysql-primary-down").get("response").asText()).isEqualTo("pages");
    assertThat(with(report, "gap")).containsExactly("mysql-long-transaction");
  }
}
