package dev.skew.alerts;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A small application and its alerts, drawn from a seed. */
final class RandomSite {

  private final RandomSource random;
  private final List<String> nodes = new ArrayList<>();
  private final List<String> graph = new ArrayList<>();
  private final List<String> edges = new ArrayList<>();

  private RandomSite(long seed) {
    random = new Seed(seed).random();
  }

  /** Writes site.yaml and rules.yml. */
  static void write(long seed, CaseFiles files) throws IOException {
    RandomSite site = new RandomSite(seed);
    files.write("site.yaml", site.system());
    files.write("rules.yml", site.rules());
  }

  private String system() {
    if (random.nextInt(3) == 0) {
      add("gateway", 1, "ingress: { routes: [{ path: /, to: web }] }");
    }
    String dependency = oneOf("api", "api", "vendor", "mail", "postgres", "mysql");
    add(
        "web",
        1 + random.nextInt(3),
        "work: %s, errors: %s, endpoints: [{ name: GET / }, { name: POST /order, share: %s, calls: [{ to: %s, optional: %s }] }]%s%s"
            .formatted(
                oneOf("5ms", "{ percentiles: { p50: 30ms, p99: 400ms } }"),
                oneOf("0%", "0%", "0.3%"),
                oneOf("10%", "40%", "80%"),
                dependency,
                random.nextInt(5) == 0,
                oneOf("", "", ", runtime: spring-boot", ", runtime: go"),
                oneOf("", "", "", ", jobs: [{ name: export, every: 5m }]")));
    addDependency(dependency);
    return """
        name: site
        duration: 5m
        topology: { nodes: [%s] }
        %s
        services: { graph: [%s], edges: [%s] }
        workloads: [{ name: users, target: services, open: { rate: %d/s }, requests: { timeout: %s } }]
        monitoring:
          scrape_interval: %s
          jobs: { service: { job_name: "${service}" } }
          metrics: [prometheus]
        """
        .formatted(
            String.join(", ", nodes),
            dependency.equals("postgres") ? "postgres: { patroni: { enabled: false } }" : "",
            String.join(", ", graph),
            String.join(", ", edges),
            2 + random.nextInt(4),
            oneOf("2s", "10s", "30s"),
            oneOf("15s", "30s", "30s", "1m"));
  }

  private void addDependency(String name) {
    switch (name) {
      case "api" -> add(name, 1 + random.nextInt(2), "work: 20ms");
      case "vendor" -> add(name, 1, "work: 80ms, external: { rateLimit: 20/s }");
      case "mail" -> {
        add(
            name,
            1,
            "messageQueue: { consumer: sender, maxLength: %s }".formatted(oneOf("0", "300")));
        add("sender", 1, "work: 20ms");
      }
      default -> nodes.add("{ role: %s }".formatted(name));
    }
    edges.add(
        "{ from: web, to: %s, timeout: %s, retry: { attempts: %s }%s }"
            .formatted(
                name, oneOf("500ms", "2s", "20s"), oneOf("0", "2"), oneOf("", ", pool: 10")));
  }

  private void add(String service, int instances, String settings) {
    nodes.add("{ role: service, service: %s, count: %d }".formatted(service, instances));
    graph.add("{ name: %s, %s }".formatted(service, settings));
  }

  private String rules() {
    String range = oneOf("3m", "5m", "5m", "10m");
    List<String> conditions =
        List.of(
            "sum by (job) (rate(http_requests_total{code=~'5..'}[%1$s])) / sum by (job) (rate(http_requests_total[%1$s])) > %2$s"
                .formatted(range, oneOf("0.01", "0.05", "0.1", "0.3")),
            "histogram_quantile(%s, sum by (le) (rate(http_request_duration_seconds_bucket{job='web'}[%s]))) > %s"
                .formatted(oneOf("0.9", "0.99"), range, oneOf("1", "2")),
            oneOf("up{job='web'} == 0", "up == 0", "max by (job) (up) == 0"),
            oneOf(
                "sum(rate(http_requests_total{job='web'}[%s])) < 0.5".formatted(range),
                "changes(process_start_time_seconds{job='web'}[10m]) > 2"));
    StringBuilder text =
        new StringBuilder(
            "groups:\n- name: g\n  interval: " + oneOf("15s", "30s", "1m") + "\n  rules:\n");
    for (int i = 0; i < conditions.size(); i++) {
      text.append(
          "  - { alert: A%d, expr: \"%s\", for: %s, labels: { severity: %s } }\n"
              .formatted(
                  i,
                  conditions.get(i),
                  oneOf("0s", "1m", "2m", "5m"),
                  oneOf("critical", "critical", "warning")));
    }
    return text.toString();
  }

  private String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
