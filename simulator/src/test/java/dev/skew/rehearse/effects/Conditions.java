package dev.skew.rehearse.effects;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * How a fault is tried.
 *
 * @param steps the other commands of the timeline
 * @param window how long it is observed
 * @param harmless the command that the controls run in its place; empty for none
 * @param isRepeated whether it is given again and again
 */
record Conditions(List<Step> steps, Duration window, String harmless, boolean isRepeated) {

  static final Conditions USUAL = new Conditions(List.of(), Duration.ofSeconds(20), "", false);

  /** A command, at a time relative to the fault. */
  record Step(Duration offset, String command) {}

  Conditions with(Step step) {
    List<Step> all = Stream.concat(steps.stream(), Stream.of(step)).toList();
    return new Conditions(all, window, harmless, isRepeated);
  }

  Conditions within(Duration other) {
    return new Conditions(steps, other, harmless, isRepeated);
  }

  Conditions comparedWith(String other) {
    return new Conditions(steps, window, other, isRepeated);
  }

  Conditions repeated() {
    return new Conditions(steps, window, harmless, true);
  }

  Conditions aimedAt(Target target) {
    List<Step> aimed =
        steps.stream().map(step -> new Step(step.offset(), target.aim(step.command()))).toList();
    return new Conditions(aimed, window, target.aim(harmless), isRepeated);
  }
}
