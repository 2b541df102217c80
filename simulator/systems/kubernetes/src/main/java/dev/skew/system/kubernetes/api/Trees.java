package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Operations on the data of manifests. They copy what they change, and share the rest. */
public final class Trees {
  private Trees() {}

  /** A map of alternating keys and values. */
  public static Map<String, Object> map(Object... pairs) {
    Map<String, Object> map = new TreeMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      map.put((String) pairs[i], pairs[i + 1]);
    }
    return map;
  }

  /** A copy of a map; empty for any other value. */
  public static Map<String, Object> copy(@Nullable Object value) {
    Map<String, Object> copy = new TreeMap<>();
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, item) -> copy.put(key.toString(), item));
    }
    return copy;
  }

  /** The value at a path of keys. */
  public static @Nullable Object get(@Nullable Object tree, String... path) {
    Object value = tree;
    for (String key : path) {
      value = value instanceof Map<?, ?> map ? map.get(key) : null;
    }
    return value;
  }

  /** An item of a list; null if there is none. */
  public static @Nullable Object item(@Nullable Object list, int index) {
    return list instanceof List<?> items && index < items.size() ? items.get(index) : null;
  }

  /** A copy with a value at a path of keys; null removes it. */
  public static Map<String, Object> with(
      @Nullable Object tree, List<String> path, @Nullable Object value) {
    Map<String, Object> copy = copy(tree);
    String key = path.get(0);
    Object child =
        path.size() == 1 ? value : with(copy.get(key), path.subList(1, path.size()), value);
    if (child == null || (value == null && child.equals(Map.of()))) {
      copy.remove(key);
    } else {
      copy.put(key, child);
    }
    return copy;
  }

  /** Maps that lead along a path to a value. */
  public static Map<String, Object> nest(List<String> path, Object value) {
    return with(null, path, value);
  }
}
