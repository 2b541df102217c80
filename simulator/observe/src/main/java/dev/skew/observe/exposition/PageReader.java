package dev.skew.observe.exposition;

import dev.skew.observe.exposition.OpenMetricsScanner.SyntaxException;
import dev.skew.observe.telemetry.Labels;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Streams the samples of a page or a dump, in the Prometheus text format or OpenMetrics. Unlike
 * {@link OpenMetricsReader}, it requires no timestamps and keeps nothing.
 */
public final class PageReader {

  private static final int MAX_LINE_LENGTH = 1 << 16;

  /** A larger timestamp is in milliseconds, as in the text format. */
  private static final double MAX_SECONDS = 1e11;

  private static final Pattern TYPE = Pattern.compile("#\\s*TYPE\\s+(\\S+)\\s+(\\w+).*");
  private static final Pattern SAMPLE =
      Pattern.compile(
          "([a-zA-Z_][\\w:]*+(?<!:)|(?=\\{[\\w\"]))(\\{.*})?\\s+([-+\\d.eE]+|NaN|[-+]?Inf)(\\s.*)?");

  /** A line that {@code curl -i} prints before the page. */
  private static final Pattern HEADER =
      Pattern.compile("\\uFEFF?(HTTP/[\\d.]+ \\d{3}\\b|[\\w-]+: ).*");

  /** Receives the content of a page. */
  public interface Sink {
    void type(String family, String type);

    /**
     * A sample.
     *
     * @param seconds NaN if it has no timestamp
     */
    void sample(Labels series, double value, double seconds);
  }

  private PageReader() {}

  /** Whether the beginning of a text is that of a page. */
  public static boolean isPage(String start) {
    boolean hasHeaders = start.replace("\uFEFF", "").startsWith("HTTP/");
    return start
        .replace("\uFEFF", "")
        .lines()
        .map(String::strip)
        .dropWhile(line -> hasHeaders && (line.isEmpty() || HEADER.matcher(line).matches()))
        .filter(line -> !line.isEmpty() && (!line.startsWith("#") || line.startsWith("# TYPE ")))
        .findFirst()
        .filter(line -> TYPE.matcher(line).matches() || SAMPLE.matcher(line).matches())
        .filter(line -> line.startsWith("#") || line.matches("up .*|[^ ]*[_{].*"))
        .isPresent();
  }

  /**
   * Reads a page.
   *
   * @throws OpenMetricsException at the first invalid line, whose text it does not repeat
   */
  public static void read(String file, Reader text, Sink sink)
      throws IOException, OpenMetricsException {
    StringBuilder line = new StringBuilder();
    char[] buffer = new char[1 << 13];
    int number = 1;
    boolean isInHeaders = true;
    try {
      for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
        for (int i = 0; i < count; i++) {
          if (buffer[i] == '\n' || buffer[i] == '\r') {
            isInHeaders = isInHeaders && (line.isEmpty() || HEADER.matcher(line).matches());
            read(isInHeaders ? "" : line.toString(), sink);
            line.setLength(0);
            number += buffer[i] == '\n' ? 1 : 0;
          } else if (line.append(buffer[i]).length() > MAX_LINE_LENGTH) {
            throw new SyntaxException(MAX_LINE_LENGTH, "too long");
          }
        }
      }
      read(line.toString(), sink);
    } catch (SyntaxException e) {
      throw new OpenMetricsException(
          List.of(
              "%s:%d:%d: invalid sample; expected name{label=\"value\"} and a number, in at most 64 KiB"
                  .formatted(file, number, e.column())));
    }
  }

  private static void read(String text, Sink sink) throws SyntaxException {
    String line = text.replace("\uFEFF", "").replace('\t', ' ').strip();
    if (line.startsWith("#")) {
      Matcher type = TYPE.matcher(line);
      if (type.matches()) {
        sink.type(type.group(1), type.group(2));
      }
    } else if (!line.isEmpty()) {
      OpenMetricsScanner scanner = new OpenMetricsScanner(line);
      List<String> pairs = scanner.looseSeries();
      scanner.skipSpaces();
      double value = scanner.number("a value");
      scanner.skipSpaces();
      double time = scanner.isAtEnd() || scanner.skip("#") ? Double.NaN : scanner.number("a time");
      Labels series;
      try {
        series = Labels.of(pairs.toArray(String[]::new));
      } catch (IllegalArgumentException e) {
        throw scanner.error("invalid labels");
      }
      sink.sample(series, value, time > MAX_SECONDS ? time / 1000 : time);
    }
  }
}
