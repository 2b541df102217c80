package dev.skew.rehearse.writes;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a write in every replay of a run, however far that goes.
 *
 * @param role the role of the system's servers
 * @param number its place among the writes of its key, in the order of arrival, from 1
 */
public record WriteId(String role, int number, String key) {

  private static final Pattern FORM =
      Pattern.compile("([\\w-]+):([1-9]\\d{0,8}):(.*)", Pattern.DOTALL);

  /** Reads the form of {@link #toString}. */
  public static Optional<WriteId> parse(String text) {
    Matcher parts = FORM.matcher(text);
    return parts.matches()
        ? Optional.of(new WriteId(parts.group(1), Integer.parseInt(parts.group(2)), parts.group(3)))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return role + ":" + number + ":" + key;
  }
}
