package dev.skew.observe.pager;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which notifications are pages. Chat and email only warn, unless the team says otherwise.
 */
public final class PagingPolicy {

  private static final Set<IntegrationType> PAGERS =
      Set.of(
          IntegrationType.PAGERDUTY,
          IntegrationType.OPSGENIE,
          IntegrationType.VICTOROPS,
          IntegrationType.PUSHOVER,
          IntegrationType.INCIDENTIO);

  /** Integrations that may lead to a pager, so that the alert's severity decides. */
  private static final Set<IntegrationType> RELAYS =
      Set.of(IntegrationType.WEBHOOK, IntegrationType.SNS);

  static final List<String> URGENT =
      List.of(
          "critical",
          "crit",
          "page",
          "pager",
          "urgent",
          "emergency",
          "fatal",
          "high",
          "p0",
          "p1",
          "sev0",
          "sev1");

  static final List<String> WARNING = List.of("warn", "warning", "minor", "ticket");

  static final List<String> INFORMATIONAL =
      List.of("info", "informational", "none", "notice", "low");

  private PagingPolicy() {}

  public static boolean isUrgent(String severity) {
    return URGENT.contains(severity.toLowerCase(Locale.ROOT));
  }

  /** Whether a severity says that the alert asks nobody to act. */
  public static boolean isInformational(String severity) {
    return INFORMATIONAL.contains(severity.toLowerCase(Locale.ROOT));
  }

  /**
   * Whether a severity is known to rank below a page. A team's own word is neither this nor urgent.
   */
  public static boolean isMinor(String severity) {
    return isInformational(severity) || WARNING.contains(severity.toLowerCase(Locale.ROOT));
  }

  public static boolean isSeverityLabel(String name) {
    return name.endsWith("severity") || name.equals("priority");
  }

  /** The rule's {@code severity} label, or a variant such as {@code sloth_severity}. */
  public static String severityOf(Rule.Alerting rule) {
    return rule.labels().entrySet().stream()
        .filter(each -> isSeverityLabel(each.getKey()))
        .min(Comparator.comparing(each -> !each.getKey().equals("severity")))
        .map(each -> each.getValue().text())
        .orElse("");
  }

  /** Whether notifying the named receiver of an alert counts as a page. */
  public static boolean isPaging(Routing routing, String name, Labels alert) {
    return pages(routing, name, isUrgent(routing.asSent(alert).get("severity")));
  }

  private static boolean pages(Routing routing, String name, boolean isUrgent) {
    if (isBuiltIn(routing)) {
      return !name.equals(routing.root().receiver());
    }
    Receiver receiver = routing.receivers().get(name);
    return receiver != null
        && receiver.integrations().stream()
            .map(Receiver.Integration::type)
            .anyMatch(
                type ->
                    PAGERS.contains(type)
                        || (isUrgent && (RELAYS.contains(type) || receiver.isPager())));
  }

  /** A built-in routing can have been given the external labels of a history. */
  private static boolean isBuiltIn(Routing routing) {
    return Stream.of(Routing.usual(), Routing.pageSeverityOnly())
        .anyMatch(
            each ->
                each.root().equals(routing.root()) && each.receivers().equals(routing.receivers()));
  }

  /**
   * The labels that make an alert page: its own if they do, or else with the values that the first
   * route to a pager asks for. Its own if no route can be entered in that way.
   */
  public static Labels labelsToPage(Routing routing, Labels alert) {
    return entering(routing.root(), alert)
        .filter(each -> whyNotPaging(routing, each).isEmpty())
        .findFirst()
        .orElse(alert);
  }

  /** For a route and each one below it, an alert that is changed so as to match. */
  private static Stream<Labels> entering(Route route, Labels alert) {
    Map<String, String> labels = alert.toMap();
    for (LabelMatcher matcher : route.matchers()) {
      // Any other label could lead to the pager of another team.
      boolean isUrgency = matcher.name().matches("severity|priority|pager?|urgency");
      if (isUrgency && !matcher.matches(alert) && !matcher.listedValues().isEmpty()) {
        labels.put(matcher.name(), matcher.listedValues().get(0));
      }
    }
    Labels changed = Labels.of(labels);
    return Stream.concat(
        Stream.of(changed), route.routes().stream().flatMap(child -> entering(child, changed)));
  }

  public static boolean hasPager(Routing routing) {
    return routing.receivers().keySet().stream().anyMatch(name -> isPager(routing, name));
  }

  /** Whether the named receiver pages, at least for an urgent alert. */
  public static boolean isPager(Routing routing, String name) {
    return pages(routing, name, /* isUrgent= */ true);
  }

  /** Why none of an alert's receivers pages; empty if one does. */
  public static Optional<String> whyNotPaging(Routing routing, Labels alert) {
    List<String> receivers = routing.receiversOf(alert);
    if (receivers.isEmpty()) {
      return Optional.of(Routing.DROPPED);
    }
    return receivers.stream().anyMatch(name -> isPaging(routing, name, alert))
        ? Optional.empty()
        : Optional.of(
            "a notification to "
                + String.join(" or ", receivers)
                + " is not a page, which needs a pager integration, or an urgent severity"
                + " and a webhook or SNS");
  }
}
