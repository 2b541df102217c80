package dev.skew.serve.sandbox;

import dev.skew.kernel.SimTime;
import dev.skew.observe.promql.PromqlException;
import dev.skew.rehearse.simulation.CheckResult;
import dev.skew.serve.prometheus.MonitoredCondition;
import dev.skew.serve.sandbox.ClockMove.Outcome;
import dev.skew.serve.sandbox.ClockMove.Result;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a {@link ClockMove} has arrived. A condition is checked at the start, at each whole
 * virtual second and at the deadline, so the result depends neither on the machine nor on restarts.
 */
final class MoveWatch {

  private final ClockMove move;
  private final SandboxRun run;
  private final @Nullable MonitoredCondition condition;

  MoveWatch(ClockMove move, SandboxRun run) {
    this.move = move;
    this.run = run;
    StopCondition wanted = move.goal().condition();
    this.condition = wanted == null ? null : wanted.on(run.monitoring());
  }

  String id() {
    return move.id();
  }

  /** The virtual time that the run must not pass before the next {@link #check}. */
  long nextCheckNanos() {
    return (run.nowNanos() / SimTime.SECOND + 1) * SimTime.SECOND;
  }

  /** The result of the move, if it ends at the run's current time. */
  Optional<Result> check() {
    try {
      return evaluate(run.nowNanos());
    } catch (PromqlException e) {
      return end(Outcome.ERROR, String.valueOf(e.getMessage()));
    }
  }

  private Optional<Result> evaluate(long nowNanos) {
    boolean hasArrived = nowNanos >= move.untilNanos();
    boolean isLast = hasArrived || run.isOver();
    boolean isDue = isLast || nowNanos == move.fromNanos() || nowNanos % SimTime.SECOND == 0;
    Outcome otherwise = hasArrived ? Outcome.TIME : Outcome.END;
    if (condition != null && isDue && condition.isTrue(nowNanos)) {
      CheckResult result = condition.confirm(nowNanos);
      if (result.holds()) {
        return end(Outcome.CONDITION, condition.doubt(nowNanos));
      }
      // A later scrape can still confirm it.
      return isLast ? end(otherwise, result.describe()) : Optional.empty();
    }
    return isLast
        ? end(otherwise, condition == null ? "" : condition.explain(nowNanos))
        : Optional.empty();
  }

  private Optional<Result> end(Outcome outcome, String detail) {
    return Optional.of(new Result(outcome, run.nowNanos(), run.isOver(), detail));
  }
}
