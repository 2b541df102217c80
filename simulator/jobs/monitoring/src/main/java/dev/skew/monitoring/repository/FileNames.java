package dev.skew.monitoring.repository;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Operations on paths with forward slashes, which need not exist on this machine. */
public final class FileNames {
  private static final Pattern TEMPLATE_SUFFIX =
      Pattern.compile("[._-](tmpl|tpl|template|tftpl|gotmpl|j2|jinja2?|erb|in)(\\.|$)");

  private FileNames() {}

  /** Up to and including the last slash. */
  public static String directory(String path) {
    return path.substring(0, path.lastIndexOf('/') + 1);
  }

  public static String last(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** The name of a file with that of its directory. */
  public static String lastTwo(String path) {
    return path.substring(path.lastIndexOf('/', path.lastIndexOf('/') - 1) + 1);
  }

  /** Where {@code Chart.yaml} is, if a file is a template of a Helm chart. */
  public static Optional<String> chartOf(String path) {
    int start = ("/" + path).lastIndexOf("/templates/");
    return start < 0 ? Optional.empty() : Optional.of(path.substring(0, start) + "Chart.yaml");
  }

  /** The name of the file that a template such as {@code alerts.yml.j2} becomes. */
  public static String rendered(String path) {
    return directory(path) + TEMPLATE_SUFFIX.matcher(last(path)).replaceFirst("$2");
  }

  /** Resolves a path against the directory of a file. The result has no trailing slash. */
  public static String resolve(String file, String path) {
    String whole = path.startsWith("/") ? path : directory(file) + path;
    Deque<String> parts = new ArrayDeque<>();
    for (String part : whole.split("/", -1)) {
      if (part.equals("..") && !parts.isEmpty() && !parts.getLast().equals("..")) {
        parts.removeLast();
      } else if (!part.isEmpty() && !part.equals(".")) {
        parts.add(part);
      }
    }
    return (whole.startsWith("/") ? "/" : "") + String.join("/", parts);
  }

  /** The way from the directory of one file to that of another: empty, or ending in a slash. */
  static String directoryFrom(String file, String other) {
    int shared = sharedDepth(file, other);
    int levelsUp = file.split("/", -1).length - 1 - shared;
    return "../".repeat(levelsUp) + directory(other.split("/", shared + 1)[shared]);
  }

  /** The rest of a path that equals another or lies below it: empty, or starting with a slash. */
  public static Optional<String> below(String parent, String path) {
    if (parent.isEmpty()) {
      return Optional.of("/" + path);
    }
    return (path + "/").startsWith(parent + "/")
        ? Optional.of(path.substring(parent.length()))
        : Optional.empty();
  }

  /** The number of leading directories that two files share. */
  public static int sharedDepth(String first, String second) {
    int depth = 0;
    for (int i = 0;
        i < Math.min(first.length(), second.length()) && first.charAt(i) == second.charAt(i);
        i++) {
      depth += first.charAt(i) == '/' ? 1 : 0;
    }
    return depth;
  }

  /** The candidates in the same file, or else those that share the most directories with it. */
  public static <T> List<T> nearest(String file, List<T> candidates, Function<T, String> fileOf) {
    ToIntFunction<T> closeness = each -> sharedDepth(file + "/", fileOf.apply(each) + "/");
    int best = candidates.stream().mapToInt(closeness).max().orElse(0);
    return candidates.stream().filter(each -> closeness.applyAsInt(each) == best).toList();
  }

  /** Matches as Go's {@code filepath.Match} does: no wildcard crosses a slash. */
  public static Predicate<String> glob(String pattern) {
    if (pattern.chars().noneMatch(c -> c == '*' || c == '?' || c == '[')) {
      return pattern::equals;
    }
    StringBuilder regex = new StringBuilder();
    boolean isInClass = false;
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      if (isInClass || c == '[') {
        regex.append(c);
        isInClass = c != ']';
      } else {
        regex.append(
            switch (c) {
              case '*' -> "[^/]*";
              case '?' -> "[^/]";
              default -> Pattern.quote(String.valueOf(c));
            });
      }
    }
    try {
      Pattern compiled = Pattern.compile(regex.toString());
      return path -> compiled.matches(path);
    } catch (PatternSyntaxException e) {
      return path -> false;
    }
  }
}
