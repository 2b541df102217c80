package dev.skew.serve.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.observe.dashboard.Dashboards;
import dev.skew.observe.dashboard.GrafanaFiles;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Tests the files that {@link GrafanaFiles} wrote for the archive. */
class GrafanaDashboardsIT {

  private static final Path DIRECTORY = Path.of("target/grafana");
  private static final Path CHECKSUMS = Checkout.testResource("grafana-checksums.txt");
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void filesChangeOnlyOnPurpose() throws IOException, NoSuchAlgorithmException {
    StringBuilder checksums = new StringBuilder();
    for (String name : Dashboards.titles().keySet().stream().sorted().toList()) {
      byte[] content = Files.readAllBytes(DIRECTORY.resolve(name + ".json"));
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(content);
      checksums.append(HexFormat.of().formatHex(digest) + "  " + name + ".json\n");
    }
    ExpectedText.assertFile(CHECKSUMS, checksums.toString());
  }

  /** Sends range queries, as Grafana does. */
  @Test
  void everyQuerySucceeds() throws IOException {
    PrometheusApiFixture sandbox = new PrometheusApiFixture(ClockMap.absolute());
    for (String name : Dashboards.titles().keySet()) {
      JsonNode dashboard = JSON.readTree(DIRECTORY.resolve(name + ".json").toFile());
      assertThat(dashboard.path("panels")).as(name).isNotEmpty();
      for (JsonNode target : dashboard.findValues("targets")) {
        for (JsonNode each : target) {
          String expression = each.path("expr").asText();
          String request =
              "POST query_range?start=%d&end=%d&step=15&query=%s"
                  .formatted(
                      PrometheusApiFixture.START,
                      PrometheusApiFixture.END,
                      URLEncoder.encode(expression, StandardCharsets.UTF_8));
          assertThat(sandbox.send(request).status()).as(expression).isEqualTo(200);
        }
      }
    }
  }
}
