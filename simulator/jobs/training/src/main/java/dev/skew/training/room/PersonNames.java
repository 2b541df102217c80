package dev.skew.training.room;

import java.text.Normalizer;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Compares the names of people, regardless of case, Unicode form and the amount of white space. */
public final class PersonNames {

  /** Format characters, and the Hangul fillers, which are letters that have no glyph. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\x{115F}\\x{1160}]");

  private static final Pattern WHITE_SPACE = Pattern.compile("\\p{IsWhite_Space}+");

  private PersonNames() {}

  public static boolean same(String one, String other) {
    return folded(one).equals(folded(other));
  }

  /** How a name is spelled among the known ones. If several match, the given spelling wins. */
  public static Optional<String> find(String name, Collection<String> known) {
    return known.contains(name)
        ? Optional.of(name)
        : known.stream().filter(each -> same(each, name)).findFirst();
  }

  private static String folded(String name) {
    // Both conversions are needed for letters with several forms, such as the German sharp s.
    String caseless =
        Normalizer.normalize(name, Normalizer.Form.NFKD)
            .toLowerCase(Locale.ROOT)
            .toUpperCase(Locale.ROOT)
            .replace("I\u0307", "I"); // The Turkish capital of i has a dot.
    String visible = INVISIBLE.matcher(caseless).replaceAll("");
    return WHITE_SPACE.matcher(visible).replaceAll(" ").strip();
  }
}
