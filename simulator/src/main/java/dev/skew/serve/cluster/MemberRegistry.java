package dev.skew.serve.cluster;

import dev.skew.serve.journal.JournalSettings;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.TreeMap;

/**
 * The heartbeats of the servers that share a journal. Access is serialized by a database lock, so a
 * journal never has two clusters.
 */
final class MemberRegistry {

  private final JournalSettings journal;
  private final String self;

  /**
   * @param self this server's address
   */
  MemberRegistry(JournalSettings journal, String self) {
    this.journal = journal;
    this.self = self;
  }

  /** The last heartbeat of each other server, by the database's clock. */
  Map<String, OffsetDateTime> others() throws SQLException {
    return withLock(this::others);
  }

  void heartbeat() throws SQLException {
    withLock(this::heartbeat);
  }

  /**
   * Claims the journal for a new cluster, unless the heartbeats have changed since {@code expired}
   * was read.
   */
  boolean claim(Map<String, OffsetDateTime> expired) throws SQLException {
    return withLock(
        connection -> {
          if (!others(connection).equals(expired)) {
            return false;
          }
          execute(connection, "DELETE FROM cluster_member WHERE address <> ?");
          return heartbeat(connection);
        });
  }

  void deregister() throws SQLException {
    withLock(connection -> execute(connection, "DELETE FROM cluster_member WHERE address = ?"));
  }

  private Map<String, OffsetDateTime> others(Connection connection) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT address, signed_in FROM cluster_member WHERE address <> ?")) {
      query.setString(1, self);
      Map<String, OffsetDateTime> others = new TreeMap<>();
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          others.put(rows.getString(1), rows.getObject(2, OffsetDateTime.class));
        }
      }
      return others;
    }
  }

  private boolean heartbeat(Connection connection) throws SQLException {
    return execute(
        connection,
        "INSERT INTO cluster_member VALUES (?, now())"
            + " ON CONFLICT (address) DO UPDATE SET signed_in = now()");
  }

  private boolean execute(Connection connection, String sql) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, self);
      return statement.executeUpdate() > 0;
    }
  }

  private interface Transaction<T> {
    T run(Connection connection) throws SQLException;
  }

  private <T> T withLock(Transaction<T> work) throws SQLException {
    try (Connection connection = journal.connect()) {
      connection.setAutoCommit(false);
      try (var sql = connection.createStatement()) {
        journal.lock(sql);
      }
      T result = work.run(connection);
      connection.commit();
      return result;
    }
  }
}
