package dev.skew.rehearse.shell.interpreter;

import java.util.List;

/**
 * The ways to complete the word at the cursor.
 *
 * @param start the index in the line from which a candidate replaces the text up to the cursor
 * @param candidates sorted; directories end with a slash
 */
public record Completion(int start, List<String> candidates) {

  public Completion {
    candidates = List.copyOf(candidates);
  }
}
