package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * A {@link YamlValue} as plain data: sorted maps, lists, strings, longs and booleans. Other numbers
 * stay text, and a null in a map is {@link Null#VALUE}.
 */
public final class YamlData {
  private static final Pattern INTEGER = Pattern.compile("-?(0|[1-9][0-9]{0,17})");

  /** An explicit null. */
  public enum Null {
    VALUE;

    @Override
    public String toString() {
      return "null";
    }
  }

  private YamlData() {}

  /**
   * The data of a node.
   *
   * @throws InvalidDataException for a duplicate key, or a key that is not a scalar
   */
  public static Object of(Node node) {
    return of(YamlValue.detached(node));
  }

  /** The data of a value in a file. */
  public static Object of(YamlValue value) {
    return of(value, List.of());
  }

  private static Object of(YamlValue value, List<Object> path) {
    if (value.isMap()) {
      return map(value, path);
    }
    if (value.isList()) {
      List<Object> items = new ArrayList<>();
      value.items().forEach(item -> items.add(of(item, append(path, items.size()))));
      return items;
    }
    String text = value.text();
    if (!value.isPlain()) {
      return text;
    }
    if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
      return Boolean.valueOf(text);
    }
    if (value.isEmpty()) {
      return Null.VALUE;
    }
    return INTEGER.matcher(text).matches() ? (Object) Long.valueOf(text) : text;
  }

  private static Map<String, Object> map(YamlValue map, List<Object> path) {
    BiConsumer<YamlValue, String> fail =
        (culprit, problem) -> {
          boolean isEntry = !culprit.path().equals(map.path());
          throw new InvalidDataException(
              isEntry ? append(path, YamlNodes.text(culprit.key)) : path, problem);
        };
    Map<String, Object> data = new TreeMap<>();
    map.collect(false, fail).forEach((key, value) -> data.put(key, of(value, append(path, key))));
    return data;
  }

  /** A path with one more key or index. */
  public static List<Object> append(List<Object> path, Object step) {
    List<Object> longer = new ArrayList<>(path);
    longer.add(step);
    return longer;
  }

  /** The node at a path, or the last one on the way that exists. */
  public static Node locate(Node root, List<Object> path) {
    YamlValue value = YamlValue.detached(root);
    for (Object step : path) {
      YamlValue child =
          step instanceof Integer index
              ? value.itemsAt().stream().skip(index).findFirst().orElse(null)
              : value.at(step.toString());
      if (child == null) {
        break;
      }
      value = child;
    }
    return value.node;
  }

  /** The line of the value at a path in a document, from 1. */
  public static int lineOf(YamlValue document, List<Object> path) {
    return locate(document.node, path).getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
  }

  /**
   * Reads one YAML or JSON document.
   *
   * @throws IllegalArgumentException if it is empty or invalid
   */
  public static Object parse(String text) {
    Problems problems = new Problems("");
    Node root = YamlTree.read(text, new YamlTree.Kind("a document", "one value"), problems);
    if (root == null) {
      throw new IllegalArgumentException(problems.inOrder().get(0).message());
    }
    return of(root);
  }
}
