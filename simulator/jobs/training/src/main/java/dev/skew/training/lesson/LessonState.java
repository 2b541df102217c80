package dev.skew.training.lesson;

import static dev.skew.kernel.Checks.check;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a learner is in a lesson. Field names are part of the journal format.
 *
 * @param starts the starts, one for each step so far; the last is that of the current step
 * @param lineNanos when the current step's shell line was typed; null until then
 * @param answer the accepted answer to the current step; empty until then
 * @param rewinds how often the learner has gone back
 */
public record LessonState(
    List<Start> starts, @Nullable Long lineNanos, String answer, boolean isFinished, int rewinds) {

  /**
   * The point of the run at which a step began.
   *
   * @param commands how many commands had been executed, since several steps can share a time
   */
  public record Start(long atNanos, int commands) {}

  public LessonState {
    starts = List.copyOf(starts);
    check(!starts.isEmpty(), "a lesson is always at some step");
  }

  static LessonState at(Start first) {
    return new LessonState(List.of(first), null, "", /* isFinished= */ false, 0);
  }

  /** The number of the current step, from 1. */
  public int step() {
    return starts.size();
  }

  public Start start() {
    return starts.get(starts.size() - 1);
  }

  /** Whether the run must return to {@link #start} to get here from an earlier state. */
  public boolean rewindsFrom(LessonState earlier) {
    return rewinds > earlier.rewinds;
  }

  LessonState withLine(long atNanos) {
    return new LessonState(starts, atNanos, answer, isFinished, rewinds);
  }

  LessonState withAnswer(String accepted) {
    return new LessonState(starts, lineNanos, accepted, isFinished, rewinds);
  }

  LessonState withNextStep(Start next) {
    check(
        next.atNanos >= start().atNanos && next.commands >= start().commands,
        "%s is before %s",
        next,
        start());
    return new LessonState(
        Stream.concat(starts.stream(), Stream.of(next)).toList(), null, "", false, rewinds);
  }

  LessonState finished() {
    return new LessonState(starts, lineNanos, answer, /* isFinished= */ true, rewinds);
  }

  LessonState backTo(int step) {
    return new LessonState(starts.subList(0, step), null, "", /* isFinished= */ false, rewinds + 1);
  }
}
