package dev.skew.observe.alert;

import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlData;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rule groups in a plain file or Kubernetes resource.
 *
 * @param body the map that has the key {@code groups}, or that is a single group
 * @param kind the kind of the Kubernetes resource; empty for a plain file, also inside a ConfigMap
 */
public record RuleDocument(YamlValue body, String kind) {
  public static final YamlTree.Kind FILE = new YamlTree.Kind("a rule file", "groups");

  private static final String GRAFANA_KIND = "GrafanaAlertRuleGroup";
  private static final Set<String> KINDS = Set.of("PrometheusRule", "VMRule", GRAFANA_KIND);
  private static final Pattern RULE_KEY =
      Pattern.compile(
          "(?m)(?:^[ \\t-]*+|[{,] ?)(?:(?:alert|record|datasourceUid):[ \\t]++[^\\s{]"
              + "|\"(?:alert|record|datasourceUid)\": ?\")");
  private static final Pattern RULES_KEY = Pattern.compile("\\brules\"?:");
  private static final Pattern FILE_KEY =
      Pattern.compile("(?m)^\\uFEFF?(?:groups *:|kind: *[\"']?(?:PrometheusRule|VMRule)\\b)");

  /** The paths at which Argo CD, K3s and Flux take the values of a chart as a text. */
  private static final Pattern VALUES_TEXT = Pattern.compile("\\.values(Content|\\.ya?ml)?$");

  /** The rules in a YAML document; none if it is something else. */
  public static List<RuleDocument> in(YamlValue document) {
    String kind = document.textAt("kind");
    List<RuleDocument> found = new ArrayList<>();
    if (kind.endsWith("List")) {
      document.itemsAt("items").forEach(item -> found.addAll(in(item)));
    } else if (kind.equals("ConfigMap")) {
      YamlValue data = document.at("data");
      for (YamlValue file : data == null ? List.<YamlValue>of() : data.peekEntries().values()) {
        if (resemblesRules(file.textAt())) {
          file.embedded(FILE).stream()
              .filter(RuleDocument::isPlain)
              .forEach(inner -> found.add(new RuleDocument(inner, "")));
        }
      }
    } else if (KINDS.contains(kind) || hasRules(document.itemsAt("spec", "groups"))) {
      YamlValue spec = document.at("spec");
      if (spec == null) {
        document.reject("spec is required; a " + kind + " has its rules there");
      } else if (!spec.isEmpty()) {
        found.add(new RuleDocument(spec, kind));
      }
    } else if (kind.isEmpty() && isPlain(document)) {
      found.add(new RuleDocument(document, ""));
    }
    return found;
  }

  /**
   * The rule documents that {@link #in} finds, or else the groups at any depth, as in the values of
   * a chart or a playbook.
   */
  public static List<RuleDocument> anywhereIn(YamlValue document) {
    List<RuleDocument> found = in(document);
    return found.isEmpty() ? nestedIn(document).toList() : found;
  }

  private static Stream<RuleDocument> nestedIn(YamlValue value) {
    if (hasRules(value.itemsAt("groups"))) {
      String kind = value.parent().textAt("kind");
      return Stream.of(new RuleDocument(value, KINDS.contains(kind) ? kind : ""));
    }
    if (value.isScalar()
        && VALUES_TEXT.matcher(value.path()).find()
        && resemblesRules(value.text())) {
      return value.embedded(FILE).stream().flatMap(RuleDocument::nestedIn);
    }
    return Stream.concat(value.peekEntries().values().stream(), value.itemsAt().stream())
        .flatMap(RuleDocument::nestedIn);
  }

  /** Whether the keys beside {@code groups} are values for a template, which no ruler gets. */
  boolean isAmongValues() {
    return kind.isEmpty()
        && !body.parent().path().equals(body.path())
        && !isGrafana()
        && !isSingleGroup();
  }

  /** A YAML document with only the rules, since what surrounds them can hold secrets. */
  public String text() {
    Object rules = isAmongValues() ? Map.of("groups", data(groups())) : data(body);
    Map<String, Object> resource = new LinkedHashMap<>();
    resource.put("apiVersion", body.parent().textAt("apiVersion"));
    resource.put("kind", kind);
    resource.put("metadata", Map.of("name", body.parent().textAt("metadata", "name")));
    resource.put("spec", rules);
    return "---\n" + YamlText.block(kind.isEmpty() ? rules : resource);
  }

  private static List<Object> data(List<YamlValue> items) {
    return items.stream().map(RuleDocument::data).toList();
  }

  /** Unlike {@link YamlData}, it accepts a map with a repeated key. */
  private static Object data(YamlValue value) {
    if (!value.isMap()) {
      return value.isList() ? data(value.items()) : YamlData.of(value);
    }
    Map<String, Object> entries = new TreeMap<>();
    value.peekEntries().forEach((key, entry) -> entries.put(key, data(entry)));
    return entries;
  }

  /** Checks only the raw text, for files that may not be valid YAML. */
  public static boolean resemblesRules(String text) {
    return FILE_KEY.matcher(text).find()
        || (RULES_KEY.matcher(text).find() && RULE_KEY.matcher(text).find());
  }

  /** Includes files with a misspelled or missing {@code groups}, which must be reported. */
  private static boolean isPlain(YamlValue document) {
    Map<String, YamlValue> entries = document.peekEntries();
    String key = Suggestions.closest("groups", entries.keySet()).orElse("");
    return key.equals("groups")
        || hasRules(document.itemsAt(key))
        || hasRules(document.itemsAt())
        || hasRules(List.of(document));
  }

  private static boolean hasRules(List<YamlValue> groups) {
    return groups.stream()
        .flatMap(group -> group.itemsAt("rules").stream())
        .anyMatch(
            rule -> rule.at("alert") != null || rule.at("record") != null || isGrafanaRule(rule));
  }

  public static boolean isGrafanaRule(Rule.Alerting rule) {
    YamlValue name = rule.source().get("alert");
    return name != null && isGrafanaRule(name.parent());
  }

  private static boolean isGrafanaRule(YamlValue rule) {
    return rule.at("data") != null && rule.at("title") != null;
  }

  /** The ruler APIs of Mimir and Grafana take one group per document. */
  boolean isSingleGroup() {
    return body.at("groups") == null && body.at("rules") != null;
  }

  List<YamlValue> groups() {
    return isSingleGroup() ? List.of(body) : body.itemsAt("groups");
  }

  List<YamlValue> rules() {
    return groups().stream().flatMap(group -> group.itemsAt("rules").stream()).toList();
  }

  /** Reads the valid rules, and reports the others as problems of the document. */
  public RuleFile read(String file, RuleFile.Dialect dialect) {
    RuleNotes notes = new RuleNotes();
    return notes.toFile(file, read(file, dialect, notes));
  }

  List<RuleGroup> read(String file, RuleFile.Dialect dialect, RuleNotes notes) {
    return isGrafana()
        ? new GrafanaReader(file, dialect, notes).read(this)
        : new GroupReader(file, dialect, notes, this).read();
  }

  /** Whether it has neither the form nor the query language of another ruler. */
  public boolean isForPrometheus() {
    return !isGrafana()
        && !isSingleGroup()
        && body.at("namespace") == null
        && (kind.isEmpty() || kind.equals("PrometheusRule"))
        && GroupReader.language(this, RuleFile.Dialect.DEFAULT) == QueryLanguage.PROMQL;
  }

  boolean isGrafana() {
    return kind.equals(GRAFANA_KIND)
        || body.textAt("apiVersion").equals("1")
        || rules().stream().anyMatch(RuleDocument::isGrafanaRule);
  }
}
