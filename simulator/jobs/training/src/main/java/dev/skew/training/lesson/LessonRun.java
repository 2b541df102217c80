package dev.skew.training.lesson;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scene.ServerGroup;
import dev.skew.rehearse.shell.session.Bastion;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The run of a lesson at one moment. Confined to the run's thread; reading does not affect the run.
 *
 * @param commands the commands that have been executed
 * @param events the outcomes of those commands
 */
public record LessonRun(
    Monitoring monitoring,
    Premises premises,
    long nowNanos,
    boolean isOver,
    List<TimedCommand> commands,
    List<FaultEvent> events) {

  /** The interval at which an effect is evaluated. */
  static final Duration STEP = Duration.ofSeconds(5);

  public static LessonRun of(Bastion bastion) {
    Run run = bastion.run();
    return new LessonRun(
        bastion.monitoring(),
        bastion.site().premises(),
        run.nowNanos(),
        run.isFinished(),
        run.commands().subList(0, run.performedCount()),
        bastion.faultEvents());
  }

  LessonState.Start now() {
    return new LessonState.Start(nowNanos, commands.size());
  }

  /** What the commands from this index on have done, in order. */
  public List<Change> changesFrom(int firstIndex) {
    return changes(firstIndex, commands.size());
  }

  /** The same up to an index, which is excluded. */
  List<Change> changes(int firstIndex, int endIndex) {
    Map<String, List<FaultEvent>> byCommand =
        events.stream().collect(Collectors.groupingBy(FaultEvent::entry));
    List<Change> changes = new ArrayList<>();
    for (int index = firstIndex; index < Math.min(endIndex, commands.size()); index++) {
      List<FaultEvent> own = byCommand.getOrDefault(Run.commandId(index), List.of());
      for (FaultEvent event : own) {
        if (event instanceof FaultEvent.Injected injected
            && own.stream()
                .noneMatch(each -> isFailure(each) && each.command().equals(event.command()))) {
          changes.add(Change.of(commands.get(index).atNanos(), injected));
        }
      }
    }
    return changes;
  }

  /** The values that a running server has applied for a key. */
  List<String> values(String node, String key) {
    return ServerGroup.of(premises).stream()
        .flatMap(group -> group.inspect(key, nowNanos).entrySet().stream())
        .filter(each -> each.getKey().name().equals(node))
        .flatMap(each -> each.getValue().copy().stream())
        .flatMap(copy -> copy.values().stream())
        .toList();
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
