package dev.skew.observe.alert;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.template.AlertTemplate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Writes rules in the format that Prometheus and promtool load. */
public final class PlainRules {
  private PlainRules() {}

  /** Whether a file is already in that format. */
  public static boolean isPlain(RuleFile file, String text) {
    List<YamlValue> roots = YamlValue.readAll(text, RuleDocument.FILE, new Problems(file.name()));
    return file.messages().isEmpty()
        && roots.size() == 1
        && roots.get(0).peekEntries().keySet().equals(Set.of("groups"))
        && !new RuleDocument(roots.get(0), "").isGrafana();
  }

  /** Adds a number to repeated group names, so that the groups can share a file. */
  public static List<RuleGroup> withUniqueNames(List<RuleGroup> groups) {
    Set<String> names = new HashSet<>();
    List<RuleGroup> unique = new ArrayList<>();
    for (RuleGroup group : groups) {
      String name = group.name();
      for (int i = 2; !names.add(name); i++) {
        name = group.name() + "_" + i;
      }
      unique.add(
          new RuleGroup(
              group.file(),
              name,
              group.intervalMillis(),
              group.queryOffsetMillis(),
              group.limit(),
              group.rules(),
              group.statesInterval()));
    }
    return unique;
  }

  public static String text(List<RuleGroup> groups) {
    return YamlText.block(Map.of("groups", groups.stream().map(PlainRules::group).toList()));
  }

  static Map<String, Object> group(RuleGroup group) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", group.name());
    putDuration(fields, "interval", group.intervalMillis());
    putDuration(fields, "query_offset", group.queryOffsetMillis());
    if (group.limit() > 0) {
      fields.put("limit", group.limit());
    }
    fields.put("rules", group.rules().stream().map(PlainRules::rule).toList());
    return fields;
  }

  private static Map<String, Object> rule(Rule rule) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put(rule instanceof Rule.Alerting ? "alert" : "record", rule.name());
    fields.put("expr", PromqlEngine.format(rule.expression()));
    if (rule instanceof Rule.Alerting alert) {
      putDuration(fields, "for", alert.forMillis());
      putDuration(fields, "keep_firing_for", alert.keepFiringForMillis());
      fields.put("labels", AlertTemplate.texts(alert.labels()));
      fields.put("annotations", AlertTemplate.texts(alert.annotations()));
    } else if (rule instanceof Rule.Recording recording) {
      fields.put("labels", new TreeMap<>(recording.labels().toMap()));
    }
    fields.values().removeIf(value -> value instanceof Map<?, ?> map && map.isEmpty());
    return fields;
  }

  private static void putDuration(Map<String, Object> fields, String key, long millis) {
    if (millis != 0) {
      fields.put(key, Durations.format(millis));
    }
  }
}
