package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A value of a file together with its place. Reading never fails: what is not as it should be is
 * reported, and reads as if it were absent.
 */
public final class YamlValue {

  private static final Set<String> NULLS = Set.of("~", "Null", "NULL");

  final YamlSource origin;
  final Node key;
  final Node node;
  private final String text;
  private final String path;
  private final @Nullable YamlValue parent;

  private YamlValue(
      YamlSource origin, @Nullable YamlValue parent, String path, Node key, Node node) {
    this.origin = origin;
    this.text = origin.text;
    this.parent = parent;
    this.path = path;
    this.key = key;
    this.node = node;
  }

  /** The whole of a text, or null where it is no YAML, which has been reported. */
  public static @Nullable YamlValue read(String text, YamlTree.Kind kind, Problems problems) {
    Node root = YamlTree.read(text, kind, problems);
    return root == null
        ? null
        : new YamlValue(new YamlSource(text, problems, null), null, "", root, root);
  }

  /** The documents of a text that are not empty; none if it is invalid, which is reported. */
  public static List<YamlValue> readAll(String text, YamlTree.Kind kind, Problems problems) {
    YamlSource origin = new YamlSource(text, problems, null);
    return documents(YamlTree.readAll(text, kind, problems, origin.size), origin, "");
  }

  /** The documents inside this scalar, as in a ConfigMap, with positions in the outer file. */
  public List<YamlValue> embedded(YamlTree.Kind kind) {
    YamlSource inner = new YamlSource(text(), origin.problems, this);
    Problems syntax = new Problems("");
    List<Node> roots = YamlTree.readAll(inner.text, kind, syntax, inner.size);
    for (Problem problem : syntax.inOrder()) {
      reject(inner.offset(problem.line(), problem.column()), problem.message());
    }
    return documents(roots, inner, path);
  }

  private static List<YamlValue> documents(List<Node> roots, YamlSource origin, String path) {
    return roots.stream()
        .map(root -> new YamlValue(origin, null, path, root, root))
        .filter(document -> !document.isEmpty())
        .toList();
  }

  /** The map or list that contains this value; a document is its own parent. */
  public YamlValue parent() {
    return parent == null ? this : parent;
  }

  /** The path in its document, such as {@code groups[0].name}. */
  public String path() {
    return path;
  }

  /** The value at a path of keys, or null. Reports nothing, whatever it finds. */
  public @Nullable YamlValue at(String... keys) {
    YamlValue value = this;
    for (int i = 0; i < keys.length && value != null; i++) {
      value = value.peekEntries().get(keys[i]);
    }
    return value;
  }

  /** The scalar at a path of keys, or an empty string. Reports nothing. */
  public String textAt(String... keys) {
    YamlValue value = at(keys);
    return value != null && value.isScalar() ? value.text() : "";
  }

  /** The list at a path of keys, or an empty list. Reports nothing. */
  public List<YamlValue> itemsAt(String... keys) {
    YamlValue value = at(keys);
    return value != null && value.isList() ? value.items() : List.of();
  }

  /** The entries, if this is a map. Reports nothing. */
  public Map<String, YamlValue> peekEntries() {
    return collect(false, (value, message) -> {});
  }

  public boolean isMap() {
    return node instanceof MappingNode;
  }

  public boolean isList() {
    return node instanceof SequenceNode;
  }

  public boolean isScalar() {
    return node instanceof ScalarNode;
  }

  /** Whether this is a scalar without quotes and not a block. */
  public boolean isPlain() {
    return node instanceof ScalarNode scalar && scalar.isPlain();
  }

  /**
   * The entries of a map that may have these keys and no others; those without a value are left
   * out.
   */
  public Map<String, YamlValue> fields(String... known) {
    Map<String, YamlValue> fields = entries();
    List<String> keys = Arrays.asList(known);
    fields
        .entrySet()
        .removeIf(
            each -> {
              boolean isUnknown = !keys.contains(each.getKey());
              if (isUnknown) {
                each.getValue().rejectKey("unknown key" + Nearest.hint(each.getKey(), keys));
              }
              return isUnknown || each.getValue().isEmpty();
            });
    return fields;
  }

  /**
   * The entries of a map, in the order of the file. The key {@code <<} takes in those of another
   * map, as in YAML 1.1, which the servers still read; the map's own win.
   */
  public Map<String, YamlValue> entries() {
    return collect(false, YamlValue::reject);
  }

  /** As {@link #entries}, but a merge overrides the keys before it, as in go-yaml v2. */
  public Map<String, YamlValue> entriesInMergeOrder() {
    return collect(true, YamlValue::reject);
  }

