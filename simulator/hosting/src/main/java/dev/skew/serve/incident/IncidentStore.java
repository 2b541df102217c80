package dev.skew.serve.incident;

import dev.skew.serve.journal.Database;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Incidents and their analyses in the journal database. Every method blocks. */
record IncidentStore(Database database, Clock clock) {

  static final String RUNNING = "running";
  static final String DONE = "done";
  static final String FAILED = "failed";

  record Summary(String id, String name, String created) {}

  /** The stored data from which an incident is rebuilt. */
  record Input(int revision, String source, String decisions) {}

  /**
   * An analysis.
   *
   * @param job the ID of the job that computes it
   * @param revision of the incident that it analyzes
   * @param body the result if it is done, or the reason if it failed
   */
  record Analysis(String job, int revision, String state, int percent, String body) {}

  /** Returns false if the limit is reached. */
  boolean create(String id, String name, Input input, String document, int limit) {
    String sql =
        "INSERT INTO incident SELECT ?, ?, ?, ?, ?, ?, ? WHERE (SELECT count(*) FROM incident) < ?";
    Object[] values = {
      id, name, clock.millis(), input.revision, input.decisions, document, input.source, limit
    };
    return database.update(sql, values) > 0;
  }

  /** Returns false unless the stored revision is the one before. */
  boolean revise(String id, int revision, String decisions, String document) {
    String sql =
        "UPDATE incident SET revision = ?, decisions = ?, document = ?"
            + " WHERE id = ? AND revision = ?";
    return database.update(sql, revision, decisions, document, id, revision - 1) > 0;
  }

  /** The newest first. */
  List<Summary> list() {
    String sql = "SELECT id, name, created_millis FROM incident ORDER BY created_millis DESC, id";
    return database.all(sql, IncidentStore::summary);
  }

  private static Summary summary(ResultSet row) throws SQLException {
    return new Summary(
        row.getString(1), row.getString(2), Instant.ofEpochMilli(row.getLong(3)).toString());
  }

  Optional<String> document(String id) {
    return database.first(
        "SELECT document FROM incident WHERE id = ?", row -> row.getString(1), id);
  }

  Optional<Input> input(String id) {
    return database.first(
        "SELECT revision, source, decisions FROM incident WHERE id = ?",
        row -> new Input(row.getInt(1), row.getString(2), row.getString(3)),
        id);
  }

  Optional<Integer> revision(String id) {
    return database.first("SELECT revision FROM incident WHERE id = ?", row -> row.getInt(1), id);
  }

  boolean delete(String id) {
    boolean existed = database.update("DELETE FROM incident WHERE id = ?", id) > 0;
    database.update("DELETE FROM incident_analysis WHERE incident = ?", id);
    return existed;
  }

  /** Replaces the previous analysis of this kind, whose job stops at its next progress report. */
  void start(String id, AnalysisKind kind, String job, int revision) {
    String sql =
        "INSERT INTO incident_analysis VALUES (?, ?, ?, ?, ?, 0, ?, '')"
            + " ON CONFLICT (incident, kind) DO UPDATE SET job = excluded.job,"
            + " revision = excluded.revision, state = excluded.state, percent = 0,"
            + " updated_millis = excluded.updated_millis, body = ''";
    database.update(sql, id, kind.label(), job, revision, RUNNING, clock.millis());
  }

  /** Returns false if the analysis has ended, or was replaced or deleted. */
  boolean advance(String job, String state, int percent, String body) {
    String sql =
        "UPDATE incident_analysis SET state = ?, percent = ?, updated_millis = ?, body = ?"
            + " WHERE job = ? AND state = ?";
    return database.update(sql, state, percent, clock.millis(), body, job, RUNNING) > 0;
  }

  void discard(String id, AnalysisKind kind) {
    database.update(
        "DELETE FROM incident_analysis WHERE incident = ? AND kind = ?", id, kind.label());
  }

  Optional<Analysis> analysis(String id, AnalysisKind kind) {
    return database.first(
        "SELECT job, revision, state, percent, body FROM incident_analysis"
            + " WHERE incident = ? AND kind = ?",
        row ->
            new Analysis(
                row.getString(1), row.getInt(2), row.getString(3), row.getInt(4), row.getString(5)),
        id,
        kind.label());
  }
}
