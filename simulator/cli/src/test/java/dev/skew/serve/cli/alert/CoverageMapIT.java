package dev.skew.serve.cli.alert;

import static dev.skew.alerts.MapReports.failure;
import static dev.skew.alerts.MapReports.items;
import static dev.skew.alerts.MapReports.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.TuneFixture;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code skew tune --system}, on the README's example with less traffic. */
class CoverageMapIT {
  private static final String TUNE = "tune rules.yml --system system.yaml --routine off";

  private TuneFixture files;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    files = new TuneFixture(directory);
    files.write(
        "system.yaml",
        Files.readString(Checkout.path("docs/example/system.yaml"))
            .replaceFirst("rate: \\d+/s", "rate: 2/s"));
    files.write("rules.yml", Files.readString(Checkout.path("docs/example/rules.yml")));
  }

  private void copyOneFaultCase() throws IOException {
    Path source = Checkout.testResource("system-cases/one-fault");
    files.write("app.yaml", Files.readString(source.resolve("app.yaml")));
    files.write("pods.yml", Files.readString(source.resolve("rules.yml")));
  }

  @Test
  void theMapLeadsWithWhatPagesNobody() throws IOException {
    JsonNode report = files.json(TUNE + " --require coverage>=90%,silent-harm<=100%");

    assertThat(report.at("/summary/1").asText())
        .matches("8 of 1\\d failures that hurt users page nobody.");
    assertThat(with(report, "gap"))
        .containsExactly(
            "app-stalled-orders",
            "app-very-slow-orders",
            "app-backends-down-orders",
            "app-backend-down-orders",
            "host-oom-loop-orders",
            "host-reboot-loop-orders",
            "app-restart-loop-orders",
            "app-few-errors-orders");
    assertThat(with(report, "page-without-harm"))
        .containsExactlyInAnyOrder(
            "app-backend-down-payments",
            "host-oom-loop-payments",
            "host-down-payments",
            "host-reboot-loop-payments");
    JsonNode down = failure(report, "app-backends-down-orders");
    assertThat(down.at("/harm/share").asDouble()).isEqualTo(1);
    assertThat(down.at("/catcher/expr").asText())
        .isEqualTo("max by (job) (up{job=~\"orders|payments\"}) == 0");
    assertThat(down.get("watch").asText())
        .matches("./skew run .*system.yaml --rules .*rules.yml --fault app-backends-down-orders");
    assertThat(down.get("drill").asText()).startsWith("./skew train ");
    assertThat(failure(report, "app-stalled-orders").at("/catcher/missingMetric").asText())
        .isEqualTo("http_server_request_duration_seconds");
    assertThat(failure(report, "app-outage-orders").get("namesComponent").asBoolean()).isTrue();
    assertThat(failure(report, "app-outage-payments").get("namesComponent").asBoolean()).isFalse();
    assertThat(
            items(report.at("/map/skipped"))
                .map(each -> each.get("name").asText() + " " + each.get("reason").asText()))
        .containsExactly("app-few-errors-payments smaller");
    assertThat(items(report.get("required")).map(each -> each.get("status").asText()))
        .containsExactly("not-met", "met");
    assertThat(report.toString()).doesNotContain("gateway", "api-gw", "\"web\"");
  }

  @Test
  void theSuggestedRuleClosesItsGap() throws IOException {
    String one = " --faults app-backends-down-orders --require coverage>=100%";

    Answer before = files.run(TUNE + one + " --write better.yml");
    Answer after =
        files.run(TUNE.replace("rules.yml", "better.yml") + one + " --against rules.yml");

    assertThat(before.exitCode()).isEqualTo(1);
    assertThat(before.out()).contains("app-backends-down-orders does not page");
    assertThat(after.exitCode()).isZero();
    assertThat(after.out())
        .containsPattern(
            "gains page +app-backends-down-orders +100 % fail +nothing in 10m +AllInstancesDown pages");
  }

  @Test
  void aReplayDoesWhatTheMapSays() throws IOException {
    JsonNode paged =
        failure(files.json(TUNE + " --faults app-outage-payments"), "app-outage-payments");
    String run = "run system.yaml --rules rules.yml --fault ";

    assertThat(paged.get("responseText").asText()).startsWith("OrdersFailing pages after 2m");
    assertThat(files.run(run + "app-outage-payments").out())
        .containsPattern("OrdersFailing .* [89]:");
    assertThat(files.run(run + "app-backends-down-orders").out())
        .contains("99.6 % of requests failed", "failed for 600 s")
        .doesNotContain("OrdersFailing");
  }

  @Test
  void theBuiltInRulesNeedNoAssumedBinding() throws IOException {
    assertThat(files.run("check applications --system shop").out())
        .contains("can be exercised")
        .doesNotContain("assumed");
  }

  @Test
  void wrongOptionsAreRefusedWithARemedy() throws IOException {
    Map.of(
            TUNE + " --scenario system.yaml",
            "use one of them",
            "tune rules.yml --require coverage>=90%",
            "add --system",
            TUNE + " --require new-gaps<=0",
            "add --against",
            TUNE + " --faults billing",
            "bookstore has no fault or component 'billing'",
            "run system.yaml --fault app-outage-order",
            "did you mean app-outage-orders?",
            "run system.yaml --fault app-outage-orders --record out.yml",
            "--save-plan")
        .forEach(this::assertRefused);
  }

  private void assertRefused(String line, String remedy) {
    try {
      Answer answer = files.run(line);
      assertThat(answer.exitCode()).as(line).isEqualTo(2);
      assertThat(answer.err()).contains(remedy);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  @Test
  void aDraftedProjectNeedsNoArguments() throws IOException {
    Path project = files.directory().resolve("d");
    copyOneFaultCase();
    files.run("init d/ --from app.yaml pods.yml");
    files.write(
        "d/scenario.yaml", files.read("d/scenario.yaml").replace("rate: 10/s", "rate: 1/s"));

    Answer answer =
        Terminal.real()
            .in(project)
            .type(
                "tune",
                "--routine",
                "off",
                "--verbose",
                "--faults",
                "pod-crashing-image-web,deployment-deleted-web");

    assertThat(answer.out())
        .containsPattern("detects +WebRestarting +known +pod-crashing-image-web")
        .contains("Watch the worst gap:\n    ./skew run --fault deployment-deleted-web");
  }

  @Test
  @Tag("soak")
  void theDraftOfOneDeploymentGivesItsAlertAVerdict() throws IOException {
    copyOneFaultCase();
    files.run("init d/ --from app.yaml");

    JsonNode report = files.json("tune pods.yml --system d/scenario.yaml --profile d/profile.yml");

    assertThat(report.at("/rules/0/verdict").asText()).isEqualTo("detects");
  }
}
