package dev.skew.observe.exposition;

import dev.skew.observe.exposition.OpenMetricsScanner.SyntaxException;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.TimeSeriesStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads OpenMetrics 1.0 as {@code promtool tsdb create-blocks-from openmetrics} does: every sample
 * needs a timestamp, increasing within its series. Exemplars are ignored.
 */
public final class OpenMetricsReader {

  private static final int MAX_PROBLEMS = 20;

  private static final List<String> TYPES =
      List.of(
          "counter",
          "gauge",
          "histogram",
          "summary",
          "unknown",
          "info",
          "stateset",
          "gaugehistogram");

  private final String file;
  private final TimeSeriesStore store;
  private final List<String> problems = new ArrayList<>();

  private String family = "";
  private String type = "unknown";
  private String help = "";

  /** The series text of the previous line, which most lines repeat. */
  private String series = "";

  private Labels labels = Labels.EMPTY;

  private OpenMetricsReader(String file, TimeSeriesStore store) {
    this.store = store;
    this.file = file;
  }

  /**
   * Reads a text into a store, and returns that store.
   *
   * @param file the file name for error messages
   * @throws OpenMetricsException with the first problems, each with line and column
   */
  public static TimeSeriesStore read(String file, BufferedReader text, TimeSeriesStore into)
      throws IOException, OpenMetricsException {
    OpenMetricsReader reader = new OpenMetricsReader(file, into);
    reader.readAll(text);
    if (!reader.problems.isEmpty()) {
      throw new OpenMetricsException(reader.problems);
    }
    return reader.store;
  }

  private void readAll(BufferedReader text) throws IOException {
    boolean hasEnded = false;
    int number = 1;
    for (String line = text.readLine(); line != null; line = text.readLine()) {
      try {
        if (hasEnded) {
          problems.add("%s:%d:1: unexpected data after # EOF".formatted(file, number));
          return;
        }
        hasEnded = line.equals("# EOF");
        if (!hasEnded) {
          read(line);
        }
      } catch (SyntaxException e) {
        problems.add("%s:%d:%d: %s".formatted(file, number, e.column(), e.getMessage()));
        if (problems.size() == MAX_PROBLEMS) {
          return;
        }
      }
      number++;
    }
    declareFamily();
    if (!hasEnded) {
      problems.add("%s:%d:1: the last line must be # EOF".formatted(file, number));
    }
  }

  private void read(String line) throws SyntaxException {
    OpenMetricsScanner reader = new OpenMetricsScanner(line);
    if (reader.skip("# ")) {
      readMetadata(reader);
    } else {
      readSample(reader);
    }
  }

  private void readMetadata(OpenMetricsScanner reader) throws SyntaxException {
    boolean isType = reader.skip("TYPE ");
    boolean isHelp = !isType && reader.skip("HELP ");
    if (!isType && !isHelp) {
      reader.expect("UNIT ", "HELP, TYPE, UNIT or EOF after '# '");
    }
    String name = reader.skip("\"") ? reader.quotedName() : reader.name("a metric name", true);
    if (!name.equals(family)) {
      declareFamily();
      family = name;
      type = "unknown";
      help = "";
    }
    reader.expect(" ", "a space after the metric name");
    if (isType) {
      type = type(reader);
    } else if (isHelp) {
      help = reader.text();
    }
  }

  private static String type(OpenMetricsScanner reader) throws SyntaxException {
    int column = reader.column();
    String type = reader.text();
    if (!TYPES.contains(type)) {
      throw new SyntaxException(
          column,
          "'" + type + "' is not a metric type; expected one of " + String.join(", ", TYPES));
    }
    return type;
  }

  private void declareFamily() {
    if (!family.isEmpty()) {
      store.declare(
          switch (type) {
            case "counter" -> Metric.counter(family + "_total", help);
            case "gauge" -> Metric.gauge(family, help);
            case "histogram" -> Metric.histogram(family, help);
            case "summary" -> new Metric(family, Metric.Type.SUMMARY, help);
            default -> Metric.untyped(family, help);
          });
    }
  }

  private void readSample(OpenMetricsScanner reader) throws SyntaxException {
    if (series.isEmpty() || !reader.skip(series)) {
      labels = labels(reader);
      reader.expect(" ", "a space and a value after the series");
      series = reader.consumed();
    }
    double value = reader.number("a value");
    reader.expect(" ", "a space and a timestamp after the value");
    int column = reader.column();
    double seconds = reader.number("a Unix timestamp in seconds");
    if (!reader.isAtEnd()) {
      reader.expect(" # {", "end of line or an exemplar");
    }
    try {
      store.add(labels, Math.round(seconds * 1000), value);
    } catch (IllegalArgumentException e) {
      throw new SyntaxException(column, String.valueOf(e.getMessage()));
    }
  }

  private static Labels labels(OpenMetricsScanner reader) throws SyntaxException {
    List<String> pairs = reader.series();
    try {
      return Labels.of(pairs.toArray(String[]::new));
    } catch (IllegalArgumentException e) {
      throw reader.error(String.valueOf(e.getMessage()));
    }
  }
}
