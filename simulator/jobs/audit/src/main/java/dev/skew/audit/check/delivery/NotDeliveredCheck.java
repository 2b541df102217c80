package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.routing.Router;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.promql.Quotes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the alerts that fire, but are lost on the way to an integration. */
record NotDeliveredCheck(CheckInfo info) implements Check {
  private static final long HOUR_MILLIS = 3_600_000;

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Wiring wiring = inspection.wiring();
    TemplateCatalog catalog = new TemplateCatalog(wiring.repository());
    Stream<AuditFinding> inTrees =
        RoutedTree.allOf(inspection)
            .flatMap(
                tree ->
                    Stream.of(
                        new LostAlerts(info, tree).findings(),
                        muted(tree.router()),
                        delayed(tree),
                        new RefusedEvents(info, tree.router()).findings(),
                        new BrokenTemplates(
                                info,
                                tree,
                                new TemplateLibrary(
                                    TemplateSetup.of(wiring, tree.router()), catalog))
                            .findings()))
            .flatMap(each -> each);
    Stream<AuditFinding> dropped =
        inspection.traces().stream()
            .filter(each -> each.isLoaded().isPossible() && each.delivery().droppedAt().isPresent())
            .map(this::dropped);
    return Stream.concat(dropped, inTrees).toList();
  }

  /** Teams drop alerts that are not urgent on purpose. */
  private AuditFinding dropped(Trace trace) {
    boolean isUrgent =
        Optional.ofNullable(trace.rule().labels().get("severity"))
            .filter(each -> PagingPolicy.isUrgent(each.text()))
            .isPresent();
    return info.at(
            trace.delivery().droppedAt().orElseThrow(),
            isUrgent ? Level.ERROR : Level.NOTE,
            "this relabeling step drops alerts before they reach Alertmanager",
            "narrow the step, or remove the alerts")
        .because(trace.delivery().conclusion().assumptions())
        .breaking(trace.part());
  }

  private Stream<AuditFinding> muted(Router router) {
    return router.routes().stream()
        .filter(route -> router.delivers(route).isPossible() && MutedTimes.isAlwaysMuted(route))
        .map(
            route ->
                info.at(
                        router.originOf(route),
                        RoutedTree.namesAlerts(route.matchers()) ? Level.NOTE : Level.ERROR,
                        "the route to " + Quotes.quote(route.receiver()) + " is muted at all times",
                        route.activeIntervals().isEmpty()
                            ? "narrow its mute_time_intervals"
                            : "give its active_time_intervals a future time that is not muted")
                    .breaking(router.partOf(route)));
  }

  private Stream<AuditFinding> delayed(RoutedTree tree) {
    return tree.loaded()
        .filter(
            alert ->
                alert.isUrgent()
                    && alert.matches().stream()
                        .allMatch(each -> each.route().grouping().waitMillis() >= HOUR_MILLIS)
                    && !alert.receivers().isEmpty())
        .map(
            alert ->
                info.warning(
                        tree.router().originOf(alert.matches().get(0).route()),
                        "urgent alerts wait an hour or more for their first notification",
                        "shorten group_wait")
                    .affecting(List.of(alert.name())));
  }
}
