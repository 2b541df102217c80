package dev.skew.incidents.document;

import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.TimelineEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How long the fault of a timeline entry lasts, and the same entry with another length. */
final class EntryLength {

  private EntryLength() {}

  /**
   * The time until the last repetition of a fault, or else until the last of its timed commands
   * ends.
   */
  static Optional<Duration> of(TimelineEntry entry) {
    TimelineEntry.Repeat repeat = entry.repeat();
    if (repeat != null) {
      return Optional.of(repeat.until().minus(entry.window().from()))
          .filter(length -> length.toNanos() > 0 && !entry.script().isOperatorAct());
    }
    return entry.script().steps().stream()
        .flatMap(step -> endOf(step).stream())
        .max(Comparator.naturalOrder())
        .filter(end -> end.compareTo(lastStart(entry)) > 0);
  }

  private static Optional<Duration> endOf(FaultScript.Step step) {
    return step.command().duration().map(step.after()::plus);
  }

  /** When the last of its commands starts, after the first. */
  static Duration lastStart(TimelineEntry entry) {
    return entry.script().steps().stream()
        .map(FaultScript.Step::after)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  static TimelineEntry lasting(TimelineEntry entry, Duration duration) {
    TimelineEntry.Repeat repeat = entry.repeat();
    return repeat == null
        ? entry.running(withEnd(entry, duration), null)
        : entry.running(
            entry.script(),
            new TimelineEntry.Repeat(repeat.every(), entry.window().from().plus(duration)));
  }

  /** Gives the commands that end last another end, or none. No other command then ends later. */
  static FaultScript withEnd(TimelineEntry entry, @Nullable Duration end) {
    Duration former = of(entry).orElseThrow();
    List<FaultScript.Step> steps = new ArrayList<>();
    for (FaultScript.Step step : entry.script().steps()) {
      FaultCommand command = step.command();
      if (endOf(step)
          .filter(own -> own.equals(former) || (end != null && own.compareTo(end) > 0))
          .isPresent()) {
        command = command.withDuration(end == null ? null : end.minus(step.after()));
      }
      steps.add(new FaultScript.Step(step.after(), command));
    }
    return new FaultScript(steps);
  }

  /** A copy whose repetition ends later by some time. */
  static TimelineEntry endingLater(TimelineEntry entry, long nanos) {
    TimelineEntry.Repeat repeat = entry.repeat();
    return repeat == null
        ? entry
        : entry.running(
            entry.script(),
            new TimelineEntry.Repeat(repeat.every(), repeat.until().plusNanos(nanos)));
  }
}
