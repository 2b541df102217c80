package dev.skew.training.lesson;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.runbook.Condition;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * The run of a lesson at one moment. Confined to the run's thread; reading does not affect the run.
 *
 * @param commands those that have been executed
 * @param events the outcomes of those commands
 */
public record LessonRun(
    Monitoring monitoring,
    long nowNanos,
    boolean isOver,
    List<TimedCommand> commands,
    List<FaultEvent> events) {

  /** The interval at which an effect is evaluated. */
  static final Duration STEP = Duration.ofSeconds(5);

  /** When a command from this index on first matched an action and succeeded. */
  OptionalLong performedNanos(Condition.Performed action, int firstIndex) {
    return IntStream.range(firstIndex, commands.size())
        .filter(index -> hasPerformed(Run.commandId(index), action))
        .mapToLong(index -> commands.get(index).atNanos())
        .findFirst();
  }

  private boolean hasPerformed(String id, Condition.Performed action) {
    List<FaultEvent> own =
        events.stream()
            .filter(each -> each.entry().equals(id) && action.matches(each.line()))
            .toList();
    return own.stream().anyMatch(FaultEvent.Injected.class::isInstance)
        && own.stream().noneMatch(LessonRun::isFailure);
  }

  private static boolean isFailure(FaultEvent event) {
    return event instanceof FaultEvent.Refused
        || (event instanceof FaultEvent.Answered answered && !answered.done());
  }

  /** Whether a query has returned a series once every target was scraped after the given time. */
  boolean hasShown(Expr effect, long afterNanos) {
    long fromNanos = afterNanos + monitoring.profile().longestScrapeInterval().toNanos();
    if (fromNanos > nowNanos) {
      return false;
    }
    PromqlResult.Matrix result =
        monitoring
            .engine()
            .range(
                effect,
                monitoring.series(),
                monitoring.millisAt(fromNanos),
                monitoring.millisAt(nowNanos),
                STEP.toMillis());
    return !result.series().isEmpty();
  }

  List<PromqlResult.Sample> samples(Expr query) {
    PromqlResult result =
        monitoring.engine().instant(query, monitoring.series(), monitoring.millisAt(nowNanos));
    return ((PromqlResult.Vector) result).samples();
  }
}