  private Map<String, YamlValue> collect(boolean inOrder, BiConsumer<YamlValue, String> errors) {
    Map<String, YamlValue> entries = new LinkedHashMap<>();
    if (!(node instanceof MappingNode mapping)) {
      errors.accept(this, "must be a map, got " + Nodes.kind(node));
      return entries;
    }
    Map<String, YamlValue> others = new LinkedHashMap<>();
    for (NodeTuple tuple : mapping.getValue()) {
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        errors.accept(this, "a key must be a name, got " + Nodes.kind(tuple.getKeyNode()));
        continue;
      }
      String name = key.getValue();
      if (name.equals("<<")) {
        Map<String, YamlValue> merged = merged(tuple.getValueNode(), inOrder, errors);
        merged.forEach(others::putIfAbsent);
        if (inOrder) {
          merged.forEach(entries::replace);
          others.putAll(merged);
        }
        continue;
      }
      YamlValue value = below(path.isEmpty() ? name : path + "." + name, key, tuple.getValueNode());
      if (entries.putIfAbsent(name, value) != null) {
        errors.accept(below(value.path, key, key), "duplicate key; remove one");
      }
    }
    others.forEach(entries::putIfAbsent);
    return entries;
  }

  /** The entries of a merge key's map, or of its list of maps, where the first one wins. */
  private Map<String, YamlValue> merged(
      Node maps, boolean inOrder, BiConsumer<YamlValue, String> errors) {
    Map<String, YamlValue> merged = new LinkedHashMap<>();
    for (Node map : maps instanceof SequenceNode list ? list.getValue() : List.of(maps)) {
      below(path, map, map)
          .collect(inOrder, errors)
          .forEach((name, each) -> merged.putIfAbsent(name, below(each.path, each.key, each.node)));
    }
    return merged;
  }

  private YamlValue below(String itsPath, Node itsKey, Node itsNode) {
    return new YamlValue(origin, this, itsPath, itsKey, itsNode);
  }

  public List<YamlValue> items() {
    List<YamlValue> items = new ArrayList<>();
    if (node instanceof SequenceNode sequence) {
      for (Node each : sequence.getValue()) {
        items.add(below(path + "[" + items.size() + "]", each, each));
      }
    } else {
      reject("must be a list, got " + Nodes.kind(node));
    }
    return items;
  }

  public boolean isEmpty() {
    return node.getTag().equals(Tag.NULL) || (isPlain() && NULLS.contains(Nodes.text(node)));
  }

  /** The text of a scalar, a number's as well; empty for what is none, which is reported. */
  public String text() {
    if (node instanceof ScalarNode scalar) {
      return isEmpty() ? "" : scalar.getValue();
    }
    reject("must be text, got " + Nodes.kind(node));
    return "";
  }

  /** A scalar as it stands in the file, with its quotes; empty for what is none. */
  public String source() {
    return requireScalar() ? text.substring(start(), end()) : "";
  }

  /**
   * The whole text with something else in the place of this scalar; as it is for what is none.
   *
   * @param source as it is to stand in the file
   */
  public String replacedBy(String source) {
    return requireScalar() ? text.substring(0, start()) + source + text.substring(end()) : text;
  }

  private boolean requireScalar() {
    boolean isScalar = node instanceof ScalarNode;
    if (!isScalar) {
      reject("must be a single value, got " + Nodes.kind(node));
    }
    return isScalar;
  }

  /** Reports that the name before the value is wrong. */
  public void rejectKey(String message) {
    below(path, key, key).reject(message);
  }

  /** Reports that the value is wrong. */
  public void reject(String message) {
    report(problemAt(start(), message));
  }

  /**
   * Reports that something in a text is wrong.
   *
   * @param offset in characters from its beginning
   */
  public void reject(int offset, String message) {
    report(problem(offset, message));
  }

  private void report(Problem problem) {
    origin.problems.add(problem.line(), problem.column(), path, problem.message());
  }

  /** Says something of a place in a text, and reports nothing. */
  public Problem problem(int offset, String message) {
    return problemAt(
        node instanceof ScalarNode scalar ? placeOf(scalar, start(), offset) : start(), message);
  }

  int start() {
    return origin.offset(node.getStartMark());
  }

  int end() {
    return origin.offset(node.getEndMark());
  }

  private Problem problemAt(int place, String message) {
    return origin.problem(place, path, message);
  }

  /**
   * Where a character of a scalar stands in the file. YAML folds lines, takes indentation away and
   * doubles quotes, but keeps what can be seen in its order.
   */
  private int placeOf(ScalarNode scalar, int start, int offset) {
    boolean isBlock =
        scalar.getScalarStyle() == ScalarStyle.LITERAL
            || scalar.getScalarStyle() == ScalarStyle.FOLDED;
    int place = isBlock ? text.indexOf('\n', start) + 1 : start;
    place += scalar.getScalarStyle() == ScalarStyle.PLAIN || isBlock ? 0 : 1;
    String value = scalar.getValue();
    String source = source();
    for (int i = 0; i <= Math.min(offset, value.length() - 1); i++) {
      char c = value.charAt(i);
      if (!Character.isWhitespace(c)) {
        int found = source.indexOf(c, place - start);
        place = found < 0 ? place : start + found + (i == offset ? 0 : 1);
      }
    }
    return Math.min(place, text.length());
  }
}
