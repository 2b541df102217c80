package dev.skew.observe.template;

/** A syntax error in a template. */
public final class TemplateException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int offset;

  TemplateException(int offset, String reason) {
    super(reason);
    this.offset = offset;
  }

  /** Returns the position in characters from the start of the text. */
  public int offset() {
    return offset;
  }
}
