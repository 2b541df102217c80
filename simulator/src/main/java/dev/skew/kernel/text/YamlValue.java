package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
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

  private final String text;
  private final Problems problems;
  private final String path;
  private final Node key;
  private final Node node;

  private YamlValue(String text, Problems problems, String path, Node key, Node node) {
    this.text = text;
    this.problems = problems;
    this.path = path;
    this.key = key;
    this.node = node;
  }

  /** The whole of a text, or null where it is no YAML, which has been reported. */
  public static @Nullable YamlValue read(String text, YamlTree.Kind kind, Problems problems) {
    Node root = YamlTree.read(text, kind, problems);
    return root == null ? null : new YamlValue(text, problems, "", root, root);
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
    Map<String, YamlValue> entries = new LinkedHashMap<>();
    if (!(node instanceof MappingNode mapping)) {
      reject("must be a map, got " + Nodes.kind(node));
      return entries;
    }
    Map<String, YamlValue> others = new LinkedHashMap<>();
    for (NodeTuple tuple : mapping.getValue()) {
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        reject("a key must be a name, got " + Nodes.kind(tuple.getKeyNode()));
        continue;
      }
      String name = key.getValue();
      if (name.equals("<<")) {
        below(path, key, tuple.getValueNode()).entries().forEach(others::putIfAbsent);
        continue;
      }
      YamlValue value = below(path.isEmpty() ? name : path + "." + name, key, tuple.getValueNode());
      if (entries.putIfAbsent(name, value) != null) {
        value.rejectKey("duplicate key; remove one");
      }
    }
    others.forEach(entries::putIfAbsent);
    return entries;
  }

  private YamlValue below(String itsPath, Node itsKey, Node itsNode) {
    return new YamlValue(text, problems, itsPath, itsKey, itsNode);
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

  private boolean isEmpty() {
    return node.getTag().equals(Tag.NULL);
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
    return isScalar() ? text.substring(start(), end()) : "";
  }

  /**
   * The whole text with something else in the place of this scalar; as it is for what is none.
   *
   * @param source as it is to stand in the file
   */
  public String replacedBy(String source) {
    return isScalar() ? text.substring(0, start()) + source + text.substring(end()) : text;
  }

  private boolean isScalar() {
    boolean isScalar = node instanceof ScalarNode;
    if (!isScalar) {
      reject("must be a single value, got " + Nodes.kind(node));
    }
    return isScalar;
  }

  /** Reports that the name before the value is wrong. */
  public void rejectKey(String message) {
    new YamlValue(text, problems, path, key, key).reject(message);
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
    problems.add(problem.line(), problem.column(), path, problem.message());
  }

  /** Says something of a place in a text, and reports nothing. */
  public Problem problem(int offset, String message) {
    return problemAt(
        node instanceof ScalarNode scalar ? placeOf(scalar, start(), offset) : start(), message);
  }

  private int start() {
    return text.offsetByCodePoints(0, node.getStartMark().map(Mark::getIndex).orElse(0));
  }

  private int end() {
    return text.offsetByCodePoints(0, node.getEndMark().map(Mark::getIndex).orElse(0));
  }

  private Problem problemAt(int place, String message) {
    int lineStart = text.lastIndexOf('\n', place - 1) + 1;
    int line = 1 + (int) text.substring(0, lineStart).chars().filter(c -> c == '\n').count();
    int column = 1 + text.codePointCount(lineStart, place);
    return new Problem(problems.file(), line, column, path, message);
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
    for (int i = 0; i <= Math.min(offset, value.length() - 1); i++) {
      char c = value.charAt(i);
      if (!Character.isWhitespace(c)) {
        int found = text.indexOf(c, place);
        place = found < 0 ? place : found + (i == offset ? 0 : 1);
      }
    }
    return Math.min(place, text.length());
  }
}
