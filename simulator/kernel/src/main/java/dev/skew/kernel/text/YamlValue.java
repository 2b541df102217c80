package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A YAML value with its source position. Accessors never throw: they report an invalid value and
 * treat it as absent.
 */
public final class YamlValue {

  private static final YamlTree.Kind VALID = new YamlTree.Kind("a document", "one value");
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

  /**
   * Returns the root value, or reports a problem and returns null if the text is not valid YAML.
   */
  public static @Nullable YamlValue read(String text, YamlTree.Kind kind, Problems problems) {
    Node root = YamlTree.read(text, kind, problems);
    return root == null
        ? null
        : new YamlValue(new YamlSource(text, problems, null), null, "", root, root);
  }

  /**
   * Reads a file and converts its root value.
   *
   * @throws BadFileException with the syntax errors, or with all that the reader rejects
   */
  public static <T> T parse(
      String file, String text, YamlTree.Kind kind, Function<YamlValue, T> reader)
      throws BadFileException {
    Problems problems = new Problems(file);
    Optional<T> result = Optional.ofNullable(read(text, kind, problems)).map(reader);
    problems.throwIfAny();
    return result.orElseThrow();
  }

  /** The root value of a text that Skew has written, or has read before. */
  public static YamlValue ofValid(String file, String text) {
    return Objects.requireNonNull(read(text, VALID, new Problems(file)), text);
  }

  /** A node whose text is not at hand. It has no source, and its problems go unreported. */
  static YamlValue detached(Node node) {
    return new YamlValue(new YamlSource("", new Problems(""), null), null, "", node, node);
  }

