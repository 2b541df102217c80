package dev.skew.kernel.text;

import java.util.Collection;
import java.util.stream.Collectors;

/** Lists of any length in a message. */
public final class Listing {
  private Listing() {}

  /** The first items, and the number of the others: {@code a, b and 3 more}. */
  public static String of(Collection<?> items, int shown) {
    return items.stream().limit(shown).map(Object::toString).collect(Collectors.joining(", "))
        + (items.size() > shown ? " and " + (items.size() - shown) + " more" : "");
  }
}
