package dev.skew.incidents.read;

import static dev.skew.incidents.read.Columns.DATETIME;
import static dev.skew.incidents.read.Columns.MESSAGE;

import dev.skew.kernel.text.Timestamp;
import java.util.regex.Pattern;

/** Reads what people write in a time column besides a timestamp. */
final class TimeCells {
  /** A time such as {@code 1432} or {@code 14.32}, alone or before a zone or a remark. */
  private static final Pattern WITHOUT_COLON =
      Pattern.compile("^(~?(?:[01]?\\d|2[0-3]))\\.?([0-5]\\d)(?=$| [A-Z(])");

  /** An offset such as {@code T+5m} or {@code T0}. U+2212 is the minus sign. */
  private static final Pattern OFFSET = Pattern.compile("T ?[0+\u2212-].*");

  /** A dash or "to" before a second time, as in {@code 14:32 - 14:40}. */
  private static final Pattern START_OF_END =
      Pattern.compile("^(?:[-\u2013\u2014]|to\\b) *(?=~?\\d)");

  private TimeCells() {}

  /**
   * Rewrites the time of a record as a timestamp or an offset, or else takes its date. The rest of
   * the cell becomes a remark after the message.
   */
  static void normalize(SourceRecord row) {
    String cell = row.text(DATETIME);
    if (cell.isEmpty() || Timestamp.parse(cell).isPresent()) {
      return;
    }
    String text = WITHOUT_COLON.matcher(cell).replaceFirst("$1:$2");
    int end = Timestamp.prefix(text).map(Timestamp.Prefix::end).orElse(0);
    if (OFFSET.matcher(text).matches() && Offsets.seconds(text).isPresent()) {
      row.put(DATETIME, "").put(Columns.OFFSET, text);
    } else if (end > 0) {
      String remark = remark(text.substring(end));
      row.put(DATETIME, text.substring(0, end));
      if (!remark.isEmpty()) {
        row.put(MESSAGE, row.text(MESSAGE) + " (" + remark + ")");
      }
    } else if (Timestamp.parse(row.text(Columns.DATE)).isPresent()) {
      row.put(DATETIME, row.text(Columns.DATE)).put(MESSAGE, row.text(MESSAGE) + " (" + cell + ")");
    }
  }

  /** The text after a time, without the separators and parentheses around it. */
  static String remark(String rest) {
    String text = rest.replaceFirst("^[\\s/,*]+", "").strip();
    if (text.startsWith("(") && text.endsWith(")")) {
      text = text.substring(1, text.length() - 1).strip();
    }
    return START_OF_END.matcher(text).replaceFirst("until ").replaceFirst("^[-\u2013\u2014] *", "");
  }
}
