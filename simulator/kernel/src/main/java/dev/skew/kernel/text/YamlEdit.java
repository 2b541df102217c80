package dev.skew.kernel.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * Edits YAML or JSON in place and copies parts of it, keeping comments and layout. An edit returns
 * the new text of the whole file, which must be read again before the next edit.
 */
public final class YamlEdit {
  private static final Pattern ALIAS = Pattern.compile("\\*[^\\s,\\]}]+");
  private static final Pattern PROPERTIES = Pattern.compile("(?:[&!]\\S+\\s+){0,2}");
  private static final Pattern ITEM = Pattern.compile("(?m)^( *)-\\s");
  private static final Pattern SAFE = Pattern.compile("[\\w(][\\w ()<>=.*/+-]*");

  private YamlEdit() {}

  /** Replaces a part of a scalar by text that needs no escaping, such as a number. */
  public static String replace(YamlValue scalar, int from, int to, String replacement) {
    String value = scalar.text();
    String old = value.substring(from, to);
    String source = scalar.source();
    // Counted from the end, because an anchor or a header comment may contain the same text.
    int found = source.lastIndexOf(old);
    for (int i = value.lastIndexOf(old); i > from; i = value.lastIndexOf(old, i - 1)) {
      found = source.lastIndexOf(old, found - 1);
    }
    if (found < 0 || !isInPlace(scalar)) {
      return set(scalar, value.substring(0, from) + replacement + value.substring(to));
    }
    int start = scalar.start() + found;
    return splice(scalar, start, start + old.length(), replacement);
  }

  /** Sets a scalar. An alias or a merged entry gets its own value, so the anchor is unchanged. */
  public static String set(YamlValue scalar, String value) {
    if (isMerged(scalar)) {
      return addAfter(scalar, YamlNodes.text(scalar.key), value);
    }
    if (isAlias(scalar)) {
      Matcher alias = ALIAS.matcher(scalar.origin.text);
      if (alias.find(scalar.origin.offset(scalar.key.getEndMark()))) {
        return splice(scalar, alias.start(), alias.end(), plain(value));
      }
    }
    Matcher properties = PROPERTIES.matcher(scalar.source());
    int skipped = properties.lookingAt() ? properties.end() : 0;
    String source = scalar.source().substring(skipped);
    String replacement =
        switch (((ScalarNode) scalar.node).getScalarStyle()) {
          case LITERAL -> literal(source, scalar.text(), value, lineBreak(scalar));
          case DOUBLE_QUOTED -> YamlText.json(value);
          case SINGLE_QUOTED -> YamlText.quoted(value);
          default ->
              (source.isEmpty() ? " " : "")
                  + (isQuoted(scalar.key) ? YamlText.json(value) : plain(value))
                  + source.substring(source.stripTrailing().length());
        };
    return splice(scalar, scalar.start() + skipped, scalar.end(), replacement);
  }

  /**
   * Empties all scalars in some values of a text, keeping line numbers. Anchored values remain,
   * because other parts of the text may refer to them.
   */
  public static String blank(String text, List<YamlValue> values) {
    TreeMap<Integer, YamlValue> scalars = new TreeMap<>();
    values.forEach(value -> collectScalars(value, scalars));
    StringBuilder result = new StringBuilder();
    int copied = 0;
    for (YamlValue scalar : scalars.values()) {
      String source = scalar.source().stripTrailing();
      result
          .append(text, copied, scalar.start())
          .append("\"\"")
          .append(source.replaceAll("[^\n]", ""));
      copied = scalar.start() + source.length();
    }
    return result.append(text, copied, text.length()).toString();
  }

  private static void collectScalars(YamlValue value, Map<Integer, YamlValue> byStart) {
    if (value.node.getAnchor().isPresent() || isMerged(value)) {
      return;
    }
    if (value.isScalar() && !value.isEmpty()) {
      byStart.put(value.start(), value);
    }
    value.peekEntries().values().forEach(child -> collectScalars(child, byStart));
    value.itemsAt().forEach(child -> collectScalars(child, byStart));
  }

