package dev.skew.rehearse.shell.text;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A regular expression that matches in linear time and charges its work to a budget. */
public final class Regex {

  /** The dialect of a pattern. */
  public enum Syntax {
    FIXED,
    BASIC,
    EXTENDED,
    /** Extended, with backslash escapes inside brackets. */
    AWK,
    PERL
  }

  private final Pattern pattern;
  private final Budget budget;
  private final int cost;

  /**
   * Compiles a pattern that is already in RE2 syntax.
   *
   * @param flags the flags of {@link Pattern}
   */
  public Regex(String re2, int flags, Budget budget) {
    this.budget = budget;
    long size = RegexSize.of(re2);
    budget.spend(20 + size);
    this.cost = (int) (1 + size / 16);
    try {
      this.pattern = Pattern.compile(re2, flags);
    } catch (PatternSyntaxException e) {
      if (re2.matches("(?s).*(?:\\(\\?<?[=!]|\\(\\?>|\\\\[1-9K]|[*+]\\+).*")) {
        throw ToolException.unsupported(
            "a look-around, back-reference or possessive match in a regular expression");
      }
      throw new ToolException(2, "invalid regular expression: " + e.getDescription());
    }
  }

  public static Regex of(String source, Syntax syntax, boolean ignoresCase, Budget budget) {
    return new Regex(RegexTranslator.toRe2(source, syntax), flags(syntax, ignoresCase), budget);
  }

  static int flags(Syntax syntax, boolean ignoresCase) {
    return (syntax == Syntax.PERL ? 0 : Pattern.LONGEST_MATCH | Pattern.DOTALL)
        | (ignoresCase ? Pattern.CASE_INSENSITIVE : 0);
  }

  public int groupCount() {
    return pattern.groupCount();
  }

  public Map<String, Integer> namedGroups() {
    return pattern.namedGroups();
  }

  public boolean isFoundIn(String text) {
    return find(matcher(text), text, 0);
  }

  public Matcher matcher(String text) {
    return pattern.matcher(text);
  }

  /** Finds the next match of a matcher on this text. */
  public boolean find(Matcher matcher, String text, int from) {
    if (from > text.length()) {
      return false;
    }
    budget.scan((long) (text.length() - from) * cost / (from == 0 ? 1 : 16));
    return matcher.find(from);
  }

  /** Replaces the matches from the {@code first} to the {@code last}, counted from 1. */
  public Replaced replace(String text, int first, int last, Function<Matcher, String> replacement) {
    StringBuilder out = new StringBuilder();
    Matcher matcher = matcher(text);
    int copied = 0;
    int seen = 0;
    int previousEnd = -1;
    int from = 0;
    while (seen < last && find(matcher, text, from)) {
      int start = matcher.start();
      int end = matcher.end();
      if ((start < end || start != previousEnd) && ++seen >= first) {
        out.append(text, copied, start).append(replacement.apply(matcher));
        Budget.requireLength(out.length());
        copied = end;
      }
      previousEnd = end;
      from = start < end ? end : after(text, end);
    }
    budget.scan(out.length());
    return new Replaced(
        out.append(text, copied, text.length()).toString(), Math.max(0, seen - first + 1));
  }

  /** The parts between the matches that are not empty. */
  public List<String> split(String text) {
    List<String> parts = new ArrayList<>();
    Matcher matcher = matcher(text);
    int start = 0;
    int from = 0;
    while (find(matcher, text, from)) {
      if (matcher.start() == matcher.end()) {
        from = after(text, matcher.end());
      } else {
        parts.add(text.substring(start, matcher.start()));
        start = matcher.end();
        from = start;
      }
    }
    parts.add(text.substring(start));
    return parts;
  }

  /** The index after the character at an index. */
  public static int after(String text, int index) {
    return index < text.length() ? text.offsetByCodePoints(index, 1) : index + 1;
  }

  /** A text and the number of replacements made in it. */
  public record Replaced(String text, int count) {}
}
