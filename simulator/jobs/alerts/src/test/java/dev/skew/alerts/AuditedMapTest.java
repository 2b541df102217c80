package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.map.coverage.CoverageMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The map of a draft agrees with the audit on the alerts that cannot fire. */
class AuditedMapTest {
  /** Without a Prometheus in the files, the audit's findings are only warnings. */
  private static final String MANIFESTS =
      """
      apiVersion: v1
      kind: Service
      metadata: { name: %1$s, namespace: shop, labels: { app: web } }
      spec: { selector: { app: web }, ports: [{ name: http, port: 80 }] }
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: { name: %2$s, namespace: shop }
      spec: { selector: { matchLabels: { app: web } }, endpoints: [{ port: http }] }
      ---
      apiVersion: monitoring.coreos.com/v1
      kind: PrometheusRule
      metadata: { name: shop, namespace: shop }
      spec:
        groups:
          - name: shop
            rules:
              %3$s
              - { %4$s }
      """;

  /** Nothing shows what is in the volume of the rules. */
  private static final String COMPOSE =
      """
      services:
        web: { image: example/web }
        prometheus:
          image: prom/prometheus
          volumes: ["./prometheus.yml:/etc/prometheus/prometheus.yml:ro", "rules:/srv/rules"]
        alertmanager: { image: prom/alertmanager }
      volumes: { rules: {} }
      """;

  private static final String PROMETHEUS =
      """
      rule_files: [/srv/rules/*.rules]
      alerting: { alertmanagers: [{ static_configs: [{ targets: ["alertmanager:9093"] }] }] }
      scrape_configs: [{ job_name: web, static_configs: [{ targets: ["web:8080"] }] }]
      """;

  private static final String ALERTS =
      """
      groups:
        - name: shop
          rules: [{ alert: Down, labels: { severity: critical }, expr: 'up{job="web"} == 0' }]
      """;

  private final Path repository;
  private final SmallSite site;

  AuditedMapTest(@TempDir Path directory) throws IOException {
    repository = Files.createDirectory(directory.resolve("repository"));
    site = new SmallSite(directory);
    site.add("draft: { partial: true }");
  }

  @ParameterizedTest
  @ValueSource(strings = {"job=\"shop-web\"", "job=\"web\", namespace=\"store\""})
  void anAlertOnLabelsThatNoTargetHasLeavesNoDoubt(String matchers) throws IOException {
    CoverageMap map = map("web", "shop-web", "", matchers);

    assertThat(map.untested()).isEmpty();
    assertThat(map.gaps()).hasSize(1);
  }

  @Test
  void itClosesNoGapEvenIfTheSimulationHasItsSeries() throws IOException {
    assertThat(map("web", "web", "", "job=\"web\"").gaps()).isEmpty();
    assertThat(map("front", "web", "", "job=\"web\"").gaps()).hasSize(1);
  }

  @Test
  void aJobThatCanBeScrapedElsewhereStaysInDoubt() throws IOException {
    String comment = "# skew ignore not-scraped: another repository has this job";

    assertThat(map("web", "shop-web", "", "job=\"billing\"").untested()).containsExactly("Down");
    assertThat(map("web", "shop-web", comment, "job=\"shop-web\"").untested())
        .containsExactly("Down");
  }

  @Test
  void aRequirementIsNotMetByARuleThatMayNotBeLoaded() throws IOException {
    site.rules("alert: Down, labels: { severity: critical }, expr: 'up{job=\"web\"} == 0'");
    Files.writeString(repository.resolve("compose.yaml"), COMPOSE);
    Files.writeString(repository.resolve("prometheus.yml"), PROMETHEUS);
    Files.writeString(repository.resolve("alerts.yml"), ALERTS);
    TuneCase gated =
        site.map("app-backends-down-web").audited(repository).require("coverage>=100%");

    TuneCase.Printed assumed = gated.print();

    assertThat(assumed.isMet()).isFalse();
    assertThat(assumed.text())
        .contains("1 conditional", "pages only if Down is loaded and delivered", "--allow-assumed");
    assertThat(gated.allowAssumed().print().isMet()).isTrue();
  }

  private CoverageMap map(String service, String monitor, String comment, String matchers)
      throws IOException {
    String rule =
        "alert: Down, labels: { severity: critical }, expr: 'up{%s} == 0'".formatted(matchers);
    site.rules(rule);
    Files.writeString(
        repository.resolve("shop.yaml"), MANIFESTS.formatted(service, monitor, comment, rule));
    return site.map("app-backends-down-web")
        .audited(repository)
        .report()
        .tuning()
        .map()
        .orElseThrow();
  }
}
