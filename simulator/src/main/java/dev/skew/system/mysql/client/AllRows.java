package dev.skew.system.mysql.client;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes a DELETE or UPDATE of all rows of {@code app.kv}. */
final class AllRows {

  private static final Pattern TOKEN =
      Pattern.compile("'[^']*+'|\"[^\"]*+\"|\\w++|[<>=!]++|[^\\s`]");

  /** Conditions that hold for every row. A number other than 0 is true. */
  private static final Pattern TRUE =
      Pattern.compile(
          "true|not (false|0)|[1-9]\\d*( (>|<>|!=) 0)?|0 (<|<>|!=) [1-9]\\d*"
              + "|(?<same>\\d+|true|[kv]|'\\w*') [<>]?= \\k<same>|[kv] (is not null|like '%')");

  /** Parentheses around the whole condition, or around a term without AND and OR. */
  private static final Pattern NEEDLESS =
      Pattern.compile("^\\( ([^()]*) \\)$|\\( ((?![^()]* (?:and|or) )[^()]*) \\)");

  private AllRows() {}

  static boolean areChangedBy(String statement) {
    String text =
        TOKEN
            .matcher(statement.toLowerCase(Locale.ROOT))
            .results()
            .map(each -> each.group().replace('"', '\'').replaceAll("[\\s()](?=.)", "_"))
            .collect(Collectors.joining(" "));
    String[] parts = text.split(" order by ", 2)[0].split(" where ", 2);
    return !text.contains(" limit ") && (parts.length == 1 || isTrue(parts[1]));
  }

  private static boolean isTrue(String condition) {
    String plain = NEEDLESS.matcher(condition).replaceAll("$1$2");
    return Stream.of(plain.replaceAll("\\((.*\\)|.*)", "?").split(" or "))
        .anyMatch(each -> Stream.of(each.split(" and ")).allMatch(TRUE.asMatchPredicate()));
  }
}
