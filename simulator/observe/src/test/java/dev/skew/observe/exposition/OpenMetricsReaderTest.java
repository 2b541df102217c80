package dev.skew.observe.exposition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.TimeSeriesStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenMetricsReaderTest {

  @Test
  void samplesAreReadWithTheirTimesAndFamiliesWithTheirTypes() throws Exception {
    TimeSeriesStore store =
        read(
            """
            # TYPE sent counter
            # HELP sent What was \\"sent\\".
            sent_total{To="a\\nb"} 1e3 12.345 # {trace="x"} 1
            # TYPE lag unknown
            lag -Inf 7
            # EOF
            """);

    List<Series> series = store.select(List.of(), 0, 100_000);
    Samples sent = new Samples();
    series.get(0).read(0, 100_000, sent);

    assertThat(series)
        .extracting(Series::labels)
        .containsExactly(
            Labels.of("__name__", "sent_total", "To", "a\nb"), Labels.of("__name__", "lag"));
    assertThat(sent.millisAt(0)).isEqualTo(12_345);
    assertThat(sent.valueAt(0)).isEqualTo(1000);
    assertThat(store.metrics())
        .containsExactly(
            Metric.untyped("lag", ""), Metric.counter("sent_total", "What was \"sent\"."));
  }

  @Test
  void reportsEveryErrorWithItsPosition() {
    assertThat(
            problems(
                """
                up{job="a} 1 1
                up{job=a} 1 1
                up{job="a",job="b"} 1 1
                up one 1
                up 1
                up 1 2
                up 1 2
                up 1 3 4
                # TYPE up number

                """))
        .containsExactly(
            "a.om:1:15: label value has no closing '\"'",
            "a.om:2:7: expected =\" and a label value, got '='",
            "a.om:3:20: duplicate label job",
            "a.om:4:4: expected a value, got 'one'",
            "a.om:5:5: expected a space and a timestamp after the value, got end of line",
            "a.om:7:6: up: a sample at 2000 ms must be later than the last one, at 2000 ms",
            "a.om:8:7: expected end of line or an exemplar, got ' '",
            "a.om:9:11: 'number' is not a metric type; expected one of counter,"
                + " gauge, histogram, summary, unknown, info, stateset, gaugehistogram",
            "a.om:10:1: expected a metric name, got end of line",
            "a.om:11:1: the last line must be # EOF");
  }

  @Test
  void rejectsDataAfterEof() {
    assertThat(problems("# EOF\nup 1 1\n"))
        .containsExactly("a.om:2:1: unexpected data after # EOF");
  }

  private static TimeSeriesStore read(String text) throws IOException, OpenMetricsException {
    return OpenMetricsReader.read(
        "a.om",
        new BufferedReader(new StringReader(text)),
        new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS));
  }

  private static List<String> problems(String text) {
    return catchThrowableOfType(OpenMetricsException.class, () -> read(text)).problems();
  }
}
