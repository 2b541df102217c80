package dev.skew.audit.check.series;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.audit.trace.Presence;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.grafana.GrafanaRules;
import java.util.List;

/** Reports the alerts whose series are missing for one of the given causes. */
record MissingSeriesCheck(List<Presence.Cause> causes, CheckInfo info) implements Check {
  MissingSeriesCheck(Presence.Cause cause, CheckInfo info) {
    this(List.of(cause), info);
  }

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    return inspection.shared(SeriesNeeds.class, SeriesNeeds::new).unmet().stream()
        .filter(need -> causes.contains(need.gap().cause()))
        .map(this::finding)
        .toList();
  }

  private AuditFinding finding(SeriesNeeds.Need need) {
    Presence.Gap gap = need.gap();
    Trace trace = need.trace();
    boolean isCertain = gap.level() == Level.ERROR;
    String effect =
        switch (need.use()) {
          case CONDITION -> isCertain ? "cannot fire: " : "may never fire: ";
          case ABSENCE -> isCertain ? "always fires: " : "may always fire: ";
          case LISTED_JOB -> "misses one of its jobs: ";
        };
    String fix = gap.fixFor(need.use() == SeriesNeeds.Use.ABSENCE);
    AuditFinding finding =
        need.use() == SeriesNeeds.Use.LISTED_JOB
            ? info.warning(trace.alert().origin(), effect + gap.reason(), fix)
                .affecting(List.of(trace.alert()))
            : info.at(trace.alert().origin(), gap.level(), effect + gap.reason(), fix)
                .breaking(trace.part());
    return finding
        .because(need.presence().conclusion().evidence())
        .because(
            GrafanaRules.effectOfNoData(trace.rule()).map(trace.alert().origin()::says).stream()
                .toList());
  }
}
