package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Coverage maps of a system whose monitoring can fail with a zone. */
class ZoneMapIT {

  private static final String SYSTEM =
      """
      name: zones
      duration: 5m
      topology: { regions: [a, b], nodes: [{ role: service, service: web, count: 2 }] }
      services: { graph: [{ name: web, runtime: none }] }
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      monitoringServers: { %s }
      """;
  private static final String ROUTING =
      """
      route:
        receiver: pager
        routes: [{ matchers: [alertname="Watchdog"], receiver: snitch, repeat_interval: %s }]
      receivers:
        - { name: pager, pagerduty_configs: [{ routing_key: x }] }
        - { name: snitch, webhook_configs: [{ url: "http://snitch.example" }] }
      """;

  private CaseFiles files;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    files = new CaseFiles(directory);
    files.rules(
        "rules.yml",
        "alert: Down, labels: { severity: page }, expr: up == 0 or absent(up), for: 1m",
        "alert: Watchdog, expr: vector(1)");
  }

  private TuneCase map(String servers, String heartbeat) throws IOException {
    files.write("system.yaml", SYSTEM.formatted(servers));
    files.write("am.yml", ROUTING.formatted(heartbeat));
    return files.tune("rules.yml").onSystem("system.yaml").routing("am.yml");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      prometheus: [a]                       | 4h | gap        |
      alertmanager: [a]                     | 4h | gap        |
      prometheus: [a]                       | 5m | pages      | Watchdog
      prometheus: [a, b], alertmanager: [b] | 4h | pages      | Down
      alertmanager: [b]                     | 4h | not-tested |
      alertmanager: [b]                     | 5m | pages      | Down
      """)
  void aLostZonePagesOnlyIfTheMonitoringSurvivesOrIsMissed(
      String servers, String heartbeat, String outcome, @Nullable String alert) throws IOException {
    JsonNode report = map(servers, heartbeat).faults("zone-lost-a").json();

    assertThat(report.at("/map/faults/0/outcome").asText()).isEqualTo(outcome);
    if (alert != null) {
      assertThat(report.at("/map/faults/0/reasonText").asText()).startsWith(alert + " pages");
    }
  }

  @Test
  void aPageAfterTheReturnOfAlertmanagerDoesNotCount() throws IOException {
    JsonNode report = map("alertmanager: [a]", "4h").faults("zone-lost-a").exhaustive().json();

    assertThat(MapReports.failure(report, "zone-lost-a").get("response").asText())
        .isEqualTo("silent");
  }

  @Test
  void aHeartbeatIsTestedWithTheLossOfEachServer() throws IOException {
    assertThat(map("", "5m").plan()).contains("prometheus-down", "alertmanager-down");

    JsonNode failure =
        MapReports.failure(map("", "5m").faults("alertmanager-down").json(), "alertmanager-down");

    assertThat(failure.get("risk").asText()).startsWith("no alert is sent");
    assertThat(failure.get("responseText").asText()).startsWith("Watchdog pages");
  }
}