  /** Keeps the header and the unchanged lines of a literal block. */
  private static String literal(String source, String old, String value, String lineBreak) {
    List<String> lines = List.of(source.split("\r\n?|\n", -1));
    List<String> before = old.stripTrailing().lines().toList();
    List<String> after = value.stripTrailing().lines().toList();
    int last = before.size();
    String margin = " ".repeat(indent(lines.get(last)) - indent(before.get(last - 1)));
    StringBuilder block = new StringBuilder(lines.get(0));
    for (int i = 0; i < after.size(); i++) {
      String line = after.get(i);
      int same = i < last && before.get(i).equals(line) ? i : i - (after.size() - last);
      boolean isKept = same >= 0 && before.get(same).equals(line);
      block.append(lineBreak);
      block.append(isKept ? lines.get(same + 1) : line.isEmpty() ? "" : margin + line);
    }
    lines.stream().skip(last + 1L).forEach(line -> block.append(lineBreak).append(line));
    return block.toString();
  }

  /** Adds an entry to the map of a scalar, after that scalar if it is written there. */
  public static String addAfter(YamlValue sibling, String key, String value) {
    YamlValue map = sibling.parent();
    String entry =
        isQuoted(keys(map).get(0))
            ? YamlText.json(key) + ": " + YamlText.json(value)
            : key + ": " + plain(value);
    // An override follows the merge key, because go-yaml v2 lets a later merge win.
    YamlValue previous = isInPlace(sibling) ? sibling : lastOwnScalar(map);
    if (previous == null) {
      return addFirst(map, entry);
    }
    int end = previous.start() + previous.source().stripTrailing().length();
    end = isFlow(map) ? end : lineEnd(map.origin.text, end);
    return splice(map, end, end, separator(map) + entry);
  }

  /** Adds an entry, given as one line of YAML, at the start of a map. */
  static String addFirst(YamlValue map, String entry) {
    if (keys(map).isEmpty()) {
      return splice(map, map.end() - 1, map.end() - 1, entry);
    }
    int first = map.origin.offset(keys(map).get(0).getStartMark());
    return splice(map, first, first, entry + separator(map));
  }

  /** What stands between two entries of a map, judging by the layout of the first. */
  private static String separator(YamlValue map) {
    String before = linePrefix(map.origin, keys(map).get(0));
    String newLine = lineBreak(map) + (before.isBlank() ? before : " ".repeat(before.length()));
    return !isFlow(map) ? newLine : before.isBlank() ? "," + newLine : ", ";
  }

