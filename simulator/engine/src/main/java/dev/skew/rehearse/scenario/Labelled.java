package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.Keyword;

/** A value with a name that scenario files use. */
public interface Labelled {

  /** The name, in kebab-case. */
  String label();

  /** A {@link Keyword} of scenario files. */
  interface ByName extends Labelled, Keyword {
    @Override
    default String label() {
      return Keyword.super.label();
    }
  }
}
