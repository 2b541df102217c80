package dev.skew.alerts;

import static dev.skew.alerts.MapReports.failure;
import static dev.skew.alerts.MapReports.items;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report and the gates of a coverage map agree with its runs. */
class FaultOutcomesIT {

  private CaseFiles files;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    files = new CaseFiles(directory);
    Files.createDirectory(directory.resolve("loop"));
  }

  private static List<String> faults(JsonNode report, String outcome) {
    return items(report.at("/map/faults"))
        .filter(each -> each.get("outcome").asText().equals(outcome))
        .map(each -> each.get("name").asText())
        .toList();
  }

  @Test
  void restartLoopsThatOnlyWarnAreGapsAndFailTheGate() throws IOException {
    TuneCase.Printed answer =
        files
            .tune("loop/rules.yml")
            .onSystem("loop/system.yaml")
            .require("silent-harm<=1%")
            .print();

    assertThat(answer.isMet()).isFalse();
    assertThat(answer.text())
        .contains(
            "2 of 10 failures that hurt users page nobody.",
            "13 planned faults: 2 gaps, 8 paged, 1 harmless, 2 uncounted.",
            "host-reboot-loop-search does not page",
            "app-restart-loop-search does not page");
  }

  @Test
  void restartLoopsArePlannedWithoutARuleOnRestarts() throws IOException {
    files.rules("idle.yml", "alert: Idle, expr: 'sum(rate(http_requests_total[2m])) == 0'");

    assertThat(files.tune("idle.yml").onSystem("loop/system.yaml").plan())
        .contains(
            "host-reboot-loop-search",
            "app-restart-loop-search",
            "host-oom-loop-search",
            "faults start after 7m");
  }

  @Test
  void allPlansTheFaultsThatNoRuleIsAimedAt() throws IOException {
    assertThat(files.tune("loop/rules.yml").onSystem("loop/system.yaml").plan())
        .doesNotContain("app-all-404-search");
    assertThat(files.tune("loop/rules.yml").onSystem("loop/system.yaml").faults("all").plan())
        .contains("app-all-404-search");
  }

  @Test
  void aFaultThatHappensOnceLastsAsLongBesideALongerOne() throws IOException {
    String once = "app-one-error-search";

    JsonNode alone =
        files
            .tune("loop/rules.yml")
            .onSystem("loop/system.yaml")
            .faults("app-one-error-search")
            .json();
    JsonNode together =
        files
            .tune("loop/rules.yml")
            .onSystem("loop/system.yaml")
            .faults("host-disk-growing-search", "app-one-error-search")
            .json();

    assertThat(failure(together, once)).isEqualTo(failure(alone, once));
  }

  @Test
  void aLatePageThatAlsoComesWithoutTheFaultDoesNotCoverIt() throws IOException {
    files.write("dated.yaml", files.read("loop/system.yaml") + "start: 2026-01-05T09:00:00Z\n");
    files.rules(
        "late.yml",
        "alert: Late, for: 15m, labels: { severity: page }, expr: 'up{job=\"search\"} == 1 and on () minute() >= 9'");

    JsonNode report =
        files.tune("late.yml").onSystem("dated.yaml").faults("app-outage-search").json();

    assertThat(failure(report, "app-outage-search").get("seconds").asInt()).isGreaterThan(18 * 60);
    assertThat(faults(report, "gap")).containsExactly("app-outage-search");
  }
}
