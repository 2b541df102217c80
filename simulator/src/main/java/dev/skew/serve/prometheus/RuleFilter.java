package dev.skew.serve.prometheus;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleStatus;
import java.util.List;

/**
 * Which rules a request wants.
 *
 * @param type {@code alert}, {@code record}, or nothing for both
 * @param groups at most so many of them; 0 for all
 * @param nextToken of the first group, from the answer before; nothing for the first answer
 */
record RuleFilter(
    String type,
    List<String> ruleNames,
    List<String> groupNames,
    List<String> files,
    boolean wantsAlerts,
    int groups,
    String nextToken) {

  static RuleFilter of(Parameters parameters) {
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

  boolean takes(RuleStatus status) {
    boolean isAlerting = status.rule() instanceof Rule.Alerting;
    return (type.isEmpty() || type.equals(isAlerting ? "alert" : "record"))
        && isWanted(status.rule().name(), ruleNames)
        && isWanted(status.group().name(), groupNames)
        && isWanted(status.group().file(), files);
  }

  private static boolean isWanted(String name, List<String> wanted) {
    return wanted.isEmpty() || wanted.contains(name);
  }

  /** Where the answer begins among groups that are known by these tokens. */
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
