package dev.skew.audit.check.delivery;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.trace.Delivery;
import dev.skew.audit.trace.RoutedAlert;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.routing.Branch;
import dev.skew.monitoring.routing.Router;
import dev.skew.observe.pager.Receiver;
import dev.skew.observe.pager.Route;
import dev.skew.observe.promql.Quotes;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains why alerts end at a receiver without an integration, or miss their own branch. */
record LostAlerts(CheckInfo info, RoutedTree tree) {
  private static final Fact NO_OTHER_ROUTE =
      Origin.ASSUMED.says("no route outside these files delivers them");

  Stream<AuditFinding> findings() {
    boolean deliversUrgent =
        tree.loaded()
            .anyMatch(
                each ->
                    each.isUrgent()
                        && !each.isHeartbeat()
                        && each.variant().isDelivered().isPossible());
    return tree.loaded().flatMap(each -> explain(each, deliversUrgent).stream());
  }

  private Optional<AuditFinding> explain(RoutedAlert alert, boolean deliversUrgent) {
    if (alert.variant().isDelivered().answer() == Answer.YES) {
      return missedBranch(alert);
    }
    // Other checks report a branch that is refused or not selected.
    if (tree.router().branches().stream().anyMatch(each -> each.isMissedBy(alert.labels()))) {
      return Optional.empty();
    }
    Route end = endOf(alert);
    return causeOf(alert, end)
        .map(
            cause ->
                isIntended(alert, end, deliversUrgent)
                    ? remark(cause, alert)
                    : weigh(cause, alert, end));
  }

  /**
   * Finds a branch that misses an alert which other routes deliver, so the loss is only a warning.
   */
  private Optional<AuditFinding> missedBranch(RoutedAlert alert) {
    List<Branch> branches =
        tree.router().branches().stream().filter(each -> each.isIncluded().isPossible()).toList();
    return branches.stream()
        .filter(each -> each.admits(alert.labels()) == Answer.NO && isWrittenFor(each, alert))
        .findFirst()
        .filter(
            any ->
                !alert.isHeartbeat()
                    && branches.stream().noneMatch(each -> mayDeliver(each, alert)))
        .map(
            each ->
                outsideNamespace(each, alert.labels(), Level.WARNING)
                    .affecting(List.of(alert.name())));
  }

  /** Whether a branch can get some series of the alert. */
  private static boolean mayDeliver(Branch branch, RoutedAlert alert) {
    return alert.trace().delivery().variants().stream()
        .map(Delivery.Variant::labels)
        .anyMatch(
            labels -> branch.admits(labels).isPossible() && branch.isMeantFor(labels.closed()));
  }

  /**
   * A branch that takes any alert, or any of a severity, relies on the namespace to leave out those
   * of other teams. It is written only for the rules in its own namespace.
   */
  private static boolean isWrittenFor(Branch branch, RoutedAlert alert) {
    Router content = branch.content();
    List<Route> taken =
        content.route(alert.labels()).stream()
            .filter(each -> each.isCertain() && content.delivers(each.route()) == Answer.YES)
            .map(Router.Match::route)
            .toList();
    boolean isChosen =
        content.routes().stream()
            .filter(route -> Router.withDescendants(route).anyMatch(taken::contains))
            .flatMap(route -> route.matchers().stream())
            .anyMatch(
                each ->
                    !each.name().equals("severity")
                        && !each.listedValues().isEmpty()
                        && !each.matches(""));
    return isChosen
        || (!taken.isEmpty() && alert.labels().lacks(Branch.NAMESPACE) && isBeside(branch, alert));
  }

  private static boolean isBeside(Branch branch, RoutedAlert alert) {
    String namespace = branch.resource().file().text("metadata", "namespace");
    return !namespace.isEmpty()
        && alert
            .trace()
            .unit()
            .resource()
            .filter(each -> each.file().text("metadata", "namespace").equals(namespace))
            .isPresent();
  }

  private Optional<AuditFinding> causeOf(RoutedAlert alert, Route end) {
    PartialLabels labels = alert.labels().closed();
    if (isRoot(end)) {
      for (Branch branch : tree.router().branches()) {
        if (branch.admits(labels) != Answer.YES && branch.isMeantFor(labels)) {
          return Optional.of(outsideNamespace(branch, labels, Level.ERROR));
        }
      }
    }
    boolean isDiscarded = alert.receivers().isEmpty() && tree.router().delivers(end) == Answer.NO;
    return isDiscarded ? Optional.of(discarded(end)) : Optional.empty();
  }

  /** A loss that is not intended is a defect if no series of the alert arrives. */
  private AuditFinding weigh(AuditFinding cause, RoutedAlert alert, Route end) {
    Conclusion isDelivered = alert.variant().isDelivered();
    if (!isDelivered.isPossible() && !alert.trace().delivery().conclusion().isPossible()) {
      return cause.because(isDelivered.evidence()).breaking(alert.trace().part());
    }
    if (alert.isUrgent() && dependsOnUnknownBase(alert, end)) {
      return cause.because(NO_OTHER_ROUTE).breaking(alert.trace().part());
    }
    return remark(cause, alert);
  }

