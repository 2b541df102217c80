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
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the PromQL queries of Grafana dashboards as alerting rules, whose names can be adopted. */
public final class Dashboards {

  private static final YamlTree.Kind KIND = new YamlTree.Kind("a dashboard", "panels");
  private static final int MAX_QUERIES = 2_000;
  private static final int MAX_QUERY_LENGTH = 10_000;
  private static final String NAME = "(?:\\$(\\w++)|\\$\\{(\\w++)[^}]{0,50}+}|\\[\\[(\\w++)]])";
  private static final Pattern VARIABLE = Pattern.compile("(?!\\$\\d)" + NAME);
  private static final Pattern RANGE =
      Pattern.compile("(?<=\\[|:|offset )" + NAME + "[smhd]?(?=[]:)]|\\s|$)");
  private static final Pattern MATCHER =
      Pattern.compile("\\b(\\w++)\\s*+(=~|!~|!=|=)\\s*+(\"[^\"]*+\"|'[^']*+')");

  private final Map<String, String> values = new HashMap<>(); // never iterated
  private final Set<String> queries = new LinkedHashSet<>();

  private final Set<String> open = new TreeSet<>();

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
    for (YamlValue variable : dashboard.itemsAt("templating", "list")) {
      boolean isConstant = variable.textAt("type").equals("constant");
      String value = isConstant ? variable.textAt("query") : variable.textAt("current", "value");
      if (value.matches("[\\w.-]{1,63}")
          && !variable.textAt("type").equals("textbox")
          && !variable.textAt("name").matches("(?i).*(token|secret|passw|key).*")) {
        reader.values.put(variable.textAt("name"), value);
      }
    }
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
    reader.open.forEach(
        label ->
            notes.assume(
                "Any value for labels that a dashboard variable without a single value selects",
                label));
    return new RuleGroup(file, file, Duration.ofMinutes(1).toMillis(), 0, 0, rules);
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
    String matched =
        MATCHER.matcher(query).replaceAll(each -> Matcher.quoteReplacement(resolve(each)));
    return replace(RANGE.matcher(matched).replaceAll("5m"))
        .replaceAll("\\$\\{?__\\w+_m?s\\b}?", "300");
  }

  /** A matcher on a variable without a single value matches any series. */
  private String resolve(MatchResult matcher) {
    if (!VARIABLE.matcher(replace(matcher.group(3))).find()) {
      return replace(matcher.group());
    }
    open.add(matcher.group(1));
    return matcher.group(1) + "=~\".*\"";
  }

  private String replace(String text) {
    return VARIABLE
        .matcher(text)
        .replaceAll(
            variable -> {
              String name =
                  Stream.of(variable.group(1), variable.group(2), variable.group(3))
                      .filter(Objects::nonNull)
                      .findFirst()
                      .orElseThrow();
              return Matcher.quoteReplacement(values.getOrDefault(name, variable.group()));
            });
  }
}
