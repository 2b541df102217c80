package dev.skew.kernel.text;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An enum constant that users write as its name in kebab-case. Renaming one changes the format. */
public interface Keyword {

  String name();

  default String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The constant with a label, if there is one. */
  static <K extends Keyword> Optional<K> find(K[] constants, String label) {
    return Stream.of(constants).filter(each -> each.label().equals(label)).findFirst();
  }
}
