package dev.skew.serve.people;

import dev.skew.kernel.text.Keyword;

/**
 * What a person may do on a server. Each role includes those before it. Its label is its name in
 * the API and in the journal.
 */
public enum PersonRole implements Keyword {
  /** Plays the course. */
  TRAINEE,
  /** Also uses all sandboxes, jobs and incidents, and sees the progress of everyone. */
  TRAINER,
  /** Also manages people. */
  ADMIN;

  /**
   * The role with a label.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static PersonRole of(String label) {
    return Keyword.find(values(), label)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "expected trainee, trainer or admin, got '" + label + "'"));
  }

  public boolean includes(PersonRole other) {
    return compareTo(other) >= 0;
  }
}
