package dev.skew.rehearse.shell;

import java.util.ArrayList;
import java.util.List;

/** A table in kubectl's format: left-aligned columns, three spaces apart. */
public final class Columns {

  private final List<List<String>> rows = new ArrayList<>();

  public Columns(String... titles) {
    rows.add(List.of(titles));
  }

  public void add(String... cells) {
    rows.add(List.of(cells));
  }

  /** Renders the first columns; only {@code -o wide} shows the rest. */
  public String render(int count) {
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      for (int i = 0; i < count; i++) {
        String cell = row.get(i);
        text.append(cell);
        if (i < count - 1) {
          text.append(" ".repeat(width(i) - cell.length() + 3));
        }
      }
      text.append('\n');
    }
    return text.toString();
  }

  private int width(int column) {
    return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
  }
}
