package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.history.PressHistory;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedTrafficIT {

  @Test
  void noVerdictRestsOnTrafficThatTheHistoryContradicts(@TempDir Path directory)
      throws IOException {
    JsonNode report =
        new CaseFiles(directory)
            .tune("history-traffic.yml")
            .history(PressHistory.traffic(), PressHistory.INCIDENTS)
            .faults("app-outage")
            .allowAssumed()
            .require("page-recall>=1")
            .json();

    assertThat(report.get("rules").findValuesAsText("verdict")).containsExactly("missed", "missed");
    assertThat(report.at("/rules/0/reason").asText()).contains("recorded traffic peaks at 1/s");
    assertThat(report.at("/rules/1/reason").asText())
        .contains("a total outage pages nobody from 21:", "below 0.5/s");
    assertThat(
            report
                .get("required")
                .valueStream()
                .map(each -> each.get("what").asText() + ": " + each.get("status").asText()))
        .containsExactly(
            "page-recall>=1 for the recorded incidents: met",
            "page-recall>=1 for failing requests in web: not-met");
  }

  @Test
  void aMapCountsNeitherARefutedPageNorAnUnsimulatedRuleAsTested(@TempDir Path directory)
      throws IOException {
    CaseFiles files = new CaseFiles(directory);
    files.write(
        "shop.yaml",
        """
        name: shop
        duration: 5m
        topology: {nodes: [{role: service, service: web}]}
        services: {graph: [{name: web}]}
        workloads: [{name: users, target: services, open: {rate: 2/s}}]
        """);
    files.write(
        "profile.yaml",
        "metrics: [{name: http_requests_total, signal: request_duration, labels: {status: '${status}'}}]");
    files.rules(
        "rules.yml",
        "alert: Errors, expr: 'sum(rate(http_requests_total{status=~\"5..\"}[2m])) > 1.2', labels: {severity: critical}",
        "alert: Waiting, expr: press_waiting_sheets > 200, labels: {severity: critical}");
    PressHistory history =
        PressHistory.traffic()
            .with("press_waiting_sheets", m -> PressHistory.isIncident(m) ? 600 : 40);

    JsonNode report =
        files
            .tune("rules.yml")
            .onSystem("shop.yaml")
            .profile("profile.yaml")
            .faults("app-outage-web")
            .history(history, PressHistory.INCIDENTS)
            .require("coverage>=1")
            .json();

    assertThat(report.get("rules").findValuesAsText("verdict"))
        .containsExactly("missed", "detects");
    assertThat(report.at("/map/untested")).hasToString("[\"Waiting\"]");
    assertThat(report.at("/required/0/status").asText()).isEqualTo("not-tested");
    assertThat(report.at("/required/0").toString()).contains("pages only if the metrics of Errors");
    assertThat(report.get("summary").toString())
        .contains("Blind to a fault on the recorded traffic: Errors");
  }
}
