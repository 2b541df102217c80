package dev.skew.system.postgres.psql;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes a statement that applies to all rows of {@code orders}. */
final class AllRows {

  /** Conditions that hold for every row. A number is not a condition. */
  private static final Pattern TRUE =
      Pattern.compile(
          "true|not false|[1-9]\\d* (>|< ?>|! ?=) 0|0 (<|< ?>|! ?=) [1-9]\\d*"
              + "|(?<same>\\d+|true|id|value|'\\w*') ([<>] ?)?= \\k<same>|(id|value) (is not null|like '%')");

  /** Parentheses around the whole condition, or around a term without AND and OR. */
  private static final Pattern NEEDLESS =
      Pattern.compile("^\\( ([^()]*) \\)$|\\( ((?![^()]* (?:and|or) )[^()]*) \\)");

  private AllRows() {}

  static boolean areChangedBy(List<Token> statement) {
    String text =
        statement.stream()
            .map(
                each ->
                    each.kind() == Token.Kind.STRING
                        ? each.text().replaceAll("[\\s()]", "_")
                        : each.value())
            .collect(Collectors.joining(" "));
    String[] parts = text.split(" returning ", 2)[0].split(" where ", 2);
    return parts.length == 1 || isTrue(parts[1]);
  }

  private static boolean isTrue(String condition) {
    String plain = NEEDLESS.matcher(condition).replaceAll("$1$2");
    return Stream.of(plain.replaceAll("\\((.*\\)|.*)", "?").split(" or "))
        .anyMatch(each -> Stream.of(each.split(" and ")).allMatch(TRUE.asMatchPredicate()));
  }
}
