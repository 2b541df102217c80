package dev.skew.serve.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class IncidentUploadsTest {

  @Test
  void sheetsOfMetricsAreRecognizedMergedAndRanked() {
    IncidentSource.Content content =
        read(sheet("normal.csv", 0, 20), sheet("anomalous.csv", 20, 900));

    assertThat(content.timeline().rows()).isEmpty();
    assertThat(Objects.requireNonNull(content.metrics()).ranking().candidates().get(0).service())
        .isEqualTo("orders");
  }

  @Test
  void oneFileDoesNotReplaceAnotherOfTheSameName() {
    assertThatThrownBy(() -> read(sheet("a.csv", 0, 20), sheet("a.csv", 20, 900)))
        .hasMessageContaining("two metrics files are called a.csv");
  }

  private static IncidentSource.Content read(Object timeline, Object metrics) {
    var request = Map.of("timelines", List.of(timeline), "metricsFiles", List.of(metrics));
    return Documents.read(Documents.write(request), IncidentSource.class).read(null);
  }

  private static Map<String, String> sheet(String name, int fromMinute, int millis) {
    StringBuilder text = new StringBuilder("Time,orders latency (ms),carts latency (ms)\n");
    for (int minute = fromMinute; minute < fromMinute + 20; minute++) {
      text.append(
          "2024-03-05T14:%02d:00Z,%d,%d\n".formatted(minute, millis + minute % 2, 10 + minute % 2));
    }
    return Map.of("name", name, "text", text.toString());
  }
}
