package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A draft exports what the team's Prometheus scrapes, under its labels. */
class InitMonitoringIT {
  private static final String COMPOSE =
      """
      services:
        frontend: { image: shop/frontend, ports: ["80:8080"], environment: { API_URL: "http://backend:8080" } }
        backend: { image: shop/backend, container_name: api, environment: { REDIS_URL: "redis://cache", DB_HOST: db } }
        cache: { image: redis }
        db: { image: postgres }
        cache-metrics: { image: oliver006/redis_exporter }
        blackbox: { image: prom/blackbox-exporter }
      """;
  private static final String PROMETHEUS =
      """
      global: { scrape_interval: 10s, external_labels: { site: eu } }
      scrape_configs:
        - job_name: acme
          static_configs: [{ targets: ["api:8080"], labels: { tier: core, owner: ops@shop.example, api_token: s3cret } }]
          metric_relabel_configs: [{ action: drop, source_labels: [__name__], regex: "process_.*" }]
        - { job_name: sessions, static_configs: [{ targets: ["cache-metrics:9121"] }] }
      """;

  private InitProject project = new InitProject(Path.of(""));

  @BeforeEach
  void setProject(@TempDir Path directory) {
    project = new InitProject(directory);
  }

  private String draft(String furtherJobs) throws IOException {
    return InitProject.text(
        project.draft(
            project.write("compose.yaml", COMPOSE),
            project.write("prometheus.yml", PROMETHEUS + furtherJobs.indent(2))));
  }

  @Test
  void onlyTheStatedTargetsAreScraped() throws IOException {
    draft("");

    assertThat(project.profile())
        .contains("source: prometheus.yml:3", "site: eu", "ops@shop.example")
        .doesNotContain("s3cret");
    assertThat(
            project.query(
                "up{job='acme', instance='api:8080', tier='core'} + on () redis_up{job='sessions'}"))
        .isEqualTo(2);
    assertThat(project.query("count(up)")).isEqualTo(2);
    assertThat(project.query("absent(process_start_time_seconds{job=~'acme|sessions'})"))
        .isEqualTo(1);
  }

  @Test
  void aTargetThatCouldBeAnyServiceLeavesTheOthersAssumed() throws IOException {
    draft("- { job_name: other, static_configs: [{ targets: ['10.0.0.7:8080'] }] }");

    assertThat(project.profile())
        .contains("client: { scraped: false }", "postgres: { source: assumed }");
    assertThat(project.profile().lines().filter(line -> line.contains("scraped: false")))
        .containsExactly(
            "  client: { scraped: false }", "  kube-state-metrics: { scraped: false }");
    assertThat(project.scenario()).contains("match nothing in the draft: other");
  }

  @Test
  void probesKeepTheirLabelsAndNoSecret() throws IOException {
    String report =
        draft(
            """
        - job_name: outside
          metrics_path: /probe
          static_configs:
            - { targets: ["http://frontend:8080"], labels: { side: front } }
            - { targets: ["http://api:8080/healthz", "http://api:8080/ping?key=s3cret", "https://other.example"] }
          relabel_configs:
            - { source_labels: [__address__], target_label: __param_target }
            - { source_labels: [__param_target], target_label: instance }
            - { target_label: __address__, replacement: "blackbox:9115" }
        """);

    assertThat(project.scenario()).contains("incomplete: [probe_success]");
    assertThat(report).contains("Probes that are not simulated", "other.example");
    assertThat(report + project.scenario() + project.profile()).doesNotContain("s3cret");
    assertThat(
            project.query(
                "probe_success{job='outside', instance='http://api:8080/healthz'} + on () probe_success{side='front'}"))
        .isEqualTo(2);
  }

  @Test
  void aJobThatOnlyRulesNameGoesToItsNamesakeAndIsAskedAbout() throws IOException {
    String rules =
        "groups: [{ name: a, rules: [{ alert: Down, expr: 'up{job=\"acme-backend\"} == 0' }] }]";

    DraftReport report =
        project.draft(project.write("compose.yaml", COMPOSE), project.write("rules.yml", rules));

    assertThat(InitProject.text(report))
        .contains("Jobs that only your rules name: backend is acme-backend");
  }

  @Test
  void aServiceMonitorNamesTheJobOfItsPods() throws IOException {
    String monitor =
        """
        apiVersion: monitoring.coreos.com/v1
        kind: ServiceMonitor
        metadata: { name: web, namespace: shop }
        spec:
          selector: { matchLabels: { app: web } }
          endpoints: [{ port: http, interval: 10s, relabelings: [{ targetLabel: job, replacement: storefront }] }]
        """;

    project.draft(
        Checkout.testResource("wiring", "unscoped-suggestion/app.yaml").toString(),
        project.write("monitor.yaml", monitor));

    assertThat(
            project.query(
                "sum(up{job='storefront', service='web', endpoint='http', namespace='shop'})"))
        .isEqualTo(2);
  }

  @Test
  void aJobOnThePortOfADatabaseScrapesNothing() throws IOException {
    draft("- { job_name: db, static_configs: [{ targets: ['db:5432', 'cache:6379'] }] }");

    assertThat(project.query("count(up)")).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"$NS, default", "shop, shop"})
  void aVariableForTheNamespaceSelectsTheDraftedWorkloads(String stated, String drafted)
      throws IOException {
    String rules =
        "groups: [{ name: a, rules: [{ alert: Down, expr: 'up{namespace=\"${NS}\"} == 0' }] }]";

    project.draft(
        project.write("app.yaml", InitRepository.workload("web", stated, "shop/web", 2)),
        project.write("rules.yml", rules));

    assertThat(project.directory().resolve("out/copied-rules.yml"))
        .content()
        .contains(drafted)
        .doesNotContain("${NS}");
    assertThat(project.query("count(up{namespace='" + drafted + "', job='web'})")).isEqualTo(2);
  }

  @Test
  void theWorkflowRunsInTheProjectAndIsWrittenOnce() throws IOException {
    project.write(".git/HEAD", "");
    Path workflow = project.directory().resolve("out/.github/workflows/skew.yml");

    draft("");
    assertThat(workflow)
        .content()
        .contains("working-directory: out", "schedule:", "Move this file");
    Files.writeString(workflow, "edited");
    draft("");
    assertThat(workflow).hasContent("edited");
  }
}
