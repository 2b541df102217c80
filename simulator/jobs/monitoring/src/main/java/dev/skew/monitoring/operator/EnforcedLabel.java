package dev.skew.monitoring.operator;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The label by which a server confines a resource to its namespace ({@code pkg/namespacelabeler}).
 */
record EnforcedLabel(String name, String value) {

  /** Returns empty if the server enforces none, or exempts the resource. */
  static Optional<EnforcedLabel> of(ConfigFile server, String kind, Identity resource) {
    String name = server.text("enforcedNamespaceLabel");
    return name.isEmpty() || isExempt(server, kind, resource)
        ? Optional.empty()
        : Optional.of(new EnforcedLabel(name, resource.namespace()));
  }

  private static boolean isExempt(ConfigFile server, String kind, Identity resource) {
    boolean isExemptRule =
        kind.equals("PrometheusRule")
            && server.items("prometheusRulesExcludedFromEnforce").stream()
                .anyMatch(
                    each -> covers(each.text("ruleNamespace"), each.text("ruleName"), resource));
    return isExemptRule
        || server.items("excludedFromEnforcement").stream()
            .filter(each -> each.text("resource").equalsIgnoreCase(kind + "s"))
            .anyMatch(each -> covers(each.text("namespace"), each.text("name"), resource));
  }

  private static boolean covers(String namespace, String name, Identity resource) {
    return namespace.equals(resource.namespace())
        && (name.isEmpty() || name.equals(resource.name()));
  }

  /** Adds the label to each selector, in place of any matchers on it. */
  Expr restrict(Expr expression) {
    return ExprEdits.replaceSelectors(
        expression,
        selector -> {
          List<LabelMatcher> matchers = new ArrayList<>(selector.matchers());
          matchers.removeIf(each -> each.name().equals(name));
          matchers.add(LabelMatcher.equal(name, value));
          return selector.withMatchers(matchers);
        });
  }
}
