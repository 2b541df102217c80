package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.RelationalOperator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JSONPath templates of kubectl. A missing field selects nothing. */
final class JsonPath {

  private static final int MAX_LENGTH = 1_000;
  private static final int MAX_OUTPUT = 1_000_000;
  private static final int MAX_STEPS = 200_000;
  private static final Pattern TOKEN =
      Pattern.compile("\\{((?:\"(?:\\\\.|[^\"\\\\])*+\"|'[^']*+'|[^}\"'])*+)}|[^{]+");
  private static final Pattern STEP =
      Pattern.compile(
          "(?<dots>\\.\\.?)(?<field>(?:\\\\.|[\\w/*-])*+)|\\['(?<quoted>[^']*)']|\\[(?<index>-?\\d{1,6}|\\*)]|\\[(?<from>-?\\d{0,6}):(?<to>-?\\d{0,6})]"
              + "|\\[\\?\\(\\s*@(?<left>[^=!<>\\s)]*)\\s*(?:(?<operator>[=!<>]=|[<>])\\s*(?<right>\"[^\"]*\"|'[^']*'|[\\w.-]+))?\\s*\\)]");

  private final StringBuilder out = new StringBuilder();
  private final Object root;
  private int steps;

  private JsonPath(Object root) {
    this.root = root;
  }

  static String render(String template, Object root) {
    List<String> tokens =
        template.length() > MAX_LENGTH
            ? List.of()
            : TOKEN.matcher(template).results().map(each -> each.group()).toList();
    if (!String.join("", tokens).equals(template)) {
      throw KubectlException.error(
          "error parsing jsonpath: unclosed action, or more than " + MAX_LENGTH + " characters");
    }
    JsonPath writer = new JsonPath(root);
    writer.write(tokens, root);
    return writer.out.toString();
  }

  private void write(List<String> tokens, Object current) {
    int at = 0;
    while (at < tokens.size()) {
      if (++steps > MAX_STEPS || out.length() > MAX_OUTPUT) {
        throw KubectlException.error("the jsonpath template produces too much output");
      }
      String action = action(tokens.get(at));
      int end = action.startsWith("range ") ? endOfRange(tokens, at) : at;
      if (end > at) {
        for (Object each : evaluate(action.substring("range ".length()).strip(), current)) {
          steps++;
          write(tokens.subList(at + 1, end), each);
        }
      } else {
        out.append(tokens.get(at).startsWith("{") ? text(action, current) : tokens.get(at));
      }
      at = end + 1;
    }
  }

  private static String action(String token) {
    return token.startsWith("{") ? token.substring(1, token.length() - 1).strip() : "";
  }

  private static int endOfRange(List<String> tokens, int start) {
    int depth = 0;
    for (int i = start; i < tokens.size(); i++) {
      String action = action(tokens.get(i));
      if (action.startsWith("range ")) {
        depth++;
      } else if (action.equals("end")) {
        depth--;
      }
      if (depth == 0) {
        return i;
      }
    }
    return tokens.size();
  }

  private String text(String action, Object current) {
    if (action.matches("(?s)\".*\"|'.*'")) {
      return action
          .substring(1, action.length() - 1)
          .replace("\\n", "\n")
          .replace("\\t", "\t")
          .replace("\\\"", "\"");
    }
    return evaluate(action, current).stream()
        .map(Documents::inline)
        .collect(Collectors.joining(" "));
  }

  private List<Object> evaluate(String path, Object current) {
    return select(path.replaceFirst("^[$@]", ""), path.startsWith("$") ? root : current);
  }

  /** The values at a path, which may be in braces and may lack its first dot. */
  static List<Object> select(String typed, Object start) {
    String path = typed.replaceFirst("^\\{(.*)}$", "$1").replaceFirst("^(?=\\w)", ".");
    List<Object> values = List.of(start);
    Matcher step = STEP.matcher(path);
    for (int at = 0; at < path.length(); at = step.end()) {
      if (path.length() > MAX_LENGTH
          || values.size() > MAX_STEPS
          || !step.region(at, path.length()).lookingAt()) {
        throw KubectlException.error(
            "jsonpath "
                + typed
                + " is invalid or not supported in the simulation, at "
                + path.substring(at));
      }
      values = values.stream().flatMap(each -> follow(step, each).stream()).toList();
    }
    return values;
  }

  private static List<Object> follow(Matcher step, Object value) {
    if (step.group("dots") != null) {
      String field = step.group("field").replace("\\", "");
      Stream<Object> parents =
          step.group("dots").length() == 2 ? descendants(value) : Stream.of(value);
      return parents.flatMap(each -> field(each, field).stream()).toList();
    }
    if (step.group("quoted") != null) {
      return field(value, step.group("quoted").replace("\\", ""));
    }
    List<Object> items = children(value);
    if (step.group("left") != null) {
      return items.stream().filter(each -> passes(step, each)).toList();
    }
    if (step.group("index") == null) {
      int from = bound(step.group("from"), 0, items.size());
      return items.subList(
          from, Math.max(from, bound(step.group("to"), items.size(), items.size())));
    }
    return step.group("index").equals("*")
        ? items
        : List.of(item(items, Integer.parseInt(step.group("index"))));
  }

  private static int bound(String text, int fallback, int size) {
    int index = text.matches("-?") ? fallback : Integer.parseInt(text);
    return Math.max(0, Math.min(size, index < 0 ? size + index : index));
  }

  private static Object item(List<Object> items, int index) {
    if (index >= items.size() || index < -items.size()) {
      throw KubectlException.error(
          "error executing jsonpath: array index out of bounds: index %d, length %d"
              .formatted(index, items.size()));
    }
    return items.get(Math.floorMod(index, items.size()));
  }

  private static List<Object> field(Object value, String name) {
    if (name.isEmpty() || name.equals("*")) {
      return name.isEmpty() ? List.of(value) : children(value);
    }
    Object found = value instanceof Map<?, ?> map ? map.get(name) : null;
    return found == null ? List.of() : List.of(found);
  }

  private static List<Object> children(Object value) {
    if (value instanceof Map<?, ?> map) {
      return List.copyOf(map.values());
    }
    return value instanceof List<?> list ? List.copyOf(list) : List.of();
  }

  private static Stream<Object> descendants(Object value) {
    return Stream.concat(Stream.of(value), children(value).stream().flatMap(JsonPath::descendants));
  }

  private static boolean passes(Matcher filter, Object item) {
    List<Object> left = select(filter.group("left"), item);
    String operator = filter.group("operator");
    if (operator == null || left.isEmpty()) {
      return !left.isEmpty();
    }
    int order =
        compare(
            Documents.inline(left.get(0)), filter.group("right").replaceAll("^[\"']|[\"']$", ""));
    return RelationalOperator.holds(operator, order);
  }

  /** Compares integers by value, and anything else as text. */
  static int compare(String one, String other) {
    return one.matches("-?\\d{1,18}") && other.matches("-?\\d{1,18}")
        ? Long.compare(Long.parseLong(one), Long.parseLong(other))
        : one.compareTo(other);
  }
}
