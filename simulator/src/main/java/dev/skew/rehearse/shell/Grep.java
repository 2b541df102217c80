package dev.skew.rehearse.shell;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.skew.rehearse.shell.Flags.UnknownFlagException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** {@code grep}, in time that no expression can make more than linear. */
final class Grep {

  private static final Set<String> SWITCHES = Flags.names("v i c E F w o q");

  private Grep() {}

  static Turn run(Call call) {
    try {
      Flags flags = Flags.read(call.words(), Set.of("e"), SWITCHES);
      String expression = flags.get(flags.word(0), "e");
      return expression.isEmpty()
          ? Turn.fail(2, "usage: COMMAND | grep [-v] [-i] [-c] [-E] PATTERN")
          : answer(flags, find(call.input(), pattern(expression, flags), flags));
    } catch (PatternSyntaxException | UnknownFlagException e) {
      return Turn.fail(2, "grep: " + e.getMessage());
    }
  }

  private static Pattern pattern(String expression, Flags flags) {
    String regex =
        flags.has("F")
            ? Pattern.quote(expression)
            : flags.has("E") ? expression : basic(expression);
    return Pattern.compile(
        flags.has("w") ? "\\b(?:" + regex + ")\\b" : regex,
        flags.has("i") ? Pattern.CASE_INSENSITIVE : 0);
  }

  /** In a basic expression {@code +?|(){}} mean themselves unless a backslash is before them. */
  private static String basic(String expression) {
    StringBuilder extended = new StringBuilder();
    for (int i = 0; i < expression.length(); i++) {
      char c = expression.charAt(i);
      boolean isEscaped = c == '\\' && i + 1 < expression.length();
      char meant = isEscaped ? expression.charAt(++i) : c;
      boolean isOther = "+?|(){}".indexOf(meant) >= 0;
      extended.append(isEscaped != isOther ? "\\" : "").append(meant);
    }
    return extended.toString();
  }

  private static List<String> find(String input, Pattern pattern, Flags flags) {
    List<String> found = new ArrayList<>();
    for (String line : input.lines().toList()) {
      Matcher matcher = pattern.matcher(line);
      if (matcher.find() != flags.has("v")) {
        found.add(flags.has("o") && !flags.has("v") ? matcher.group() : line);
      }
    }
    return found;
  }

  private static Turn answer(Flags flags, List<String> found) {
    String out = flags.has("c") ? found.size() + "\n" : String.join("\n", found);
    int exitCode = found.isEmpty() ? 1 : 0;
    return Turn.done(ShellAnswer.of(flags.has("q") ? "" : out).withExitCode(exitCode));
  }
}
