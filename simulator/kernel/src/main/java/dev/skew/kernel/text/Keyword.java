package dev.skew.kernel.text;

import java.util.Locale;

/** An enum constant that users write as its name in kebab-case. Renaming one changes the format. */
public interface Keyword {

  String name();

  default String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
