package dev.skew.rehearse.shell;

/** A program in the simulated shell. */
@FunctionalInterface
public interface Tool {

  /** Runs the tool; errors are part of the output, worded as in the real tool. */
  Turn run(Call call);
}
