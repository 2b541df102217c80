package dev.skew.runs.parallel;

import java.util.function.Supplier;

/** One of several runs ended with an internal error, which is the cause. */
public final class FailedSeedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long seed;

  private FailedSeedException(long seed, Throwable cause) {
    super("seed " + seed + " failed", cause);
    this.seed = seed;
  }

  /** Returns the result of a run, or throws its failure with the seed that reproduces it. */
  public static <R> R attributeTo(long seed, Supplier<R> run) {
    try {
      return run.get();
    } catch (RuntimeException | AssertionError | VirtualMachineError | LinkageError e) {
      throw new FailedSeedException(seed, e);
    }
  }

  public long seed() {
    return seed;
  }
}
