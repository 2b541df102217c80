package dev.skew.observe.promql;

/**
 * The source range of an expression, with an exclusive end. All spans are equal, so that positions
 * do not affect the equality of expressions.
 */
public final class Span {

  static final Span NONE = new Span(0, 0);

  private final int start;
  private final int end;

  Span(int start, int end) {
    this.start = start;
    this.end = end;
  }

  public int start() {
    return start;
  }

  public int end() {
    return end;
  }

  Span to(Span last) {
    return new Span(start, last.end);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Span;
  }

  @Override
  public int hashCode() {
    return 0;
  }

  @Override
  public String toString() {
    return start + ".." + end;
  }
}
