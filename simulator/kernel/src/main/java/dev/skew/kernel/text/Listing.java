package dev.skew.kernel.text;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists of any length in a message. */
public final class Listing {
  private Listing() {}

  /** The first items, and the number of the others: {@code a, b and 3 more}. */
  public static String of(Collection<?> items, int shown) {
    return items.stream().limit(shown).map(Object::toString).collect(Collectors.joining(", "))
        + (items.size() > shown ? " and " + (items.size() - shown) + " more" : "");
  }

  /** A blank line, a heading and a bulleted list; no lines if there are no items. */
  public static List<String> section(String heading, List<String> items) {
    if (items.isEmpty()) {
      return List.of();
    }
    return Stream.concat(Stream.of("", heading), items.stream().map(item -> "  - " + item))
        .toList();
  }
}
