package dev.skew.rehearse.shell;

import org.jspecify.annotations.Nullable;

/** Standard input, whose read position is shared by the commands that inherit it. */
public final class Input {

  private final String text;
  private final boolean isTerminal;
  private int position;

  /** The input of which this is one tool's view. */
  private @Nullable Input source;

  private Input(String text, boolean isTerminal) {
    this.text = text;
    this.isTerminal = isTerminal;
  }

  public static Input of(String text) {
    return new Input(text, /* isTerminal= */ false);
  }

  /** The keyboard, from which commands cannot read. */
  public static Input terminal() {
    return new Input("", /* isTerminal= */ true);
  }

  public boolean isTerminal() {
    return isTerminal;
  }

  /** The next character, or -1 at the end. */
  public int read() {
    return position < text.length() ? text.charAt(position++) : -1;
  }

  /** A view for one tool, which may read it more than once. */
  Input forTool() {
    Input view = new Input(text, isTerminal);
    view.position = position;
    view.source = this;
    return view;
  }

  public String readAll() {
    String rest = text.substring(position);
    for (Input each = source == null ? this : source; each != null; each = each.source) {
      each.position = text.length();
    }
    return rest;
  }
}
