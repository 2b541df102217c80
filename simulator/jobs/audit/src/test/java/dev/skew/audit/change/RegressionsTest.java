package dev.skew.audit.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.Audit;
import dev.skew.audit.ChangeAudit;
import dev.skew.audit.Clusters;
import dev.skew.audit.Outcome;
import dev.skew.audit.Team;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.format.AuditDocument;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.source.SourceCode;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.testkit.Checkout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes that break something although no other check fails for them, and harmless ones. */
class RegressionsTest {
  private static final String RULES = "ops/alerts/shop.yml";
  private static final String SETTINGS = "ops/prometheus.yml";
  private static final String WEB_JOB =
      "  - job_name: storefront\n    static_configs: [{ targets: [\"web:8080\"] }]\n";
  private static final Team CLUSTER = Clusters.WITH_OPERATOR;

  /** No alert names the job of the application. */
  private static final Team COMPOSE = Team.ON_COMPOSE.replacing("up{job=\"storefront\"}", "up");

  private static final Team ANY_TARGET =
      CLUSTER
          .replacing("up{job=\"checkout\"}", "up")
          .adding("edge.yaml", textOf(CLUSTER, "monitor.yaml").replace("front", "edge"));

  @Test
  void aDeletedMonitorFailsAtItsFileAndNamesTheAlerts() {
    Team before = team("monitor-removed");

    assertThat(before.without("monitor.yaml").since(before).newDefects())
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.place()).hasToString("monitor.yaml:1");
              assertThat(finding.message()).contains("stops the scraping of the Deployment orders");
              assertThat(finding.alerts()).hasToString("[OrdersSlow]");
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          labels: { tier: front }     | labels: { role: other }     | shop.yaml:9
          matchLabels: { tier: front } | matchLabels: { a: b }      | monitor.yaml:4
          selector: { app: checkout } | selector: { app: cart }     | shop.yaml:10
          """)
  void aWorkloadThatLosesItsMonitorFailsAlthoughTheAlertStaysWired(
      String text, String replacement, String line) {
    Audit audit = ANY_TARGET.replacing(text, replacement).since(ANY_TARGET);

    assertThat(audit.newDefects())
        .singleElement()
        .extracting(each -> each.place().toString())
        .isEqualTo(line);
  }

  @Test
  void aNoteOnTheSameCauseBecomesPartOfTheRegression() {
    Audit audit = ANY_TARGET.replacing("name: http", "name: metrics").since(ANY_TARGET);

    assertThat(audit.newFindings())
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.place()).hasToString("shop.yaml:10");
              assertThat(finding.fix()).startsWith("use the port metrics");
            });
  }

  @Test
  void aRemovedAnnotationFails() {
    Team before =
        Clusters.keepingPods("pod_annotation_prometheus_io_scrape", "true")
            .replacing("annotations: {}", "annotations: { prometheus.io/scrape: 'true' }");

    assertThat(defects(before, before.replacing("prometheus.io/scrape: 'true'", "")))
        .contains("Deployment checkout");
  }

  @Test
  void theEditThatDidItIsFoundAmongOthers() {
    Team now =
        ANY_TARGET
            .replacing("image: shop", "image: 'shop:2'")
            .replacing("selector: { app: checkout }", "selector: { app: cart }");

    assertThat(defects(ANY_TARGET, now)).startsWith("shop.yaml:10: ").hasLineCount(1);
  }

  @Test
  void aDeletedJobIsShownAtItsEarlierLine() {
    assertThat(defects(COMPOSE, COMPOSE.replacing(WEB_JOB, "")))
        .isEqualTo(SETTINGS + ":6: the change stops the scraping of the service web");
  }

  @Test
  void aRenamedServiceIsStillExpectedToBeScraped() {
    Team before = COMPOSE.replacing("expr: up ==", "expr: node_load1 ==");

    assertThat(defects(before, before.replacing("web: {", "shop: {")))
        .contains("compose.yaml:2: ", "service shop");
  }

  @Test
  void anAlertMustNotLoseOneOfItsJobs() {
    Team before = Team.ON_COMPOSE.replacing("job=\"storefront\"", "job=~\"store.*|machines\"");

    assertThat(defects(before, before.replacing("job_name: storefront", "job_name: web")))
        .contains("takes the series of the job storefront from 1 alert");
  }

  @Test
  void aJobOutsideTheFilesCountsIfAnAlertReadsIt() {
    String job =
        "  - { job_name: remote, static_configs: [{ targets: ['a.test:80', 'b.test:80'] }] }\n";
    Team reading = COMPOSE.replacing("expr: up ==", "expr: up{job=~\"remote|machines\"} ==");
    Team before = reading.adding(SETTINGS, job);

    assertThat(reading.since(before).newDefects()).hasSize(1);
    assertThat(new Outcome(COMPOSE.since(COMPOSE.adding(SETTINGS, job))).findings())
        .isEqualTo("note not-compared");
    assertThat(defects(before, before.replacing(", 'b.test:80'", ""))).isEmpty();
  }

  @Test
  void aPortMustNotMoveInTheJobAlone() {
    Team before = COMPOSE.replacing(", ports: [\"8081:8080\"]", "");
    Team moved = before.replacing("web:8080", "web:8090");

    assertThat(defects(before, moved)).contains("the port 8090");
    assertThat(defects(before, moved.replacing("build: .", "build: ., environment: [PORT=8090]")))
        .isEmpty();
  }

  @Test
  void aTargetMustStayWhileAnotherJobWatchesItsHost() {
    String job = "  - { job_name: %s, static_configs: [{ targets: [%s] }] }\n";
    Team alone = COMPOSE.adding(SETTINGS, job.formatted("node", "'a.test:9100', 'b.test:9100'"));
    Team watched = alone.adding(SETTINGS, job.formatted("disks", "'b.test:9633'"));
    Team twice = alone.adding(SETTINGS, job.formatted("again", "'b.test:9100'"));
    String target = ", 'b.test:9100'";

    assertThat(defects(watched, watched.replacing(target, ""))).contains("the target b.test:9100");
    assertThat(new Outcome(alone.replacing(target, "").since(alone)).findings())
        .isEqualTo("note not-compared");
    assertThat(defects(twice, twice.replacing(target, ""))).isEmpty();
  }

  @Test
  void eachRemovedTargetIsNamed() {
    String removed = ", 'b.test:9100', 'c.test:9100'";
    Team before =
        COMPOSE.adding(
            SETTINGS,
            "  - { job_name: node, static_configs: [{ targets: ['a.test:9100'%s] }] }\n"
                .formatted(removed));

    assertThat(new Outcome(before.replacing(removed, "").since(before)).messagesOf("not-compared"))
        .contains("b.test:9100", "c.test:9100");
  }

  @Test
  void aLostPageIsShownAtTheLabelAmongManyEdits() {
    String rule =
        """
          - alert: %s
            expr: |
              node_load1 > NUMBER
              and
              node_load5 > NUMBER
              and
              node_load15 > NUMBER
            keep_firing_for: 1m
            labels:
              severity: %s
            annotations:
              summary: Above NUMBER
              team: shop
              description: Above NUMBER
        """;
    String file = "ops/alerts/load.yml";
    String first = "groups:\n- name: load\n  rules:\n" + rule.formatted("First", "critical");
    String earlier = first + rule.formatted("Second", "critical");
    String current = first + rule.formatted("Second", "warning");
    Team before = Team.ON_COMPOSE.adding(file, earlier.replace("NUMBER", "8"));
    Team now = Team.ON_COMPOSE.adding(file, current.replace("NUMBER", "9"));

    assertThat(now.since(before).newDefects())
        .singleElement()
        .satisfies(finding -> assertThat(finding.place()).hasToString(file + ":27"));
  }

  @Test
  void theEndpointOfAWiredAlertMustNotMoveInTheJobAlone() {
    Team before = Team.ON_COMPOSE;
    Team moved = before.adding(SETTINGS, "    metrics_path: /stats\n");
    Team outside = before.replacing("web:8080", "web.test:8080");

    assertThat(defects(before, moved)).contains("the job storefront at the path /stats");
    assertThat(defects(before, moved.replacing("build: .", "build: ./next"))).isEmpty();
    assertThat(defects(before, moved.adding("web/settings.yml", "path: /stats\n"))).isEmpty();
    assertThat(defects(outside, outside.replacing("web.test:8080", "web.test:8090")))
        .contains("the port 8090");
  }

  @Test
  void aWorkloadThatDiscoveryNowFindsInTheFilesIsNoLoss() {
    Team now = Clusters.keepingPods("pod_label_app", "checkout").replacing("up{job", "sales{job");

    assertThat(defects(now.replacing("labels: { app: checkout }", "labels: { app: cart }"), now))
        .isEmpty();
    assertThat(defects(now.without("shop.yaml"), now)).isEmpty();
  }

  @Test
  void theMonitorOfAChartMustStayOrBeReplaced() {
    String release =
        """
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: { name: queue, namespace: store }
        spec:
          chart: { spec: { chart: queue } }
          values: { serviceMonitor: { enabled: true } }
        """;
    String monitor = textOf(CLUSTER, "monitor.yaml").replace("front", "queue");
    Team ofChart = CLUSTER.adding("queue/release.yaml", release);
    Team off = ofChart.replacing("enabled: true", "enabled: false");
    Team byHand = off.adding("queue/monitor.yaml", monitor);

    assertThat(defects(ofChart, off)).startsWith("queue/release.yaml:6: ");
    assertThat(defects(byHand, byHand.replacing("tier: queue", "tier: jobs")))
        .contains("another name");
    assertThat(defects(ANY_TARGET, ANY_TARGET.without("edge.yaml"))).startsWith("edge.yaml:1: ");
    assertThat(defects(byHand, off.adding("queue/monitor.yaml", monitor.replace("store", "ops"))))
        .contains("release queue");
    assertThat(defects(ofChart, byHand)).isEmpty();
    assertThat(defects(byHand, ofChart)).isEmpty();
    assertThat(defects(byHand, CLUSTER)).isEmpty();
  }

  @Test
  void aMetricThatOneOfSeveralApplicationsDropsFails() {
    Team before =
        COMPOSE
            .replacing("node_load5", "queue_length")
            .replacing(
                WEB_JOB,
                "  - { job_name: b, static_configs: [{ targets: ['b.test:80'] }] }\n" + WEB_JOB);
    String drop =
        "    metric_relabel_configs: [{ action: drop, source_labels: [__name__], regex: queue.* }]\n";

    assertThat(defects(before, before.adding(SETTINGS, drop))).contains("the job storefront");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          severity: critical | severity: warning | keeps 1 alert from reaching the receiver "pager"
          pagerduty_configs: [{ routing_key: hunter2 }] | slack_configs: [{ api_url: 'https://chat.test/b' }] | takes an integration
          - { receiver: outside, matchers: [alertname=Heartbeat] } | '' | the receiver "outside"
          """)
  void anAlertMustKeepItsPager(String text, String replacement, String message) {
    assertThat(defects(COMPOSE, COMPOSE.replacing(text, replacement))).contains(message);
  }

  @Test
  void anAlertMustNotBecomeUnknownOrVanishWithItsFile() {
    assertThat(defects(CLUSTER, CLUSTER.without("routing.yaml")))
        .contains("routing.yaml:1: ", "1 alert unknown");
    assertThat(defects(CLUSTER, CLUSTER.without("rules.yaml"))).contains("removes 1 alert");
  }

  @Test
  void eachEnvironmentIsComparedWithItself() {
    String config = Team.PROMETHEUS.replace("rules/*", "../ops/alerts/*");
    Team plain =
        COMPOSE.without("compose.yaml").without(SETTINGS).adding("east/prometheus.yml", config);
    Team before = plain.adding("west/prometheus.yml", config);

    assertThat(
            defects(before, plain.adding("west/prometheus.yml", config.replace("rule_files", "#"))))
        .startsWith("west/prometheus.yml:2: ");
    assertThat(defects(before, plain)).isEmpty();
  }

  @Test
  void aDefectThatAnotherCheckReportsGetsTheEditAsEvidence() {
    Audit audit =
        Team.ON_COMPOSE.replacing("job_name: storefront", "job_name: web").since(Team.ON_COMPOSE);

    assertThat(audit.newDefects()).map(AuditFinding::check).containsExactly("not-scraped");
    assertThat(audit.newDefects().get(0).evidence().get(0).origin()).hasToString(SETTINGS + ":6");
  }

  @Test
  void harmlessChangesPass() {
    String rules = textOf(COMPOSE, RULES);
    List<Team> changes =
        List.of(
            COMPOSE.replacing("v3.5.0", "v3.6.0"),
            COMPOSE.replacing("WebDown", "TargetDown"),
            COMPOSE.without(RULES).adding("ops/alerts/all.yml", rules),
            COMPOSE.replacing("job_name: storefront", "job_name: web"),
            COMPOSE.replacing("web: {", "shop: {").replacing("web:8080", "shop:8080"),
            COMPOSE
                .replacing("receiver: pager", "receiver: duty")
                .replacing("name: pager", "name: duty"),
            COMPOSE
                .replacing(WEB_JOB, "")
                .replacing("  web: { build: ., ports: [\"8081:8080\"] }\n", ""),
            COMPOSE.withRules("{ alert: New, expr: 'other:rate > 1' }"));

    assertThat(changes).allSatisfy(now -> assertThat(defects(COMPOSE, now)).isEmpty());
    assertThat(defects(ANY_TARGET, ANY_TARGET.without("monitor.yaml").without("shop.yaml")))
        .isEmpty();
    assertThat(
            defects(
                CLUSTER,
                CLUSTER.without("monitor.yaml").without("shop.yaml").without("rules.yaml")))
        .isEmpty();
  }

  @Test
  void aRenamedAlertKeepsItsKnownDefect() {
    Team before = Team.ON_COMPOSE.replacing("job=\"storefront\"", "job=\"old\"");

    assertThat(defects(before, before.replacing("WebDown", "OldDown"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"monitor.yaml", "checkout"})
  void aCommentThatTheChangeAddsAcceptsADeletedFile(String subject) {
    String comment = "# skew ignore regression " + subject + ": a vendor watches it\n";
    Team commented = ANY_TARGET.adding("servers.yaml", comment);
    Audit audit = commented.without("monitor.yaml").since(ANY_TARGET);

    assertThat(audit.newDefects()).isEmpty();
    assertThat(audit.silenced())
        .map(each -> each.reason().text())
        .containsExactly("a vendor watches it");
    assertThat(defects(commented, commented.without("monitor.yaml"))).isNotEmpty();
  }

  @Test
  void aCommentAcceptsOnlyTheEditAtWhichItStands() {
    String comment = "# skew ignore regression: intended\n";
    Team accepted = COMPOSE.replacing(WEB_JOB, comment);

    assertThat(defects(COMPOSE, accepted)).isEmpty();
    assertThat(defects(COMPOSE, accepted.replacing("severity: critical", "severity: warning")))
        .startsWith(RULES + ":6: ")
        .hasLineCount(1);
    assertThat(
            defects(
                COMPOSE,
                COMPOSE.replacing("severity: critical }\n", "severity: warning } " + comment)))
        .isEmpty();
  }

  @Test
  void aCommentAtARuleAcceptsWhatItLoses() {
    Team now =
        COMPOSE
            .replacing("    - { receiver: outside, matchers: [alertname=Heartbeat] }\n", "")
            .replacing("alert: Heartbeat", "alert: Heartbeat # skew ignore regression: intended");

    assertThat(defects(COMPOSE, now)).isEmpty();
  }

  @Test
  void theReportSaysWhatCouldNotBeCompared() {
    Team moved = COMPOSE.adding(SETTINGS, "    metrics_path: /stats\n");
    Team rules = new Team(Map.of(RULES, Team.RULES));

    assertThat(new Outcome(moved.since(COMPOSE)).findings()).isEqualTo("note not-compared");
    assertThat(text(moved.since(COMPOSE))).contains("cannot judge").doesNotContain("no regression");
    assertThat(text(rules.since(rules)))
        .contains("only the findings")
        .doesNotContain("no regression");
    assertThat(text(COMPOSE.since(COMPOSE))).contains("3 wired alerts and 2 scrape jobs");
  }

  private static String text(Audit audit) {
    return TerminalWriter.text(AuditDocument.of(audit, false)).replaceAll("\\s+", " ");
  }

  private static String defects(Team before, Team now) {
    return now.since(before).newDefects().stream()
        .map(each -> each.place() + ": " + each.message())
        .collect(Collectors.joining("\n"));
  }

  private static Team team(String name) {
    Path directory =
        Checkout.path("simulator/jobs/audit/src/test/resources/audit-cases").resolve(name);
    return new Team(
        RepositoryFile.at(directory).stream()
            .collect(Collectors.toMap(RepositoryFile::path, each -> each.content().get())));
  }

  @Test
  void aLossInTheOutputOfHelmIsShownAndAcceptedInTheValues() {
    String monitor = textOf(ANY_TARGET, "monitor.yaml");
    Revision before = rendered(monitor, "monitor: true\n");
    Revision off = rendered("", "monitor: false\n");
    Revision accepted = rendered("", "monitor: false # skew ignore regression: intended\n");

    assertThat(ChangeAudit.run("main", "abc", before, off).newDefects())
        .singleElement()
        .satisfies(finding -> assertThat(finding.place()).hasToString("chart/values.yaml:1"));
    assertThat(ChangeAudit.run("main", "abc", before, accepted).newDefects()).isEmpty();
  }

  private static Revision rendered(String output, String values) {
    List<RepositoryFile> files = new ArrayList<>();
    ANY_TARGET
        .without("monitor.yaml")
        .adding("chart/Chart.yaml (rendered)", output)
        .files()
        .forEach((name, text) -> files.add(new RepositoryFile(name, "", () -> text)));
    return new Revision(
        files,
        List.of(new RepositoryFile("chart/values.yaml", "", () -> values)),
        SourceCode.none(),
        new WorkTree(Path.of("").toAbsolutePath()));
  }

  private static String textOf(Team team, String file) {
    return Objects.requireNonNull(team.files().get(file));
  }
}
