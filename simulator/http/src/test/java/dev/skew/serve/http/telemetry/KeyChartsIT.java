package dev.skew.serve.http.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.serve.http.RunningServer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyChartsIT {

  private static final String SCENARIO =
      """
      name: every-system
      duration: 2m
      topology:
        nodes:
          - { role: postgres, count: 2 }
          - { role: etcd, count: 3 }
          - { role: store, count: 3 }
          - { role: mysql, count: 2 }
          - { role: client }
      workloads:
        - { name: carts, target: store, open: { rate: 2/s }, mix: { write: 1 } }
      """;

  @Test
  void everyChartOfTheSystemsInAScenarioHasData(@TempDir Path directory) {
    try (RunningServer server = new RunningServer(directory, "")) {
      String body =
          new ObjectMapper().valueToTree(Map.of("scenario", SCENARIO, "speed", 0)).toString();
      JsonNode created = server.post("/api/sandboxes", body);
      String path = "/api/sandboxes/" + created.get("id").asText();
      server.runTo(path, 50, created.at("/tokens/trainer").asText());

      JsonNode charts = server.get(path + "/charts");

      assertThat(charts.get("systems").findValuesAsText("name"))
          .containsExactly("PostgreSQL", "etcd", "store", "mysql");
      for (JsonNode chart : charts.findParents("unit")) {
        String query = URLEncoder.encode(chart.get("query").asText(), StandardCharsets.UTF_8);
        assertThat(
                server
                    .get(path + "/prometheus-virtual/api/v1/query?query=" + query)
                    .at("/data/result"))
            .as(chart.toString())
            .isNotEmpty();
      }
    }
  }
}
