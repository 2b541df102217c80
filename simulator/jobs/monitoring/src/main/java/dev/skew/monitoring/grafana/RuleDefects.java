package dev.skew.monitoring.grafana;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the rules that Grafana accepts at its start, but cannot evaluate. */
record RuleDefects(Installation grafana, ProvisionedSources sources) {
  List<ProvisioningDefect> all() {
    List<ProvisioningDefect> defects = new ArrayList<>(replacedRules());
    for (ConfigFile rule : grafana.rules()) {
      if (!rule.isTrue("isPaused") && !rule.has("record")) {
        defects.addAll(sources.missingFor(rule));
        brokenCondition(rule).ifPresent(defects::add);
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
