package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.TuneFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Harmless conditions, and the corrections that they call for, on the command line. */
class CorrectionsTest {
  private static final String DISK =
      "tune rules.yml --seeds 1..2 --routine off --faults host-disk-filling";
  private static final String FREE =
      "node_filesystem_free_bytes / node_filesystem_size_bytes < 0.03";
  private static final String OWN =
      "tune rules.yml --system system.yaml --faults pod-memory-very-high-web --routine rolling-restart=0,deploy=0,pause=0,missed-scrape=0,traffic-swing=0,scale-up=0,container-restart=0";
  private static final String CLUSTER =
      """
      name: site
      duration: 5m
      topology: { nodes: [{ role: kubernetes }] }
      services: { graph: [{ name: web }] }
      kubernetes:
        namespace: shop
        objects:
          - kind: Deployment
            metadata: { name: web }
            spec: { template: { spec: { containers: [{ resources: { limits: { memory: 256Mi } } }] } } }
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      """;

  private final TuneFixture skew;
  private final Path directory;

  CorrectionsTest(@TempDir Path directory) {
    this.directory = directory;
    this.skew = new TuneFixture(directory);
  }

  @Test
  void aCorrectionIsWrittenAndThenDetects() throws IOException {
    skew.rules("rules.yml", "alert: Full, for: 1m, expr: " + FREE);

    assertThat(skew.run(DISK + " --write better.yml").out())
        .contains("Corrections hold on seeds 1..2", "reserved for root");
    assertThat(skew.read("better.yml"))
        .isEqualTo(skew.read("rules.yml").replace("_free_", "_avail_"));
    assertThat(skew.run(DISK.replace("rules.yml", "better.yml --against rules.yml")).out())
        .containsPattern("better +rule Full +missed +detects");
  }

  @Test
  void aCorrectionThatHistoryCannotTestIsNotRecommended() throws IOException {
    skew.rules("rules.yml", "alert: Full, for: 1m, expr: " + FREE);
    skew.write(
        "dump.om",
        series("node_filesystem_free_bytes") + series("node_filesystem_size_bytes") + "# EOF\n");

    JsonNode rule =
        skew.json(DISK + " --openmetrics " + directory.resolve("dump.om")).at("/rules/0");

    assertThat(rule.get("verdict").asText()).isEqualTo("missed");
    assertThat(rule.has("advice")).isFalse();
  }

  @Test
  void onlyRulesForTheWholeClusterMeetObjectsThatASystemLacks() throws IOException {
    skew.write("system.yaml", CLUSTER);
    skew.rules(
        "rules.yml",
        memory("Cluster", "container!=\"\""),
        memory("Own", "namespace=\"shop\", container!=\"\""));

    assertThat(skew.json(OWN).get("rules").findValuesAsText("verdict"))
        .containsExactly("always-fires", "detects");

    skew.write("system.yaml", CLUSTER + "baseline: { no-limits: 0 }\n");
    assertThat(skew.json(OWN).get("rules").findValuesAsText("verdict")).containsOnly("detects");
  }

  @Test
  void aDetectionStatesTheHarmBeforeItsNotification() throws IOException {
    skew.rules(
        "rules.yml",
        "alert: Failing, for: 4m, labels: {severity: page}, expr: 'sum(rate(http_server_request_duration_seconds_count{http_response_status_code=~\"5..\"}[1m])) > 0'");

    JsonNode rule =
        skew.json("tune rules.yml --seeds 1..2 --routine off --faults service-outage")
            .at("/rules/0");

    // All requests fail for the 4m of 'for', up to a minute of scrapes and evaluations, and
    // group_wait.
    assertThat(rule.get("reason").asText())
        .containsPattern("as much as in an outage of [45]m\\d*s?$");
  }

  private static String memory(String name, String matchers) {
    return "alert: %s, for: 1m, expr: 'container_memory_working_set_bytes{%s} / container_spec_memory_limit_bytes > 0.9'"
        .formatted(name, matchers);
  }

  private static String series(String metric) {
    return IntStream.range(0, 120)
        .mapToObj(minute -> metric + " 100 " + 60 * minute + "\n")
        .collect(Collectors.joining());
  }
}
