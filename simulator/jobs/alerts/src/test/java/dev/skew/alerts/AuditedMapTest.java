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
