package dev.skew.system.kubernetes.kubectl;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The text of a description, whose tabs separate columns. */
final class Sheet {

  private static final int GAP = 2;

  private final StringBuilder text = new StringBuilder();

  /** Adds a line of cells. The first one holds the indentation. */
  Sheet row(Object... cells) {
    text.append(Stream.of(cells).map(String::valueOf).collect(Collectors.joining("\t")))
        .append('\n');
    return this;
  }

  Sheet field(String name, Object value) {
    return row(name + ":", value);
  }

  /** Adds a field unless its value is empty. */
  Sheet optional(String name, @Nullable Object value) {
    return value == null || value.toString().isEmpty() ? this : field(name, value);
  }

  /** Adds a field with one value per line. */
  Sheet list(String name, Collection<?> values) {
    return field(
        name,
        Rows.orNone(values.stream().map(String::valueOf).collect(Collectors.joining("\n\t"))));
  }

  /** Starts a section; an empty one is a field without a value. */
  Sheet section(String name, boolean isEmpty) {
    return isEmpty ? field(name, Resource.NONE) : row(name + ":");
  }

  /** Adds the underlined titles of a table. */
  Sheet header(String... titles) {
    return row((Object[]) titles).row(Stream.of(titles).map(Sheet::underline).toArray());
  }

  private static String underline(String title) {
    return " ".repeat(title.length() - title.strip().length()) + "-".repeat(title.strip().length());
  }

  /** The text with its tabs. */
  String raw() {
    return text.toString();
  }

  /** Aligns as Go's tabwriter does: a column is aligned across the adjacent lines that have it. */
  String aligned() {
    List<String[]> lines = raw().lines().map(line -> line.split("\t", -1)).toList();
    int columns = lines.stream().mapToInt(cells -> cells.length - 1).max().orElse(0);
    for (int column = 0; column < columns; column++) {
      List<String[]> block = new ArrayList<>();
      for (String[] cells : lines) {
        if (column < cells.length - 1) {
          block.add(cells);
        } else {
          pad(block, column);
        }
      }
      pad(block, column);
    }
    return lines.stream().map(cells -> String.join("", cells) + "\n").collect(Collectors.joining());
  }

  private static void pad(List<String[]> block, int column) {
    int width = block.stream().mapToInt(cells -> cells[column].length()).max().orElse(0) + GAP;
    block.forEach(cells -> cells[column] += " ".repeat(width - cells[column].length()));
    block.clear();
  }
}
