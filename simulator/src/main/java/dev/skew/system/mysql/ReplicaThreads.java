package dev.skew.system.mysql;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Turn;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code START REPLICA} and {@code STOP REPLICA}, as they are typed on a replica. */
final class ReplicaThreads {

  private static final Pattern STATEMENT =
      Pattern.compile(
          "\\s*(start|stop)\\s+(?:replica|slave)(?:\\s+(io|sql)_thread)?\\s*;?\\s*",
          Pattern.CASE_INSENSITIVE);

  private ReplicaThreads() {}

  /**
   * Does what a statement says.
   *
   * @param server where it is typed, null for nowhere in particular
   * @return empty for other statements
   */
  static Optional<Turn> run(@Nullable String server, String statement) {
    Matcher typed = STATEMENT.matcher(statement);
    if (!typed.matches()) {
      return Optional.empty();
    }
    if (server == null) {
      return Optional.of(
          Turn.fail(
              1,
              "ERROR: no replica specified; use ssh NODE \"mysql -e '"
                  + statement.strip()
                  + "'\""));
    }
    String verb = typed.group(1).toLowerCase(Locale.ROOT);
    String thread = typed.group(2) == null ? "both" : typed.group(2).toLowerCase(Locale.ROOT);
    return Optional.of(
        Acts.of(
            "chaos replication %s --thread %s --nodes %s".formatted(verb, thread, server),
            "",
            "ERROR: "));
  }
}
