package dev.skew.serve.journal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import java.io.Closeable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/** The database that stores the journal. Its string form is the location, without a password. */
public abstract sealed class JournalSettings permits FileJournal, PostgresJournal {

  private static final String SECTION = "skew.journal";

  /** SQLite in the file {@code journal.db} of a directory, which is created if necessary. */
  public static JournalSettings file(Path directory) {
    return new FileJournal(directory);
  }

  /**
   * A PostgreSQL database, which any number of servers may share.
   *
   * @param url {@code jdbc:postgresql://host:port/database}
   */
  public static JournalSettings postgres(String url, String user, String password)
      throws JournalException {
    return new PostgresJournal(url, user, password);
  }

  /**
   * Reads the section {@code skew.journal}: {@code kind = file} with a {@code folder}, or {@code
   * kind = postgresql} with {@code url}, {@code user} and {@code password}.
   */
  public static JournalSettings from(Config config) throws JournalException {
    try {
      String kind = read(config, "kind").get(0);
      if (kind.equals("file")) {
        return file(Path.of(read(config, "folder").get(0)));
      }
      if (kind.equals("postgresql")) {
        List<String> values = read(config, "url", "user", "password");
        return postgres(values.get(0), values.get(1), values.get(2));
      }
      throw new JournalException(
          SECTION + ".kind: must be file or postgresql, got \"" + kind + "\"");
    } catch (ConfigException.WrongType e) {
      throw new JournalException("invalid configuration: " + e.getMessage());
    }
  }

  private static List<String> read(Config config, String... keys) throws JournalException {
    List<String> paths = Stream.of(keys).map(key -> SECTION + "." + key).toList();
    List<String> missing = paths.stream().filter(path -> !config.hasPath(path)).toList();
    if (!missing.isEmpty()) {
      throw new JournalException("missing settings: " + String.join(", ", missing));
    }
    return paths.stream().map(config::getString).toList();
  }

  /** The Pekko Persistence configuration, which takes precedence over the application's. */
  public final Config pekkoConfig() {
    Map<String, Object> database =
        Map.of(
            "profile",
            slickProfile(),
            "db",
            Map.of(
                "url", url(),
                "properties", properties(),
                "numThreads", connections(),
                "maxConnections", connections(),
                "minConnections", connections()));
    return ConfigFactory.parseMap(
            Map.of(
                "pekko-persistence-jdbc.shared-databases.slick",
                database,
                // Writes that wait for a connection are batched.
                "jdbc-journal.parallelism",
                connections()),
            toString())
        .withFallback(
            ConfigFactory.parseResources(
                JournalSettings.class,
                "pekko.conf",
                ConfigParseOptions.defaults().setAllowMissing(false)));
  }

  /** Opens a connection outside Pekko's pool. */
  public Connection connect() throws SQLException {
    return DriverManager.getConnection(url(), driverProperties());
  }

  final Properties driverProperties() {
    Properties all = new Properties();
    all.putAll(properties());
    return all;
  }

  /**
   * Locks a single-server journal until the result is closed.
   *
   * @throws JournalException if another server uses it
   */
  public Closeable acquireExclusive() throws JournalException {
    return () -> {};
  }

  abstract String url();

  /** The JDBC driver properties. */
  abstract Map<String, String> properties();

  abstract int connections();

  abstract String slickProfile();

  /** The resource that creates the tables. */
  abstract String script();

  /** Selects the size of the database in bytes. */
  abstract String sizeQuery();

  /** Takes a database-wide exclusive lock until the transaction ends. */
  public abstract void lock(Statement sql) throws SQLException;

  /** Converts a database error to a message for the user. */
  abstract JournalException explain(SQLException reason);
}
