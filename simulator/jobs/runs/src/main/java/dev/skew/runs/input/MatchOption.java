package dev.skew.runs.input;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;

/** Reads the values of {@code --match}. */
public final class MatchOption {

  private MatchOption() {}

  /** The value from which {@link #parse} has made a matcher. */
  public static String textOf(LabelMatcher matcher) {
    return matcher.name() + "=~" + matcher.value().replaceFirst("\\|$", "");
  }

  /** Each matcher also accepts a series that lacks its label. */
  public static List<LabelMatcher> parse(List<String> matches) {
    List<LabelMatcher> matchers = new ArrayList<>();
    for (String each : matches) {
      String[] parts = each.split("=~?", 2);
      if (parts.length < 2 || !Labels.isLegacyName(parts[0])) {
        throw new BadInputException(
            "--match: expected LABEL=REGEX, such as cluster=prod, got " + each);
      }
      try {
        String regex = parts[1].replaceFirst("^\"(.*)\"$", "$1");
        matchers.add(LabelMatcher.of(LabelMatcher.Kind.MATCH, parts[0], regex + "|"));
      } catch (IllegalArgumentException e) {
        throw new BadInputException("--match: invalid regular expression in " + each);
      }
    }
    return matchers;
  }
}
