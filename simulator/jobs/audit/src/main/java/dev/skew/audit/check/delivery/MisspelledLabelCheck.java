package dev.skew.audit.check.delivery;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reports the labels of rules that almost match a route or a manifest. */
record MisspelledLabelCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    List<AuditFinding> findings =
        new ArrayList<>(RoutedTree.allOf(inspection).flatMap(this::slipsIn).toList());

    SelectorSpelling selectors = new SelectorSpelling(info, inspection.wiring());
    for (Trace trace : inspection.traces()) {
      if (trace.series().gap().isEmpty()) {
        selectors
            .check(trace.rule(), trace.alert().origin())
            .forEach(each -> findings.add(each.breaking(trace.part())));
      }
    }
    return findings;
  }

  /** A misspelling is the better explanation of a missed page. */
  private Stream<AuditFinding> slipsIn(RoutedTree tree) {
    List<AuditFinding> slips = new RouteSpelling(info, tree).findings().toList();
    return Stream.concat(
        slips.stream(),
        new MissedPages(info, tree)
            .findings().stream()
                .filter(
                    missed ->
                        slips.stream().noneMatch(each -> each.alerts().equals(missed.alerts()))));
  }
}
