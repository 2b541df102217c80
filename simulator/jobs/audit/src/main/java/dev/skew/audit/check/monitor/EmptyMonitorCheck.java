package dev.skew.audit.check.monitor;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.operator.Monitor;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reports the jobs of monitors that miss the Service or the pods that they are meant for. */
record EmptyMonitorCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {

    List<Monitor> monitors = inspection.wiring().monitors();
    Set<Part> working = new HashSet<>(); // never iterated
    for (Monitor monitor : monitors) {
      List<Part> empty = monitor.misses().stream().map(Monitor.Miss::job).toList();
      monitor.parts().stream().filter(job -> !empty.contains(job)).forEach(working::add);
    }
    return monitors.stream()
        .flatMap(each -> each.misses().stream())
        .distinct()
        .map(miss -> report(miss, working.contains(miss.job())))
        .toList();
  }

  private AuditFinding report(Monitor.Miss miss, boolean worksOnOtherServer) {
    AuditFinding finding =
        info.error(miss.place(), miss.message(), miss.fix())
            .breaking(miss.job())
            .because(miss.evidence())
            .unless(miss.unless());
    return worksOnOtherServer ? finding.asNote() : finding;
  }
}
