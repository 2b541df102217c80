package dev.skew.serve.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.testkit.Checkout;
import dev.skew.training.course.Course;
import dev.skew.training.input.CourseReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The data that a release stored, and the responses that it gave. The files never change. */
record ReleaseFixture(String commit) {

  Path file(String name) {
    return Checkout.testResource("releases", commit, name);
  }

  JsonNode json(String name) {
    try {
      return RunningServer.json(Files.readString(file(name)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The entries of one list in the manifest; none if the release does not have that list. */
  List<JsonNode> manifest(String key) {
    return json("manifest.json").path(key).valueStream().toList();
  }

  /** The command line arguments of an entry in the manifest. */
  List<String> arguments(JsonNode entry) {
    return entry
        .get("arguments")
        .valueStream()
        .map(each -> each.asText().replace("{release}", file("").toString()))
        .toList();
  }

  /** The course of the server that answered the requests of the manifest or of its backup. */
  Course course(JsonNode entry) {
    List<String> arguments = entry.has("serve") ? arguments(entry.get("serve")) : List.of();
    int option = arguments.indexOf("--course");
    if (option < 0) {
      return Course.standard();
    }
    Console console =
        new Console(InputStream.nullInputStream(), System.out, System.err, false, false, false, 0);
    return CourseReader.course(Path.of(arguments.get(option + 1)), null, console);
  }

  /** Copies the SQLite journal into a data directory. */
  Path copyJournal(Path directory) throws IOException {
    return Files.copy(file("data/journal.db"), directory.resolve("journal.db"));
  }

  /** Creates the release's tables in an empty PostgreSQL database and copies the rows into them. */
  void copyJournalToPostgres(String url, Path scratch) throws IOException, SQLException {
    try (Connection from = DriverManager.getConnection("jdbc:sqlite:" + copyJournal(scratch));
        Connection to =
            DriverManager.getConnection(url, PostgresServer.USER, PostgresServer.PASSWORD);
        Statement sql = to.createStatement()) {
      to.setAutoCommit(false);
      sql.execute(Files.readString(file("postgresql.sql")));
      sql.execute("CREATE TABLE journal_version (version INTEGER NOT NULL)");
      for (String table : List.of("event_journal", "event_tag", "snapshot", "journal_version")) {
        copyRows(table, from, to);
      }
      sql.execute("SELECT setval('event_journal_ordering_seq', max(ordering)) FROM event_journal");
      to.commit();
    }
  }

  private static void copyRows(String table, Connection from, Connection to) throws SQLException {
    try (Statement query = from.createStatement();
        ResultSet rows = query.executeQuery("SELECT * FROM " + table)) {
      List<String> columns = new ArrayList<>();
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
        columns.add(rows.getMetaData().getColumnName(i));
      }
      String parameters = String.join(", ", Collections.nCopies(columns.size(), "?"));
      String sql =
          "INSERT INTO %s (%s) VALUES (%s)"
              .formatted(table, String.join(", ", columns), parameters);
      try (PreparedStatement insert = to.prepareStatement(sql)) {
        while (rows.next()) {
          for (int i = 1; i <= columns.size(); i++) {
            // SQLite stores a boolean as an integer.
            boolean isBoolean = columns.get(i - 1).equals("deleted");
            insert.setObject(i, isBoolean ? rows.getBoolean(i) : rows.getObject(i));
          }
          insert.executeUpdate();
        }
      }
    }
  }
}
