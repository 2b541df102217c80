package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Inspection;
import dev.skew.audit.trace.RoutedAlert;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.routing.Router;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Route;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A routing tree with the alerts that enter it.
 *
 * @param alerts the alerts, including those that no server loads, so that their routes do not seem
 *     unused
 */
record RoutedTree(Router router, List<RoutedAlert> alerts, Reachability reachability) {
  private record All(List<RoutedTree> trees) {}

  static Stream<RoutedTree> allOf(Inspection inspection) {
    return inspection.shared(All.class, RoutedTree::group).trees().stream();
  }

  private static All group(Inspection inspection) {
    Map<Router, List<RoutedAlert>> byRouter = new LinkedHashMap<>();
    inspection.wiring().routers().forEach(each -> byRouter.put(each, new ArrayList<>()));
    inspection.traces().stream()
        .flatMap(RoutedAlert::of)
        .forEach(
            each -> byRouter.computeIfAbsent(each.router(), key -> new ArrayList<>()).add(each));
    return new All(
        byRouter.entrySet().stream()
            .map(
                each ->
                    new RoutedTree(each.getKey(), each.getValue(), new Reachability(each.getKey())))
            .toList());
  }

  Stream<RoutedAlert> loaded() {
    return alerts.stream().filter(RoutedAlert::isLoaded);
  }

  /** Charts, other repositories of a cluster and Grafana itself raise further alerts. */
  boolean hasAllAlerts() {
    return !alerts.isEmpty()
        && alerts.stream()
            .allMatch(
                each ->
                    each.trace().server().isRunning()
                        || each.trace().unit().form() == RuleUnit.Form.FILE);
  }

  /** Whether a receiver pages for an alert of any severity. */
  boolean isPager(String receiver) {
    return PagingPolicy.isPaging(router.routing(), receiver, Labels.EMPTY);
  }

  /** The urgent alerts that are delivered, but to no such receiver. */
  Stream<RoutedAlert> unpaged() {
    return loaded()
        .filter(
            each ->
                each.isUrgent()
                    && !each.receivers().isEmpty()
                    && each.receivers().stream().noneMatch(this::isPager));
  }

  /**
   * The alerts that satisfy some matchers, but reach none of the receivers of a route that
   * delivers.
   */
  List<RoutedAlert> missing(Route route, List<LabelMatcher> matchers) {
    List<String> receivers =
        Router.withDescendants(route)
            .filter(each -> router.delivers(each) == Answer.YES)
            .map(Route::receiver)
            .toList();
    // The two sides of a condition in a template only seem to compete.
    if (receivers.isEmpty() || router.file().hasOptionalBlocks()) {
      return List.of();
    }
    return loaded()
        .filter(
            each ->
                each.labels().satisfy(matchers) == Answer.YES
                    && Collections.disjoint(each.receivers(), receivers))
        .filter(
            each ->
                each.matches().stream().noneMatch(match -> namesAlerts(match.route().matchers()))
                    || namesAlerts(matchers))
        .toList();
  }

  /** Whether matchers choose alerts by their names, which shows that the team means just those. */
  static boolean namesAlerts(List<LabelMatcher> matchers) {
    return matchers.stream()
        .anyMatch(
            each ->
                each.name().equals("alertname")
                    && !each.isNegated()
                    && !Reachability.acceptsAll(each));
  }
}
