package dev.skew.system.etcd.etcdctl;

import java.util.ArrayList;
import java.util.List;

/** A table in etcdctl's format, with centered titles and right-aligned cells. */
final class AsciiTable {

  private AsciiTable() {}

  static String of(List<String> titles, List<List<String>> rows) {
    StringBuilder rule = new StringBuilder("+");
    StringBuilder head = new StringBuilder("|");
    List<Integer> widths = new ArrayList<>();
    for (int i = 0; i < titles.size(); i++) {
      int column = i;
      String title = titles.get(i);
      int width =
          rows.stream().mapToInt(row -> row.get(column).length()).reduce(title.length(), Math::max);
      int left = (width - title.length()) / 2;
      widths.add(width);
      rule.append("-".repeat(width + 2)).append('+');
      head.append(" ".repeat(left + 1)).append(title);
      head.append(" ".repeat(width - title.length() - left + 1)).append('|');
    }
    StringBuilder table = new StringBuilder();
    table.append(rule).append('\n').append(head).append('\n').append(rule).append('\n');
    for (List<String> row : rows) {
      table.append('|');
      for (int i = 0; i < row.size(); i++) {
        String cell = row.get(i);
        table.append(" ".repeat(widths.get(i) - cell.length() + 1)).append(cell).append(" |");
      }
      table.append('\n');
    }
    return table.append(rule).append('\n').toString();
  }
}
