package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.TuneFixture;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The options and notes of {@code skew tune --system}, on systems of one server. */
class SystemOptionsIT {
  private static final String TUNE = "tune rules.yml --system system.yaml --routine off";
  private static final String WEB =
      """
      name: site
      duration: 5m
      topology: { nodes: [{ role: service, service: web }] }
      services: { graph: [{ name: web, runtime: none }] }
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      """;

  private TuneFixture files;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    files = new TuneFixture(directory);
    files.write("system.yaml", WEB);
    page("up == 0", "1m");
  }

  private void page(String expression, String hold) throws IOException {
    files.rules(
        "rules.yml",
        "alert: Down, labels: { severity: page }, expr: '%s', for: %s".formatted(expression, hold));
  }

  @Test
  void aGapIsExportedAndReportedAsJunit() throws IOException {
    Answer answer =
        files.run(
            TUNE
                + " --faults app-outage-web --export out/ --format junit --require coverage>=100%");

    assertThat(answer.exitCode()).isEqualTo(1);
    assertThat(answer.err()).as("a quick report needs no preview").doesNotContain("no page for");
    assertThat(answer.out()).containsPattern("<failure message=.*app-outage-web does not page");
    assertThat(files.read("out/site-1-app-outage-web.tests.yml"))
        .contains("rule_files: ['../rules.yml']", "alertname: 'Down'");
  }

  @Test
  void aLongMapShowsEachGapOnceWhileItRuns() throws IOException {
    Answer answer =
        files.run(
            TUNE
                + " --jobs 1 --seeds 1..4 --faults app-stalled-web,app-outage-web,app-backends-down-web");

    assertThat(answer.err())
        .containsOnlyOnce("no page for app-outage-web (100 % fail)")
        .doesNotContain("no page for app-backends-down-web");
  }

  @Test
  void aSuiteOfTheBuiltInRulesHasAName() throws IOException {
    Answer answer =
        files.run(
            "tune --system system.yaml --routine off --faults app-backends-down-web --format junit --require coverage>=100%");

    assertThat(answer.out())
        .contains(
            "<testsuite name=\"The built-in rules in site\"", "Name rule files to test your own");
  }

  @Test
  void aSavedPlanIsUsedWithTheUsersProfile() throws IOException {
    files.write("own.yml", "scrape_interval: 30s");

    Answer answer =
        files.run(TUNE + " --faults app-outage-web --profile own.yml --save-plan plan/ --dry-run");

    assertThat(answer.err()).containsPattern("--scenario .*site.yaml.* --profile .*own.yml");
    assertThat(files.read("plan/faults/app-outage-web.yaml")).contains("id: app-outage-web");
  }

  @Test
  void aHighLoadIsNotedUnlessItIsSampled() throws IOException {
    files.write("system.yaml", WEB.replace("1/s", "60/s"));
    assertThat(files.run(TUNE + " --dry-run").err())
        .contains("all 60/s of the workload users; add sample: 10/s");

    files.write("system.yaml", WEB.replace("1/s", "60/s, sample: 10/s"));
    Answer sampled = files.run(TUNE + " --dry-run");
    assertThat(sampled.exitCode()).as(sampled.err()).isZero();
    assertThat(sampled.err()).doesNotContain("add sample");
  }
}
