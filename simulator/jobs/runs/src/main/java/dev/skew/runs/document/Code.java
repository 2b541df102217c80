package dev.skew.runs.document;

import java.util.List;

/**
 * Lines to copy, which are never wrapped.
 *
 * @param language the language for syntax highlighting, such as {@code yaml}; may be empty
 */
public record Code(String language, List<String> lines) implements Block {

  public Code {
    lines = List.copyOf(lines);
  }

  public static Code of(String language, String text) {
    return new Code(language, text.lines().toList());
  }

  @Override
  public boolean isEmpty() {
    return lines.isEmpty();
  }

  @Override
  public <R> R accept(Handler<R> handler) {
    return handler.onCode(this);
  }
}