  /** Whether a branch discards the alert, and the rest of the tree is not in the files. */
  private boolean dependsOnUnknownBase(RoutedAlert alert, Route end) {
    return !tree.router().hasBase()
        && !isRoot(end)
        && alert.trace().delivery().receivers().isEmpty();
  }

  private boolean isRoot(Route route) {
    return route.id() == tree.router().routing().root().id();
  }

  private static AuditFinding remark(AuditFinding cause, RoutedAlert alert) {
    return cause.asNote().affecting(List.of(alert.name()));
  }

  /** The last route that is known to discard the alert, or else its last route. */
  private Route endOf(RoutedAlert alert) {
    return alert.matches().stream()
        .map(Router.Match::route)
        .reduce(
            (first, second) ->
                tree.router().delivers(first) == Answer.NO
                        && tree.router().delivers(second) != Answer.NO
                    ? first
                    : second)
        .orElseThrow();
  }

  private AuditFinding outsideNamespace(Branch branch, PartialLabels labels, Level level) {
    Origin place = branch.content().file().origin();
    String start = "this " + branch.resource().kind() + " does not get alerts ";
    AuditFinding finding =
        labels.lacks(Branch.NAMESPACE)
            ? info.at(
                place,
                level,
                start + "without a namespace label",
                "keep namespace in each aggregation, or add it to the labels of the rules")
            : info.at(
                place,
                level,
                start + "of other namespaces",
                branch.resource().kind().equals("AlertmanagerConfig")
                    ? "add an AlertmanagerConfig to each of those namespaces, or set alertmanagerConfigMatcherStrategy: {type: None} on the Alertmanager"
                    : "add a VMAlertmanagerConfig to each of those namespaces, or set disableNamespaceMatcher: true on the VMAlertmanager");
    return finding.because(branch.namespace().orElseThrow().basis());
  }

  private AuditFinding discarded(Route end) {
    Router router = tree.router();
    List<Fact> missedRoutes =
        end.routes().stream()
            .filter(child -> router.delivers(child) == Answer.YES)
            .limit(5)
            .map(
                child ->
                    router
                        .originOf(child)
                        .says(
                            "the route to %s needs %s"
                                .formatted(
                                    Quotes.quote(child.receiver()),
                                    Listing.of(child.matchers(), 5))))
            .toList();
    return info.error(
            router.originOf(end),
            "alerts end at the receiver %s, which has no integration"
                .formatted(Quotes.quote(end.receiver())),
            "give the receiver an integration, or make the alerts match a route to one that has")
        .because(missedRoutes);
  }

  /**
   * A route without children discards on purpose what it selects. For an urgent alert, that takes
   * its name or a label of its series, such as an environment: the labels of the rule, such as a
   * team, are there to get it delivered. Nobody means to discard alerts for being urgent, or all
   * that are.
   */
  private boolean isIntended(RoutedAlert alert, Route end, boolean deliversUrgent) {
    if (alert.isHeartbeat() || alert.isInformational() || RoutedTree.namesAlerts(end.matchers())) {
      return true;
    }
    if (!end.routes().isEmpty() || !hasAnyIntegration()) {
      return false;
    }
    if (alert.isUrgent()) {
      return deliversUrgent && !asksForSeverity(end) && selectsBySeriesLabel(end, alert);
    }
    return selectors(end).findAny().isPresent();
  }

  private boolean hasAnyIntegration() {
    return tree.router().routing().receivers().values().stream().anyMatch(Receiver::delivers);
  }

  private static boolean asksForSeverity(Route route) {
    return route.matchers().stream()
        .filter(each -> each.name().equals("severity"))
        .anyMatch(each -> !each.isNegated() && !Reachability.acceptsAll(each));
  }

  private boolean selectsBySeriesLabel(Route route, RoutedAlert alert) {
    return selectors(route)
        .filter(each -> !each.isNegated())
        .anyMatch(each -> !alert.trace().rule().labels().containsKey(each.name()));
  }

  /** The matchers by which the author of a route has chosen some alerts. */
  private Stream<LabelMatcher> selectors(Route route) {
    boolean hasImposedNamespace = isTopOfRestrictedBranch(route);
    return route.matchers().stream()
        .filter(each -> !Reachability.acceptsAll(each))
        .filter(each -> !(hasImposedNamespace && each.name().equals(Branch.NAMESPACE)));
  }

  private boolean isTopOfRestrictedBranch(Route route) {
    Router router = tree.router();
    return router.branches().stream()
        .filter(each -> each.namespace().isPresent())
        .anyMatch(each -> each.content().file().originAt("route").equals(router.originOf(route)));
  }
}
