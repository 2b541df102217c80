package dev.skew.serve.cli.alert;

import static dev.skew.serve.cli.alert.CoverageMapTest.failure;
import static dev.skew.serve.cli.alert.CoverageMapTest.items;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.TuneFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report and the gates of {@code skew tune --system} agree with its runs. */
class FaultAccountingTest {
  private static final String SYSTEM = " --system loop/system.yaml --routine off";
  private static final String TUNE = "tune loop/rules.yml" + SYSTEM;

  private TuneFixture files;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    files = new TuneFixture(directory);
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
    Answer answer = files.run(TUNE + " --require silent-harm<=1%");

    assertThat(answer.exitCode()).isEqualTo(1);
    assertThat(answer.out())
        .contains(
            "2 of 12 failures that hurt users page nobody.",
            "13 planned faults: 2 gaps, 10 paged, 1 harmless.",
            "host-reboot-loop-search does not page",
            "app-restart-loop-search does not page");
  }

  @Test
  void restartLoopsArePlannedWithoutARuleOnRestarts() throws IOException {
    files.rules("idle.yml", "alert: Idle, expr: 'sum(rate(http_requests_total[2m])) == 0'");

    assertThat(files.run("tune idle.yml --dry-run" + SYSTEM).out())
        .contains(
            "host-reboot-loop-search",
            "app-restart-loop-search",
            "host-oom-loop-search",
            "faults start after 7m");
  }

  @Test
  void allPlansTheFaultsThatNoRuleIsAimedAt() throws IOException {
    assertThat(files.run(TUNE + " --dry-run").out()).doesNotContain("app-all-404-search");
    assertThat(files.run(TUNE + " --dry-run --faults all").out()).contains("app-all-404-search");
  }

  @Test
  @Tag("soak")
  void theStarterProjectReportsTheGapsThatItMeasures() throws IOException {
    files.run("init starter/");

    JsonNode report =
        files.json("tune starter/rules.yml --system starter/scenario.yaml --routine off");

    assertThat(faults(report, "gap"))
        .containsExactlyInAnyOrder(
            "etcd-very-slow-disk", "etcd-slow-disk", "etcd-packet-loss", "etcd-leader-flapping");
  }

  @Test
  void aFaultThatHappensOnceLastsAsLongBesideALongerOne() throws IOException {
    String once = "app-one-error-search";

    JsonNode alone = files.json(TUNE + " --faults " + once);
    JsonNode together = files.json(TUNE + " --faults host-disk-growing-search," + once);

    assertThat(failure(together, once)).isEqualTo(failure(alone, once));
  }

  @Test
  void aLatePageThatAlsoComesWithoutTheFaultDoesNotCoverIt() throws IOException {
    files.write("dated.yaml", files.read("loop/system.yaml") + "start: 2026-01-05T09:00:00Z\n");
    files.rules(
        "late.yml",
        "alert: Late, for: 15m, labels: { severity: page }, expr: 'up{job=\"search\"} == 1 and on () minute() >= 9'");

    JsonNode report =
        files.json("tune late.yml --system dated.yaml --routine off --faults app-outage-search");

    assertThat(failure(report, "app-outage-search").get("seconds").asInt()).isGreaterThan(18 * 60);
    assertThat(faults(report, "gap")).containsExactly("app-outage-search");
  }

  @Test
  void withoutRequestsAFaultIsNotTestedInEveryFormat() throws IOException {
    files.write("idle.yaml", files.read("loop/system.yaml").replaceFirst("workloads:.*", ""));
    String tune =
        "tune loop/rules.yml --system idle.yaml --routine off --faults app-outage-search --require coverage>=1% --format ";

    for (String format : List.of("text", "json", "markdown", "html", "junit")) {
      Answer answer = files.run(tune + format);

      assertThat(answer.exitCode()).as(format).isEqualTo(1);
      assertThat(answer.out()).as(format).contains("1 planned fault: 1 not tested.");
    }
    assertThat(files.run(tune + "junit").out()).contains("name=\"fault app-outage-search\"");
  }
}
