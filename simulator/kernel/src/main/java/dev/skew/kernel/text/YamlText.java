package dev.skew.kernel.text;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes arbitrary text on one line of a YAML file, for parsers of YAML 1.1 and 1.2. */
public final class YamlText {

  /** Line breaks of either version, and characters that YAML does not allow unescaped. */
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{FEFF}\\x{FFFE}\\x{FFFF}]");

  private static final Pattern NEEDS_QUOTES =
      Pattern.compile("^(?![A-Za-z_(])|: | #|[: ]$|^(?i:null|true|false|yes|no|on|off|y|n)$");

  /** A duration, a rate or a version, which starts like a number but is read as a string. */
  private static final Pattern QUANTITY =
      Pattern.compile("[+-]?\\d[\\d.nusmhdwy]*(/s|[smhdwy])|\\d+\\.\\d+\\.\\d+");

  private static final Pattern AMOUNT_OR_PATH =
      Pattern.compile("\\d[\\d.]*(%|[KMGT]i?B?)|/[\\w/.-]*");

  private static final int COMPACT_WIDTH = 108;

  private YamlText() {}

  /** As {@link #blockValue}, but a quantity also has no quotes. */
  static String scalar(String text) {
    return QUANTITY.matcher(text).matches() ? text : blockValue(text);
  }

  /** A string value of a block mapping, without quotes if it needs none. */
  public static String blockValue(String text) {
    return NEEDS_QUOTES.matcher(text).find() || UNPRINTABLE.matcher(text).find()
        ? quoted(text)
        : text;
  }

  /** A string scalar, in single quotes unless it needs escape sequences. */
  public static String quoted(String text) {
    if (!UNPRINTABLE.matcher(text).find()) {
      return "'" + text.replace("'", "''") + "'";
    }
    return doubleQuoted(text);
  }

  /** Nested maps, lists, strings and numbers in block style, ending in a line break. */
  public static String block(Object value) {
    StringBuilder out = new StringBuilder();
    if (value instanceof Map<?, ?> map && !map.isEmpty()) {
      map.forEach(
          (key, each) -> {
            String text = block(each);
            boolean isNested = each instanceof Map || each instanceof List;
            out.append(blockValue(key.toString())).append(':');
            out.append(isNested ? "\n" + text.indent(2) : " " + text);
          });
    } else if (value instanceof List<?> list && !list.isEmpty()) {
      list.forEach(each -> out.append('-').append(block(each).indent(2).substring(1)));
    } else if (value instanceof String text) {
      out.append(scalar(text)).append('\n');
    } else {
      out.append(json(value)).append('\n');
    }
    return out.toString();
  }

  /** As {@link #block}, but each collection that fits on its line is in flow style. */
  public static String compact(Map<?, ?> map) {
    return compact(map, COMPACT_WIDTH);
  }

  /** Writes the items of a list, each in flow style if it fits on its line. */
  public static String compactItems(List<?> items) {
    return compact(items, COMPACT_WIDTH);
  }

  private static String compact(Object collection, int width) {
    if (collection instanceof YamlValue value) {
      return compact(value.isMap() ? value.entries() : value.items(), width);
    }
    StringBuilder out = new StringBuilder();
    if (collection instanceof Map<?, ?> map) {
      map.forEach(
          (key, each) -> {
            String start = flow(key.toString()) + ":";
            out.append(start)
                .append(
                    fits(each, width - start.length())
                        ? " " + flow(each) + "\n"
                        : "\n" + compact(each, width - 2).indent(2));
          });
    } else {
      for (Object each : (List<?>) collection) {
        out.append(
            fits(each, width)
                ? "- " + flow(each) + "\n"
                : "-" + compact(each, width - 2).indent(2).substring(1));
      }
    }
    return out.toString();
  }

  /** A map for one line of any length, quoted as if each entry were put into the result. */
  public static YamlFlow line(Map<?, ?> map) {
    YamlFlow line = new YamlFlow();
    map.forEach((key, value) -> line.add(key.toString(), lineValue(value)));
    return line;
  }

  private static String lineValue(Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(YamlText::lineValue).collect(Collectors.joining(", ", "[", "]"));
    }
    if (value instanceof Map<?, ?> map) {
      return line(map).toString();
    }
    return value instanceof String text ? YamlFlow.flowScalar(text) : value.toString();
  }

  private static boolean fits(Object value, int width) {
    boolean isScalar =
        value instanceof YamlValue node
            ? node.isScalar()
            : !(value instanceof Map || value instanceof List);
    return isScalar || flow(value).length() <= Math.max(2, width);
  }

  /** Data, or a value of another document, on one line. */
  public static String flow(Object value) {
    if (value instanceof YamlValue node) {
      if (node.isMap() || node.isList()) {
        return flow(node.isMap() ? node.entries() : node.items());
      }
      if (node.isEmpty()) {
        return "null";
      }
      String text = YamlNodes.text(node.node);
      boolean isBare = YamlNodes.isNumber(node.node) || text.matches("[\\w.]+");
      return node.isPlain() && isBare ? text : json(text);
    }
    if (value instanceof Map<?, ?> map && !map.isEmpty()) {
      return map.entrySet().stream()
          .map(entry -> flow(entry.getKey()) + ": " + flow(entry.getValue()))
          .collect(Collectors.joining(", ", "{ ", " }"));
    }
    if (value instanceof List<?> list) {
      return list.stream().map(YamlText::flow).collect(Collectors.joining(", ", "[", "]"));
    }
    if (value instanceof String text) {
      return AMOUNT_OR_PATH.matcher(text).matches() ? text : YamlFlow.flowScalar(text);
    }
    return value instanceof BigDecimal number ? number.toPlainString() : json(value);
  }

  /** Writes a value in flow style, which is also valid JSON. */
  public static String json(Object value) {
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(entry -> json(entry.getKey()) + ": " + json(entry.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (value instanceof List<?> list) {
      return list.stream().map(YamlText::json).collect(Collectors.joining(", ", "[", "]"));
    }
    return value instanceof String text ? doubleQuoted(text) : value.toString();
  }

  private static String doubleQuoted(String text) {
    String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    return '"'
        + UNPRINTABLE
            .matcher(escaped)
            .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)))
        + '"';
  }

  /** A comment line, including its line break. */
  public static String comment(String text) {
    return "# " + UNPRINTABLE.matcher(text).replaceAll(" ") + "\n";
  }
}
