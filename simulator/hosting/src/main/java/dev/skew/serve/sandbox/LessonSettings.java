package dev.skew.serve.sandbox;

import dev.skew.kernel.text.BadFileException;
import dev.skew.training.lesson.Lesson;

/**
 * The lesson that a sandbox teaches. It is stored whole, so an edit of the course does not affect
 * it.
 *
 * @param text the lesson file
 * @param course the name of a team's course; empty for the built-in one
 * @param trainee whose progress it counts toward; may be empty
 */
public record LessonSettings(String name, String text, String course, String trainee) {

  /** Precedes the name of a lesson in the list of sandboxes. */
  public static final String NAME_PREFIX = "lessons/";

  public Lesson read() {
    try {
      return Lesson.read(name, text);
    } catch (BadFileException e) {
      throw new IllegalStateException("the stored lesson is invalid: " + e.getMessage(), e);
    }
  }

  public boolean isOf(String person) {
    return !person.isEmpty() && trainee.equals(person);
  }
}
