package dev.skew.rehearse.handbook;

import java.util.ArrayList;
import java.util.List;

/** Renders Markdown for a terminal: no markup, aligned tables and indented code. */
public final class PlainText {

  private static final String FENCE = "```";
  private static final String CODE_INDENT = "    ";

  private final StringBuilder text = new StringBuilder();
  private final List<List<String>> table = new ArrayList<>();

  private PlainText() {}

  public static String of(String markdown) {
    PlainText plain = new PlainText();
    boolean isCode = false;
    for (String line : markdown.lines().toList()) {
      if (line.startsWith(FENCE)) {
        isCode = !isCode;
      } else if (isCode) {
        plain.appendLine(CODE_INDENT + line);
      } else if (line.startsWith("|")) {
        plain.addRow(line);
      } else {
        plain.endTable();
        plain.appendLine(stripMarkup(line.replaceFirst("^#+ ", "")));
      }
    }
    plain.endTable();
    return plain.text.toString();
  }

  private void appendLine(String line) {
    text.append(line.stripTrailing()).append('\n');
  }

  private void addRow(String line) {
    if (!line.matches("[|: -]+")) {
      String cells = line.substring(1, line.lastIndexOf('|'));
      table.add(
          List.of(cells.split("(?<!\\\\)\\|", -1)).stream()
              .map(cell -> stripMarkup(cell.strip()).replace("\\|", "|"))
              .toList());
    }
  }

  private void endTable() {
    for (List<String> row : table) {
      StringBuilder line = new StringBuilder("  ");
      for (int i = 0; i < row.size(); i++) {
        int column = i;
        int width = table.stream().mapToInt(each -> each.get(column).length()).max().orElse(0);
        line.append(row.get(i)).append(" ".repeat(width - row.get(i).length() + 2));
      }
      appendLine(line.toString());
    }
    table.clear();
  }

  private static String stripMarkup(String text) {
    return text.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").replaceAll("\\*\\*|`", "");
  }
}
