package dev.skew.serve.incident;

import dev.skew.serve.incident.IncidentException.Kind;
import dev.skew.serve.journal.JournalSettings;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Incidents and their analyses in the journal database. Every method blocks. */
record IncidentStore(JournalSettings journal, Clock clock) {

  /** An analysis without a heartbeat for this long has lost its server. */
  static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(30);

  static final String RUNNING = "running";
  static final String DONE = "done";
  static final String FAILED = "failed";

  private static final Logger LOG = LoggerFactory.getLogger(IncidentStore.class);

  record Summary(String id, String name, String created) {}

  /** The stored data from which an incident is rebuilt. */
  record Input(int revision, String source, String decisions) {}

  /**
   * An analysis.
   *
   * @param revision of the incident that it analyzes
   * @param body the result if it is done, or the reason if it failed
   */
  record Analysis(int revision, String state, int percent, String body) {}

  @FunctionalInterface
  private interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  /** Returns false if the limit is reached. */
  boolean create(String id, String name, Input input, String document, int limit) {
    return update(
            "INSERT INTO incident SELECT ?, ?, ?, ?, ?, ?, ?"
                + " WHERE (SELECT count(*) FROM incident) < ?",
            id,
            name,
            clock.millis(),
            input.revision(),
            input.decisions(),
            document,
            input.source(),
            limit)
        > 0;
  }

  /** Returns false unless the stored revision is the one before. */
  boolean revise(String id, int revision, String decisions, String document) {
    return update(
            "UPDATE incident SET revision = ?, decisions = ?, document = ?"
                + " WHERE id = ? AND revision = ?",
            revision,
            decisions,
            document,
            id,
            revision - 1)
        > 0;
  }

  /** The newest first. */
  List<Summary> list() {
    return query(
        "SELECT id, name, created_millis FROM incident ORDER BY created_millis DESC, id",
        row ->
            new Summary(
                row.getString(1),
                row.getString(2),
                Instant.ofEpochMilli(row.getLong(3)).toString()));
  }

  Optional<String> document(String id) {
    return query("SELECT document FROM incident WHERE id = ?", row -> row.getString(1), id).stream()
        .findFirst();
  }

  Optional<Input> input(String id) {
    return query(
            "SELECT revision, source, decisions FROM incident WHERE id = ?",
            row -> new Input(row.getInt(1), row.getString(2), row.getString(3)),
            id)
        .stream()
        .findFirst();
  }

  Optional<Integer> revision(String id) {
    return query("SELECT revision FROM incident WHERE id = ?", row -> row.getInt(1), id).stream()
        .findFirst();
  }

  boolean delete(String id) {
    boolean existed = update("DELETE FROM incident WHERE id = ?", id) > 0;
    update("DELETE FROM incident_analysis WHERE incident = ?", id);
    return existed;
  }

  /** Replaces the previous analysis of this kind, whose job stops at its next heartbeat. */
  void start(String id, AnalysisKind kind, String job, int revision) {
    update(
        "INSERT INTO incident_analysis VALUES (?, ?, ?, ?, ?, 0, ?, '')"
            + " ON CONFLICT (incident, kind) DO UPDATE SET job = excluded.job,"
            + " revision = excluded.revision, state = excluded.state, percent = 0,"
            + " updated_millis = excluded.updated_millis, body = ''",
        id,
        kind.key(),
        job,
        revision,
        RUNNING,
        clock.millis());
  }

  /** Returns false if the analysis has ended, or was replaced or deleted. */
  boolean advance(String job, String state, int percent, String body) {
    return update(
            "UPDATE incident_analysis SET state = ?, percent = ?, updated_millis = ?, body = ?"
                + " WHERE job = ? AND state = ?",
            state,
            percent,
            clock.millis(),
            body,
            job,
            RUNNING)
        > 0;
  }

  void discard(String id, AnalysisKind kind) {
    update("DELETE FROM incident_analysis WHERE incident = ? AND kind = ?", id, kind.key());
  }

  Optional<Analysis> analysis(String id, AnalysisKind kind) {
    return query(
            "SELECT revision, state, percent, body, updated_millis FROM incident_analysis"
                + " WHERE incident = ? AND kind = ?",
            this::readAnalysis,
            id,
            kind.key())
        .stream()
        .findFirst();
  }

  private Analysis readAnalysis(ResultSet row) throws SQLException {
    boolean isAbandoned =
        row.getString(2).equals(RUNNING)
            && clock.millis() - row.getLong(5) > HEARTBEAT_TIMEOUT.toMillis();
    return isAbandoned
        ? new Analysis(
            row.getInt(1), FAILED, 0, "the server stopped during the simulation; run it again")
        : new Analysis(row.getInt(1), row.getString(2), row.getInt(3), row.getString(4));
  }

  private <T> List<T> query(String statement, RowReader<T> reader, Object... values) {
    try (Connection connection = journal.connect();
        PreparedStatement sql = connection.prepareStatement(statement)) {
      bind(sql, values);
      List<T> all = new ArrayList<>();
      try (ResultSet rows = sql.executeQuery()) {
        while (rows.next()) {
          all.add(reader.read(rows));
        }
      }
      return all;
    } catch (SQLException e) {
      throw unavailable(e);
    }
  }

  private int update(String statement, Object... values) {
    try (Connection connection = journal.connect();
        PreparedStatement sql = connection.prepareStatement(statement)) {
      bind(sql, values);
      return sql.executeUpdate();
    } catch (SQLException e) {
      throw unavailable(e);
    }
  }

  /** PostgreSQL rejects NUL, which would look like an outage. */
  private static void bind(PreparedStatement sql, Object... values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      sql.setObject(i + 1, values[i] instanceof String text ? text.replace('\0', ' ') : values[i]);
    }
  }

  private static IncidentException unavailable(SQLException cause) {
    LOG.warn("cannot access incidents: {}", cause.getMessage());
    return new IncidentException(Kind.UNAVAILABLE, "the journal is unavailable; try again later");
  }
}
