package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.ruler.RemoteRuler;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the servers that send their alerts nowhere. */
record NoAlertmanagerCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Stream<AuditFinding> unsent =
        inspection.traces().stream()
            .filter(each -> !each.server().alerting().isConfigured().isPossible())
            .map(each -> unsent(each, inspection.wiring()));
    Stream<AuditFinding> stopped =
        inspection.wiring().operator().alertmanagers().stream()
            .map(OperatorSelection::isStarted)
            .filter(each -> !each.isPossible())
            .map(each -> stopped(each.evidence().get(0), inspection.traces()));
    return Stream.concat(unsent, stopped).toList();
  }

  private AuditFinding stopped(Fact cause, List<Trace> traces) {
    return info.error(
            cause.origin(),
            "this Alertmanager has no replicas, so no alert arrives",
            "run at least one")
        .breaking(
            traces.stream()
                .filter(each -> each.delivery().conclusion().evidence().contains(cause))
                .map(Trace::part)
                .toList());
  }

  private AuditFinding unsent(Trace trace, Wiring wiring) {
    List<Fact> evidence = trace.server().alerting().isConfigured().evidence();
    boolean isVmalert = trace.server().rules() instanceof RemoteRuler;
    Optional<Fact> turnedOff = turnedOffInChart(trace.server().origin(), wiring);
    String usualFix =
        isVmalert ? "give it a notifier" : "list an Alertmanager under alerting.alertmanagers";
    return info.error(
            evidence.get(0).origin(),
            "this "
                + (isVmalert ? "vmalert" : "Prometheus")
                + " sends its alerts to no Alertmanager",
            turnedOff.isPresent()
                ? "set alertmanager.enabled to true and give it a receiver, or list another Alertmanager in prometheus.prometheusSpec.alertingEndpoints"
                : usualFix)
        .because(evidence)
        .because(turnedOff.stream().toList())
        .breaking(trace.part());
  }

  private static Optional<Fact> turnedOffInChart(Origin server, Wiring wiring) {
    return wiring.repository().releases().stream()
        .filter(each -> each.chart().equals(Release.STACK) && each.origin().equals(server))
        .filter(each -> each.values().isFalse("alertmanager", "enabled"))
        .flatMap(each -> each.stated("alertmanager", "enabled").stream())
        .map(each -> each.origin().says("turns off the Alertmanager of the chart"))
        .findFirst();
  }
}
