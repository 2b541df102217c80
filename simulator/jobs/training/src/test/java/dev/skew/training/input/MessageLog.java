package dev.skew.training.input;

import dev.skew.runs.input.InputMessages;

/** Keeps the notes and warnings of a reader. */
public final class MessageLog implements InputMessages {
  private final StringBuilder text = new StringBuilder();

  @Override
  public void note(Object message) {
    text.append("note: ").append(message).append('\n');
  }

  @Override
  public void warn(Object message) {
    text.append("warning: ").append(message).append('\n');
  }

  public String text() {
    return text.toString();
  }
}
