package dev.skew.training.lesson;

import java.util.Optional;

/**
 * One step of a lesson. It passes once its goal is reached and its question is answered. The texts
 * are Markdown, and all but the first two may be empty.
 *
 * @param view the address that it opens in the web UI, relative to the sandbox
 * @param run the commands that reach the goal or show the answer, one on each line
 * @param explain what those commands mean
 * @param then what the learner reads after passing
 */
public record LessonStep(
    String title,
    String text,
    String view,
    String run,
    String explain,
    Goal goal,
    Optional<Question> question,
    String then) {}
