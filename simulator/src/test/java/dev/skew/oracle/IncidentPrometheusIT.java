package dev.skew.oracle;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.incidents.source.NamedFile;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports an incident of a real etcd cluster from a real Prometheus that holds its samples. */
class IncidentPrometheusIT {

  private static final Path DUMP =
      Checkout.path(
          "simulator/jobs/incidents/src/test/resources/incidents/real-etcd/incident.json.gz");

  /** Unix times around all samples of the dump. */
  private static final String FROM = "1798240000";

  private static final String TO = "1798241000";

  @Test
  void aConfiguredSourceGivesTheSameIncidentAsAnUploadOfItsSamples(@TempDir Path directory)
      throws Exception {
    RealTools.require("prometheus", "promtool");
    String dump = readDump();
    Path samples = Files.writeString(directory.resolve("dump.om"), openMetrics(dump));

    try (RealPrometheus prometheus = RealPrometheus.startOnDump(samples, directory);
        RunningServer server =
            new RunningServer(
                directory.resolve("skew"),
                "history-sources.prod.url = \"" + prometheus.url() + "\"")) {
      JsonNode downloaded = create(server, fromSource("job=kv-prod"));
      JsonNode uploaded =
          create(server, Map.of("name", "kv", "metrics", NamedFile.of("prod", dump)));

      assertThat(downloaded).isEqualTo(uploaded);
      assertThat(downloaded.path("scenario").asText()).contains("node crash", "node pause");
      assertThat(create(server, fromSource("job=other")).path("detail").asText())
          .startsWith("prod: has no metrics");
    }
  }

  private static Map<String, ?> fromSource(String match) {
    return Map.of(
        "name", "kv", "metricsSource", "prod", "from", FROM, "to", TO, "match", List.of(match));
  }

  /** The response without the random ID of the incident. */
  private static JsonNode create(RunningServer server, Map<String, ?> body) {
    return ((ObjectNode) server.post("/api/incidents", JsonText.of(body))).without("id");
  }

  private static String readDump() throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(DUMP))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Converts a response of the query API to the format that promtool imports. */
  private static String openMetrics(String response) {
    StringBuilder text = new StringBuilder();
    for (JsonNode series : RunningServer.json(response).at("/data/result")) {
      ObjectNode metric = (ObjectNode) series.get("metric");
      String name = metric.remove("__name__").asText();
      String labels =
          metric.properties().stream()
              .map(label -> label.getKey() + "=" + label.getValue())
              .collect(joining(",", "{", "}"));
      for (JsonNode sample : series.get("values")) {
        String seconds = sample.get(0).decimalValue().toPlainString();
        text.append(name + labels + " " + sample.get(1).asText() + " " + seconds + "\n");
      }
    }
    return text + "# EOF\n";
  }
}
