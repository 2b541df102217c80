package dev.skew.system.postgres.tools;

import dev.skew.kernel.text.YamlText;
import dev.skew.rehearse.shell.BoxTable;
import dev.skew.rehearse.shell.BoxTable.Alignment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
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

  /** A title names the cluster, and so replaces the first column. */
  private String table() {
    int firstShown = title.isEmpty() ? 0 : 1;
    List<List<String>> lines = lines().map(row -> row.subList(firstShown, columns.size())).toList();
    List<String> titles = lines.get(0);
    BoxTable box = new BoxTable(titles, lines);
    IntFunction<Alignment> alignment =
        i -> RIGHT_ALIGNED.contains(titles.get(i)) ? Alignment.RIGHT : Alignment.LEFT;
    String head = withTitle(box.border()) + box.line(titles, alignment) + box.border();
    return lines.stream()
        .skip(1)
        .map(row -> box.line(row, alignment))
        .collect(Collectors.joining("", head, box.border()));
  }

  /** Writes as much of the title over a border as fits between its corners. */
  private String withTitle(String border) {
    int length = Math.min(title.length(), border.strip().length() - 2);
    return "+" + title.substring(0, length) + border.substring(length + 1);
  }
}
