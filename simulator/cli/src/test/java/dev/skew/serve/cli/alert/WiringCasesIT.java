package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Takes small repositories from their files to their coverage maps, as a new user would. */
class WiringCasesIT {
  private static final Path CASES = Checkout.testResource("wiring");
  private static final Path LAB = CASES.resolve("node-stack");

  private Path root = Path.of("");

  @BeforeEach
  void setRoot(@TempDir Path directory) {
    root = directory;
  }

  @Test
  void whatTheDraftLeavesOutIsNoDefectOfARule() throws IOException {
    draft("false-cannot-fire");

    assertThat(profile()).contains("job_name: prod-web").doesNotContain("dev-web");
    assertThat(type("check").out())
        .contains("testable    ProdErrors", "not tested  ShipperDown")
        .doesNotContain("cannot fire");
    assertThat(map("app-backends-down-prod-web-1", "--verbose")).doesNotContain("cannot fire");
  }

  @Test
  void aProbeIsTestedAndAnAddedIngressIsNoGap() throws IOException {
    draft("probe-not-drafted");
    append(
        "prometheus.yml",
        "alerting: { alertmanagers: [{ static_configs: [{ targets: ['am.example:9093'] }] }] }");

    assertThat(map("app-site-down-ingress", "--verbose"))
        .contains("1 planned fault: 1 skipped", "the draft added ingress")
        .doesNotContain("not tested");
    assertThat(map("app-backends-down-web", "--verbose"))
        .contains("1 conditional", "Confirm that SiteDown is loaded and delivered")
        .containsPattern("detects +SiteDown");
  }

  @Test
  void checkFailsForAProjectWhoseAlertsCannotNotify() throws IOException {
    draft("wiring");

    Terminal.Answer answer = type("check");

    assertThat(answer.exitCode()).isEqualTo(1);
    assertThat(answer.out())
        .contains(
            "2 of 2 alerts cannot notify anyone",
            "(not-loaded)",
            "(not-scraped)",
            "(no-alertmanager)",
            "0 of 2 alerts can be exercised");
    assertThat(map("app-backends-down-web"))
        .contains("1 gap", "Prometheus does not scrape web")
        .doesNotContain("may page");
  }

  @Test
  void anAlertThatPrometheusSendsNowhereIsNoPage() throws IOException {
    draft("job-on-wrong-service");
    type("init", root.resolve("project").toString(), "--set", "frontend:backend.optional=false");

    assertThat(map("app-backends-down-backend"))
        .containsSubsequence(
            "1 of 1 alert cannot notify anyone",
            "1 gap",
            "(no-alertmanager)",
            "BackendDown fires, but notifies nobody",
            "Add no rule, but repair what skew audit");
  }

  @Test
  void aGapSaysWhenItRestsOnAGuessedRoute() throws IOException {
    draft("chat-only");
    append("compose.yaml", "  reports: { image: example/reports, ports: ['81:8080'] }");
    type("init", root.resolve("project").toString(), "--from", root.toString());

    assertThat(map("app-outage-reports"))
        .contains(
            "guesses how users depend on reports, which decides 1 gap",
            "(its use is a guess)",
            "job=~\"reports|web\"")
        .doesNotContain("IngressErrors");
    assertThat(root.resolve("project/scenario.yaml")).content().contains("rolling-restart: 0");
  }

  @Test
  void suggestedRulesHaveTheTeamsNamespace() throws IOException {
    draft("unscoped-suggestion");

    assertThat(map("app-site-down-ingress,app-traffic-stopped-ingress"))
        .contains("2 gaps", "{exported_namespace=\"shop\"}")
        .doesNotContain("(up)", "_count[2m]", "_requests[2m]");
  }

  @Test
  void podsThatLoseTheirServiceVanishFromItsMonitor() throws IOException {
    Files.writeString(
        root.resolve("monitor.yaml"),
        """
        apiVersion: monitoring.coreos.com/v1
        kind: ServiceMonitor
        metadata: { name: web, namespace: shop }
        spec: { selector: { matchLabels: { app: web } }, endpoints: [{ port: http }] }
        """);
    Files.writeString(
        root.resolve("rules.yml"),
        "groups: [{ name: a, rules: [{ alert: Gone, expr: 'absent(up{job=\"web\"})', labels: { severity: page } }] }]");
    draft("hidden-directory");

    assertThat(map("endpoints-missing-web")).contains("The only failure that hurts users pages");
  }

  @Test
  void aChatIsAPagerOnlyIfTheTeamSaysSo() throws IOException {
    draft("chat-only");

    assertThat(map("app-backends-down-web"))
        .containsOnlyOnce("this routing can page nobody")
        .contains("1 gap", "# skew pager: RECEIVER")
        .doesNotContain("AllInstancesDown");
    append("alertmanager.yml", "# skew pager: chat");
    type("init", root.resolve("project").toString(), "--set", "web.metrics=scraped");
    assertThat(map("app-backends-down-web"))
        .contains("The only failure that hurts users pages")
        .doesNotContain("page nobody");
  }

