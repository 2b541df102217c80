package dev.skew.observe.dashboard;

import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.dashboard.PanelDefinition.Query;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The definition of a built-in dashboard: a YAML resource with a title and panels.
 *
 * <p>Its {@code fragments}, and those of shared.yaml, are text to reuse in queries and limits:
 * {@code ratio(a; b): $a / $b} is used as {@code $ratio(x; y)}.
 *
 * <p>A panel has a stable {@code id}, a {@code title} and a {@code target} in words. If it is
 * {@code optional}, it is omitted when it has no rows. Its {@code type} is {@code table} (the
 * default; a column per query), {@code figures} (a row per query), {@code bars} or {@code list} (a
 * row per series), {@code heatmap} (a column per query with data), {@code matrix} (a column per
 * value of the label in the query's title), {@code windows} (a row per series of its {@code
 * subjects}; a query has no value until there is data for its {@code window}), {@code changes}, or
 * one whose rows {@link CallRows} computes from the queries that name an {@code input}.
 *
 * <p>A query has a {@code title} and a {@code query}. {@code formerly} is its previous text, under
 * which stored runs keep their values.
 *
 * <p>Either can set {@code unit}, {@code row} and {@code limits}. {@code row} names a row by labels
 * in braces, where {@code machine} is the instance without its port. Limits read {@code warn above
 * 1, alert 2, page 3}, or use {@code below}, or {@code beyond} for absolute values.
 */
record DashboardFile(String title, List<PanelDefinition> panels) {
  private static final YamlTree.Kind KIND = new YamlTree.Kind("a dashboard", "a title and panels");

  private static final YamlValue SHARED = parse(resource("shared"), new Problems("shared.yaml"));

  /** In the order in which to check them on call. They are read when this class is first used. */
  static final Map<String, DashboardFile> BUILT_IN =
      readAll(
          "truth-health",
          "truth-audit",
          "standup",
          "pillars",
          "clock-skew",
          "message-flow",
          "timeouts",
          "logical-clocks",
          "retry-storm",
          "services",
          "slo",
          "workloads");

  private static Map<String, DashboardFile> readAll(String... names) {
    Map<String, DashboardFile> files = new LinkedHashMap<>();
    for (String name : names) {
      files.put(name, read(name, resource(name)));
    }
    return Collections.unmodifiableMap(files);
  }

  private static String resource(String name) {
    return BundledText.read(DashboardFile.class, name + ".yaml");
  }

  private static YamlValue parse(String text, Problems problems) {
    return Objects.requireNonNull(
        YamlValue.read(text, KIND, problems), () -> problems.inOrder().toString());
  }

  static DashboardFile read(String name, String text) {
    Problems problems = new Problems(name + ".yaml");
    YamlValue root = parse(text, problems);
    Fragments fragments = new Fragments();
    fragments.define("podSuffix", ChangeMarkers.POD_SUFFIX);
    for (YamlValue file : List.of(SHARED, root)) {
      YamlValue defined = file.fields("title", "fragments", "panels").get("fragments");
      if (defined != null) {
        defined.entries().forEach((signature, value) -> fragments.define(signature, value.text()));
      }
    }
    List<PanelDefinition> panels =
        root.itemsAt("panels").stream().map(panel -> panel(panel, fragments)).toList();
    if (problems.count() > 0) {
      throw new IllegalArgumentException(problems.inOrder().toString());
    }
    return new DashboardFile(root.textAt("title"), panels);
  }

  private static PanelDefinition panel(YamlValue panel, Fragments fragments) {
    Map<String, YamlValue> fields =
        panel.fields(
            "id",
            "title",
            "type",
            "target",
            "optional",
            "subjects",
            "row",
            "unit",
            "limits",
            "queries");
    return new PanelDefinition(
        text(fields, "id"),
        text(fields, "title"),
        constant(text(fields, "type"), PanelDefinition.Type.TABLE),
        text(fields, "target"),
        text(fields, "optional").equals("true"),
        fragments.expand(text(fields, "subjects")),
        panel.itemsAt("queries").stream().map(query -> query(query, fields, fragments)).toList());
  }

  private static Query query(
      YamlValue query, Map<String, YamlValue> inherited, Fragments fragments) {
    Map<String, YamlValue> fields = new LinkedHashMap<>(inherited);
    fields.putAll(
        query.fields("title", "row", "unit", "limits", "query", "window", "formerly", "input"));
    return new Query(
        text(fields, "title"),
        text(fields, "row"),
        constant(text(fields, "unit"), Unit.COUNT),
        Limits.parse(fragments.expand(text(fields, "limits"))),
        fragments.expand(text(fields, "query")),
        text(fields, "window"),
        text(fields, "formerly"),
        constant(text(fields, "input"), PanelDefinition.Input.NONE));
  }

  private static String text(Map<String, YamlValue> fields, String key) {
    return fields.containsKey(key) ? fields.get(key).text() : "";
  }

  private static <E extends Enum<E>> E constant(String word, E fallback) {
    return word.isEmpty()
        ? fallback
        : Enum.valueOf(
            fallback.getDeclaringClass(), word.toUpperCase(Locale.ROOT).replace('-', '_'));
  }
}
