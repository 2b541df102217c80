package dev.skew.rehearse.adopt;

import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Strings that a regular expression probably matches. The caller verifies them. */
final class RegexExamples {
  /** Stands for any text in an example. */
  static final String WILDCARD = "\0";

  private static final int MAX_EXAMPLES = 16;
  private static final int MAX_LENGTH = 200;
  private static final int MAX_DEPTH = 20;
  private static final String CHARACTERS =
      "0123456789abcdefghijklmnopqrstuvwxyz-_./:ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  private static final Pattern GROUP_START = Pattern.compile("\\((\\?(P?<\\w+>|[a-zA-Z-]*:?))?");
  private static final Pattern CLASS =
      Pattern.compile("\\[\\^?]?(\\[:\\w+:]|\\\\.|[^]]){0,200}+]|\\\\[dDwWsS]");
  private static final Pattern QUANTIFIER = Pattern.compile("([*+?]|\\{(\\d{1,4})(,\\d*)?})\\??");

  private final String regex;
  private int position;

  private RegexExamples(String regex) {
    this.regex = regex;
  }

  /** One example for each of the first alternatives of a valid expression. */
  static List<String> of(String regex) {
    return new RegexExamples(regex).alternatives(0);
  }

  private List<String> alternatives(int depth) {
    List<String> all = new ArrayList<>();
    List<String> current = List.of("");
    while (position < regex.length() && regex.charAt(position) != ')' && depth < MAX_DEPTH) {
      if (regex.charAt(position) == '|') {
        position++;
        all.addAll(current);
        current = List.of("");
      } else {
        List<String> next = repeated(atom(depth));
        current =
            current.stream()
                .flatMap(start -> next.stream().map(end -> start + end))
                .filter(each -> each.length() <= MAX_LENGTH)
                .limit(MAX_EXAMPLES)
                .toList();
      }
    }
    all.addAll(current);
    return all.subList(0, Math.min(all.size(), MAX_EXAMPLES));
  }

  private List<String> atom(int depth) {
    if (take(GROUP_START).isPresent()) {
      List<String> inner = alternatives(depth + 1);
      position++;
      return inner;
    }
    Optional<String> members = take(CLASS).map(Matcher::group);
    if (members.isPresent()) {
      return List.of(member(members.get()));
    }
    char first = regex.charAt(position++);
    if (first == '\\' && position < regex.length()) {
      return List.of(String.valueOf(regex.charAt(position++)));
    }
    boolean isWildcard =
        first == '.' && (regex.startsWith("*", position) || regex.startsWith("+", position));
    return List.of(exampleOf(isWildcard, first));
  }

  private static String exampleOf(boolean isWildcard, char first) {
    if (isWildcard) {
      return WILDCARD;
    }
    return first == '^' || first == '$' ? "" : String.valueOf(first);
  }

  private static String member(String characterClass) {
    try {
      LabelMatcher members = LabelMatcher.of(LabelMatcher.Kind.MATCH, "", characterClass);
      return CHARACTERS
          .chars()
          .mapToObj(Character::toString)
          .filter(members::matches)
          .findFirst()
          .orElse("");
    } catch (IllegalArgumentException e) {
      return ""; // it was part of quoted text
    }
  }

  private List<String> repeated(List<String> atom) {
    Matcher quantifier = take(QUANTIFIER).orElse(null);
    if (quantifier == null || atom.equals(List.of(WILDCARD)) || quantifier.group(1).equals("+")) {
      return atom;
    }
    int times = quantifier.group(2) == null ? 0 : Integer.parseInt(quantifier.group(2));
    return atom.stream().map(each -> each.repeat(times)).distinct().toList();
  }

  private Optional<Matcher> take(Pattern pattern) {
    Matcher matcher =
        pattern.matcher(regex).region(Math.min(position, regex.length()), regex.length());
    if (!matcher.lookingAt()) {
      return Optional.empty();
    }
    position = matcher.end();
    return Optional.of(matcher);
  }
}
