package dev.skew.observe.template;

import dev.skew.observe.telemetry.Labels;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Truthiness and comparison of values ({@code text/template/funcs.go}), without type conversion.
 */
final class GoComparisons {

  private GoComparisons() {}

  /** Whether a value is not false, zero, empty or nil. */
  static boolean isTrue(Object value) {
    if (value instanceof Boolean truth) {
      return truth;
    }
    if (value instanceof Long number) {
      return number != 0;
    }
    if (value instanceof Double number) {
      return number != 0;
    }
    return value != GoNil.NIL && (!hasLength(value) || length(value) > 0);
  }

  private static boolean hasLength(Object value) {
    return value instanceof String
        || value instanceof Labels
        || value instanceof Arguments
        || value instanceof List;
  }

  /** Returns the bytes in a string, or the entries in a map or list. */
  static long length(Object value) {
    if (value instanceof String text) {
      return text.getBytes(StandardCharsets.UTF_8).length;
    }
    if (value instanceof Labels labels) {
      return labels.size();
    }
    if (value instanceof Arguments arguments) {
      return arguments.values().size();
    }
    if (value instanceof List<?> list) {
      return list.size();
    }
    throw new IllegalArgumentException("len of type " + GoFormat.typeOf(value));
  }

  /** Whether the first value is equal to any of the others. */
  static boolean isEqualToAny(List<Object> values) {
    if (values.size() < 2) {
      throw new IllegalArgumentException("missing argument for comparison");
    }
    Object first = values.get(0);
    boolean isAny = false;
    for (Object other : values.subList(1, values.size())) {
      requireSameKind(first, other);
      isAny |= areEqual(first, other);
    }
    return isAny;
  }

  /** Follows IEEE 754: NaN equals nothing, and the two zeros are equal. */
  private static boolean areEqual(Object one, Object other) {
    return one instanceof Double number
        ? number.doubleValue() == (Double) other
        : one.equals(other);
  }

  static boolean isLess(Object one, Object other) {
    requireSameKind(one, other);
    if (one instanceof Long first) {
      return first < (Long) other;
    }
    if (one instanceof Double first) {
      return first < (Double) other;
    }
    if (one instanceof String first) {
      return first.compareTo((String) other) < 0;
    }
    throw new IllegalArgumentException("invalid type for comparison");
  }

  private static void requireSameKind(Object one, Object other) {
    for (Object each : List.of(one, other)) {
      boolean isBasic =
          each instanceof Long
              || each instanceof Double
              || each instanceof String
              || each instanceof Boolean;
      if (!isBasic) {
        throw new IllegalArgumentException("invalid type for comparison");
      }
    }
    if (one.getClass() != other.getClass()) {
      throw new IllegalArgumentException("incompatible types for comparison");
    }
  }
}
