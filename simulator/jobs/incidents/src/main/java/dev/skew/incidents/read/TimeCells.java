package dev.skew.incidents.read;

import static dev.skew.incidents.read.Columns.DATETIME;
import static dev.skew.incidents.read.Columns.MESSAGE;

import dev.skew.kernel.text.Timestamp;
import java.util.regex.Pattern;

/** Reads what people write in a time column besides a timestamp. */
final class TimeCells {
  private static final Pattern WITHOUT_COLON =
      Pattern.compile("^(~?(?:[01]?\\d|2[0-3]))\\.?([0-5]\\d)(?=$| [A-Z(])");

  private TimeCells() {}

  /** Rewrites the time of a record as a timestamp or an offset, if it contains one. */
  static void normalize(SourceRecord row) {
    String cell = row.text(DATETIME);
    if (cell.isEmpty() || Timestamp.parse(cell).isPresent()) {
      return;
    }
    String text = WITHOUT_COLON.matcher(cell).replaceFirst("$1:$2");
    int end = Timestamp.prefix(text).map(Timestamp.Prefix::end).orElse(0);
    if (text.matches("T ?[-+\u22120].*") && Offsets.seconds(text).isPresent()) {
      row.put(DATETIME, "").put(Columns.OFFSET, text);
    } else if (end > 0) {
      String remark =
          text.substring(end)
              .replaceAll("^[\\s(/,*]+|[\\s)]+$", "")
              .replaceFirst("^([-\u2013\u2014]|to\\b) *", "until ");
      row.put(DATETIME, text.substring(0, end));
      if (!remark.isEmpty()) {
        row.put(MESSAGE, row.text(MESSAGE) + " (" + remark + ")");
      }
    } else if (Timestamp.parse(row.text(Columns.DATE)).isPresent()) {
      row.put(DATETIME, row.text(Columns.DATE)).put(MESSAGE, row.text(MESSAGE) + " (" + cell + ")");
    }
  }
}
