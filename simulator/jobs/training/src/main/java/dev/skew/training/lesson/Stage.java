package dev.skew.training.lesson;

import dev.skew.kernel.text.Keyword;

/** What the current step of a lesson needs next. */
public enum Stage implements Keyword {
  ACT(
      "This step needs an action from you first. hint shows the command. If you did it too early, go back to that step."),
  WAIT("The effect is not visible yet. wait lets time pass."),
  ANSWER("This step needs your answer."),
  PASSED("You have passed this step."),
  FINISHED("You have finished this lesson."),
  /** The run has ended, or a query of the lesson has failed. */
  STUCK("This step cannot be checked. Go back to try it again.");

  private final String advice;

  Stage(String advice) {
    this.advice = advice;
  }

  public String advice() {
    return advice;
  }

  public boolean hasPassed() {
    return this == PASSED || this == FINISHED;
  }
}
