package dev.skew.rehearse.incident.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.observe.exposition.PageReader;
import dev.skew.rehearse.incident.sheet.DecodedText;
import dev.skew.rehearse.incident.sheet.MetricsSheet;
import java.util.regex.Pattern;

/** The formats of files with samples. */
enum MetricsFormat {
  OPEN_METRICS,
  /** See {@link JsonSeries}. */
  JSON,
  /** See {@link SampleLines}. */
  SAMPLE_LINES,
  TABLE;

  private static final Pattern JSON_START =
      Pattern.compile("[\\[\\s]*+\\{\\s*+(\"[^\"]*+\"\\s*+:|}|$)|\\[\\s*+]");
  private static final Pattern SAMPLE_LINE =
      Pattern.compile("\\{.*__name__=\".*|[\\w:]++(\\{.*})?\\s++\\S++\\s++\\d{13}");

  /** The header of a wide table can be longer than the bytes that are examined. */
  private static final Pattern TABLE_START = Pattern.compile("(sep=.\\s+)?\"?Time\"?[,;\\t]");

  private static final Pattern TABLE_NAME = Pattern.compile("(?is).*\\.([ct]sv|xlsx?)(\\.gz)?");

  /** Recognizes a file by its first bytes. Its name only decides which error a broken file gets. */
  static MetricsFormat of(String name, byte[] head) {
    String text =
        new String(head, DecodedText.utf16Of(head).orElse(UTF_8)).replace("\ufeff", "").strip();
    if (JSON_START.matcher(text).lookingAt()) {
      return JSON;
    }
    if (SAMPLE_LINE.matcher(text.lines().findFirst().orElse("").strip()).matches()) {
      return SAMPLE_LINES;
    }
    if (PageReader.isPage(text)) {
      return OPEN_METRICS;
    }
    boolean isTable =
        TABLE_START.matcher(text).lookingAt()
            || TABLE_NAME.matcher(name).matches()
            || MetricsSheet.isTable(head);
    return isTable ? TABLE : OPEN_METRICS;
  }
}
