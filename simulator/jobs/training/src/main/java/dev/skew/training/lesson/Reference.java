package dev.skew.training.lesson;

import java.util.List;
import java.util.Optional;

/** What the commands of a lesson do when they are typed as written. */
@FunctionalInterface
public interface Reference {

  /** The reference for a play that types those commands itself, and so needs no comparison. */
  Reference NONE = step -> Optional.empty();

  /**
   * One change of the system.
   *
   * @param line the line of {@code run} that makes it
   */
  record Expected(String line, Change change) {}

  /**
   * May simulate the lesson, so ask only once the learner has done something.
   *
   * @param step the step, counted from 1
   */
  Optional<List<Expected>> of(int step);

  /**
   * Whether the current step gets its effect if the learner only waits. May simulate the run, so
   * ask only before you report a slip.
   */
  default boolean passesByWaiting(LessonState state, LessonRun run) {
    return false;
  }
}
