package dev.skew.audit.check.expression;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.Reliance;
import dev.skew.audit.trace.Ruler;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.evidence.Part;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the alerts that have more targets than the {@code limit} of their group allows. */
record GroupLimitCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    return inspection.traces().stream()
        .filter(
            trace -> trace.unit().rules().groups().stream().anyMatch(group -> group.limit() > 0))
        .flatMap(trace -> check(trace).stream())
        .toList();
  }

  private Optional<AuditFinding> check(Trace trace) {
    int limit = trace.unit().groupOf(trace.rule()).map(RuleGroup::limit).orElse(0);
    long targets = targetCount(trace.rule().expression(), trace);
    if (limit == 0 || targets <= limit || !trace.isLoaded().isPossible()) {
      return Optional.empty();
    }
    return Optional.of(
        info.warning(
                trace.alert().origin(),
                "the rule reads %d targets, and loses all of its alerts when it has more than %d"
                    .formatted(targets, limit),
                "raise or remove the limit of the group, or aggregate the result")
            .affecting(List.of(trace.alert())));
  }

  /** The targets that can each have a result of their own. */
  private static long targetCount(Expr expression, Trace trace) {
    if (expression instanceof Expr.VectorSelector) {
      return targetsIn(trace.ruler().presenceOf(expression).reliance()).distinct().count();
    }
    boolean mergesTargets =
        (expression instanceof Expr.Aggregate aggregate && !aggregate.grouping().keeps("instance"))
            || (expression instanceof Expr.Call call
                && (Ruler.isAbsence(call) || call.function().name().equals("scalar")));
    return mergesTargets
        ? 0
        : expression.children().stream()
            .filter(Expr::readsSeries)
            .findFirst()
            .map(first -> targetCount(first, trace))
            .orElse(0L);
  }

  private static Stream<Part> targetsIn(Reliance reliance) {
    return reliance instanceof Reliance.Single single
        ? Stream.of(single.part()).filter(part -> part.kind() == Part.Kind.TARGET)
        : ((Reliance.Group) reliance).members().stream().flatMap(GroupLimitCheck::targetsIn);
  }
}
