package dev.skew.audit.check.server;

import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.Ruler;
import dev.skew.audit.trace.Trace;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.ArrayList;
import java.util.List;

/** Remarks on the series that an alert needs, and that the server may well get later. */
record NoSeriesYetCheck(CheckInfo info) implements ServerCheck {
  @Override
  public List<AuditFinding> examine(LiveAlerts alerts) {

    List<AuditFinding> findings = new ArrayList<>();
    for (Trace trace : alerts.traces()) {
      for (Expr needed : alerts.neededBy(trace)) {
        boolean isAbsence = needed instanceof Expr.Call call && Ruler.isAbsence(call);
        Expr read = isAbsence ? needed.children().get(0) : needed;
        if (read instanceof VectorSelector selector) {
          alerts
              .server()
              .series()
              .awaited(selector)
              .map(
                  absence ->
                      info.note(
                              trace.alert().origin(),
                              absence.gap().reason(),
                              absence.gap().fixFor(isAbsence))
                          .affecting(List.of(trace.alert()))
                          .because(absence.evidence()))
              .ifPresent(findings::add);
        }
      }
    }
    return findings;
  }
}
