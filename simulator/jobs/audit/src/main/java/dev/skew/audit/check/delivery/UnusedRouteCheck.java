package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.RoutedAlert;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.routing.Router;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Route;
import dev.skew.observe.promql.Quotes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the routes that some label set could take, but none of the team's alerts does. */
record UnusedRouteCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    boolean hasAllRules =
        inspection.wiring().firstUnread(Subject.RULES).isEmpty()
            && inspection.units().stream()
                .allMatch(
                    each ->
                        each.unit().problems().isEmpty()
                            && (each.unit().form() != RuleUnit.Form.FOREIGN
                                || !each.loaders().isEmpty()));
    return hasAllRules ? RoutedTree.allOf(inspection).flatMap(this::check).toList() : List.of();
  }

  private Stream<AuditFinding> check(RoutedTree tree) {
    Set<Integer> taken = new TreeSet<>();
    Set<String> reached = new TreeSet<>();
    for (RoutedAlert alert : tree.alerts()) {
      alert.matches().forEach(match -> taken.add(match.route().id()));
      reached.addAll(alert.receivers());
    }
    Set<Integer> used =
        tree.router().routes().stream()
            .filter(
                route -> Router.withDescendants(route).anyMatch(each -> taken.contains(each.id())))
            .map(Route::id)
            .collect(Collectors.toCollection(TreeSet::new));
    boolean hasAllAlerts = tree.hasAllAlerts();
    return tree.reachability().reachable().stream()
        .filter(
            each ->
                used.contains(each.parent().id())
                    && !used.contains(each.route().id())
                    && tree.router().delivers(each.route()) == Answer.YES)
        .map(
            each ->
                preempted(tree, each)
                    .orElseGet(
                        () -> unmatched(tree, each, reached.contains(each.route().receiver()))))
        .filter(each -> hasAllAlerts || !each.alerts().isEmpty());
  }

  private Optional<AuditFinding> preempted(RoutedTree tree, Reachability.Child child) {
    Route route = child.route();
    // The alerts that earlier routes take do not miss a fallback.
    List<RoutedAlert> missing =
        route.matchers().stream().allMatch(Reachability::acceptsAll)
            ? List.of()
            : tree.missing(route, child.needed());
    return tree.alerts().stream()
        .filter(each -> each.labels().satisfy(child.needed()) == Answer.YES)
        .findFirst()
        .map(
            alert ->
                info.warning(
                        tree.router().originOf(route),
                        "earlier routes take every alert that matches the route to "
                            + Quotes.quote(route.receiver()),
                        "move the route before them, or set continue: true there")
                    .affecting(missing.stream().map(RoutedAlert::name).toList())
                    .because(
                        tree.router()
                            .originOf(alert.matches().get(alert.matches().size() - 1).route())
                            .says("takes " + alert.name())));
  }

  /** This is a defect if the route is meant for pages, while urgent alerts pass it by. */
  private AuditFinding unmatched(
      RoutedTree tree, Reachability.Child child, boolean isReachedOtherwise) {
    Route route = child.route();
    Origin place = tree.router().originOf(route);
    String message =
        (isReachedOtherwise ? "no alert takes this route to " : "no alert reaches the receiver ")
            + Quotes.quote(route.receiver());
    AuditFinding finding =
        info.warning(
                place,
                message,
                "make the matchers and the labels of the rules agree, or remove the route")
            .because(place.says("the route needs " + Listing.of(route.matchers(), 5)));
    if (isReachedOtherwise || !isForPages(tree, route)) {
      return finding;
    }
    List<AlertName> passing =
        tree.unpaged()
            .filter(
                each ->
                    each.endsAt(child.parent())
                        && each.labels().satisfy(route.matchers()) == Answer.NO)
            .map(RoutedAlert::name)
            .toList();
    Fact instead =
        tree.router()
            .originOf(child.parent())
            .says("urgent alerts go to " + Quotes.quote(child.parent().receiver()) + " instead");
    return passing.isEmpty() ? finding : finding.affecting(passing).because(instead);
  }

  private static boolean isForPages(RoutedTree tree, Route route) {
    return !RoutedTree.namesAlerts(route.matchers())
        && (tree.isPager(route.receiver())
            || route.matchers().stream()
                .allMatch(each -> each.listedValues().stream().anyMatch(PagingPolicy::isUrgent)));
  }
}
