package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Harmless conditions, and the harm before a notification. */
class HarmlessConditionsIT {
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

  private final CaseFiles files;

  HarmlessConditionsIT(@TempDir Path directory) {
    this.files = new CaseFiles(directory);
  }

  @Test
  void onlyRulesForTheWholeClusterMeetObjectsThatASystemLacks() throws IOException {
    files.write("system.yaml", CLUSTER);
    files.rules(
        "rules.yml",
        memory("Cluster", "container!=\"\""),
        memory("Own", "namespace=\"shop\", container!=\"\""));

    assertThat(
            files
                .tune("rules.yml")
                .onSystem("system.yaml")
                .faults("pod-memory-very-high-web")
                .routine(
                    "rolling-restart=0,deploy=0,pause=0,missed-scrape=0,traffic-swing=0,scale-up=0,container-restart=0")
                .json()
                .get("rules")
                .findValuesAsText("verdict"))
        .containsExactly("always-fires", "detects");

    files.write("system.yaml", CLUSTER + "baseline: { no-limits: 0 }\n");
    assertThat(
            files
                .tune("rules.yml")
                .onSystem("system.yaml")
                .faults("pod-memory-very-high-web")
                .routine(
                    "rolling-restart=0,deploy=0,pause=0,missed-scrape=0,traffic-swing=0,scale-up=0,container-restart=0")
                .json()
                .get("rules")
                .findValuesAsText("verdict"))
        .containsOnly("detects");
  }

  @Test
  void aDetectionStatesTheHarmBeforeItsNotification() throws IOException {
    files.rules(
        "rules.yml",
        "alert: Failing, for: 4m, labels: {severity: page}, expr: 'sum(rate(http_server_request_duration_seconds_count{http_response_status_code=~\"5..\"}[1m])) > 0'");

    JsonNode rule = files.tune("rules.yml").faults("service-outage").json().at("/rules/0");

    // All requests fail for the 4m of 'for', up to a minute of scrapes and evaluations, and
    // group_wait.
    assertThat(rule.get("reason").asText())
        .containsPattern("as much as in an outage of [45]m\\d*s?$");
  }

  private static String memory(String name, String matchers) {
    return "alert: %s, for: 1m, expr: 'container_memory_working_set_bytes{%s} / container_spec_memory_limit_bytes > 0.9'"
        .formatted(name, matchers);
  }
}
