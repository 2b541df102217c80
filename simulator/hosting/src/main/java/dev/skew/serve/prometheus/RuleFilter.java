package dev.skew.serve.prometheus;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleStatus;
import java.util.List;

/**
 * The filter and pagination parameters of a request for rules.
 *
 * @param type {@code alert}, {@code record}, or empty for both
 * @param groupLimit the page size; 0 for all
 * @param nextToken the token from the previous page; empty for the first
 */
record RuleFilter(
    String type,
    List<String> ruleNames,
    List<String> groupNames,
    List<String> files,
    boolean includesAlerts,
    int groupLimit,
    String nextToken) {

  static RuleFilter of(ApiParameters parameters) {
    String type = parameters.text("type");
    if (!List.of("", "alert", "record").contains(type)) {
      throw ApiException.ofParameter(
          "type", "not supported value \"%s\"; expected alert or record".formatted(type));
    }
    String excluded = parameters.text("exclude_alerts");
    if (!List.of("", "true", "false").contains(excluded)) {
      throw ApiException.ofParameter(
          "exclude_alerts", "must be true or false, got \"%s\"".formatted(excluded));
    }
    return new RuleFilter(
        type,
        parameters.all("rule_name[]"),
        parameters.all("rule_group[]"),
        parameters.all("file[]"),
        !excluded.equals("true"),
        parameters.limit("group_limit"),
        parameters.text("group_next_token"));
  }

  boolean matches(RuleStatus status) {
    boolean isAlerting = status.rule() instanceof Rule.Alerting;
    return (type.isEmpty() || type.equals(isAlerting ? "alert" : "record"))
        && isSelected(status.rule().name(), ruleNames)
        && isSelected(status.group().name(), groupNames)
        && isSelected(status.group().file(), files);
  }

  private static boolean isSelected(String name, List<String> selected) {
    return selected.isEmpty() || selected.contains(name);
  }

  /** The index of the page's first group among these tokens. */
  int firstGroup(List<String> tokens) {
    int first = nextToken.isEmpty() ? 0 : tokens.indexOf(nextToken);
    if (first < 0) {
      throw ApiException.ofParameter(
          "group_next_token",
          "unknown group \"%s\"; restart pagination without a token".formatted(nextToken));
    }
    return first;
  }
}
