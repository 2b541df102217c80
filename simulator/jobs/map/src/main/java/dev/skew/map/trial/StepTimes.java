package dev.skew.map.trial;

import dev.skew.rehearse.monitor.Packed;
import dev.skew.rehearse.scenario.StepTiming;
import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.scenario.StoryStep;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.StepResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * When each step of a story happens.
 *
 * @param steps the steps, in the order of the story
 */
record StepTimes(List<Time> steps) {

  /**
   * The time of one step.
   *
   * @param at empty if it does not happen
   * @param whyNot why a run did not reach it; empty if it did, or if the run has another cause
   */
  record Time(Optional<Duration> at, Optional<String> whyNot) {

    private static final Time OF_OTHER_CAUSE = new Time(Optional.empty(), Optional.empty());

    static Time of(Duration at) {
      return new Time(Optional.of(at), Optional.empty());
    }
  }

  /** The times if every condition held at once. */
  static StepTimes earliest(Story story) {
    return new StepTimes(story.earliestTimes().stream().map(Time::of).toList());
  }

  /** The times in a finished run of a story. */
  static StepTimes in(Report report, Story story) {
    return new StepTimes(
        IntStream.range(0, story.steps().size())
            .mapToObj(i -> timeOf(story.nameAt(i), report))
            .toList());
  }

  private static Time timeOf(String name, Report report) {
    return report.steps().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .map(step -> timeOf(step, report.virtualNanos()))
        .orElse(Time.OF_OTHER_CAUSE);
  }

  private static Time timeOf(StepResult step, long endNanos) {
    long dueNanos = step.times().dueNanos().orElse(Long.MAX_VALUE);
    return dueNanos < endNanos
        ? Time.of(Duration.ofNanos(dueNanos))
        : new Time(Optional.empty(), Optional.of(step.detail()));
  }

  /** The story in which no command waits. One that has no time is left out. */
  Story applyTo(Story story) {
    List<StoryStep> timed = new ArrayList<>(story.steps());
    for (int index : story.positionsOfWaitingCommands()) {
      StoryStep step = timed.get(index);
      Optional<StepTiming> timing = steps.get(index).at().map(StepTiming::at);
      timed.set(index, timing.map(step::withTiming).orElse(step.withCommand(Optional.empty())));
    }
    return new Story(timed);
  }

  static StepTimes read(byte[] bytes) {
    Packed.In in = new Packed.In(bytes);
    return new StepTimes(
        in.list(
            () ->
                new Time(in.optional(() -> Duration.ofNanos(in.number())), in.optional(in::text))));
  }

  byte[] toBytes() {
    Packed.Out out = new Packed.Out();
    out.list(
        steps,
        each -> {
          out.optional(each.at(), at -> out.number(at.toNanos()));
          out.optional(each.whyNot(), out::text);
        });
    return out.toBytes();
  }
}
