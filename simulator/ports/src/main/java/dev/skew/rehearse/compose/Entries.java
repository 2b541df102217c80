package dev.skew.rehearse.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the mappings of a drafted file. */
public final class Entries {

  private Entries() {}

  /** A map of alternating keys and values, in order, without nulls, empty texts and empty lists. */
  public static Map<String, Object> of(@Nullable Object... pairs) {
    Map<String, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      Object value = pairs[i + 1];
      if (value != null && !value.equals("") && !value.equals(List.of())) {
        map.put(String.valueOf(pairs[i]), value);
      }
    }
    return map;
  }

  /**
   * A map of alternating keys and values; null instead of an empty map, so that its own key is left
   * out.
   */
  public static @Nullable Map<String, Object> ifAny(@Nullable Object... pairs) {
    Map<String, Object> map = of(pairs);
    return map.isEmpty() ? null : map;
  }
}
