package dev.skew.observe.alert;

import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.GrafanaValue.Shape;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.Numbers;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.Quotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Translates the queries and expressions of a Grafana rule ({@code pkg/expr}) to PromQL. */
final class GrafanaPipeline {
  private static final int MAX_DEPTH = 10;
  private static final Set<String> EXPRESSION_SOURCES = Set.of("__expr__", "-100");
  private static final Map<String, String> EVALUATORS =
      Map.of(
          "gt", "%s > %s",
          "lt", "%s < %s",
          "gte", "%s >= %s",
          "lte", "%s <= %s",
          "eq", "%s == %s",
          "ne", "%s != %s",
          "within_range", "%1$s > %2$s and %1$s < %3$s",
          "within_range_included", "%1$s >= %2$s and %1$s <= %3$s",
          "outside_range", "%1$s < %2$s or %1$s > %3$s",
          "outside_range_included", "%1$s <= %2$s or %1$s >= %3$s");

  private final YamlValue rule;
  private final PromqlEngine engine;
  private final Mode mode;
  private final RuleNotes notes;
  private final Map<String, YamlValue> nodes = new LinkedHashMap<>();
  private final Map<String, GrafanaValue> values = new HashMap<>();
  private final Set<String> visiting = new HashSet<>();
  private final List<YamlValue> queries = new ArrayList<>();
  private String unrecovered = "";

  GrafanaPipeline(YamlValue rule, PromqlEngine engine, Mode mode, RuleNotes notes) {
    this.rule = rule;
    this.engine = engine;
    this.mode = mode;
    this.notes = notes;
    rule.itemsAt("data").forEach(node -> nodes.put(node.textAt("refId"), node));
  }

  GrafanaValue result(String refId) {
    GrafanaValue result = value(refId);
    if (!result.shape().window().isEmpty()) {
      throw new UnsupportedRuleException(
          "Grafana cannot alert on a range query without a reduce expression; add one");
    }
    return result;
  }

  YamlValue firstQuery() {
    if (queries.isEmpty()) {
      throw new UnsupportedRuleException("the condition uses no Prometheus query");
    }
    return Objects.requireNonNull(queries.get(0).at("model", "expr"));
  }

  boolean isCompared(String refId, GrafanaValue condition) {
    GrafanaValue value = values.get(refId);
    return value != null && value.number().equals(condition.compared());
  }

  /**
   * The clause that keeps an active alert until it passes its recovery threshold, if it has one.
   */
  String recovery(Set<String> ruleLabels) {
    if (unrecovered.isEmpty()) {
      return "";
    }
    Set<String> added = new TreeSet<>(ruleLabels);
    added.addAll(List.of(AlertTransition.ALERT_NAME, "alertstate"));
    return " or (%s) and ignoring %s ALERTS{alertname=%s}"
        .formatted(unrecovered, GrafanaMath.labelList(added), Quotes.quote(rule.textAt("title")));
  }

  private GrafanaValue value(String refId) {
    GrafanaValue value = values.get(refId);
    if (value != null) {
      return value;
    }
    YamlValue node = nodes.get(refId);
    if (node == null || refId.isEmpty()) {
      throw new UnsupportedRuleException(
          "unknown refId " + Quotes.quote(refId) + Suggestions.hint(refId, nodes.keySet()));
    }
    if (!visiting.add(refId) || visiting.size() > MAX_DEPTH) {
      throw new UnsupportedRuleException(
          "expression %s refers to itself or is more than %d deep".formatted(refId, MAX_DEPTH));
    }
    YamlValue model = node.at("model");
    if (model != null
        && (EXPRESSION_SOURCES.contains(node.textAt("datasourceUid"))
            || EXPRESSION_SOURCES.contains(model.textAt("datasource", "type")))) {
      value = expression(model, refId);
    } else {
      value = new GrafanaQuery(node).translate(engine, mode);
      queries.add(node);
    }
    visiting.remove(refId);
    values.put(refId, value);
    return value;
  }

  private GrafanaValue expression(YamlValue model, String refId) {
    String type = model.textAt("type");
    String input = model.textAt("expression");
    return switch (type) {
      case "reduce" ->
          reduce(numeric(value(input.replace("$", "")), model), model.textAt("reducer"));
      case "threshold" -> threshold(value(input), model.itemsAt("conditions"));
      case "math" -> new GrafanaMath(this::value, this::addJoinNote).translate(input, engine);
      case "classic_conditions" -> classic(model.itemsAt("conditions"), refId);
      default -> throw unsupported("expression type", type);
    };
  }

  private void addJoinNote() {
    notes.add("math assumes that its queries return the same labels", rule.textAt("title"));
  }

  /** Applies the reducer's mode for NaN and infinite values. */
  private static GrafanaValue numeric(GrafanaValue input, YamlValue model) {
    // Zero times NaN or infinity is NaN, which equals nothing.
    String finite = "%1$s == %1$s + 0 * %1$s".formatted(input.number());
    return switch (model.textAt("settings", "mode")) {
      case "dropNN" -> GrafanaValue.of("(" + finite + ")", input.shape());
      case "replaceNN" -> {
        String replacement = Numbers.format(number(model.textAt("settings", "replaceWithValue")));
        yield GrafanaValue.of(
            "((%s) * 1 or %s ^ 0 * %s)".formatted(finite, input.number(), replacement),
            input.shape());
      }
      default -> input;
    };
  }

