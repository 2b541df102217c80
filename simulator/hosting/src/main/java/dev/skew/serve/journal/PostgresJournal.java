package dev.skew.serve.journal;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A journal in a PostgreSQL database. */
final class PostgresJournal extends JournalSettings {

  private static final Pattern URL =
      Pattern.compile("jdbc:postgresql://(?<host>[^/?]+?)(?<port>:\\d+)?/(?<name>[^/?]+)(\\?.*)?");

  private static final String DEFAULT_PORT = ":5432";

  /** The advisory lock key: "skew" in ASCII, which other programs are unlikely to use. */
  private static final int LOCK_KEY = 0x736b6577;

  private final String url;
  private final String user;
  private final String password;
  private final String location;

  PostgresJournal(String url, String user, String password) throws JournalException {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      // The message omits the URL, which may contain a password.
      throw new JournalException(
          "skew.journal.url must have the form jdbc:postgresql://host:5432/database");
    }
    this.url = url;
    this.user = user;
    this.password = password;
    String port = parts.group("port");
    location =
        "postgresql://%s%s/%s"
            .formatted(
                parts.group("host"), port == null ? DEFAULT_PORT : port, parts.group("name"));
  }

  @Override
  String url() {
    return url;
  }

  /** Timeouts are in seconds; without them, a call to an unreachable server would block forever. */
  @Override
  Map<String, String> properties() {
    return Map.of(
        "user", user,
        "password", password,
        "connectTimeout", "5",
        "socketTimeout", "10",
        "tcpKeepAlive", "true",
        "ApplicationName", "skew");
  }

  @Override
  int connections() {
    return 4;
  }

  @Override
  String slickProfile() {
    return "slick.jdbc.PostgresProfile$";
  }

  @Override
  String script() {
    return "postgresql.sql";
  }

  @Override
  String sizeQuery() {
    return "SELECT pg_database_size(current_database())";
  }

  @Override
  public void lock(Statement sql) throws SQLException {
    sql.execute("SELECT pg_advisory_xact_lock(" + LOCK_KEY + ")");
  }

  /** Maps SQLSTATE codes; see Appendix A of the PostgreSQL manual. */
  @Override
  JournalException explain(SQLException reason) {
    String state = String.valueOf(reason.getSQLState());
    String message = reason.getMessage();
    if (state.startsWith("08")) {
      message = "cannot connect; check that PostgreSQL is running and reachable";
    } else if (state.equals("28P01")) {
      message = "password authentication failed for user " + user;
    } else if (state.equals("3D000")) {
      message = "the database does not exist; create it first";
    }
    return new JournalException(location + ": " + message);
  }

  @Override
  public String toString() {
    return location;
  }
}
