package dev.skew.serve.journal;

import dev.skew.kernel.text.BundledText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;

/** Creates and migrates the versioned tables of a journal. */
public final class JournalSchema {

  /**
   * Incremented with every change to the tables or their contents; {@code migration-N.sql} migrates
   * to version N.
   */
  private static final int VERSION = 8;

  private static final Pattern STATEMENT_END = Pattern.compile(";\\s*");

  private JournalSchema() {}

  /**
   * Creates the tables, or migrates existing ones in a single transaction. Call before the actor
   * system starts; concurrent processes are safe.
   */
  public static void prepare(JournalSettings settings) throws JournalException {
    try (Connection connection = settings.connect();
        Statement sql = connection.createStatement()) {
      connection.setAutoCommit(false);
      settings.lock(sql);
      if (!hasTables(connection)) {
        createTables(settings, sql);
      }
      int version = version(sql);
      for (int next = version + 1; next <= VERSION; next++) {
        execute("migration-" + next + ".sql", sql);
        sql.execute("UPDATE journal_version SET version = " + next);
      }
      connection.commit();
      if (version > VERSION) {
        throw new JournalException(
            "%s: created by a newer Skew (schema version %d; this version supports up to %d); %s"
                .formatted(settings, version, VERSION, "upgrade Skew or use a different database"));
      }
    } catch (SQLException e) {
      throw settings.explain(e);
    }
  }

  private static boolean hasTables(Connection connection) throws SQLException {
    try (ResultSet tables =
        connection.getMetaData().getTables(null, connection.getSchema(), "journal_version", null)) {
      return tables.next();
    }
  }

  private static void createTables(JournalSettings settings, Statement sql) throws SQLException {
    execute(settings.script(), sql);
    sql.execute("CREATE TABLE journal_version (version INTEGER NOT NULL)");
    sql.execute("INSERT INTO journal_version VALUES (1)");
  }

  private static void execute(String script, Statement sql) throws SQLException {
    for (String statement :
        STATEMENT_END.splitAsStream(BundledText.read(JournalSchema.class, script)).toList()) {
      sql.execute(statement);
    }
  }

  private static int version(Statement sql) throws SQLException {
    try (ResultSet rows = sql.executeQuery("SELECT max(version) FROM journal_version")) {
      rows.next();
      return rows.getInt(1);
    }
  }
}
