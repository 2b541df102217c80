package dev.skew.setup.read;

import dev.skew.kernel.text.YamlTree;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.SourceLine;
import dev.skew.setup.question.Weights;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The variables of a Compose project. The environment of the process is never read. */
final class Variables {

  private static final int MAX_LENGTH = 1 << 16;
  private static final int MAX_DEPTH = 20;
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*+");
  private static final Pattern BRACED = Pattern.compile("(?s)([A-Za-z_]\\w*+)(?:(:?)([-+?])(.*))?");
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?m)^[ \\t]*+(?:export[ \\t]++)?([\\w.-]++)[ \\t]*+[=:][ \\t]*+"
              + "(?:'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|(.*))");

  private final Map<String, String> values = new HashMap<>(); // never iterated
  private final Notes notes;

  Variables(Notes notes) {
    this.notes = notes;
  }

  /** An environment file or, since repositories leave those out, the example to copy it from. */
  static Optional<SourceFile> file(SourceFile beside, String path, Notes notes) {
    Optional<SourceFile> own = beside.sibling(path);
    if (own.isPresent()) {
      return own;
    }
    Optional<SourceFile> example =
        Stream.of("example", "sample", "template", "dist")
            .flatMap(
                word ->
                    Stream.of(
                        path + "." + word,
                        path + "-" + word,
                        path.replaceFirst("\\.env$", "env." + word),
                        path.replaceFirst("\\.env$", word + ".env")))
            .flatMap(name -> beside.sibling(name).stream())
            .findFirst();
    example.ifPresent(
        each ->
            notes.ask(
                Weights.EXAMPLE_VARIABLES,
                "Examples stand in for missing environment files",
                "add " + path + " with your values",
                each.name()));
    return example;
  }

  /** The variables of an included project, over which these take precedence. */
  Variables over(List<SourceFile> files) {
    Variables inner = new Variables(notes);
    inner.values.putAll(values);
    files.forEach(file -> inner.values.putAll(inner.read(file)));
    inner.values.putAll(values);
    return inner;
  }

  void put(String name, String value) {
    values.put(name, value);
  }

  Optional<String> get(String name) {
    return Optional.ofNullable(values.get(name));
  }

  /** The assignments of an environment file, whose values can refer to earlier ones. */
  Map<String, String> read(SourceFile file) {
    Variables scope = new Variables(notes);
    scope.values.putAll(values);
    Map<String, String> own = new LinkedHashMap<>();
    Matcher line = ASSIGNMENT.matcher(file.text().replace("\uFEFF", ""));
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
        throw new InitException(file.name() + ": its variables expand to more than 8 MiB");
      }
      own.put(line.group(1), value);
      scope.values.put(line.group(1), value);
    }
    return own;
  }

  /** The line of each assignment of an environment file. */
  static Map<String, SourceLine> linesOf(SourceFile file) {
    Map<String, SourceLine> lines = new LinkedHashMap<>();
    SourceLine line = new SourceLine(file.path(), 1);
    for (String text : file.text().replace("\uFEFF", "").lines().toList()) {
      Matcher assignment = ASSIGNMENT.matcher(text);
      if (assignment.lookingAt()) {
        lines.put(assignment.group(1), line);
      }
      line = line.below(1);
    }
    return lines;
  }

  /** Replaces {@code $A}, {@code ${A}} and the forms with a default or an alternative. */
  String expand(String text) {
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
      throw new InitException(
          "a Compose variable expands to more than %d characters or %d levels; shorten it"
              .formatted(MAX_LENGTH, MAX_DEPTH));
    }
  }

  private static int closingBrace(String text, int open) {
    int depth = 0;
    for (int i = open; i < text.length(); i++) {
      depth += text.charAt(i) == '{' ? 1 : text.charAt(i) == '}' ? -1 : 0;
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

  /**
   * Only a name in capitals is listed: another may be the rest of a password with a dollar sign.
   */
  private String value(String name) {
    if (!values.containsKey(name) && name.matches("[A-Z][A-Z0-9]*_[A-Z0-9_]*|[A-Z]+")) {
      notes.assume("Variables that no .env file sets are empty", name);
    }
    return values.getOrDefault(name, "");
  }
}
