package dev.skew.runs.report;

import java.util.List;

/** A row of an HTML table, with a CSS class. */
public record TableRow(String style, List<String> cells) {

  public static TableRow of(String... cells) {
    return styled("", cells);
  }

  public static TableRow styled(String style, String... cells) {
    return new TableRow(style, List.of(cells));
  }
}
