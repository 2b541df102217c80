package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.TuneFixture;
import java.io.IOException;
import java.nio.file.Path;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MapPageIT {
  @Test
  void theGraphLinksEachComponentToItsFailures(@TempDir Path directory) throws IOException {
    TuneFixture tune = new TuneFixture(directory);
    tune.write(
        "own.yaml",
        """
        name: own
        duration: 10m
        topology:
          nodes:
            - { role: service, service: orders }
            - { role: service, service: payments }
        services:
          graph:
            - { name: orders, endpoints: [{ name: POST /orders, calls: [payments] }] }
            - { name: payments }
        workloads: [{ name: customers, target: services, open: { rate: 2/s } }]
        monitoring:
          services: { orders: orders, payments: payments }
          metrics: [{ name: own_requests_total, signal: request_duration, labels: [status] }]
        """);
    tune.rules(
        "rules.yml",
        "alert: '<i>Failing', labels: {severity: critical},"
            + " expr: 'sum by (job) (rate(own_requests_total{job=\"payments\", status=~\"5..\"}[1m])) > 0.5'");

    Document page =
        Jsoup.parse(
            tune.run(
                    "tune rules.yml --system own.yaml --faults app-outage-orders,app-outage-payments"
                        + " --routine off --format html")
                .out());

    assertThat(page.select("svg.map a title").eachText())
        .containsExactly("orders (service): 1 gap", "payments (service): 1 of 1 paged");
    assertThat(page.select("svg.map > path")).hasSize(1);
    assertThat(page.select("a[href^=#]").eachAttr("href"))
        .hasSizeGreaterThan(2)
        .allMatch(target -> page.select(target).size() == 1);
    assertThat(page.select("#component-orders table").text())
        .contains("app-outage-orders", "100 % fail", "Catch it with", "Watch: ", "Drill: ")
        .endsWith("--fault app-outage-orders");
    assertThat(page.select("#component-payments table").text()).contains("<i>Failing pages after");
    assertThat(page.select("#failure-app-outage-payments").text()).endsWith("yes");
    assertThat(page.select("h2").eachText()).doesNotHaveDuplicates();
    assertThat(page.select("i, script")).isEmpty();
  }
}
