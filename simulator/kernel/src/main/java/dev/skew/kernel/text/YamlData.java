package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * YAML as plain data: sorted maps, lists, strings, longs and booleans. Other numbers stay text, and
 * a null in a map is {@link Null#VALUE}.
 */
public final class YamlData {
  private static final Pattern INTEGER = Pattern.compile("-?(0|[1-9][0-9]{0,17})");
  private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
  private static final String MERGE = "<<";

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
    return of(node, List.of());
  }

  /** The same for a value of a file. */
  public static Object of(YamlValue value) {
    return of(value.node);
  }

  private static Object of(Node node, List<Object> path) {
    if (node instanceof MappingNode mapping) {
      return map(mapping, path);
    }
    if (node instanceof SequenceNode sequence) {
      List<Object> items = new ArrayList<>();
      sequence.getValue().forEach(item -> items.add(of(item, append(path, items.size()))));
      return items;
    }
    ScalarNode scalar = (ScalarNode) node;
    String text = scalar.getValue();
    if (!scalar.isPlain()) {
      return text;
    }
    if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
      return Boolean.valueOf(text);
    }
    if (NULLS.contains(text)) {
      return Null.VALUE;
    }
    return INTEGER.matcher(text).matches() ? (Object) Long.valueOf(text) : text;
  }

  private static Map<String, Object> map(MappingNode mapping, List<Object> path) {
    Map<String, Object> own = new TreeMap<>();
    for (NodeTuple tuple : mapping.getValue()) {
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        throw new InvalidDataException(path, "a key must be text");
      }
      List<Object> below = append(path, key.getValue());
      if (own.put(key.getValue(), of(tuple.getValueNode(), below)) != null) {
        throw new InvalidDataException(below, "duplicate key; remove one");
      }
    }
    Object merged = own.remove(MERGE);
    if (merged != null) {
      for (Object source : merged instanceof List<?> list ? list : List.of(merged)) {
        if (!(source instanceof Map<?, ?> entries)) {
          throw new InvalidDataException(append(path, MERGE), "must be a map or a list of maps");
        }
        entries.forEach((key, value) -> own.putIfAbsent(key.toString(), value));
      }
    }
    return own;
  }

  /** A path with one more key or index. */
  public static List<Object> append(List<Object> path, Object step) {
    List<Object> longer = new ArrayList<>(path);
    longer.add(step);
    return longer;
  }

  /** The node at a path, or the last one on the way that exists. */
  public static Node locate(Node root, List<Object> path) {
    Node node = root;
    for (Object step : path) {
      Node child = child(node, step);
      if (child == null) {
        break;
      }
      node = child;
    }
    return node;
  }

  /** The line of the value at a path in a document, from 1. */
  public static int lineOf(YamlValue document, List<Object> path) {
    return locate(document.node, path).getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
  }

  private static @Nullable Node child(Node node, Object step) {
    if (node instanceof SequenceNode list && step instanceof Integer index) {
      return index < list.getValue().size() ? list.getValue().get(index) : null;
    }
    if (node instanceof MappingNode map) {
      for (NodeTuple tuple : map.getValue()) {
        if (tuple.getKeyNode() instanceof ScalarNode key && key.getValue().equals(step)) {
          return tuple.getValueNode();
        }
      }
    }
    return null;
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
