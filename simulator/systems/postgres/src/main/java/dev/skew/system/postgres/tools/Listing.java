package dev.skew.system.postgres.tools;

import dev.skew.kernel.text.YamlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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

  /** The title replaces the first column. */
  private String table() {
    List<StringBuilder> lines = lines().map(cells -> new StringBuilder("|")).toList();
    StringBuilder rule = new StringBuilder("+");
    for (int i = title.isEmpty() ? 0 : 1; i < columns.size(); i++) {
      int column = i;
      List<String> cells = lines().map(each -> each.get(column)).toList();
      int width = cells.stream().mapToInt(String::length).max().orElseThrow();
      String format = (RIGHT_ALIGNED.contains(columns.get(i)) ? " %" : " %-") + width + "s |";
      rule.append("-".repeat(width + 2)).append('+');
      IntStream.range(0, cells.size())
          .forEach(
              row -> lines.get(row).append(String.format(Locale.ROOT, format, cells.get(row))));
    }
    int length = Math.min(title.length(), rule.length() - 2);
    List<CharSequence> all = new ArrayList<>(lines);
    all.add(0, "+" + title.substring(0, length) + rule.substring(length + 1));
    all.add(2, rule);
    all.add(rule);
    return String.join("\n", all) + "\n";
  }
}
