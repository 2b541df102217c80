package dev.skew.rehearse.shell;

import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** A table between borders of plus signs and dashes, as the clients of databases print it. */
public final class BoxTable {

  /** The place of a text in a wider cell. */
  public enum Alignment {
    LEFT,
    CENTER,
    RIGHT
  }

  private final int[] widths;

  /** Gives each column the width of its longest text. */
  public BoxTable(List<String> titles, List<List<String>> rows) {
    widths = titles.stream().mapToInt(String::length).toArray();
    rows.forEach(row -> Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).length())));
  }

  /** A horizontal border, with its line break. */
  public String border() {
    return Arrays.stream(widths)
        .mapToObj("-"::repeat)
        .collect(Collectors.joining("-+-", "+-", "-+\n"));
  }

  /** A line of cells, given the alignment of each column. */
  public String line(List<String> cells, IntFunction<Alignment> alignment) {
    StringJoiner line = new StringJoiner(" | ", "| ", " |\n");
    for (int i = 0; i < widths.length; i++) {
      int spare = widths[i] - cells.get(i).length();
      int before =
          switch (alignment.apply(i)) {
            case LEFT -> 0;
            case CENTER -> spare / 2;
            case RIGHT -> spare;
          };
      line.add(" ".repeat(before) + cells.get(i) + " ".repeat(spare - before));
    }
    return line.toString();
  }
}
