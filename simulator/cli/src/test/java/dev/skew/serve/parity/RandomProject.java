package dev.skew.serve.parity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/**
 * A project with one service and one alert, which pages for an outage unless something between
 * Prometheus and the pager stops it.
 *
 * @param job the name that only the project's profile gives the service
 * @param rules the path of the rule file
 */
record RandomProject(String job, String rules, boolean isLoaded, Receiver receiver) {

  static final String ALERT = "OrdersFailing";

  enum Receiver {
    PAGER("pagerduty_configs: [{ routing_key: 0123456789abcdef0123456789abcdef }]"),
    CHAT_AS_PAGER("slack_configs: [{ api_url: 'https://chat.shop.io/hooks/team' }]"),
    NOBODY("");

    private final String settings;

    Receiver(String settings) {
      this.settings = settings;
    }
  }

  /** The first seeds take turns in whether the rules are loaded, so that both cases occur. */
  static RandomProject of(long seed) {
    Random random = new Random(seed * 7919);
    return new RandomProject(
        List.of("orders", "shop-orders", "backend").get(random.nextInt(3)),
        List.of("alerts.yml", "ops/paging.yml").get(random.nextInt(2)),
        seed % 3 != 0,
        Receiver.values()[(int) (seed / 2 % Receiver.values().length)]);
  }

  boolean pages() {
    return isLoaded && receiver != Receiver.NOBODY;
  }

  void writeTo(Path directory) throws IOException {
    Files.createDirectories(directory.resolve("ops"));
    writeSystem(directory);
    writeMonitoring(directory);
    Files.writeString(
        directory.resolve("skew-project.yaml"),
        "{ rules: [%s], routing: alertmanager.yml, monitoring: [.]%s }"
            .formatted(rules, receiver == Receiver.CHAT_AS_PAGER ? ", pagers: [team]" : ""));
  }

  private void writeSystem(Path directory) throws IOException {
    Files.writeString(
        directory.resolve("scenario.yaml"),
        """
        name: shop
        duration: 4m
        topology: { nodes: [{ role: service, service: orders, count: 2 }] }
        services: { graph: [{ name: orders }] }
        workloads: [{ name: users, target: services, start: 3s, open: { rate: 2/s } }]
        timeline: [{ at: 1m, fault: chaos service fail --service orders }]
        """);
    Files.writeString(directory.resolve("profile.yml"), "services: { orders: %s }".formatted(job));
  }

  private void writeMonitoring(Path directory) throws IOException {
    Files.writeString(
        directory.resolve(rules),
        """
        groups:
          - name: orders
            interval: 15s
            rules:
              - alert: %s
                expr: sum(rate(http_server_request_duration_seconds_count{job="%s", http_response_status_code=~"5.."}[1m])) > 0.1
                labels: { severity: critical }
        """
            .formatted(ALERT, job));
    Files.writeString(
        directory.resolve("alertmanager.yml"),
        "route: { receiver: team }\nreceivers: [{ name: team, %s }]\n"
            .formatted(receiver.settings));
    Files.writeString(
        directory.resolve("prometheus.yml"),
        """
        global: { scrape_interval: 15s }
        rule_files: ["%s"]
        alerting: { alertmanagers: [{ static_configs: [{ targets: ["alertmanager:9093"] }] }] }
        scrape_configs: [{ job_name: %s, static_configs: [{ targets: ["orders:8080"] }] }]
        """
            .formatted(isLoaded ? rules : "*-rules.yml", job));
    Files.writeString(
        directory.resolve("compose.yaml"),
        """
        services:
          orders: { image: example/orders, ports: ["80:8080"] }
          prometheus: { image: prom/prometheus, volumes: [".:/etc/prometheus:ro"] }
          alertmanager: { image: prom/alertmanager, volumes: [".:/etc/alertmanager:ro"] }
        """);
  }
}
