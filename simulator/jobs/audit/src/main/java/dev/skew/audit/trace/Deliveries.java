package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.routing.Alertmanager;
import dev.skew.monitoring.routing.Router;
import dev.skew.monitoring.scrape.Relabeling;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/** Sends the alerts of a rule from a server through a routing tree. */
final class Deliveries {

  private final IdentityHashMap<Router, TreeWalk> walks = new IdentityHashMap<>(); // never iterated

  /** An alert that is lost on the way is routed too, so that its routes do not seem unused. */
  Delivery send(List<PartialLabels> fired, PrometheusServer server, Alertmanager alertmanager) {
    PrometheusServer.Alerting alerting = server.alerting();
    List<Relabeling.Result> all = fired.stream().map(alerting::send).toList();
    List<Relabeling.Result> kept = all.stream().filter(each -> each.droppedAt().isEmpty()).toList();
    List<String> presumed =
        fired.stream().flatMap(each -> alerting.presumedFor(each).stream()).distinct().toList();
    Delivery routed =
        route(
            (kept.isEmpty() ? all : kept).stream().map(Relabeling.Result::labels).toList(),
            presumed,
            alertmanager,
            !server.origin().equals(Origin.ASSUMED));

    Optional<Origin> droppedAt = kept.isEmpty() ? all.get(0).droppedAt() : Optional.empty();
    Conclusion isKept =
        droppedAt
            .map(
                step ->
                    Conclusion.no(step.says("drops the alert"))
                        .because(assumptionsOfDrop(fired, presumed, alerting)))
            .orElseGet(
                () ->
                    kept.stream().allMatch(Relabeling.Result::mayBeDropped)
                        ? survival(fired, server)
                        : Conclusion.YES);
    Reliance addresses =
        Reliance.any(
            alerting.alertmanagers().stream().map(each -> Reliance.on(each.part())).toList());
    return new Delivery(
        alerting.isConfigured().and(isKept).and(routed.conclusion()),
        Reliance.all(List.of(Reliance.on(server.alertingPart()), addresses, routed.reliance())),
        routed.router(),
        routed.variants(),
        droppedAt);
  }

  private static List<Fact> assumptionsOfDrop(
      List<PartialLabels> fired, List<String> presumed, PrometheusServer.Alerting alerting) {
    boolean isCertain =
        fired.stream()
            .allMatch(each -> alerting.send(each.mentioning(presumed)).droppedAt().isPresent());
    return isCertain ? List.of() : List.of(TreeWalk.lackOf(presumed));
  }

  /** Whether an alert survives relabeling that drops it only with some labels. */
  private static Conclusion survival(List<PartialLabels> fired, PrometheusServer server) {
    boolean isKept =
        fired.stream()
            .map(each -> server.alerting().send(TreeWalk.withOrdinaryValues(each)))
            .anyMatch(each -> each.droppedAt().isEmpty() && !each.mayBeDropped());
    return isKept
        ? Conclusion.yes(
            Origin.ASSUMED.says(
                "some series lack the label values for which alert relabeling drops an alert"))
        : Conclusion.unknown(
            Doubt.LABEL_VALUES, server.origin().says("its alert relabeling may drop the alert"));
  }

  /** Routes the alerts of a rule whose server is not known. */
  Delivery route(List<PartialLabels> fired, Alertmanager alertmanager) {
    return route(
        fired.stream().map(PartialLabels::opened).toList(), List.of(), alertmanager, false);
  }

  private Delivery route(
      List<PartialLabels> sent,
      List<String> presumed,
      Alertmanager alertmanager,
      boolean isServerKnown) {
    Reliance program = Reliance.on(alertmanager.part());
    Conclusion isInUse = alertmanager.isInUse();
    if (alertmanager.router().isEmpty()) {
      return new Delivery(isInUse, program, Optional.empty(), List.of(), Optional.empty());
    }
    TreeWalk walk = walks.computeIfAbsent(alertmanager.router().get(), TreeWalk::new);
    List<Delivery.Variant> variants =
        sent.stream().distinct().map(each -> walk.follow(each, presumed, isServerKnown)).toList();
    Conclusion isDelivered =
        Conclusion.any(variants.stream().map(Delivery.Variant::isDelivered).toList());
    return new Delivery(
        isInUse.answer() == Answer.YES ? isInUse.and(isDelivered) : isInUse,
        program.and(walk.relianceOf(variants)),
        alertmanager.router(),
        variants,
        Optional.empty());
  }
}
