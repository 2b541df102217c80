package dev.skew.rehearse.shell.text.awk;

/** A compiled statement. */
@FunctionalInterface
interface Statement {

  /** Where execution continues. */
  enum Flow {
    NORMAL,
    BREAK,
    CONTINUE,
    RETURN
  }

  Flow execute(State state);

  /** Leaves the rule, also from inside a function: {@code next}, {@code nextfile}, {@code exit}. */
  final class Jump extends RuntimeException {

    private static final long serialVersionUID = 1L;

    final boolean isExit;

    Jump(boolean isExit) {
      super(null, null, false, false);
      this.isExit = isExit;
    }
  }
}
