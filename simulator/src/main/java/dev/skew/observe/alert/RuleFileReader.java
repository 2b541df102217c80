package dev.skew.observe.alert;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.observe.template.TemplateException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads rule files by the rules of {@code model/rulefmt}; goes on after each problem. */
final class RuleFileReader {

  private static final YamlTree.Kind KIND = new YamlTree.Kind("a rule file", "groups");

  private static final Pattern LABEL_NAME = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");
  private static final Pattern METRIC_NAME = Pattern.compile("[a-zA-Z_:][a-zA-Z0-9_:]*");

  private final String file;
  private final RuleFile.Dialect dialect;
  private final PromqlEngine engine;
  private final Problems problems;

  RuleFileReader(String file, RuleFile.Dialect dialect) {
    this.file = file;
    this.dialect = dialect;
    this.engine = new PromqlEngine(PromqlOptions.of(dialect.mode()));
    this.problems = new Problems(file);
  }

  RuleFile read(String text) throws BadFileException {
    List<RuleGroup> groups = new ArrayList<>();
    YamlValue root = YamlValue.read(text, KIND, problems);
    YamlValue list = root == null ? null : root.fields("groups").get("groups");
    if (list != null) {
      Set<String> names = new HashSet<>();
      list.items().forEach(each -> groups.add(group(each, names)));
    }
    problems.throwIfAny();
    return new RuleFile(file, groups);
  }

  private RuleGroup group(YamlValue group, Set<String> names) {
    Map<String, YamlValue> fields =
        group.fields("name", "interval", "query_offset", "limit", "labels", "rules");
    String name = text(fields, "name");
    if (name.isEmpty()) {
      group.reject("name is required and must not be empty");
    } else if (!names.add(name)) {
      reject(fields, "name", "duplicate group name; names must be unique within a file");
    }
    long interval = duration(fields, "interval");
    Map<String, YamlValue> shared = labels(fields, "labels");
    List<Rule> rules = new ArrayList<>();
    YamlValue list = fields.get("rules");
    if (list != null) {
      for (YamlValue each : list.items()) {
        Rule rule = rule(each, shared);
        if (rule != null) {
          rules.add(rule);
        }
      }
    }
    return new RuleGroup(
        file,
        name,
        interval == 0 ? dialect.intervalMillis() : interval,
        duration(fields, "query_offset"),
        limit(fields),
        rules);
  }

  private static int limit(Map<String, YamlValue> fields) {
    String limit = text(fields, "limit");
    if (limit.isEmpty() || limit.matches("[0-9]{1,9}")) {
      return limit.isEmpty() ? 0 : Integer.parseInt(limit);
    }
    reject(fields, "limit", "must be a non-negative integer (0 for no limit), got " + limit);
    return 0;
  }

  private @Nullable Rule rule(YamlValue rule, Map<String, YamlValue> shared) {
    Map<String, YamlValue> fields =
        rule.fields("record", "alert", "expr", "for", "keep_firing_for", "labels", "annotations");
    boolean isRecording = fields.containsKey("record");
    if (isRecording == fields.containsKey("alert")) {
      rule.reject(
          isRecording
              ? "only one of record and alert may be set; split it into two rules"
              : "one of record or alert is required");
    }
    Expr expression = expression(rule, fields);
    Map<String, YamlValue> labels = new TreeMap<>(shared);
    labels.putAll(labels(fields, "labels"));
    if (isRecording) {
      return recording(fields, labels, expression);
    }
    String name = text(fields, "alert");
    Map<String, AlertTemplate> texts = templates(name, labels);
    Map<String, AlertTemplate> annotations = templates(name, labels(fields, "annotations"));
    long forMillis = duration(fields, "for");
    long keepMillis = duration(fields, "keep_firing_for");
    return expression == null
        ? null
        : new Rule.Alerting(name, expression, forMillis, keepMillis, texts, annotations, fields);
  }

  private static @Nullable Rule recording(
      Map<String, YamlValue> fields, Map<String, YamlValue> labels, @Nullable Expr expression) {
    String name = text(fields, "record");
    if (!METRIC_NAME.matcher(name).matches()) {
      reject(
          fields,
          "record",
          "must be a metric name: letters, digits, _ and :, such as job:errors:rate5m; got "
              + name);
    }
    for (String key : List.of("for", "keep_firing_for", "annotations")) {
      reject(fields, key, "is valid only in alerting rules, not in recording rules");
    }
    Map<String, String> values = new TreeMap<>();
    labels.forEach((label, value) -> values.put(label, value.text()));
    return expression == null
        ? null
        : new Rule.Recording(name, expression, Labels.of(values), fields);
  }

  private @Nullable Expr expression(YamlValue rule, Map<String, YamlValue> fields) {
    YamlValue source = fields.get("expr");
    if (source == null || source.text().isBlank()) {
      rule.reject("expr is required (a PromQL expression)");
      return null;
    }
    String text = source.text();
    try {
      return engine.parse(text);
    } catch (PromqlParseException e) {
      source.reject(e.offset(), "invalid PromQL: " + e.reason());
      return null;
    }
  }

  private static Map<String, YamlValue> labels(Map<String, YamlValue> fields, String key) {
    YamlValue value = fields.get(key);
    Map<String, YamlValue> labels = value == null ? Map.of() : value.entries();
    labels.forEach(
        (name, each) -> {
          if (!LABEL_NAME.matcher(name).matches() || name.equals(Labels.NAME)) {
            each.rejectKey(
                name.equals(Labels.NAME)
                    ? "must not be set; use record to name the metric"
                    : "invalid label name; use letters, digits and _, with no leading digit");
          }
        });
    return labels;
  }

  private static Map<String, AlertTemplate> templates(String alert, Map<String, YamlValue> values) {
    Map<String, AlertTemplate> templates = new TreeMap<>();
    values.forEach(
        (name, value) -> {
          try {
            templates.put(name, AlertTemplate.parse(alert, value.text()));
          } catch (TemplateException e) {
            value.reject(e.offset(), "invalid template: " + e.getMessage());
          }
        });
    return templates;
  }

  private static long duration(Map<String, YamlValue> fields, String key) {
    String text = text(fields, key);
    try {
      return text.isEmpty() ? 0 : Durations.parse(text);
    } catch (IllegalArgumentException e) {
      reject(fields, key, "must be a duration such as 30s or 1h30m, got " + text);
      return 0;
    }
  }

  private static String text(Map<String, YamlValue> fields, String key) {
    YamlValue value = fields.get(key);
    return value == null ? "" : value.text();
  }

  private static void reject(Map<String, YamlValue> fields, String key, String message) {
    YamlValue value = fields.get(key);
    if (value != null) {
      value.reject(message);
    }
  }
}
