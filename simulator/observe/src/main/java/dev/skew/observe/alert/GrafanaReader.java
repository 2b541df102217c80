package dev.skew.observe.alert;

import static dev.skew.kernel.text.YamlFields.entries;

import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads Grafana-managed rules ({@code pkg/services/provisioning/alerting}) as Prometheus rules. */
final class GrafanaReader {
  private static final List<String> NO_DATA_STATES =
      List.of("NoData", "Alerting", "OK", "KeepLast");
  private static final Pattern VALUES =
      Pattern.compile("(?:\\$values|\\.Values)\\.(\\w+)(\\.Value|\\.Labels)?");

  private final String file;
  private final RuleFile.Dialect dialect;
  private final PromqlEngine engine;
  private final RuleNotes notes;

  GrafanaReader(String file, RuleFile.Dialect dialect, RuleNotes notes) {
    this.file = file;
    this.dialect = dialect;
    this.engine = new PromqlEngine(PromqlOptions.of(dialect.mode()));
    this.notes = notes;
  }

  List<RuleGroup> read(RuleDocument document) {
    List<YamlValue> groups =
        document.isSingleGroup() ? document.groups() : items(document.body(), "groups");
    return groups.stream().map(this::group).toList();
  }

  private static List<YamlValue> items(YamlValue map, String key) {
    YamlValue list = map.at(key);
    if (list == null) {
      map.reject(key + " is required");
    }
    return list == null || list.isEmpty() ? List.of() : list.items();
  }

  private RuleGroup group(YamlValue group) {
    Map<String, YamlValue> fields = group.entries();
    String name = group.textAt(fields.containsKey("name") ? "name" : "title");
    name = name.isEmpty() ? group.parent().textAt("metadata", "name") : name;
    if (name.isEmpty()) {
      group.reject("name is required and must not be empty");
    }
    List<Rule> rules = new ArrayList<>();
    for (YamlValue rule : items(group, "rules")) {
      if (rule.textAt("title").isEmpty() || rule.itemsAt("data").isEmpty()) {
        rule.reject("a Grafana-managed rule requires title and data");
        continue;
      }
      try {
        rules.add(rule(rule, group.textAt("folder")));
      } catch (UnsupportedRuleException e) {
        notes.skip(rule.textAt("title"), rule, e);
      }
    }
    long interval = GroupReader.duration(fields, "interval", /* allowsDecimals= */ true);
    return new RuleGroup(
        file,
        name,
        interval == 0 ? dialect.intervalMillis() : interval,
        0,
        0,
        rules,
        interval != 0);
  }

  private Rule rule(YamlValue rule, String folder) {
    if (rule.textAt("isPaused").equalsIgnoreCase("true")) {
      throw new UnsupportedRuleException("the rule is paused");
    }
    GrafanaPipeline pipeline = new GrafanaPipeline(rule, engine, dialect.mode(), notes);
    String metric = rule.textAt("record", "metric");
    if (metric.isEmpty()) {
      return alert(rule, folder, pipeline);
    }
    Expr expression = parse(pipeline.result(rule.textAt("record", "from")).number());
    Map<String, YamlValue> fields = source(rule, "record", pipeline);
    Map<String, String> labels = new TreeMap<>();
    entries(fields, "labels").forEach((name, value) -> labels.put(name, value.text()));
    return new Rule.Recording(metric, expression, Labels.of(labels), fields);
  }

  private Rule alert(YamlValue rule, String folder, GrafanaPipeline pipeline) {
    String title = rule.textAt("title");
    GrafanaValue condition = pipeline.result(rule.textAt("condition"));
    Map<String, YamlValue> fields = source(rule, "alert", pipeline);
    RuleTemplates templates =
        new RuleTemplates(title, notes, true, text -> template(text, pipeline, condition));
    Map<String, AlertTemplate> labels = templates.labels(entries(fields, "labels"));
    if (!folder.isEmpty()) {
      labels.put("grafana_folder", AlertTemplate.literal(title, folder));
    }
    String firing = condition.filter() + pipeline.recovery(labels.keySet());
    Expr expression = parse(firing + noData(rule, condition));
    if (fields.containsKey("notification_settings") || fields.containsKey("notificationSettings")) {
      notes.add("the contact point is ignored and the alert is routed by its labels", title);
    }
    String keep = fields.containsKey("keepFiringFor") ? "keepFiringFor" : "keep_firing_for";
    return new Rule.Alerting(
        title,
        expression,
        GroupReader.duration(fields, "for", /* allowsDecimals= */ false),
        GroupReader.duration(fields, keep, /* allowsDecimals= */ false),
        labels,
        templates.annotations(entries(fields, "annotations")),
        fields);
  }

  /** The fields of a rule, with its title and its first query under their Prometheus keys. */
  private static Map<String, YamlValue> source(
      YamlValue rule, String nameKey, GrafanaPipeline pipeline) {
    Map<String, YamlValue> fields = rule.entries();
    fields.values().removeIf(YamlValue::isEmpty);
    fields.put(nameKey, Objects.requireNonNull(fields.get("title")));
    fields.put("expr", pipeline.firstQuery());
    return fields;
  }

  private String noData(YamlValue rule, GrafanaValue condition) {
    String state = rule.textAt("noDataState");
    if (state.isEmpty() || state.equals("NoData")) {
      notes.add(
          "Grafana also raises DatasourceNoData for an empty result, which is not simulated",
          rule.textAt("title"));
    } else if (state.equals("KeepLast")) {
      notes.add("noDataState KeepLast is treated as OK", rule.textAt("title"));
    } else if (!NO_DATA_STATES.contains(state)) {
      rule.reject("unknown noDataState " + state + Suggestions.hint(state, NO_DATA_STATES));
    }
    return state.equals("Alerting") ? " or absent(count(" + condition.data() + "))" : "";
  }

  /**
   * Provisioning escapes {@code $} as {@code $$}. Only the compared value maps to {@code $value}.
   */
  private static String template(String text, GrafanaPipeline pipeline, GrafanaValue condition) {
    return VALUES
        .matcher(text.replace("$$", "$"))
        .replaceAll(match -> Matcher.quoteReplacement(variableFor(match, pipeline, condition)));
  }

  private static String variableFor(
      MatchResult match, GrafanaPipeline pipeline, GrafanaValue condition) {
    if (".Labels".equals(match.group(2))) {
      return "$labels";
    }
    return pipeline.isCompared(match.group(1), condition) ? "$value" : "$values";
  }

  private Expr parse(String translation) {
    try {
      return engine.parse(translation);
    } catch (PromqlParseException e) {
      throw new UnsupportedRuleException("the condition has no PromQL equivalent: " + e.reason());
    }
  }
}
