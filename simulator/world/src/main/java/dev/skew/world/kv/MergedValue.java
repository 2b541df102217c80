package dev.skew.world.kv;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A value that a store has merged from several clients' values, such as the union of two carts: the
 * sorted parts, joined by {@value #SEPARATOR}.
 */
public final class MergedValue {

  private static final char SEPARATOR = '|';

  private MergedValue() {}

  /** The union of values, each of which may be a union itself. */
  public static String union(Collection<String> values) {
    Set<String> parts = new TreeSet<>();
    values.forEach(value -> parts.addAll(parts(value)));
    return String.join(String.valueOf(SEPARATOR), parts);
  }

  /** Splits a value into the values that clients wrote. */
  public static List<String> parts(String value) {
    int from = 0;
    int to = value.indexOf(SEPARATOR);
    if (to < 0) {
      return List.of(value);
    }
    List<String> parts = new ArrayList<>();
    for (; to >= 0; to = value.indexOf(SEPARATOR, from)) {
      parts.add(value.substring(from, to));
      from = to + 1;
    }
    parts.add(value.substring(from));
    return parts;
  }

  /** Whether a value is, or was merged from, a value that a client wrote. */
  public static boolean hasPart(String value, String part) {
    if (value.length() <= part.length() || part.isEmpty()) {
      return value.equals(part);
    }
    for (int at = value.indexOf(part); at >= 0; at = value.indexOf(part, at + 1)) {
      int end = at + part.length();
      if ((at == 0 || value.charAt(at - 1) == SEPARATOR)
          && (end == value.length() || value.charAt(end) == SEPARATOR)) {
        return true;
      }
    }
    return false;
  }

  /** The distinct parts of all values, in order; the same list if none is merged. */
  public static List<String> parts(List<String> values) {
    if (!isAnyMerged(values)) {
      return values;
    }
    Set<String> parts = new LinkedHashSet<>();
    values.forEach(value -> parts.addAll(parts(value)));
    return List.copyOf(parts);
  }

  private static boolean isAnyMerged(List<String> values) {
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i).indexOf(SEPARATOR) >= 0) {
        return true;
      }
    }
    return false;
  }
}
