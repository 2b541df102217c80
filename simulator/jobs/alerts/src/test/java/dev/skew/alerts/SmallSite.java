package dev.skew.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a small system whose coverage map takes little time. */
final class SmallSite {

  static final String ERRORS =
      "alert: Errors, expr: 'sum(rate(http_requests_total{code=~\"5..\"}[2m])) / sum(rate(http_requests_total[2m])) > %s', for: %s, labels: {severity: critical}";

  private static final String SYSTEM =
      """
      name: site
      duration: 3m
      topology: { nodes: [%s] }
      services: { %s }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      monitoring: { metrics: [prometheus], jobs: { service: { job_name: "${service}" } } }
      """;

  private final CaseFiles files;
  private String system = "";

  SmallSite(Path directory) throws IOException {
    files = new CaseFiles(directory);
    services("graph: [{ name: web }]", "web");
    rules(ERRORS.formatted(0.1, "1m"));
  }

  void services(String section, String... names) throws IOException {
    String nodes =
        Stream.of(names)
            .map("{ role: service, service: %s }"::formatted)
            .collect(Collectors.joining(", "));
    system = SYSTEM.formatted(nodes, section);
    files.write("site.yaml", system);
  }

  /** Adds a top-level key to the system. */
  void add(String key) throws IOException {
    files.write("site.yaml", system + key + "\n");
  }

  void rules(String... rules) throws IOException {
    files.rules("rules.yml", rules);
  }

  TuneCase map(String... faults) throws IOException {
    return files.tune("rules.yml").onSystem("site.yaml").faults(faults);
  }

  /** The failure of a quick map with one fault. */
  JsonNode failure(String fault) throws IOException {
    return MapReports.failure(map(fault).json(), fault);
  }
}
