package dev.skew.serve.journal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs SQL in the journal database. The instance methods open a connection, block, and throw {@link
 * JournalUnavailableException}.
 */
public record Database(JournalSettings journal) {

  private static final Logger LOG = LoggerFactory.getLogger(Database.class);

  /** A function that accesses the database. */
  @FunctionalInterface
  public interface SqlFunction<A, R> {
    R apply(A argument) throws SQLException;
  }

  public <T> T withConnection(SqlFunction<Connection, T> work) {
    try (Connection connection = journal.connect()) {
      return work.apply(connection);
    } catch (SQLException e) {
      LOG.warn("cannot access the journal: {}", e.getMessage());
      throw new JournalUnavailableException(e);
    }
  }

  /** Returns the number of changed rows. */
  public int update(String statement, Object... values) {
    return withConnection(connection -> update(connection, statement, values));
  }

  public static int update(Connection connection, String statement, Object... values)
      throws SQLException {
    try (PreparedStatement sql = connection.prepareStatement(statement)) {
      bind(sql, values);
      return sql.executeUpdate();
    }
  }

  public <T> Optional<T> first(String statement, SqlFunction<ResultSet, T> row, Object... values) {
    return all(statement, row, values).stream().findFirst();
  }

  public <T> List<T> all(String statement, SqlFunction<ResultSet, T> row, Object... values) {
    return withConnection(connection -> query(connection, statement, row, values));
  }

  public static <T> List<T> query(
      Connection connection, String statement, SqlFunction<ResultSet, T> row, Object... values)
      throws SQLException {
    try (PreparedStatement sql = connection.prepareStatement(statement)) {
      bind(sql, values);
      List<T> all = new ArrayList<>();
      try (ResultSet rows = sql.executeQuery()) {
        while (rows.next()) {
          all.add(row.apply(rows));
        }
      }
      return all;
    }
  }

  /** Replaces NUL with a space: PostgreSQL rejects it, which would look like an outage. */
  public static void bind(PreparedStatement sql, Object... values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      sql.setObject(i + 1, values[i] instanceof String text ? text.replace('\0', ' ') : values[i]);
    }
  }
}
