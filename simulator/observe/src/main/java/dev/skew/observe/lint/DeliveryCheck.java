package dev.skew.observe.lint;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Route;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Undelivered;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds alerting rules whose alerts would not be delivered, without evaluating them. */
public final class DeliveryCheck {

  private static final long YEAR_MILLIS = Duration.ofDays(366).toMillis();

  /** Shares no factor with a week, so samples spread over all times of the week. */
  private static final long YEAR_STEP_MILLIS = Duration.ofMinutes(251).toMillis();

  private static final long MINUTE_MILLIS = 60_000;

  private final Routing routing;
  private final SelectorCoverage coverage;

  public DeliveryCheck(Routing routing, SelectorCoverage coverage) {
    this.routing = routing;
    this.coverage = coverage;
  }

  /** Why no alert of a rule is delivered in a run; empty if one may be. */
  public Optional<String> whyUndeliveredDuring(Rule.Alerting rule, long fromMillis, long toMillis) {
    Optional<String> unsent = routing.whyUnsent(rule);
    if (unsent.isPresent()) {
      return unsent;
    }
    Set<Labels> alerts = alerts(rule);
    Set<String> unknown = undecidedLabels(alerts);
    if (coverage.labels(rule).isPresent()) {
      unknown.retainAll(rule.labels().keySet()); // only templated labels remain unknown
    }
    return unknown.isEmpty()
        ? whyBlocked(alerts, fromMillis, toMillis, MINUTE_MILLIS)
        : Optional.empty();
  }

  /**
   * Why no alert of a rule is delivered within a year. The reason names any labels that production
   * alerts may have in addition and that would select another route.
   */
  public Optional<String> whyNeverDelivered(Rule.Alerting rule, long fromMillis) {
    Set<Labels> alerts = alerts(rule);
    Set<String> unknown = undecidedLabels(alerts);
    String condition =
        unknown.isEmpty()
            ? ""
            : " (unless its " + String.join(" or ", unknown) + " label selects another route)";
    return whyBlocked(alerts, fromMillis, fromMillis + YEAR_MILLIS, YEAR_STEP_MILLIS)
        .map(reason -> reason + condition);
  }

  /** Whether the known labels of a rule route one of its alerts to a pager. */
  public boolean reachesPager(Rule.Alerting rule) {
    return alerts(rule).stream()
        .anyMatch(alert -> PagingPolicy.whyNotPaging(routing, alert).isEmpty());
  }

  /** Why no alert of a rule is routed to a pager; empty if one may be. */
  public Optional<String> whyNotPaging(Rule.Alerting rule) {
    boolean isKnown =
        coverage.labels(rule).isPresent()
            && rule.labels().values().stream().allMatch(AlertTemplate::isConstant);
    return isKnown && !reachesPager(rule)
        ? PagingPolicy.whyNotPaging(routing, alerts(rule).iterator().next())
        : Optional.empty();
  }

  /** The time intervals that limit the delivery of a rule's alerts. */
  public List<String> timeLimits(Rule.Alerting rule) {
    return alerts(rule).stream()
        .flatMap(alert -> routing.mutedAtOtherTimes(alert).stream())
        .distinct()
        .toList();
  }

  /**
   * The label sets of a rule's alerts, reduced to the labels that are known and that routes read.
   */
  private Set<Labels> alerts(Rule.Alerting rule) {
    Set<String> routed = new TreeSet<>(Set.of("severity"));
    collectUndecided(routing.root(), Labels.EMPTY, routed);
    Set<Labels> alerts = new TreeSet<>();
    for (Labels series : coverage.labels(rule).orElse(Set.of(Labels.EMPTY))) {
      Map<String, String> labels = routing.externalLabels().toMap();
      labels.putAll(series.withoutName().toMap());
      rule.labels().forEach((name, text) -> labels.put(name, text.isConstant() ? text.text() : ""));
      labels.put(AlertTransition.ALERT_NAME, rule.name());
      alerts.add(Labels.of(labels).keeping(routed));
    }
    return alerts;
  }

  private Set<String> undecidedLabels(Set<Labels> alerts) {
    Set<String> names = new TreeSet<>();
    alerts.forEach(alert -> collectUndecided(routing.root(), alert, names));
    return names;
  }

  /**
   * Adds the missing labels on which the route depends, and returns whether it definitely matches.
   */
  private static boolean collectUndecided(Route route, Labels alert, Set<String> names) {
    if (route.matchers().stream()
        .anyMatch(each -> alert.has(each.name()) && !each.matches(alert))) {
      return false;
    }
    List<String> missing =
        route.matchers().stream().map(LabelMatcher::name).filter(name -> !alert.has(name)).toList();
    names.addAll(missing);
    for (Route child : route.routes()) {
      if (collectUndecided(child, alert, names) && !child.isContinued()) {
        break;
      }
    }
    return missing.isEmpty();
  }

  private Optional<String> whyBlocked(
      Set<Labels> alerts, long fromMillis, long toMillis, long stepMillis) {
    Set<String> reasons = new LinkedHashSet<>();
    for (Labels alert : alerts) {
      long lastMillis = routing.mutedAtOtherTimes(alert).isEmpty() ? fromMillis : toMillis;
      for (long atMillis = fromMillis; atMillis <= lastMillis; atMillis += stepMillis) {
        List<Undelivered> undelivered = routing.undelivered(alert, atMillis, List.of());
        if (undelivered.isEmpty()) {
          return Optional.empty();
        }
        undelivered.forEach(each -> reasons.add(each.message()));
      }
    }
    return Optional.of(String.join("; ", reasons));
  }
}