  /** The documents of a text that are not empty; none if it is invalid, which is reported. */
  public static List<YamlValue> readAll(String text, YamlTree.Kind kind, Problems problems) {
    problems.setText(text);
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

  public boolean isDocument() {
    return parent == null;
  }

  /** The map or list that contains this value; a document is its own parent. */
  public YamlValue parent() {
    return parent == null ? this : parent;
  }

  /** The path in its document, such as {@code groups[0].name}. */
  public String path() {
    return path;
  }

  /** The line of its key, or of the value itself if it has none; from 1. */
  public int line() {
    return problemAt(origin.offset(key.getStartMark()), "").line();
  }

  /** The value at a path of keys, or null. Reports nothing. */
  public @Nullable YamlValue at(String... keys) {
    YamlValue value = this;
    for (int i = 0; i < keys.length && value != null; i++) {
      value = value.entry(keys[i]);
    }
    return value;
  }

  /** Without a merge key, the other entries need not be read. */
  private @Nullable YamlValue entry(String name) {
    if (!(node instanceof MappingNode mapping)) {
      return null;
    }
    for (NodeTuple tuple : mapping.getValue()) {
      if (tuple.getKeyNode() instanceof ScalarNode own) {
        if (own.getValue().equals("<<")) {
          return peekEntries().get(name);
        }
        if (own.getValue().equals(name)) {
          return child(path.isEmpty() ? name : path + "." + name, own, tuple.getValueNode());
        }
      }
    }
    return null;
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
    return collect(/* inOrder= */ false, (value, message) -> {});
  }

  /** The keys of this map that repeat an earlier one. Reports nothing. */
  public List<YamlValue> repeatedKeys() {
    List<YamlValue> repeated = new ArrayList<>();
    Set<String> seen = new HashSet<>(); // never iterated
    if (node instanceof MappingNode mapping) {
      for (NodeTuple tuple : mapping.getValue()) {
        if (tuple.getKeyNode() instanceof ScalarNode name
            && !name.getValue().equals("<<")
            && !seen.add(name.getValue())) {
          repeated.add(child(path, name, name));
        }
      }
    }
    return repeated;
  }

  /** Whether it has an explicit tag, such as {@code !reset}. */
  public boolean hasTag(String tag) {
    return node.getTag().getValue().equals(tag);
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

  /** The non-empty entries of a map; keys that are not in {@code known} are reported. */
  public Map<String, YamlValue> fields(String... known) {
    Map<String, YamlValue> fields = entries();
    List<String> keys = Arrays.asList(known);
    fields
        .entrySet()
        .removeIf(
            each -> {
              boolean isUnknown = !keys.contains(each.getKey());
              if (isUnknown) {
                each.getValue().rejectKey("unknown key" + Suggestions.hint(each.getKey(), keys));
              }
              return isUnknown || each.getValue().isEmpty();
            });
    return fields;
  }

  /**
   * The entries of a map in source order. The key {@code <<} merges another map, as in the YAML 1.1
   * that the real servers read; the map's own entries take precedence.
   */
  public Map<String, YamlValue> entries() {
    return collect(/* inOrder= */ false, YamlValue::reject);
  }

  /** The {@link #entries}, except that a merge overrides the keys before it, as in go-yaml v2. */
  public Map<String, YamlValue> entriesInMergeOrder() {
    return collect(/* inOrder= */ true, YamlValue::reject);
  }

  Map<String, YamlValue> collect(boolean inOrder, BiConsumer<YamlValue, String> errors) {
    Map<String, YamlValue> entries = new LinkedHashMap<>();
    if (!(node instanceof MappingNode mapping)) {
      errors.accept(this, "must be a map, got " + YamlNodes.describe(node));
      return entries;
    }
    Map<String, YamlValue> inherited = new LinkedHashMap<>();
    for (NodeTuple tuple : mapping.getValue()) {
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        errors.accept(this, "a key must be a name, got " + YamlNodes.describe(tuple.getKeyNode()));
        continue;
      }
      String name = key.getValue();
      if (name.equals("<<")) {
        Map<String, YamlValue> merged = merged(tuple.getValueNode(), inOrder, errors);
        merged.forEach(inherited::putIfAbsent);
        if (inOrder) {
          merged.forEach(entries::replace);
          inherited.putAll(merged);
        }
        continue;
      }
      YamlValue value = child(path.isEmpty() ? name : path + "." + name, key, tuple.getValueNode());
      if (entries.putIfAbsent(name, value) != null) {
        errors.accept(child(value.path, key, key), "duplicate key; remove one");
      }
    }
    inherited.forEach(entries::putIfAbsent);
    return entries;
  }

  /** The entries of a merge key's map, or of its list of maps, where the first one wins. */
  private Map<String, YamlValue> merged(
      Node maps, boolean inOrder, BiConsumer<YamlValue, String> errors) {
    Map<String, YamlValue> merged = new LinkedHashMap<>();
    for (Node map : maps instanceof SequenceNode list ? list.getValue() : List.of(maps)) {
      child(path, map, map)
          .collect(inOrder, errors)
          .forEach((name, each) -> merged.putIfAbsent(name, child(each.path, each.key, each.node)));
    }
    return merged;
  }

  private YamlValue child(String childPath, Node childKey, Node childNode) {
    return new YamlValue(origin, this, childPath, childKey, childNode);
  }

  public List<YamlValue> items() {
    List<YamlValue> items = new ArrayList<>();
    if (node instanceof SequenceNode sequence) {
      for (Node each : sequence.getValue()) {
        items.add(child(path + "[" + items.size() + "]", each, each));
      }
    } else {
      reject("must be a list, got " + YamlNodes.describe(node));
    }
    return items;
  }

  public boolean isEmpty() {
    return node.getTag().equals(Tag.NULL) || (isPlain() && NULLS.contains(YamlNodes.text(node)));
  }

  /** The text of any scalar; a non-scalar is reported and yields an empty string. */
  public String text() {
    if (node instanceof ScalarNode scalar) {
      return isEmpty() ? "" : scalar.getValue();
    }
    reject("must be text, got " + YamlNodes.describe(node));
    return "";
  }

  /** The text before this value in the file, and then in each embedded text that contains it. */
  public List<String> textsBefore() {
    YamlValue container = origin.container;
    return Stream.concat(
            container == null ? Stream.empty() : container.textsBefore().stream(),
            Stream.of(text.substring(0, start())))
        .toList();
  }

  /** The source text of a scalar, including quotes; empty for a non-scalar. */
  public String source() {
    return requireScalar() ? text.substring(start(), end()) : "";
  }

  /**
   * The whole text with this scalar replaced; unchanged for a non-scalar.
   *
   * @param source the replacement, as YAML source
   */
  public String replacedBy(String source) {
    return requireScalar() ? text.substring(0, start()) + source + text.substring(end()) : text;
  }

  /**
   * The whole text with an entry added at the start of this map.
   *
   * @param entry the entry, as YAML source on one line
   */
  public String withEntry(String entry) {
    return YamlEdit.addFirst(this, entry);
  }

  private boolean requireScalar() {
    boolean isScalar = node instanceof ScalarNode;
    if (!isScalar) {
      reject("must be a single value, got " + YamlNodes.describe(node));
    }
    return isScalar;
  }

  /** Reports a problem at the value's key. */
  public void rejectKey(String message) {
    child(path, key, key).reject(message);
  }

  /** Reports a problem at the value. */
  public void reject(String message) {
    report(problemAt(start(), message));
  }

  /**
   * Reports a problem inside a scalar.
   *
   * @param offset the offset, in characters from its start
   */
  public void reject(int offset, String message) {
    report(problem(offset, message));
  }

  private void report(Problem problem) {
    origin.problems.add(problem.line(), problem.column(), path, problem.message());
  }

  /** Creates a problem at an offset in a scalar, without reporting it. */
  public Problem problem(int offset, String message) {
    return problemAt(
        node instanceof ScalarNode scalar ? sourceOffsetOf(scalar, start(), offset) : start(),
        message);
  }

  int start() {
    return origin.offset(node.getStartMark());
  }

  int end() {
    return origin.offset(node.getEndMark());
  }

  private Problem problemAt(int position, String message) {
    return origin.problem(position, path, message);
  }

  /**
   * Maps an offset in a scalar to an offset in the file. YAML folds lines, strips indentation and
   * doubles quotes, but preserves the order of visible characters.
   */
  private int sourceOffsetOf(ScalarNode scalar, int start, int offset) {
    boolean isBlock =
        scalar.getScalarStyle() == ScalarStyle.LITERAL
            || scalar.getScalarStyle() == ScalarStyle.FOLDED;
    int position = isBlock ? text.indexOf('\n', start) + 1 : start;
    position += scalar.getScalarStyle() == ScalarStyle.PLAIN || isBlock ? 0 : 1;
    String value = scalar.getValue();
    String source = source();
    for (int i = 0; i <= Math.min(offset, value.length() - 1); i++) {
      char c = value.charAt(i);
      if (!Character.isWhitespace(c)) {
        int found = source.indexOf(c, position - start);
        position = found < 0 ? position : start + found + (i == offset ? 0 : 1);
      }
    }
    return Math.min(position, text.length());
  }
}
