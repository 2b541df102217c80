package dev.skew.training.lesson;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides whether a learner has done what the current step requires, and when. */
record StepActions(Goal goal, LessonState state, LessonRun run, Reference reference) {

  /** When the last action of the goal was done; the start of the step if it has none. */
  OptionalLong doneNanos() {
    List<Change> made = run.changesFrom(state.start().commands());
    return latest(
        Stream.of(
            goal.needsLine() ? lineNanos() : start(),
            goal.did().isPresent() ? namedNanos(made) : start(),
            goal.derived().map(each -> derivedNanos(each, made)).orElse(start())));
  }

  private OptionalLong namedNanos(List<Change> made) {
    return first(made, goal::names).isPresent()
        ? first(made, goal::names)
        : first(
            made,
            change ->
                change.altersSystem()
                    && reference.of(state.step()).stream()
                        .flatMap(List::stream)
                        .map(Reference.Expected::change)
                        .anyMatch(
                            each ->
                                goal.names(each)
                                    && (change.hasEffectOf(each)
                                        || goal.leavesToEffect(each, change))));
  }

  /** The learner must make the same changes. Commands that change nothing must be typed. */
  private OptionalLong derivedNanos(Goal.Derived derived, List<Change> made) {
    OptionalLong changed = first(made, Change::altersSystem);
    if (changed.isEmpty() && lineNanos().isEmpty()) {
      return changed;
    }
    if (reference.of(state.step()).isEmpty()) {
      return changed.isPresent() ? changed : lineNanos();
    }
    List<OptionalLong> times =
        required(derived).stream()
            .map(each -> first(made, change -> change.resembles(each)))
            .toList();
    return times.isEmpty() ? lineNanos() : latest(times.stream());
  }

  /** What remains of a step with several changes, once the learner has made some; or empty. */
  String remainder() {
    List<Change> made = run.changesFrom(state.start().commands());
    List<Change> required =
        made.stream().anyMatch(Change::altersSystem)
            ? goal.derived().map(this::required).orElse(List.of())
            : List.of();
    List<String> missing =
        required.stream()
            .filter(each -> made.stream().noneMatch(change -> change.resembles(each)))
            .map(Change::inWords)
            .toList();
    return missing.isEmpty() || missing.size() == required.size()
        ? ""
        : "That is a part of this step. It still needs this: " + String.join("; ", missing) + ".";
  }

  private List<Change> required(Goal.Derived derived) {
    return reference.of(state.step()).stream()
        .flatMap(List::stream)
        .filter(each -> Goal.contains(each.line(), derived.part()))
        .map(Reference.Expected::change)
        .toList();
  }

  private static OptionalLong first(List<Change> made, Predicate<Change> isMatch) {
    return made.stream().filter(isMatch).mapToLong(Change::atNanos).findFirst();
  }

  /** Returns empty if any time is. */
  private static OptionalLong latest(Stream<OptionalLong> times) {
    List<OptionalLong> all = times.toList();
    return all.contains(OptionalLong.empty())
        ? OptionalLong.empty()
        : all.stream().mapToLong(OptionalLong::getAsLong).max();
  }

  private OptionalLong lineNanos() {
    Long nanos = state.lineNanos();
    return nanos == null ? OptionalLong.empty() : OptionalLong.of(nanos);
  }

  private OptionalLong start() {
    return OptionalLong.of(state.start().atNanos());
  }
}
