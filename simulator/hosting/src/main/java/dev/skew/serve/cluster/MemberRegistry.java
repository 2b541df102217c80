package dev.skew.serve.cluster;

import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.Database.SqlFunction;
import dev.skew.serve.journal.JournalSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.TreeMap;

/**
 * The heartbeats of the servers that share a journal. Access is serialized by a database lock, so a
 * journal never has two clusters.
 *
 * @param self this server's address
 */
record MemberRegistry(JournalSettings journal, String self) {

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
    Map<String, OffsetDateTime> others = new TreeMap<>();
    Database.query(
            connection,
            "SELECT address, signed_in FROM cluster_member WHERE address <> ?",
            row -> Map.entry(row.getString(1), row.getObject(2, OffsetDateTime.class)),
            self)
        .forEach(member -> others.put(member.getKey(), member.getValue()));
    return others;
  }

  private boolean heartbeat(Connection connection) throws SQLException {
    return execute(
        connection,
        "INSERT INTO cluster_member VALUES (?, now())"
            + " ON CONFLICT (address) DO UPDATE SET signed_in = now()");
  }

  private boolean execute(Connection connection, String sql) throws SQLException {
    return Database.update(connection, sql, self) > 0;
  }

  private <T> T withLock(SqlFunction<Connection, T> work) throws SQLException {
    try (Connection connection = journal.connect()) {
      connection.setAutoCommit(false);
      try (var sql = connection.createStatement()) {
        journal.lock(sql);
      }
      T result = work.apply(connection);
      connection.commit();
      return result;
    }
  }
}
