package dev.skew.system.postgres.engine;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A value of {@code synchronous_standby_names}.
 *
 * @param isQuorum whether any of the standbys count, and not only the first
 * @param count how many must confirm a commit; 0 for asynchronous replication
 */
public record StandbyNames(boolean isQuorum, int count, List<String> names) {

  static final StandbyNames NONE = new StandbyNames(/* isQuorum= */ false, 0, List.of());

  private static final Pattern COUNTED =
      Pattern.compile("(?i)(any|first)?\\s*([1-9]\\d{0,3})\\s*\\((.*)\\)");
  private static final Pattern NAME = Pattern.compile("\\*|\\w+|\"[^\"]+\"");

  /** Returns empty for a syntax error. */
  static Optional<StandbyNames> parse(String text) {
    if (text.isBlank()) {
      return Optional.of(NONE);
    }
    Matcher counted = COUNTED.matcher(text.strip());
    boolean hasCount = counted.matches();
    List<String> names =
        Stream.of((hasCount ? counted.group(3) : text).split(",", -1)).map(String::strip).toList();
    if (!names.stream().allMatch(NAME.asMatchPredicate())) {
      return Optional.empty();
    }
    return Optional.of(
        new StandbyNames(
            hasCount && "any".equalsIgnoreCase(counted.group(1)),
            hasCount ? Integer.parseInt(counted.group(2)) : 1,
            names.stream().map(name -> name.replace("\"", "")).toList()));
  }

  /** The priority of a standby, from 1; 0 if it is not listed. */
  public int priority(String standby) {
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).equals("*") || names.get(i).equalsIgnoreCase(standby)) {
        return isQuorum ? 1 : i + 1;
      }
    }
    return 0;
  }
}
