package dev.skew.training.lesson;

import dev.skew.kernel.text.Keyword;

/**
 * What a learner tells the tutor.
 *
 * @param step the step to return to for {@link Action#BACK}; otherwise the current step
 * @param answer empty unless it is an answer
 */
public record LessonMove(Action action, int step, String answer) {

  public enum Action implements Keyword {
    ANSWER,
    NEXT,
    BACK
  }

  public static LessonMove answer(int step, String text) {
    return new LessonMove(Action.ANSWER, step, text);
  }

  public static LessonMove next(int step) {
    return new LessonMove(Action.NEXT, step, "");
  }

  public static LessonMove back(int step) {
    return new LessonMove(Action.BACK, step, "");
  }
}
