package dev.skew.system.kubernetes.api;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.kernel.text.YamlData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The merge patches of the API server. */
public final class Patches {
  private static final String DIRECTIVE = "$patch";
  private static final String ORDER = "$setElementOrder/";
  private static final String RETAINED = "$retainKeys";

  private Patches() {}

  /** A JSON merge patch (RFC 7386): maps are merged, null removes a key, and lists are replaced. */
  public static Object merge(Object target, Object patch) {
    return apply(null, target, patch);
  }

  /**
   * A strategic merge patch, in which lists such as containers and variables are merged by a key of
   * their items.
   */
  public static Object strategic(ObjectKind kind, Object target, Object patch) {
    return apply(Schema.of(kind), target, patch);
  }

  /**
   * A strategic merge patch that a client has computed, which can also order lists and drop keys.
   */
  public static Object computed(ObjectKind kind, Object target, Object patch) {
    return arranged(Schema.of(kind), strategic(kind, target, withoutArrangement(patch)), patch);
  }

  /** A computed patch without the directives that only {@link #computed} reads. */
  public static Object withoutArrangement(Object patch) {
    if (patch instanceof List<?> items) {
      return items.stream().map(Patches::withoutArrangement).toList();
    }
    if (!(patch instanceof Map<?, ?>)) {
      return patch;
    }
    Map<String, Object> changes = Trees.copy(patch);
    changes.keySet().removeIf(key -> key.startsWith(ORDER) || key.equals(RETAINED));
    changes.replaceAll((key, change) -> withoutArrangement(change));
    return changes;
  }

  private static Object arranged(Schema type, Object patched, @Nullable Object patch) {
    if (!(patched instanceof Map<?, ?>) || !(patch instanceof Map<?, ?> changes)) {
      return patched;
    }
    Map<String, Object> result = Trees.copy(patched);
    if (changes.get(RETAINED) instanceof List<?> retained) {
      result.keySet().retainAll(retained);
    }
    result.replaceAll(
        (key, value) -> {
          String id = type.mergeKey(key);
          if (id.isEmpty() || !(value instanceof List<?> items)) {
            return arranged(type.child(key), value, changes.get(key));
          }
          List<?> order = changes.get(ORDER + key) instanceof List<?> given ? given : List.of();
          List<?> ids = order.stream().map(item -> Trees.get(item, id)).toList();
          return items.stream()
              .map(item -> arranged(type.child(key), item, match(changes.get(key), id, item)))
              .sorted(Comparator.comparingInt(item -> ids.indexOf(Trees.get(item, id))))
              .toList();
        });
    return result;
  }

  /** The JSON merge patch that turns one map into another; empty if they are equal. */
  public static Map<String, Object> between(@Nullable Object before, @Nullable Object after) {
    Map<String, Object> patch = Trees.copy(before);
    patch.replaceAll((key, old) -> YamlData.Null.VALUE);
    Trees.copy(after)
        .forEach(
            (key, value) -> {
              Object old = Trees.get(before, key);
              boolean isNested = old instanceof Map<?, ?> && value instanceof Map<?, ?>;
              patch.put(key, isNested ? between(old, value) : value);
              if (value.equals(old) || (isNested && Map.of().equals(patch.get(key)))) {
                patch.remove(key);
              }
            });
    return patch;
  }

  /**
   * What {@code kubectl apply} makes of an object. It takes the fields of a configuration, loses
   * those that only the last configuration had, and keeps all others.
   */
  public static Object threeWay(ObjectKind kind, Object last, Object configuration, Object live) {
    return threeWay(Schema.of(kind), last, configuration, live);
  }

  private static Object threeWay(
      Schema type, @Nullable Object last, Object next, @Nullable Object live) {
    if (!(next instanceof Map<?, ?>)) {
      return next;
    }
    Map<String, Object> result = Trees.copy(live);
    Map<String, Object> fields = Trees.copy(next);
    for (Map.Entry<String, Object> old : Trees.copy(last).entrySet()) {
      fields.putIfAbsent(old.getKey(), YamlData.Null.VALUE);
    }
    fields.forEach(
        (key, value) -> {
          Object before = Trees.get(last, key);
          if (value == YamlData.Null.VALUE) {
            result.remove(key);
          } else if (!type.mergeKey(key).isEmpty() && value instanceof List<?> items) {
            result.put(
                key,
                threeWayItems(type.child(key), type.mergeKey(key), before, items, result.get(key)));
          } else {
            result.put(key, threeWay(type.child(key), before, value, result.get(key)));
          }
        });
    return result;
  }

  /** The items of the configuration, then those that something else has added. */
  private static List<Object> threeWayItems(
      Schema type, String key, @Nullable Object last, List<?> next, @Nullable Object live) {
    List<Object> items = new ArrayList<>();
    next.forEach(
        item -> items.add(threeWay(type, match(last, key, item), item, match(live, key, item))));
    for (Object item : live instanceof List<?> list ? list : List.of()) {
      if (match(last, key, item) == null && match(next, key, item) == null) {
        items.add(item);
      }
    }
    return items;
  }

  /** The item of a list that has the same merge key as another. */
  private static @Nullable Object match(@Nullable Object list, String key, Object other) {
    Stream<?> items = list instanceof List<?> all ? all.stream() : Stream.empty();
    return items
        .filter(item -> Objects.equals(Trees.get(item, key), Trees.get(other, key)))
        .findFirst()
        .orElse(null);
  }

  private static Object apply(@Nullable Schema type, @Nullable Object target, Object patch) {
    if (!(patch instanceof Map<?, ?>)) {
      return patch;
    }
    Map<String, Object> changes = Trees.copy(patch);
    boolean replaces = type != null && "replace".equals(changes.remove(DIRECTIVE));
    Map<String, Object> result = Trees.copy(replaces ? null : target);
    changes.forEach(
        (key, change) -> {
          if (change == YamlData.Null.VALUE) {
            result.remove(key);
          } else if (type != null
              && !type.mergeKey(key).isEmpty()
              && change instanceof List<?> items) {
            result.put(
                key, mergeItems(type.child(key), type.mergeKey(key), result.get(key), items));
          } else {
            result.put(key, apply(type == null ? null : type.child(key), result.get(key), change));
          }
        });
    return result;
  }

  private static List<Object> mergeItems(
      Schema type, String key, @Nullable Object target, List<?> changes) {
    List<Object> items = new ArrayList<>(target instanceof List<?> list ? list : List.of());
    for (Object change : changes) {
      Object id = Trees.get(change, key);
      if (id == null) {
        throw new InvalidDataException(
            List.of(), "an item of the patch does not contain its merge key, " + key);
      }
      int index = items.stream().map(item -> Trees.get(item, key)).toList().indexOf(id);
      if ("delete".equals(Trees.get(change, DIRECTIVE))) {
        items.removeIf(item -> id.equals(Trees.get(item, key)));
      } else if (index < 0) {
        items.add(apply(type, null, change));
      } else {
        items.set(index, apply(type, items.get(index), change));
      }
    }
    return items;
  }
}
