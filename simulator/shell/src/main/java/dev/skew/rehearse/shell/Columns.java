package dev.skew.rehearse.shell;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A table in kubectl's format: left-aligned columns, three spaces apart. */
public final class Columns {

  private static final String UNITS = "KMGTP";

  private final List<List<String>> rows = new ArrayList<>();

  public Columns(String... titles) {
    rows.add(List.of(titles));
  }

  public void add(String... cells) {
    rows.add(List.of(cells));
  }

  /** Renders the first columns; only {@code -o wide} shows the rest. */
  public String render(int count) {
    return align(rows.stream().map(row -> row.subList(0, count)).toList(), 3, false);
  }

  /** Pads each cell to the width of its column plus a gap; the last of a row only on request. */
  public static String align(List<List<String>> rows, int gap, boolean padsLast) {
    int[] widths = new int[rows.isEmpty() ? 0 : rows.get(0).size()];
    Arrays.setAll(widths, i -> rows.stream().mapToInt(row -> row.get(i).length()).max().orElse(0));
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      for (int i = 0; i < widths.length; i++) {
        boolean isPadded = padsLast || i < widths.length - 1;
        text.append(row.get(i))
            .append(" ".repeat(isPadded ? widths[i] - row.get(i).length() + gap : 0));
      }
      text.append('\n');
    }
    return text.toString();
  }

  /** A size as coreutils prints it with {@code -h}: rounded up, with one decimal below 10. */
  public static String humanSize(long amount) {
    double value = (double) amount;
    int unit = -1;
    while (value >= 1024 && unit < UNITS.length() - 1) {
      value /= 1024;
      unit++;
    }
    if (unit < 0) {
      return Long.toString(amount);
    }
    double tenths = Math.ceil(value * 10) / 10;
    return (tenths < 10
            ? String.format(Locale.ROOT, "%.1f", tenths)
            : Long.toString((long) Math.ceil(value)))
        + UNITS.charAt(unit);
  }
}
