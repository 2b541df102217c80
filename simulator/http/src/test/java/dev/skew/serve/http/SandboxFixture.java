package dev.skew.serve.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Map;

/**
 * A small sandbox that exercises most features, with unique names that tests can search for in
 * responses.
 */
public record SandboxFixture(String id, String trainer, String onCall) {

  static final String NAME = "hushed-cause";
  static final long SEED = 770_077_007L;
  static final String FAULT = "chaos network delay --latency 73ms";
  public static final String FAULT_NAME = "slow-cables";

  private static final String SCENARIO =
      """
      name: hushed-cause
      duration: %dm
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: store, count: 3 }
          - { role: client, count: 1 }
      workloads:
        - { name: config, target: consensus, open: { rate: 5/s }, keys: { count: 5 }, mix: { write: 100 } }
      timeline:
        - { id: slow-cables, at: 10s, for: 20s, fault: chaos network delay --latency 73ms }
      """;

  private static final String RULES =
      """
      groups:
        - name: lively
          interval: 5s
          rules:
            - alert: SomethingRuns
              expr: up == 1
              labels: { severity: page }
      """;

  public static SandboxFixture of(RunningServer server, int minutes, boolean isDrill) {
    JsonNode created =
        server.post(
            "/api/sandboxes",
            new ObjectMapper()
                .valueToTree(
                    Map.of(
                        "scenario", SCENARIO.formatted(minutes),
                        "seed", SEED,
                        "speed", 0,
                        "rules", RULES,
                        "drill", isDrill))
                .toString());
    return new SandboxFixture(
        created.get("id").asText(),
        created.get("tokens").get("trainer").asText(),
        created.get("tokens").get("onCall").asText());
  }

  public String path() {
    return "/api/sandboxes/" + id;
  }
}
