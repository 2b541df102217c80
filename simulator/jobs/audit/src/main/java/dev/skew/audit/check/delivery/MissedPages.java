package dev.skew.audit.check.delivery;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.RoutedAlert;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.observe.pager.Route;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the urgent alerts that a label of their rule keeps off the route by which others page. */
record MissedPages(CheckInfo info, RoutedTree tree) {
  /** A team pages for only some of these on purpose. */
  private static final Pattern OF_ENVIRONMENT =
      Pattern.compile("(.*_)?(env|environment|stage|cluster|namespace)");

  /** If most urgent alerts stay off the route, its label is probably a choice to be paged. */
  List<AuditFinding> findings() {
    Route root = tree.router().routing().root();
    List<RoutedAlert> unrouted = tree.unpaged().filter(each -> each.endsAt(root)).toList();
    List<AuditFinding> findings = new ArrayList<>();
    for (Route route : root.routes()) {
      long paged = countPagedBy(route);
      if (paged > 0 && asksForUrgency(route)) {
        List<AuditFinding> missed =
            unrouted.stream().flatMap(alert -> check(alert, route).stream()).toList();
        boolean isException = missed.stream().map(AuditFinding::alerts).distinct().count() <= paged;
        missed.stream()
            .filter(each -> findings.stream().noneMatch(old -> old.alerts().equals(each.alerts())))
            .forEach(each -> findings.add(isException ? each : each.asNote()));
      }
    }
    return findings;
  }

  private long countPagedBy(Route route) {
    return tree.loaded()
        .filter(each -> each.labels().satisfy(route.matchers()) == Answer.YES)
        .filter(each -> each.isUrgent() && each.receivers().stream().anyMatch(tree::isPager))
        .map(RoutedAlert::name)
        .distinct()
        .count();
  }

  private boolean asksForUrgency(Route route) {
    return tree.isPager(route.receiver())
        && !RoutedTree.namesAlerts(route.matchers())
        && route.matchers().stream().anyMatch(each -> each.name().equals("severity"));
  }

  private Optional<AuditFinding> check(RoutedAlert alert, Route route) {
    List<LabelMatcher> unmet =
        route.matchers().stream()
            .filter(each -> alert.labels().closed().satisfy(each) != Answer.YES)
            .toList();
    if (unmet.size() != 1 || !isUpToRule(unmet.get(0), alert)) {
      return Optional.empty();
    }
    LabelMatcher need = unmet.get(0);
    String value = alert.labels().value(need.name()).orElse("");
    String cause =
        value.isEmpty()
            ? "it lacks the label " + need.name()
            : "no route matches " + LabelMatcher.equal(need.name(), value);
    return Optional.of(
        info.warning(
                alert.name().origin(),
                "this urgent alert pages nobody: " + cause,
                "make the rule match %s, or add a route for it".formatted(need))
            .affecting(List.of(alert.name()))
            .because(
                tree.router()
                    .originOf(route)
                    .says("the route to %s needs %s".formatted(route.receiver(), need))));
  }

  /** Whether the rule sets the label, or lacks it although other rules set it. */
  private boolean isUpToRule(LabelMatcher need, RoutedAlert alert) {
    String label = need.name();
    if (need.isNegated() || label.equals("severity") || OF_ENVIRONMENT.matcher(label).matches()) {
      return false;
    }
    if (alert.trace().rule().labels().containsKey(label)) {
      return alert.labels().satisfy(need) == Answer.NO
          && alert
              .labels()
              .value(label)
              .filter(each -> !each.matches("false|no|never"))
              .isPresent();
    }
    return alert.labels().closed().lacks(label)
        && tree.loaded().anyMatch(each -> each.trace().rule().labels().containsKey(label));
  }
}
