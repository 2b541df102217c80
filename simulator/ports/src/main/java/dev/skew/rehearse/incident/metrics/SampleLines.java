package dev.skew.rehearse.incident.metrics;

import dev.skew.observe.exposition.SeriesText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SampleCollector;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads lines with a series, a value and a time in milliseconds, as {@code promtool tsdb dump} and
 * {@code /api/v1/export/prometheus} of VictoriaMetrics write them.
 */
final class SampleLines {
  /**
   * A time in 2001. An earlier time has lost a digit, as in the last line of an interrupted dump.
   */
  private static final long EARLIEST_MILLIS = 1_000_000_000_000L;

  private final String file;
  private final SampleCollector target;
  private final Map<String, SampleCollector.Appender> series = new HashMap<>(); // never iterated
  private long number;
  private final Set<Labels> histograms = new TreeSet<>();

  SampleLines(String file, SampleCollector target) {
    this.file = file;
    this.target = target;
  }

  void read(BufferedReader text) throws IOException {
    for (String line = text.readLine(); line != null; line = text.readLine()) {
      number++;
      if (!line.isBlank() && !line.startsWith("#")) {
        readSample(line.strip());
      }
    }
  }

  /** The series with native histograms, whose samples were skipped. */
  List<Labels> histograms() {
    return List.copyOf(histograms);
  }

  private void readSample(String line) {
    int timeStart = startOfLastWord(line);
    String rest = line.substring(0, timeStart).stripTrailing();
    if (rest.endsWith("}") && rest.contains("} {count:")) {
      String name = rest.substring(0, rest.lastIndexOf("} {count:") + 1);
      histograms.add(SeriesText.parse(name).orElseThrow(this::invalidLine));
      return;
    }
    int valueStart = startOfLastWord(rest);
    try {
      long atMillis = Long.parseLong(line.substring(timeStart));
      double value = SampleText.value(rest.substring(valueStart));
      if (atMillis < EARLIEST_MILLIS || !SampleText.isMillis((double) atMillis)) {
        throw invalidLine();
      }
      series
          .computeIfAbsent(rest.substring(0, valueStart).stripTrailing(), this::open)
          .add(atMillis, value);
    } catch (NumberFormatException e) {
      throw invalidLine();
    }
  }

  private static int startOfLastWord(String text) {
    int start = text.length();
    while (start > 0 && text.charAt(start - 1) > ' ') {
      start--;
    }
    return start;
  }

  private SampleCollector.Appender open(String name) {
    return target.series(SeriesText.parse(name).orElseThrow(this::invalidLine));
  }

  private MetricsException invalidLine() {
    return new MetricsException(
        "%s:%d: expected a series, a value and a time in milliseconds, such as {__name__=\"up\"} 1 1717372800000; correct the line, or export the file again"
            .formatted(file, number));
  }
}
