package dev.skew.system.postgres.tools;

import dev.skew.kernel.text.YamlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rows in the output formats of {@code patronictl}.
 *
 * @param title shown in the top border; with a title, empty cells are left out of JSON and YAML
 */
record Listing(String title, List<String> columns, List<List<Object>> rows) {
  private static final Set<String> RIGHT_ALIGNED = Set.of("TL", "LSN", "Lag in MB");

  /** An unknown format prints nothing, as in Patroni. */
  String format(String format) {
    return switch (format) {
      case "json" -> YamlText.json(objects()) + "\n";
      case "yaml", "yml" -> PlainData.yaml(objects()) + "\n";
      case "tsv" ->
          lines().map(cells -> String.join("\t", cells) + "\n").collect(Collectors.joining());
      case "pretty", "topology" -> table();
      default -> "";
    };
  }

  private List<Map<String, Object>> objects() {
    List<Map<String, Object>> objects = new ArrayList<>();
    for (List<Object> row : rows) {
      Map<String, Object> object = new LinkedHashMap<>();
      IntStream.range(0, columns.size()).forEach(i -> object.put(columns.get(i), row.get(i)));
      object.values().removeIf(cell -> !title.isEmpty() && cell.equals(""));
      objects.add(object);
    }
    return objects;
  }

  private Stream<List<String>> lines() {
    return Stream.concat(
        Stream.of(columns), rows.stream().map(row -> row.stream().map(Object::toString).toList()));
  }

  /** A column of the table, with the width of its longest cell. */
  private record Column(int index, int width, boolean isRightAligned) {

    String pad(String cell) {
      String padding = " ".repeat(width - cell.length());
      return isRightAligned ? padding + cell : cell + padding;
    }
  }

  /** A title names the cluster, and so replaces the first column. */
  private String table() {
    int firstShown = title.isEmpty() ? 0 : 1;
    List<Column> shown =
        IntStream.range(firstShown, columns.size()).mapToObj(this::column).toList();
    String border =
        shown.stream()
            .map(column -> "-".repeat(column.width()))
            .collect(Collectors.joining("-+-", "+-", "-+"));

    List<String> table = new ArrayList<>();
    table.add(withTitle(border));
    table.add(tableRow(shown, columns));
    table.add(border);
    rows.forEach(row -> table.add(tableRow(shown, row)));
    table.add(border);
    return String.join("\n", table) + "\n";
  }

  private Column column(int index) {
    int width = lines().mapToInt(cells -> cells.get(index).length()).max().orElseThrow();
    return new Column(index, width, RIGHT_ALIGNED.contains(columns.get(index)));
  }

  /** Writes as much of the title over a border as fits between its corners. */
  private String withTitle(String border) {
    int length = Math.min(title.length(), border.length() - 2);
    return "+" + title.substring(0, length) + border.substring(length + 1);
  }

  private static String tableRow(List<Column> shown, List<?> cells) {
    return shown.stream()
        .map(column -> column.pad(cells.get(column.index()).toString()))
        .collect(Collectors.joining(" | ", "| ", " |"));
  }
}
