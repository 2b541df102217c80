package dev.skew.rehearse.shell;

/** A program that can be typed. */
@FunctionalInterface
public interface Tool {

  /** Runs it; what is wrong with the call is part of the answer, in the words of the real tool. */
  Turn run(Call call);
}
