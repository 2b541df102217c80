package dev.skew.monitoring.grafana;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the rules that Grafana accepts at its start, but cannot evaluate. */
record RuleDefects(Installation grafana, ProvisionedSources sources) {
  /** A longer name can be a variable that the deployment fills in. */
  private static final Pattern MATH_VARIABLE = Pattern.compile("\\$\\{?([A-Z]\\d?)\\b(?! \\w)");

  List<ProvisioningDefect> all() {
    List<ProvisioningDefect> defects = new ArrayList<>(replacedRules());
    for (ConfigFile rule : grafana.rules()) {
      if (!rule.isTrue("isPaused") && !rule.has("record")) {
        defects.addAll(sources.missingFor(rule));
        danglingReference(rule).or(() -> brokenCondition(rule)).ifPresent(defects::add);
      }
    }
    return defects;
  }

  /** Grafana takes a second rule with the same UID for an update of the first. */
  private List<ProvisioningDefect> replacedRules() {
    List<ProvisioningDefect> defects = new ArrayList<>();
    Map<List<String>, ConfigFile> byUid = new HashMap<>(); // never iterated
    for (ConfigFile group : grafana.all("groups")) {
      for (ConfigFile rule : group.items("rules")) {
        String uid = rule.text("uid");
        ConfigFile earlier = byUid.put(List.of(Installation.organizationOf(group), uid), rule);
        if (earlier != null
            && Placeholders.isLiteral(uid)
            && !earlier.text("title").equals(rule.text("title"))) {
          defects.add(
              ProvisioningDefect.ofRule(
                  earlier,
                  "a later rule with the same uid replaces this one",
                  "give each rule its own uid",
                  grafana
                      .isProvisioned()
                      .because(List.of(rule.origin().says("has the uid " + uid + " too")))));
        }
      }
    }
    return defects;
  }

  /**
   * Grafana builds the graph of all expressions, even of those that the condition does not need.
   */
  private static Optional<ProvisioningDefect> danglingReference(ConfigFile rule) {
    List<ConfigFile> nodes = rule.items("data");
    if (!nodes.stream().allMatch(each -> Placeholders.isLiteral(each.text("refId")))) {
      return Optional.empty();
    }
    return nodes.stream()
        .filter(each -> !GrafanaRules.isQuery(each.root()))
        .flatMap(each -> inputsOf(each.section("model")))
        .filter(name -> Placeholders.isLiteral(name) && node(rule, name).isEmpty())
        .findFirst()
        .map(
            name ->
                ProvisioningDefect.ofRule(
                    rule,
                    "every evaluation fails: an expression reads %s, which is no refId of the rule"
                        .formatted(name),
                    "name the refId of a query or of another expression",
                    Conclusion.YES));
  }

  private static Stream<String> inputsOf(ConfigFile model) {
    String expression = model.text("expression");
    return switch (model.text("type")) {
      case "reduce", "resample", "threshold" ->
          Stream.of(expression.replaceFirst("^\\$(?!\\{)", ""));
      case "math" -> MATH_VARIABLE.matcher(expression).results().map(each -> each.group(1));
      case "classic_conditions" ->
          model.items("conditions").stream()
              .flatMap(each -> each.texts("query", "params").stream().limit(1));
      default -> Stream.empty();
    };
  }

  private static Optional<ProvisioningDefect> brokenCondition(ConfigFile rule) {
    String name = rule.text("condition");
    if (!Placeholders.isLiteral(name)) {
      return Optional.empty();
    }
    Optional<ConfigFile> condition = node(rule, name);
    if (condition.isEmpty()) {
      return Optional.of(
          ProvisioningDefect.ofRule(
              rule,
              "every evaluation fails: the condition is no refId of the rule",
              "set condition to the refId of the last expression",
              Conclusion.YES));
    }
    Optional<ConfigFile> compared =
        condition.get().text("model", "type").equals("threshold")
            ? node(rule, condition.get().text("model", "expression"))
            : condition;
    return compared
        .filter(RuleDefects::isRangeQuery)
        .map(
            query ->
                ProvisioningDefect.ofRule(
                    rule,
                    "every evaluation with data fails: Grafana cannot alert on a range query that is not reduced",
                    "add a reduce expression, or set instant: true in the query",
                    Conclusion.YES));
  }

  private static Optional<ConfigFile> node(ConfigFile rule, String refId) {
    return rule.items("data").stream().filter(each -> each.text("refId").equals(refId)).findFirst();
  }

  /** Other data sources choose the kind of query with {@code queryType}. */
  private static boolean isRangeQuery(ConfigFile node) {
    return GrafanaRules.isQuery(node.root())
        && node.has("model", "expr")
        && !node.isTrue("model", "instant")
        && node.text("queryType").isEmpty()
        && node.text("model", "queryType").isEmpty();
  }
}
