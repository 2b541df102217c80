package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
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
}