  @Test
  void checkNamesAnUnreachableReceiverAmongNamedFilesWithoutFailing() {
    Path files = CASES.resolve("unreachable-receiver");

    Terminal.Answer answer =
        type(
            "check",
            files.resolve("alertmanager.yml").toString(),
            files.resolve("rules.yml").toString());

    assertThat(answer.out()).contains("nothing can reach the receiver \"team-chat\"");
    assertThat(answer.exitCode()).isZero();
  }

  @Test
  void rulesInsideAComposeFileAreTuned() throws IOException {
    draft("inline-rules");

    assertThat(type("audit", root.toString()).out())
        .as("without the project's copy")
        .contains("1 alert:");

    assertThat(map("app-backends-down-web", "--verbose"))
        .containsPattern("detects +WebDown")
        .contains("assume that Prometheus scrapes web");
  }

  @ParameterizedTest
  @CsvSource({
    "hidden-directory, ingress -> web",
    "telemetry-release, ingress -> web",
    "development-under-live, live/production"
  })
  void aProjectWithoutRulesIsDraftedAndSaysThatItHasNone(String name, String expected)
      throws IOException {
    assertThat(draft(name)).contains(expected, "No rules were found").doesNotContain("debug");

    assertThat(type("tune").err()).contains("this project has no alert rules");
    assertThat(type("train", "--fault", "none").err()).contains("built-in ones");
  }

  @Test
  void aVariableCostsOnlyItsOwnRule() throws IOException {
    assertThat(draft("skipped-rule-file")).contains("MemoryHigh (${MEMORY_MB} is not filled in");

    assertThat(type("check").out())
        .contains("${MEMORY_MB}", "1 of 1 alert can be exercised", "1 rule skipped");
  }

  @Test
  void anAlertmanagerConfigRoutesTheProjectsAlerts() throws IOException {
    assertThat(draft("operator-routing")).doesNotContain("Invalid");

    assertThat(type("check").out())
        .contains("1 of 1 alert would reach no one", "unless its team label");
  }

  @Test
  void aMetricThatIsNotSimulatedPagesNoTrainee() throws IOException {
    draft("drill-false-page");

    String played =
        Terminal.real()
            .in(root.resolve("project"))
            .piped("wait\nwait\nfinish\n")
            .type(
                "train",
                "--fault",
                "app-errors-web",
                "--seed",
                "1",
                "--progress",
                root.resolve("progress.json").toString())
            .out();

    assertThat(played)
        .containsIgnoringCase("support")
        .contains("web")
        .doesNotContain("HeapMetricMissing");
  }

  @Test
  void anExporterStaysUpWhileItsServerIsDown() {
    assertThat(labMap("app-site-down-nginx", "team/alertmanager.yml"))
        .contains("The only failure that hurts users pages")
        .containsPattern("detects +NginxDown");
  }

  @Test
  void aRouteThatDropsPagesGetsNoFurtherRule() {
    assertThat(labMap("app-errors-api", "dropped.yml"))
        .contains("the route to \"pager\" needs severity=\"page\"", "HighErrorRate already fires")
        .doesNotContain("RequestsFailing", "may page");
  }

  @Test
  void aPagerThatNothingReachesLeadsTheReport() {
    assertThat(labMap("app-errors-api", "misrouted.yml"))
        .containsSubsequence("no alert reaches the receiver \"pager\"", "Verdicts");
  }

  private String labMap(String fault, String routing) {
    return Terminal.real()
        .in(LAB.resolve("draft"))
        .type(
            "tune",
            "--routine",
            "off",
            "--verbose",
            "--faults",
            fault,
            "--routing",
            LAB.resolve(routing).toString())
        .unwrapped()
        .out();
  }

  private String draft(String name) throws IOException {
    Path source = CASES.resolve(name);
    try (Stream<Path> files = Files.walk(source)) {
      for (Path each : files.skip(1).toList()) {
        Files.copy(each, root.resolve(source.relativize(each)));
      }
    }
    Terminal.Answer answer =
        type("init", root.resolve("project").toString(), "--from", root.toString());
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    return answer.out();
  }

  private void append(String file, String line) throws IOException {
    Files.writeString(root.resolve(file), line + "\n", StandardOpenOption.APPEND);
  }

  private String profile() throws IOException {
    return Files.readString(root.resolve("project/profile.yml"));
  }

  private String map(String faults) {
    return map(faults, "--format=text");
  }

  private String map(String faults, String option) {
    Terminal.Answer answer = type("tune", "--routine", "off", "--faults", faults, option);
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    return answer.out();
  }

  private Terminal.Answer type(String... arguments) {
    return Terminal.real().in(root.resolve("project")).type(arguments).unwrapped();
  }
}
