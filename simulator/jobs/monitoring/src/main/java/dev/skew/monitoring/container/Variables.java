package dev.skew.monitoring.container;

import dev.skew.kernel.text.YamlTree;
import dev.skew.runs.input.BadInputException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The variables of a Compose project or a Dockerfile. The environment of the process is never read.
 */
public final class Variables {

  private static final int MAX_LENGTH = 1 << 16;
  private static final int MAX_DEPTH = 20;
  private static final Pattern WITH_DEFAULT = Pattern.compile("\\$\\{\\w+:?-([^${}]*)}");
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*+");
  private static final Pattern BRACED = Pattern.compile("(?s)([A-Za-z_]\\w*+)(?:(:?)([-+?])(.*))?");
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?m)^[ \\t]*+(?:export[ \\t]++)?([\\w.-]++)[ \\t]*+[=:][ \\t]*+"
              + "(?:'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|(.*))");

  private final Map<String, String> values = new HashMap<>(); // never iterated
  private final Consumer<String> unset;

  /** Starts without variables, and tells a listener the name of each that is used but not set. */
  public Variables(Consumer<String> unset) {
    this.unset = unset;
  }

  /** Replaces each variable that has a default by that default, and keeps the others. */
  public static String withDefaults(String text) {
    return WITH_DEFAULT.matcher(text).replaceAll("$1");
  }

  /** Replaces each variable in braces by one placeholder, whatever its name and its default. */
  public static String masked(String text) {
    return text.replaceAll("\\$\\{[^}]*}", "\\${VARIABLE}");
  }

  /**
   * Adds the variables of environment files, by their names. Those that are set take precedence.
   */
  public Variables over(Map<String, String> files) {
    Variables inner = new Variables(unset);
    inner.values.putAll(values);
    files.forEach((name, text) -> inner.values.putAll(inner.read(name, text)));
    inner.values.putAll(values);
    return inner;
  }

  void put(String name, String value) {
    values.put(name, value);
  }

  public Optional<String> get(String name) {
    return Optional.ofNullable(values.get(name));
  }

  /** The assignments of an environment file, whose values can refer to earlier ones. */
  public Map<String, String> read(String file, String text) {
    Variables scope = new Variables(unset);
    scope.values.putAll(values);
    Map<String, String> own = new LinkedHashMap<>();
    Matcher line = ASSIGNMENT.matcher(text.replace("\uFEFF", ""));
    long length = 0;
    while (line.find()) {
      String value =
          line.group(2) != null
              ? line.group(2)
              : scope.expand(
                  line.group(3) != null
                      ? line.group(3)
                      : line.group(4).replaceFirst("(^|\\s)#.*", "").strip());
      length += value.length();
      if (length > YamlTree.MAX_STREAM_CHARACTERS) {
        throw new BadInputException(file + ": its variables expand to more than 8 MiB");
      }
      own.put(line.group(1), value);
      scope.values.put(line.group(1), value);
    }
    return own;
  }

  /** The line of each assignment of an environment file. */
  public static Map<String, Integer> linesOf(String text) {
    Map<String, Integer> numbers = new LinkedHashMap<>();
    List<String> lines = text.replace("\uFEFF", "").lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher assignment = ASSIGNMENT.matcher(lines.get(i));
      if (assignment.lookingAt()) {
        numbers.put(assignment.group(1), i + 1);
      }
    }
    return numbers;
  }

  /** Replaces {@code $A}, {@code ${A}} and the forms with a default or an alternative. */
  public String expand(String text) {
    return expand(text, 0);
  }

  private String expand(String text, int depth) {
    requireLimit(depth <= MAX_DEPTH);
    StringBuilder out = new StringBuilder();
    Matcher name = NAME.matcher(text);
    int i = 0;
    while (i < text.length()) {
      char c = text.charAt(i++);
      if (c != '$' || i == text.length()) {
        out.append(c);
      } else if (text.charAt(i) == '$') {
        out.append(text.charAt(i++));
      } else if (text.charAt(i) == '{') {
        int end = closingBrace(text, i);
        out.append(braced(text.substring(i + 1, end), depth));
        i = end + 1;
      } else if (name.region(i, text.length()).lookingAt()) {
        out.append(value(name.group()));
        i = name.end();
      } else {
        out.append(c);
      }
      requireLimit(out.length() <= text.length() + MAX_LENGTH);
    }
    return out.toString();
  }

  private static void requireLimit(boolean isWithin) {
    if (!isWithin) {
      throw new BadInputException(
          "a variable of a Compose file or a Dockerfile expands to more than %d characters or %d levels; shorten it"
              .formatted(MAX_LENGTH, MAX_DEPTH));
    }
  }

  private static int closingBrace(String text, int open) {
    int depth = 0;
    for (int i = open; i < text.length(); i++) {
      if (text.charAt(i) == '{') {
        depth++;
      } else if (text.charAt(i) == '}') {
        depth--;
      }
      if (depth == 0) {
        return i;
      }
    }
    return text.length();
  }

  private String braced(String body, int depth) {
    Matcher form = BRACED.matcher(body);
    if (!form.matches()) {
      return "";
    }
    String value = values.get(form.group(1));
    boolean isSet = value != null && !(value.isEmpty() && ":".equals(form.group(2)));
    if ("+".equals(form.group(3))) {
      return isSet ? expand(form.group(4), depth + 1) : "";
    }
    return "-".equals(form.group(3)) && !isSet
        ? expand(form.group(4), depth + 1)
        : value(form.group(1));
  }

  private String value(String name) {
    if (!values.containsKey(name)) {
      unset.accept(name);
    }
    return values.getOrDefault(name, "");
  }
}
