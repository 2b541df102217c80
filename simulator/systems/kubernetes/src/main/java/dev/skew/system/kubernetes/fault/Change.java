package dev.skew.system.kubernetes.fault;

import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Trees;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An edit of one object, which can be taken back without touching the edits that others have made
 * since.
 *
 * @param before null if it creates the object
 * @param after null if it deletes the object
 */
record Change(ObjectKey key, @Nullable Manifest before, @Nullable Manifest after) {
  static Change of(Manifest before, Manifest after) {
    return new Change(before.key(), before, after);
  }

  /** Whether an object still has all the values that the edit has set. */
  boolean isIn(@Nullable Manifest live) {
    if (after == null || live == null) {
      return after == null && live == null;
    }
    return live.tree()
        .equals(merge(before == null ? null : before.tree(), after.tree(), live.tree()));
  }

  boolean isIn(ObjectStore store) {
    return isIn(store.find(key).map(ApiObject::manifest).orElse(null));
  }

  void apply(ApiServer api) {
    if (after == null) {
      api.delete(api.get(key));
    } else {
      api.put(after);
    }
  }

  /** Takes it back. It must be {@linkplain #isIn in} the object. */
  void revert(ApiServer api) {
    if (before == null) {
      api.delete(api.get(key));
    } else if (after == null) {
      api.put(before);
    } else {
      Object merged = merge(after.tree(), before.tree(), api.get(key).manifest().tree());
      api.put(before.replacedBy(Objects.requireNonNull(merged)));
    }
  }

  /** Applies the difference between two values to a third. Null stands for an absent one. */
  private static @Nullable Object merge(
      @Nullable Object from, @Nullable Object to, @Nullable Object live) {
    if (Objects.equals(from, to)) {
      return live;
    }
    Map<String, Object> old = parts(from);
    Map<String, Object> next = parts(to);
    Map<String, Object> result = parts(live);
    if (Objects.equals(from, live) || result.isEmpty()) {
      return to;
    }
    for (String name :
        Stream.concat(old.keySet().stream(), next.keySet().stream()).distinct().toList()) {
      result.compute(name, (same, part) -> merge(old.get(name), next.get(name), part));
    }
    if (result.isEmpty()) {
      return null;
    }
    return live instanceof List<?> ? List.copyOf(result.values()) : new TreeMap<>(result);
  }

  /** The entries of a map, or the items of a list such as that of containers by their names. */
  private static Map<String, Object> parts(@Nullable Object value) {
    Map<String, Object> parts = new LinkedHashMap<>(Trees.copy(value));
    if (value instanceof List<?> items) {
      items.forEach(item -> parts.put(String.valueOf(Trees.get(item, "name")), item));
      if (parts.size() < items.size()) {
        parts.clear();
      }
    }
    return parts;
  }
}