  private static @Nullable YamlValue lastOwnScalar(YamlValue map) {
    return map.peekEntries().values().stream()
        .filter(value -> value.isScalar() && isInPlace(value))
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  /** Appends a map to a list. The comment is left out in flow style, which may be JSON. */
  public static String append(YamlValue list, Map<String, ?> item, String comment) {
    String text = list.origin.text;
    Matcher dash = ITEM.matcher(text);
    if (isFlow(list) || !dash.find(lineStart(text, list.start()))) {
      List<YamlValue> items = list.items();
      int end = items.isEmpty() ? list.end() - 1 : items.get(items.size() - 1).end();
      return splice(list, end, end, (items.isEmpty() ? "" : ", ") + YamlText.json(item));
    }
    String margin = dash.group(1);
    // The end mark is at the next token, after the comments that belong to that token.
    int end = list.end();
    while (isFiller(text.substring(lineStart(text, end), end), margin.length())) {
      end = lineStart(text, end) - 1;
    }
    end = lineEnd(text, lineStart(text, end));
    String lineBreak = lineBreak(list);
    String lines =
        (YamlText.comment(comment) + YamlText.block(List.of(item)))
            .lines()
            .map(line -> lineBreak + margin + line)
            .collect(Collectors.joining());
    return splice(list, end, end, lineBreak + lines);
  }

  private static boolean isFiller(String line, int margin) {
    return line.isBlank() || (line.strip().startsWith("#") && indent(line) <= margin);
  }

  /** The unindented text of each entry, up to the next key; none unless it is a block mapping. */
  public static Map<String, String> sections(YamlValue map) {
    Map<String, String> sections = new LinkedHashMap<>();
    List<Node> keys = isFlow(map) ? List.of() : keys(map);
    for (int i = 0; i < keys.size(); i++) {
      int end = i + 1 < keys.size() ? map.origin.offset(keys.get(i + 1).getStartMark()) : map.end();
      if (keys.get(i) instanceof ScalarNode key) {
        sections.put(key.getValue(), excerpt(map.origin, key, end));
      }
    }
    return sections;
  }

  /** The unindented text of a list item. In block style, it includes the comments after it. */
  public static String item(YamlValue list, int index) {
    List<YamlValue> items = list.items();
    YamlValue item = items.get(index);
    int next = index + 1 < items.size() ? items.get(index + 1).start() : list.end();
    return excerpt(list.origin, item.node, isFlow(list) ? item.end() : next)
        .replaceFirst("\n\\s*-\\s*$", "");
  }

  private static String excerpt(YamlSource origin, Node first, int end) {
    int start = origin.offset(first.getStartMark());
    String margin = " ".repeat(linePrefix(origin, first).length());
    // An alias has the position of its anchor, so the next node can seem to come earlier.
    return origin.text.substring(start, Math.max(start, end)).replace("\n" + margin, "\n");
  }

  /** What precedes a node on its line, without a byte order mark. */
  private static String linePrefix(YamlSource origin, Node node) {
    int start = origin.offset(node.getStartMark());
    return origin.text.substring(lineStart(origin.text, start), start).replace("\uFEFF", "");
  }

  /** The keys that are written in a map, as opposed to merged into it. */
  private static List<Node> keys(YamlValue value) {
    return value.node instanceof MappingNode map
        ? map.getValue().stream().map(NodeTuple::getKeyNode).toList()
        : List.of();
  }

  private static String splice(YamlValue value, int from, int to, String replacement) {
    YamlSource origin = value.origin;
    String text = origin.text.substring(0, from) + replacement + origin.text.substring(to);
    return origin.container == null ? text : set(origin.container, text);
  }

  private static boolean isInPlace(YamlValue value) {
    return !isMerged(value) && !isAlias(value);
  }

  private static boolean isAlias(YamlValue value) {
    return value.start() < value.origin.offset(value.key.getStartMark());
  }

  private static boolean isMerged(YamlValue value) {
    return value.parent().isMap() && !keys(value.parent()).contains(value.key);
  }

  static boolean isFlow(YamlValue value) {
    return value.node instanceof CollectionNode<?> node && node.getFlowStyle() == FlowStyle.FLOW;
  }

  private static boolean isQuoted(Node key) {
    return key instanceof ScalarNode node && node.getScalarStyle() == ScalarStyle.DOUBLE_QUOTED;
  }

  private static String plain(String value) {
    return SAFE.matcher(value).matches() ? value : YamlText.quoted(value);
  }

  static String lineBreak(YamlValue value) {
    String text = value.origin.text;
    return text.contains("\r\n") ? "\r\n" : text.contains("\r") ? "\r" : "\n";
  }

  private static int indent(String line) {
    return line.length() - line.stripLeading().length();
  }

  static int lineStart(String text, int offset) {
    int start = offset;
    while (start > 0 && text.charAt(start - 1) != '\n' && !isLoneReturn(text, start - 1)) {
      start--;
    }
    return start;
  }

  private static boolean isLoneReturn(String text, int offset) {
    return text.charAt(offset) == '\r' && !text.startsWith("\n", offset + 1);
  }

  static int lineEnd(String text, int offset) {
    int end = offset;
    while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
      end++;
    }
    return end;
  }
}
