package dev.skew.serve.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** A coverage map that takes seconds, with gaps and failures that page. */
public final class SmallMap {
  public static final String SYSTEM =
      """
      name: site
      duration: 3m
      topology: { nodes: [{ role: service, service: web, count: 2 }] }
      services: { graph: [{ name: web }] }
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      """;
  public static final String RULES =
      """
      groups:
        - name: site
          rules:
            - { alert: Down, expr: up == 0, for: 1m, labels: { severity: page } }
      """;
  public static final String CREDENTIAL = "0f3a9c27d1b84e65a7c2f09d3b1e8a46";
  public static final String ROUTING =
      "{route: {receiver: team}, receivers: [{name: team, pagerduty_configs: [{routing_key: %s}]}]}"
          .formatted(CREDENTIAL);

  private SmallMap() {}

  /** The body of {@code POST /api/tunings}. */
  public static ObjectNode request(String... faults) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("system", SYSTEM)
        .put("rules", RULES)
        .put("routing", ROUTING)
        .put("baseline", "off")
        .putPOJO("faults", List.of(faults));
  }
}
