package dev.skew.system.kubernetes.api;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.kernel.text.YamlData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The merge patches of the API server. */
public final class Patches {
  private static final String DIRECTIVE = "$patch";

  private Patches() {}

  /** A JSON merge patch (RFC 7386): maps are merged, null removes a key, and lists are replaced. */
  public static Object merge(Object target, Object patch) {
    return apply(null, target, patch);
  }

  /** The same, but lists such as containers and variables are merged by a key of their items. */
  public static Object strategic(ObjectKind kind, Object target, Object patch) {
    return apply(Schema.of(kind), target, patch);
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
