package dev.skew.serve.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.incidents.document.Documents;
import dev.skew.incidents.source.IncidentContent;
import dev.skew.kernel.text.JsonText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

class IncidentUploadsTest {

  @Test
  void sheetsOfMetricsAreRecognizedMergedAndRanked() {
    IncidentContent content = read(sheet("normal.csv", 0, 20), sheet("anomalous.csv", 20, 900));

    assertThat(content.timeline().rows()).isEmpty();
    assertThat(Objects.requireNonNull(content.metrics()).ranking().candidates().get(0).service())
        .isEqualTo("orders");
  }

  @Test
  void oneFileDoesNotReplaceAnotherOfTheSameName() {
    assertThatThrownBy(() -> read(sheet("a.csv", 0, 20), sheet("a.csv", 20, 900)))
        .hasMessageContaining("two metrics files are called a.csv");
  }

  @Test
  void aChannelOfASlackExportIsSelected() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (String channel : List.of("ops", "random")) {
        zip.putNextEntry(new ZipEntry(channel + "/2024-03-05.json"));
        zip.write(
            "{\"ts\": \"1709649120.1\", \"text\": \"hello\"}".getBytes(StandardCharsets.UTF_8));
      }
    }
    var files =
        List.of(
            Map.of(
                "name",
                "a.zip",
                "base64",
                Base64.getEncoder().encodeToString(bytes.toByteArray())));

    assertThatThrownBy(() -> read(Map.of("timelines", files)))
        .hasMessageContaining("select one of these incidents: 'ops', 'random'");
    assertThat(read(Map.of("timelines", files, "select", "ops")).name()).isEqualTo("ops");
  }

  private static IncidentContent read(Object timeline, Object metrics) {
    return read(Map.of("timelines", List.of(timeline), "metricsFiles", List.of(metrics)));
  }

  private static IncidentContent read(Map<String, ?> request) {
    return Documents.read(JsonText.of(request), IncidentSource.class).read(null);
  }

  static Map<String, String> sheet(String name, int fromMinute, int millis) {
    StringBuilder text = new StringBuilder("Time,orders latency (ms),carts latency (ms)\n");
    for (int minute = fromMinute; minute < fromMinute + 20; minute++) {
      text.append(
          "2024-03-05T14:%02d:00Z,%d,%d\n".formatted(minute, millis + minute % 2, 10 + minute % 2));
    }
    return Map.of("name", name, "text", text.toString());
  }
}
