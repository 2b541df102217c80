package dev.skew.runs.input;

/** Receives what a reader has to say about files that it accepts. */
public interface InputMessages {

  /** Information that needs no action, such as a key that has no effect in a simulation. */
  void note(Object message);

  /** Something that the user probably did not intend, such as a skipped rule. */
  void warn(Object message);
}