  /** Grafana passes the result of an instant query through any reducer unchanged. */
  private static GrafanaValue reduce(GrafanaValue input, String reducer) {
    if (input.shape().window().isEmpty()) {
      return input;
    }
    String change = "(last_over_time(%1$s) - first_over_time(%1$s))";
    String percent = "(" + change + " / abs(first_over_time(%1$s)) * 100)";
    String format =
        switch (reducer) {
          case "last", "min", "max", "sum", "count", "avg" -> reducer + "_over_time(%s)";
          case "mean" -> "avg_over_time(%s)";
          case "median" -> "quantile_over_time(0.5, %s)";
          case "count_non_null" -> "count_over_time(%s)";
          case "diff" -> change;
          case "diff_abs" -> "abs" + change;
          case "percent_diff" -> percent;
          case "percent_diff_abs" -> "abs" + percent;
          default -> throw unsupported("reducer", reducer);
        };
    return GrafanaValue.of(
        format.formatted(input.number() + input.shape().window()), input.shape().reduced());
  }

  private GrafanaValue threshold(GrafanaValue input, List<YamlValue> conditions) {
    if (conditions.size() != 1) {
      throw new UnsupportedRuleException("a threshold requires exactly one condition");
    }
    YamlValue recovery = conditions.get(0).at("unloadEvaluator");
    if (recovery != null && !recovery.isEmpty()) {
      if (visiting.size() > 1) {
        throw new UnsupportedRuleException("a recovery threshold must be the alert condition");
      }
      unrecovered = input.number() + " unless (" + passing(input, recovery, false) + ")";
    }
    return input.test(passing(input, conditions.get(0).at("evaluator"), /* sortsRange= */ false));
  }

  private static String passing(
      GrafanaValue input, @Nullable YamlValue evaluator, boolean sortsRange) {
    String type = evaluator == null ? "" : evaluator.textAt("type");
    String format = EVALUATORS.get(type);
    if (evaluator == null || format == null) {
      throw unsupported("evaluator", type);
    }
    List<YamlValue> parameters = evaluator.itemsAt("params");
    int count = type.contains("range") ? 2 : 1;
    if (parameters.size() < count) {
      throw new UnsupportedRuleException("evaluator " + type + " has too few params");
    }
    double first = number(parameters.get(0).textAt());
    double last = number(parameters.get(count - 1).textAt());
    boolean swaps = sortsRange && first > last;
    return format.formatted(
        input.number(), Numbers.format(swaps ? last : first), Numbers.format(swaps ? first : last));
  }

  /**
   * One alert without labels. Conditions apply from left to right, and no data takes precedence.
   */
  private GrafanaValue classic(List<YamlValue> conditions, String refId) {
    Shape shape = new Shape(refId, Optional.of(List.of()), "");
    GrafanaValue all = null;
    boolean hidesFiring = false;
    for (YamlValue condition : conditions) {
      GrafanaValue next = classicCondition(condition, shape);
      if (all != null) {
        boolean isOr = condition.textAt("operator", "type").equals("or");
        if (!isOr && !condition.textAt("operator", "type").equals("and")) {
          throw unsupported("operator", condition.textAt("operator", "type"));
        }
        hidesFiring |= isOr;
        String data = "(%s %s %s)".formatted(all.data(), isOr ? "and" : "or", next.data());
        String filter = "(%s %s %s)".formatted(all.filter(), isOr ? "or" : "and", next.filter());
        next = GrafanaValue.of(data, shape).test(filter);
      }
      all = next;
    }
    if (all == null) {
      throw new UnsupportedRuleException("a classic condition requires conditions");
    }
    return hidesFiring
        ? GrafanaValue.of(all.data(), shape).test(all.filter() + " and " + all.data())
        : all;
  }

  private GrafanaValue classicCondition(YamlValue condition, Shape shape) {
    List<YamlValue> query = condition.itemsAt("query", "params");
    GrafanaValue input = value(query.isEmpty() ? "" : query.get(0).textAt());
    if (!input.shape().window().isEmpty()) {
      // Classic reducers leave out NaN, the only value that differs from itself.
      input = GrafanaValue.of("(%1$s == %1$s)".formatted(input.number()), input.shape());
    }
    GrafanaValue reduced = reduce(input, condition.textAt("reducer", "type"));
    String data = "count(" + reduced.number() + ")";
    String type = condition.textAt("evaluator", "type");
    if (type.equals("no_value")) {
      return GrafanaValue.of("vector(1)", shape).test("absent(" + data + ")");
    }
    YamlValue evaluator = condition.at("evaluator");
    String extreme = (type.startsWith("gt") ? "max(" : "min(") + reduced.number() + ")";
    return GrafanaValue.of(data, shape)
        .test(
            type.matches("[gl]te?")
                ? passing(GrafanaValue.of(extreme, shape), evaluator, /* sortsRange= */ true)
                : "max(" + passing(reduced, evaluator, /* sortsRange= */ true) + ")");
  }

  private static double number(String text) {
    return Numbers.parseSigned(text).orElseThrow(() -> unsupported("number", text));
  }

  private static UnsupportedRuleException unsupported(String what, String name) {
    return new UnsupportedRuleException("unsupported " + what + " " + Quotes.quote(name));
  }
}
