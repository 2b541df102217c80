package dev.skew.setup.read;

import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.ValueType;
import dev.skew.rehearse.init.Notes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the PromQL queries of Grafana dashboards as alerting rules, whose names can be adopted. */
public final class Dashboards {

  private static final YamlTree.Kind KIND = new YamlTree.Kind("a dashboard", "panels");
  private static final int MAX_QUERIES = 2_000;
  private static final int MAX_QUERY_LENGTH = 10_000;

  /**
   * The three ways to refer to a variable: {@code $name}, {@code ${name:format}} and {@code
   * [[name]]}.
   */
  private static final String REFERENCE =
      "(?:\\$(?<plain>\\w++)|\\$\\{(?<braced>\\w++)[^}]{0,50}+}|\\[\\[(?<bracketed>\\w++)]])";

  /** Excludes {@code $1}, which is a capture group of {@code label_replace}. */
  private static final Pattern VARIABLE = Pattern.compile("(?!\\$\\d)" + REFERENCE);

  /** A variable as a range, the step of a subquery or an offset. */
  private static final Pattern DURATION_VARIABLE =
      Pattern.compile("(?<=\\[|:|offset )" + REFERENCE + "[smhd]?(?=[]:)]|\\s|$)");

  /** A time span that Grafana supplies as a number, such as {@code $__range_s}. */
  private static final Pattern NUMERIC_SPAN = Pattern.compile("\\$\\{?__\\w+_m?s\\b}?");

  private static final Pattern LABEL_MATCHER =
      Pattern.compile("\\b(?<label>\\w++)\\s*+(?:=~|!~|!=|=)\\s*+(?<value>\"[^\"]*+\"|'[^']*+')");
  private static final Pattern SINGLE_VALUE = Pattern.compile("[\\w.-]{1,63}");
  private static final Pattern SECRET_NAME = Pattern.compile("(?i).*(token|secret|passw|key).*");

  // Only the names in a query are adopted, so its time spans can have any valid value.
  private static final String ANY_DURATION = "5m";
  private static final String ANY_NUMBER = "300";

  private final Map<String, String> values = new HashMap<>(); // never iterated
  private final Set<String> queries = new LinkedHashSet<>();

  /** The labels that a variable without a single value selects. */
  private final Set<String> unresolvedLabels = new TreeSet<>();

  private Dashboards() {}

  /** The dashboards in a document: as exported, as the API returns them, or in a config map. */
  public static List<YamlValue> in(YamlValue document) {
    YamlValue dashboard = Objects.requireNonNullElse(document.at("dashboard"), document);
    if (!dashboard.itemsAt("panels").isEmpty() || !dashboard.itemsAt("rows").isEmpty()) {
      return List.of(dashboard);
    }
    YamlValue data = document.textAt("kind").equals("ConfigMap") ? document.at("data") : null;
    return Stream.ofNullable(data)
        .flatMap(each -> each.peekEntries().values().stream())
        .filter(file -> file.textAt().stripLeading().startsWith("{"))
        .filter(file -> file.textAt().contains("\"panels\""))
        .flatMap(file -> file.embedded(KIND).stream())
        .toList();
  }

  /** A group with a rule for each query. */
  public static RuleGroup read(String file, YamlValue dashboard, Notes notes) {
    Dashboards reader = new Dashboards();
    dashboard.itemsAt("templating", "list").forEach(reader::readVariable);
    reader.collect(dashboard);
    PromqlEngine engine = new PromqlEngine(PromqlOptions.of(Mode.V3));
    List<Rule> rules = new ArrayList<>();
    for (String query : reader.queries) {
      try {
        Expr expression = engine.parse(reader.interpolate(query));
        if (PromqlEngine.typeOf(expression) == ValueType.VECTOR) {
          String name = "Query" + (rules.size() + 1);
          rules.add(new Rule.Alerting(name, expression, 0, 0, Map.of(), Map.of(), Map.of()));
        }
      } catch (PromqlParseException e) {
        notes.omit("Queries that are not PromQL once their variables are replaced, in", file);
      }
    }
    reader.unresolvedLabels.forEach(
        label ->
            notes.assume(
                "Any value for labels that a dashboard variable without a single value selects",
                label));
    return new RuleGroup(file, file, Duration.ofMinutes(1).toMillis(), 0, 0, rules);
  }

  /** Keeps the value of a variable, unless it is free text or may be a secret. */
  private void readVariable(YamlValue variable) {
    String name = variable.textAt("name");
    String type = variable.textAt("type");
    String value =
        type.equals("constant") ? variable.textAt("query") : variable.textAt("current", "value");
    if (SINGLE_VALUE.matcher(value).matches()
        && !type.equals("textbox")
        && !SECRET_NAME.matcher(name).matches()) {
      values.put(name, value);
    }
  }

  private void collect(YamlValue panel) {
    for (YamlValue target : panel.itemsAt("targets")) {
      String query = target.textAt("expr");
      if (!query.isBlank() && query.length() <= MAX_QUERY_LENGTH && queries.size() < MAX_QUERIES) {
        queries.add(query);
      }
    }
    panel.itemsAt("rows").forEach(this::collect);
    panel.itemsAt("panels").forEach(this::collect);
  }

  private String interpolate(String query) {
    String withMatchers = replaceEach(LABEL_MATCHER, query, this::resolveMatcher);
    String withDurations = DURATION_VARIABLE.matcher(withMatchers).replaceAll(ANY_DURATION);
    String withValues = replaceKnownVariables(withDurations);
    return NUMERIC_SPAN.matcher(withValues).replaceAll(ANY_NUMBER);
  }

  /** A matcher on a variable without a single value matches any series. */
  private String resolveMatcher(Matcher matcher) {
    String value = replaceKnownVariables(matcher.group("value"));
    if (!VARIABLE.matcher(value).find()) {
      return replaceKnownVariables(matcher.group());
    }
    String label = matcher.group("label");
    unresolvedLabels.add(label);
    return label + "=~\".*\"";
  }

  private String replaceKnownVariables(String text) {
    return replaceEach(
        VARIABLE, text, variable -> values.getOrDefault(nameOf(variable), variable.group()));
  }

  private static String nameOf(Matcher variable) {
    return Stream.of("plain", "braced", "bracketed")
        .map(variable::group)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow();
  }

  /**
   * Replaces each match with literal text. In Java 17, only the matcher itself has named groups.
   */
  private static String replaceEach(
      Pattern pattern, String text, Function<Matcher, String> replacement) {
    Matcher matcher = pattern.matcher(text);
    return matcher.replaceAll(unused -> Matcher.quoteReplacement(replacement.apply(matcher)));
  }
}
