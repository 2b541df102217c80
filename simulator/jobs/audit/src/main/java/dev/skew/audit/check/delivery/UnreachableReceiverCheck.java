package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.RoutedAlert;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.routing.Router;
import dev.skew.observe.pager.Receiver;
import dev.skew.observe.pager.Route;
import dev.skew.observe.promql.Quotes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the receivers with an integration that no label set can reach. */
record UnreachableReceiverCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    return RoutedTree.allOf(inspection).flatMap(this::check).toList();
  }

  private Stream<AuditFinding> check(RoutedTree tree) {
    Router router = tree.router();
    if (router.routes().stream().anyMatch(route -> Placeholders.areIn(route.receiver()))) {
      return Stream.empty();
    }
    return router.routing().receivers().values().stream()
        .filter(each -> each.delivers() && !tree.reachability().leadsTo(each.name()))
        .map(each -> unreachable(tree, each));
  }

  private AuditFinding unreachable(RoutedTree tree, Receiver receiver) {
    Router router = tree.router();
    String message = "nothing can reach the receiver " + Quotes.quote(receiver.name());
    boolean isOnlyPager =
        tree.isPager(receiver.name())
            && tree.loaded().flatMap(each -> each.receivers().stream()).noneMatch(tree::isPager);
    Stream<RoutedAlert> unpaged = isOnlyPager ? tree.unpaged() : Stream.empty();
    Optional<Route> catchAll = tree.reachability().catchAllBelow(receiver.name());
    if (catchAll.isEmpty()) {
      return info.warning(router.originOf(receiver), message, "add a route to it, or remove it")
          .because(router.originOf(router.routing().root()).says("no route names it"))
          .affecting(unpaged.map(RoutedAlert::name).toList());
    }
    // Whoever writes continue expects the alerts to go on. The operator adds it to every branch.
    Route child = catchAll.get();
    Stream<RoutedAlert> stopped =
        child.isContinued() && router.branches().isEmpty()
            ? tree.loaded().filter(each -> each.endsAt(child))
            : Stream.empty();
    return info.warning(
            router.originOf(receiver),
            message,
            "add a last child route without matchers for this receiver")
        .because(
            router
                .originOf(child)
                .says(
                    "this child matches every alert, and a route notifies its own receiver only if no child matches"))
        .affecting(Stream.concat(unpaged, stopped).map(RoutedAlert::name).toList());
  }
}
