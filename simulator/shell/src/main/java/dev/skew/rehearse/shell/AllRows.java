package dev.skew.rehearse.shell;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes an SQL statement that applies to all rows of a table. */
public final class AllRows {
  private static final String UNKNOWN = "?";

  private final Predicate<String> isTrueTerm;

  /**
   * Creates the test for one table.
   *
   * @param columns a regular expression for its columns, which are never null
   * @param numbersAreConditions whether the dialect takes a number other than 0 for true
   */
  public AllRows(String columns, boolean numbersAreConditions) {
    isTrueTerm =
        Pattern.compile(
                "true|not false|[1-9]\\d* (>|< ?>|! ?=) 0|0 (<|< ?>|! ?=) [1-9]\\d*"
                    + "|(?<same>\\d+|true|%s|'[^']*') ([<>] ?)?= \\k<same>".formatted(columns)
                    + "|(%s) (is not null|like '%%')".formatted(columns)
                    + (numbersAreConditions ? "|not 0|[1-9]\\d*" : ""))
            .asMatchPredicate();
  }

  /** Takes the tokens of a statement, with words in lowercase and strings in their quotes. */
  public boolean areChangedBy(List<String> statement) {
    List<String> flat = new ArrayList<>();
    Deque<Integer> open = new ArrayDeque<>();
    for (String token : statement) {
      if (!open.isEmpty() && token.equals(flat.get(open.getFirst()).equals("(") ? ")" : "end")) {
        List<String> group = flat.subList(open.pop(), flat.size());
        String value = token.equals(")") ? valueOf(group.subList(1, group.size())) : UNKNOWN;
        group.clear();
        flat.add(value);
      } else {
        if (token.equals("(") || token.equals("case")) {
          open.push(flat.size());
        }
        flat.add(token.replace(' ', '\t')); // spaces separate tokens
      }
    }
    String[] parts =
        String.join(" ", flat).split(" (order by|returning) ", 2)[0].split(" where ", 2);
    return open.isEmpty() && !flat.contains("limit") && (parts.length == 1 || isTrue(parts[1]));
  }

  /** One token for the content of parentheses. */
  private String valueOf(List<String> group) {
    if (group.size() == 1) {
      return group.get(0);
    }
    return !group.contains("select") && isTrue(String.join(" ", group)) ? "true" : UNKNOWN;
  }

  private boolean isTrue(String condition) {
    return Stream.of(condition.split(" or "))
        .anyMatch(each -> Stream.of(each.split(" and ")).allMatch(isTrueTerm));
  }
}
