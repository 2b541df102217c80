package dev.skew.observe.pager;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The routing of a team that gives none. Urgent severities page. If no alert has one, the team's
 * severities are its own, and calling every failure unpaged would be a guess, so all but minor
 * alerts are presumed to page.
 */
public final class DefaultRouting {

  /** What to tell a user for whose rules pages are presumed. */
  public static final String PRESUMPTION =
      "No alert has the severity critical or page, so all but minor alerts count as pages; give a routing to use your own routes";

  private static final String TEMPLATE =
      """
      route:
        receiver: team
        group_by: [alertname]
        routes: [{ receiver: on-call, matchers: [%s] }]
      inhibit_rules:
        - source_matchers: ['severity=~"%s"']
          target_matchers: ['severity=~"warn|warning"']
          equal: [alertname, instance]
      receivers:
        - { name: on-call, pagerduty_configs: [{ routing_key: <secret> }] }
        - { name: team, webhook_configs: [{ url: <secret> }] }
      """;

  private static final String URGENT = anyOf(PagingPolicy.URGENT.stream());
  private static final String MINOR =
      anyOf(Stream.concat(PagingPolicy.WARNING.stream(), PagingPolicy.INFORMATIONAL.stream()));

  private static final String NOT_MINOR = "'severity!~\"%s\"'".formatted(MINOR);

  private DefaultRouting() {}

  /** It is {@link Routing#usual} wherever that pages for the same alerts. */
  public static Routing of(List<Rule.Alerting> alerts) {
    List<Rule.Alerting> presumed = presumedAmong(alerts);
    if (!presumed.isEmpty()) {
      return pagingOn(
          "%s, 'alertname!~\"%s\"'".formatted(NOT_MINOR, namesOfOthers(alerts, presumed)));
    }
    return alerts.stream().anyMatch(DefaultRouting::mayHaveUnusualUrgency)
        ? pagingOn("'severity=~\"%s\"'".formatted(URGENT))
        : Routing.usual();
  }

  /** Adapts the default of a model or a drill to some alerts, unless it states what pages. */
  public static Routing adapt(Routing builtIn, List<Rule.Alerting> alerts) {
    return builtIn.equals(Routing.usual()) ? of(alerts) : builtIn;
  }

  /** Whether an alert pages under a routing only because Skew presumes that it does. */
  public static boolean presumesPage(Routing routing, Rule.Alerting alert) {
    return routing.text().contains(NOT_MINOR) && !presumedAmong(List.of(alert)).isEmpty();
  }

  /** The alerts that page although their severity is not known to be urgent. */
  public static List<Rule.Alerting> presumedAmong(List<Rule.Alerting> alerts) {
    if (alerts.stream()
        .flatMap(DefaultRouting::severityLabel)
        .anyMatch(each -> PagingPolicy.isUrgent(each.text()))) {
      return List.of();
    }
    return alerts.stream()
        .filter(each -> !each.isHeartbeat() && !PagingPolicy.isMinor(PagingPolicy.severityOf(each)))
        .toList();
  }

  private static Stream<AlertTemplate> severityLabel(Rule.Alerting rule) {
    return Stream.ofNullable(rule.labels().get("severity"));
  }

  private static boolean mayHaveUnusualUrgency(Rule.Alerting rule) {
    return severityLabel(rule)
        .anyMatch(
            each ->
                !each.isConstant()
                    || (PagingPolicy.isUrgent(each.text()) && !usuallyPages(each.text())));
  }

  private static boolean usuallyPages(String severity) {
    return PagingPolicy.whyNotPaging(Routing.usual(), Labels.of("severity", severity)).isEmpty();
  }

  /** They are excluded by name, because an alert can state its severity in another label. */
  private static String namesOfOthers(List<Rule.Alerting> alerts, List<Rule.Alerting> presumed) {
    Set<String> others = new TreeSet<>();
    alerts.forEach(rule -> others.add(rule.name()));
    presumed.forEach(rule -> others.remove(rule.name()));
    return others.stream()
        .map(name -> name.replaceAll("\\W", "."))
        .collect(Collectors.joining("|"));
  }

  private static String anyOf(Stream<String> words) {
    return words.collect(Collectors.joining("|", "(?i)", ""));
  }

  private static Routing pagingOn(String matchers) {
    return Routing.parse(TEMPLATE.formatted(matchers, URGENT));
  }
}
