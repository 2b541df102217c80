package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A map pages only through the targets and the deliveries that the files show. */
class MapOnAuditIT {
  private static final String WEB_SITE =
      """
      services:
        web: { image: example/web, ports: ["80:8080"], environment: { STOCK_URL: "http://stock:8080" } }
        stock: { image: example/stock }
        node-exporter: { image: prom/node-exporter }
        prometheus: { image: prom/prometheus, volumes: [".:/etc/prometheus:ro"] }
        alertmanager: { image: prom/alertmanager, volumes: [".:/etc/alertmanager:ro"] }
      """;

  private static final String PROMETHEUS =
      """
      rule_files: [alerts.yml]
      alerting: { alertmanagers: [{ static_configs: [{ targets: ["alertmanager:9093"] }] }] }
      scrape_configs:
        - { job_name: web, static_configs: [{ targets: ["web:8080"] }] }
        - { job_name: node, static_configs: [{ targets: ["node-exporter:9100"] }] }
      """;

  private static final String UNKNOWN_JOB =
      "  - { job_name: other, static_configs: [{ targets: ['10.0.0.7:8080'] }] }\n";

  private static final String ROUTING =
      """
      route: { receiver: pager }
      receivers: [{ name: pager, pagerduty_configs: [{ routing_key: 5f3a9c1e7b2d4a68 }] }]
      """;

  private static final String RULES =
      """
      groups:
        - name: main
          rules: [{ alert: TargetDown, expr: up == 0, labels: { severity: critical } }]
      """;

  private final Path root;

  MapOnAuditIT(@TempDir Path directory) {
    root = directory;
  }

  @Test
  void aWorkloadThatDiscoveryRejectsPagesNobody() throws IOException {
    copy("map-unannotated");

    assertThat(draft()).contains("assumed to get the metrics of: ingress --set");
    assertThat(map("deployment-down-web").out()).contains("1 planned fault: 1 gap");
  }

  @Test
  void anExporterThatTheFilesLackPagesNobody() throws IOException {
    copy("map-unannotated");
    draft("--set", "ingress.metrics=none");

    assertThat(map("app-site-down-ingress").out()).contains("1 planned fault: 1 gap");
  }

  @Test
  void aPageThroughAnAssumedTargetIsConditionalAndOneThroughAStatedTargetIsFirm()
      throws IOException {
    writeSite(PROMETHEUS + UNKNOWN_JOB);
    draft();

    Terminal.Answer assumed = map("app-backends-down-stock", "--require", "coverage>=100%");

    assertThat(assumed.exitCode()).isEqualTo(1);
    assertThat(assumed.out())
        .contains(
            "1 conditional", "pages only if Prometheus scrapes stock", "stock.metrics=scraped");
    assertThat(
            map("app-backends-down-stock", "--require", "coverage>=100%", "--allow-assumed")
                .exitCode())
        .isZero();
    assertThat(map("app-backends-down-web", "--require", "coverage>=100%").exitCode()).isZero();
  }

  @Test
  void aPageToASampleAddressIsConditional() throws IOException {
    writeSite(PROMETHEUS);
    Files.writeString(
        root.resolve("alertmanager.yml"), ROUTING.replace("5f3a9c1e7b2d4a68", "YOUR_ROUTING_KEY"));
    draft();

    assertThat(map("app-backends-down-web").out())
        .contains("1 conditional", "Confirm that TargetDown is loaded and delivered");
  }

  @Test
  void theLossOfAContainerLeavesTheExporterOfItsHostUp() throws IOException {
    writeSite(PROMETHEUS);
    draft("--set", "web:stock=required");

    assertThat(map("app-backends-down-stock").out()).contains("1 planned fault: 1 gap");
  }

  @Test
  void aTargetWithoutMetricsIsAlwaysDown() throws IOException {
    writeSite(PROMETHEUS);
    draft("--set", "web.metrics=none");

    assertThat(map("app-backends-down-web", "--verbose").out())
        .contains("1 planned fault: 1 gap")
        .containsPattern("always[ -]fir|fires all the time|without a fault");
  }

  @Test
  void mostRequestsGoToTheSiteAndItsApiAndTheDraftAsks() throws IOException {
    copy("map-traffic-to-docs");

    assertThat(draft())
        .contains("where most requests go", "orders 48%, client 48%, orders-swagger-ui 5%");
    assertThat(draft("--set", "ingress:orders=60%")).doesNotContain("where most requests go");
  }

  @Test
  void anAlertWhoseSeverityRelabelingLowersIsNoPage() throws IOException {
    copy("relabeled");

    Terminal.Answer answer = map("app-backends-down-orders", "--require", "coverage>=100%");

    assertThat(answer.exitCode()).isEqualTo(1);
    assertThat(answer.out()).contains("1 planned fault: 1 gap", "OrdersDown only warns");
  }

  private void writeSite(String prometheus) throws IOException {
    Files.writeString(root.resolve("compose.yaml"), WEB_SITE);
    Files.writeString(root.resolve("prometheus.yml"), prometheus);
    Files.writeString(root.resolve("alertmanager.yml"), ROUTING);
    Files.writeString(root.resolve("alerts.yml"), RULES);
  }

  private void copy(String name) throws IOException {
    try (Stream<Path> files = Files.list(Checkout.testResource("wiring", name))) {
      for (Path each : files.toList()) {
        Files.copy(each, root.resolve(each.getFileName()));
      }
    }
  }

  private String draft(String... options) {
    Terminal.Answer answer =
        type(Stream.of("init", root.toString(), "--from", root.toString()), options);
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    return answer.out().replaceAll("\\s+", " ");
  }

  private Terminal.Answer map(String fault, String... options) {
    return type(Stream.of("tune", "--routine", "off", "--faults", fault), options);
  }

  private Terminal.Answer type(Stream<String> command, String... options) {
    String[] arguments = Stream.concat(command, Stream.of(options)).toArray(String[]::new);
    return Terminal.real().in(root).type(arguments).unwrapped();
  }
}
