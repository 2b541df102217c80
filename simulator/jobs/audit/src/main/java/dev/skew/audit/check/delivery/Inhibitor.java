package dev.skew.audit.check.delivery;

import dev.skew.audit.finding.AlertName;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.chart.DefaultRules;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.operator.Operator;
import dev.skew.observe.pager.Inhibition;
import dev.skew.observe.pager.PagingPolicy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An alert as the source of an inhibition. */
record Inhibitor(AlertName name, PartialLabels labels, boolean isHeartbeat) {

  static List<Inhibitor> allOf(RoutedTree tree, Wiring wiring) {
    Stream<Inhibitor> own =
        tree.loaded()
            .filter(each -> each.trace().delivery().droppedAt().isEmpty())
            .map(each -> new Inhibitor(each.name(), each.labels(), each.isHeartbeat()));
    Optional<Inhibitor> ofChart =
        DefaultRules.watchdog(wiring.repository()).flatMap(fact -> watchdog(fact.origin(), tree));
    return Stream.concat(own, ofChart.stream()).toList();
  }

  /** The heartbeat of kube-prometheus-stack, as the chart's server sends it to a tree. */
  private static Optional<Inhibitor> watchdog(Origin release, RoutedTree tree) {
    AlertName name = new AlertName("Watchdog", release);
    PartialLabels labels =
        PartialLabels.NONE.with("alertname", name.name()).with("severity", "none");
    return tree.loaded()
        .map(each -> each.trace().server())
        .filter(
            server ->
                Operator.selectionOf(server)
                    .filter(each -> each.manifest().isGenerated())
                    .isPresent())
        .findFirst()
        .map(server -> server.alerting().send(labels))
        .filter(sent -> sent.droppedAt().isEmpty() && !sent.mayBeDropped())
        .map(sent -> new Inhibitor(name, sent.labels(), /* isHeartbeat= */ true));
  }

  /** Whether its severity is known to rank below that of a page. */
  boolean isMinor() {
    return labels.value("severity").filter(PagingPolicy::isMinor).isPresent();
  }

  /**
   * Whether this alert mutes a target, under a rule whose source it matches. Two alerts that may
   * both match both sides are taken to spare each other.
   */
  Answer mutes(Inhibition rule, PartialLabels target) {
    if (labels.satisfy(rule.target()).and(target.satisfy(rule.source())).isPossible()) {
      return Answer.NO;
    }
    return target
        .satisfy(rule.target())
        .and(
            Answer.all(
                rule.equal().stream()
                    .map(each -> isEqual(labels.value(each), target.value(each)))));
  }

  private static Answer isEqual(Optional<String> first, Optional<String> second) {
    return first.isPresent() && second.isPresent()
        ? Answer.of(first.equals(second))
        : Answer.UNKNOWN;
  }

  Fact says(String predicate) {
    return name.origin().says(name + " " + predicate);
  }
}
