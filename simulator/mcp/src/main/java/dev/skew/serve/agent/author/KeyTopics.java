package dev.skew.serve.agent.author;

import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.ScenarioSchema;
import dev.skew.rehearse.scenario.ScenarioTable;
import dev.skew.rehearse.scenario.Shape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The keys of a scenario, by their paths, such as {@code services.edges.retry.attempts}. */
final class KeyTopics {
  private static final Pattern LINK = Pattern.compile("\\[([^\\]]+)]\\([^)]*\\)");

  /** The paths at which each table is used. */
  private final Map<ObjectShape<?>, List<String>> prefixes = new LinkedHashMap<>();

  private KeyTopics() {}

  /** A key of a table that is used in several places is one topic, with several names. */
  static List<Topic> all() {
    KeyTopics keys = new KeyTopics();
    keys.visit(ScenarioTable.SCENARIO, "", List.of());
    List<Topic> topics = new ArrayList<>();
    topics.add(
        new Topic(
            Topic.Kind.KEY,
            List.of(ScenarioTable.SCENARIO.name()),
            ScenarioTable.SCENARIO.name() + ": " + ScenarioTable.SCENARIO.doc(),
            table(ScenarioTable.SCENARIO).strip()));
    keys.prefixes.forEach((table, paths) -> topics.addAll(topicsOf(table, paths)));
    return topics;
  }

  private void visit(ObjectShape<?> table, String prefix, List<ObjectShape<?>> outer) {
    if (outer.contains(table)) {
      return;
    }
    prefixes.computeIfAbsent(table, any -> new ArrayList<>()).add(prefix);
    List<ObjectShape<?>> path = new ArrayList<>(outer);
    path.add(table);
    for (Field<?, ?> field : table.fields()) {
      tablesIn(field.shape()).forEach(each -> visit(each, prefix + field.key() + ".", path));
    }
  }

  private static List<ObjectShape<?>> tablesIn(Shape<?> shape) {
    return shape instanceof ObjectShape<?> table
        ? List.of(table)
        : shape.parts().stream().flatMap(each -> tablesIn(each).stream()).distinct().toList();
  }

  private static <T> List<Topic> topicsOf(ObjectShape<T> table, List<String> prefixes) {
    List<Topic> topics = new ArrayList<>();
    for (Field<T, ?> field : table.fields()) {
      List<String> names = new ArrayList<>();
      prefixes.stream()
          .sorted(Comparator.comparingInt(String::length))
          .forEach(each -> names.add(each + field.key()));
      String summary = line(names.get(0), field, table);
      StringBuilder help = new StringBuilder(summary);
      for (ObjectShape<?> inner : tablesIn(field.shape())) {
        help.append(table(inner));
        names.add(inner.name());
      }
      topics.add(new Topic(Topic.Kind.KEY, names, summary, help.toString()));
    }
    return topics;
  }

  private static <T> String table(ObjectShape<T> table) {
    return table.fields().stream()
        .map(field -> "\n  " + line(field.key(), field, table))
        .collect(Collectors.joining("", "\n" + table.name() + ": " + plain(table.doc()), ""));
  }

  private static <T> String line(String name, Field<T, ?> field, ObjectShape<T> table) {
    String value = ScenarioSchema.defaultValue(field, table.template());
    String fallback = value.isEmpty() ? "" : (field.required() ? "; " : "; default ") + value;
    return plain("%s (%s%s): %s".formatted(name, field.shape().type(), fallback, field.doc()));
  }

  /** The tables are written for the reference, in Markdown. */
  private static String plain(String markdown) {
    return LINK.matcher(markdown).replaceAll("$1").replace("`", "");
  }
}
