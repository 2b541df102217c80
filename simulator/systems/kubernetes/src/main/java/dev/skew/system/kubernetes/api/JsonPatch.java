package dev.skew.system.kubernetes.api;

import dev.skew.kernel.text.InvalidDataException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A JSON patch (RFC 6902). */
public final class JsonPatch {

  /** These bound what repeated copies can build. */
  private static final int MAX_VALUES = 20_000;

  private static final int MAX_DEPTH = 32;

  private JsonPatch() {}

  /**
   * A copy of a tree after all operations.
   *
   * @throws InvalidDataException if the patch is invalid, or an operation fails
   */
  public static Object apply(Object target, Object patch) {
    Object tree = target;
    for (Fields operation : new Fields(patch, List.of("patch")).items()) {
      tree = apply(tree, operation);
      if (size(tree, 0) > MAX_VALUES) {
        throw operation.invalid("makes the object too large");
      }
    }
    return tree;
  }

  private static Object apply(Object tree, Fields operation) {
    Fields path = operation.at("path").required();
    String name =
        operation.at("op").required().choice("add", "remove", "replace", "move", "copy", "test");
    if (name.equals("remove")) {
      find(tree, path);
      return change(tree, path, steps(path), /* inserts= */ false, null);
    }
    if (name.matches("move|copy")) {
      Fields from = operation.at("from").required();
      Object moved = find(tree, from);
      Object rest = name.equals("move") ? change(tree, from, steps(from), false, null) : tree;
      return change(rest, path, steps(path), /* inserts= */ true, moved);
    }
    Object value = operation.at("value").value();
    if (value == null) {
      throw operation.at("value").invalid("is required");
    }
    if (name.equals("test") && !find(tree, path).equals(value)) {
      throw operation.invalid("the test of " + path.text() + " failed");
    }
    return name.equals("test") ? tree : change(tree, path, steps(path), name.equals("add"), value);
  }

  private static List<String> steps(Fields path) {
    if (!path.text().startsWith("/")) {
      throw path.expected("a path such as /spec/replicas");
    }
    return Stream.of(path.text().substring(1).split("/", -1))
        .map(step -> step.replace("~1", "/").replace("~0", "~"))
        .toList();
  }

  private static Object find(Object tree, Fields path) {
    Object value = tree;
    for (String step : steps(path)) {
      value = child(value, path, step);
    }
    return value;
  }

  private static Object child(Object parent, Fields path, String step) {
    Object child =
        parent instanceof List<?> list
            ? list.get(index(path, step, list.size()))
            : Trees.get(parent, step);
    if (child == null) {
      throw missing(path);
    }
    return child;
  }

  /**
   * A copy with one change.
   *
   * @param value null to remove
   */
  private static Object change(
      Object tree, Fields path, List<String> steps, boolean inserts, @Nullable Object value) {
    String step = steps.get(0);
    boolean isLast = steps.size() == 1;
    Object next =
        isLast
            ? value
            : change(child(tree, path, step), path, steps.subList(1, steps.size()), inserts, value);
    if (tree instanceof Map<?, ?>) {
      return Trees.with(tree, List.of(step), next);
    }
    if (!(tree instanceof List<?> list)) {
      throw missing(path);
    }
    List<Object> items = new ArrayList<>(list);
    if (next == null) {
      items.remove(index(path, step, list.size()));
    } else if (isLast && inserts) {
      items.add(step.equals("-") ? list.size() : index(path, step, list.size() + 1), next);
    } else {
      items.set(index(path, step, list.size()), next);
    }
    return items;
  }

  private static int index(Fields path, String step, int size) {
    if (!step.matches("[0-9]{1,6}") || Integer.parseInt(step) >= size) {
      throw missing(path);
    }
    return Integer.parseInt(step);
  }

  private static InvalidDataException missing(Fields path) {
    return path.invalid(path.text() + " does not exist");
  }

  /** The number of values; too many if they are nested too deeply. */
  private static long size(Object value, int depth) {
    Collection<?> children = childrenOf(value);
    return depth > MAX_DEPTH
        ? MAX_VALUES
        : 1 + children.stream().mapToLong(each -> size(each, depth + 1)).sum();
  }

  private static Collection<?> childrenOf(Object value) {
    if (value instanceof Map<?, ?> map) {
      return map.values();
    }
    return value instanceof List<?> list ? list : List.of();
  }
}
