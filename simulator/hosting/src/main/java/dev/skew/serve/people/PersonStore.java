package dev.skew.serve.people;

import dev.skew.serve.journal.Database;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** People and their tokens in the journal database. Every method blocks. */
record PersonStore(Database database, Clock clock) {

  private static final String INSERT = "INSERT INTO person VALUES (?, ?, ?) ON CONFLICT (name) DO ";

  List<Person> all() {
    return database.withConnection(
        connection -> {
          Map<String, List<Person.Token>> tokens = tokens(connection);
          return Database.query(
              connection,
              "SELECT name, role, created_millis FROM person ORDER BY name",
              row ->
                  new Person(
                      row.getString(1),
                      PersonRole.of(row.getString(2)),
                      Instant.ofEpochMilli(row.getLong(3)),
                      tokens.getOrDefault(row.getString(1), List.of())));
        });
  }

  private static Map<String, List<Person.Token>> tokens(Connection connection) throws SQLException {
    String statement =
        "SELECT person, id, hash, label, created_millis FROM person_token ORDER BY 5, 2";
    return Database.query(connection, statement, row -> Map.entry(row.getString(1), token(row)))
        .stream()
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
  }

  private static Person.Token token(ResultSet row) throws SQLException {
    return new Person.Token(
        row.getString(2), row.getString(3), row.getString(4), Instant.ofEpochMilli(row.getLong(5)));
  }

  int put(String name, PersonRole role) {
    return database.update(
        INSERT + "UPDATE SET role = excluded.role", name, role.label(), clock.millis());
  }

  int addIfAbsent(String name, PersonRole role) {
    return database.update(INSERT + "NOTHING", name, role.label(), clock.millis());
  }

  int delete(String name) {
    return database.update("DELETE FROM person WHERE name = ?", name);
  }

  /** Changes nothing if the person is unknown or already has {@code most} tokens. */
  int addToken(String name, String id, String hash, String label, int most) {
    return database.update(
        "INSERT INTO person_token SELECT ?, name, ?, ?, ? FROM person WHERE name = ?"
            + " AND (SELECT count(*) FROM person_token t WHERE t.person = name) < ?",
        id,
        hash,
        label,
        clock.millis(),
        name,
        most);
  }

  int deleteToken(String name, String id) {
    return database.update("DELETE FROM person_token WHERE person = ? AND id = ?", name, id);
  }
}
