package dev.skew.scenarios;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks that every figure of an incident has a source. A line with a figure must end in a grade
 * such as {@code # grade: P, owner}. A grade on its own line applies until a blank line, another
 * grade or a less indented line. P is a primary source and S a secondary one; both name a document
 * that the file declares as {@code # source owner: ...}. A figure without a published source is
 * {@code chosen}. The description is checked too, but expectations and other prose about the run
 * are not.
 */
final class Provenance {

  private static final Pattern SOURCE = Pattern.compile("# source ([a-z-]+): \\S.*");

  private static final Pattern GRADE =
      Pattern.compile("# grade: (?:([PS]), ([a-z-]+)|chosen)(?:;.*)?$");

  private static final Pattern KEY = Pattern.compile("(?:- )?([A-Za-z]+):.*");

  /** A number that is not part of a name such as mysql-0. */
  private static final Pattern FIGURE = Pattern.compile("(?<![\\w-])[+-]?\\d");

  private static final Set<String> PROSE_KEYS = Set.of("name", "teaches", "comment", "expect");

  private final Set<String> sources = new HashSet<>();

  private final List<String> problems = new ArrayList<>();

  /** The indentation of the prose key whose value is being skipped, or -1. */
  private int proseIndent = -1;

  /** The indentation of a comment line that grades what follows, or -1. */
  private int gradedIndent = -1;

  private Provenance() {}

  /** Lists the figures without a valid source, each with its line. */
  static List<String> problems(String text) {
    Provenance provenance = new Provenance();
    List<String> lines = text.lines().toList();
    lines.forEach(provenance::declare);
    for (int i = 0; i < lines.size(); i++) {
      provenance.checkLine(i + 1, lines.get(i));
    }
    return provenance.problems;
  }

  private void declare(String line) {
    Matcher source = SOURCE.matcher(line.strip());
    if (source.matches()) {
      sources.add(source.group(1));
    }
  }

  private void checkLine(int number, String line) {
    int indent = line.length() - line.stripLeading().length();
    if (line.isBlank()) {
      gradedIndent = -1;
      return;
    }
    if (proseIndent >= 0 && indent > proseIndent) {
      return;
    }
    proseIndent = -1;
    gradedIndent = indent < gradedIndent ? -1 : gradedIndent;
    if (line.strip().startsWith("#")) {
      checkComment(number, line, indent);
    } else {
      checkValue(number, line, indent);
    }
  }

  private void checkComment(int number, String line, int indent) {
    if (line.strip().startsWith("# grade:") && checkGrade(number, line)) {
      gradedIndent = indent;
    }
  }

  private void checkValue(int number, String line, int indent) {
    Matcher key = KEY.matcher(line.strip());
    if (key.matches() && PROSE_KEYS.contains(key.group(1))) {
      proseIndent = indent + (line.strip().startsWith("- ") ? 2 : 0);
      return;
    }
    int comment = line.indexOf(" #");
    String value = comment < 0 ? line : line.substring(0, comment);
    if (line.contains("# grade:")) {
      checkGrade(number, line);
    } else if (gradedIndent < 0 && FIGURE.matcher(value).find()) {
      report(number, "figure without a source", line);
    }
  }

  private boolean checkGrade(int number, String line) {
    Matcher grade = GRADE.matcher(line);
    if (!grade.find()) {
      report(number, "expected P or S with a source, or chosen", line);
      return false;
    }
    if (grade.group(2) != null && !sources.contains(grade.group(2))) {
      report(number, "undeclared source", line);
      return false;
    }
    return true;
  }

  private void report(int number, String message, String line) {
    problems.add(String.format(Locale.ROOT, "%d: %s: %s", number, message, line.strip()));
  }
}
