package dev.skew.serve.job;

import dev.skew.kernel.text.Keyword;
import dev.skew.serve.journal.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Jobs and their results in the journal database. Every method blocks. */
record JobStore(Database database, Clock clock) {

  /** Counted from the end of a job, or from its start if it never finished. */
  static final Duration RETENTION = Duration.ofDays(90);

  /** SQLite has one writer, so a long transaction would make sandbox commands time out. */
  private static final int ROWS_PER_TRANSACTION = 500;

  /** The parts of a result. Their labels are stored and must not change. */
  enum Resource implements Keyword {
    STATUS,
    SCENARIO,
    RUNS,
    LEDGER
  }

  /** A document, or one run of a sweep. */
  record Row(Resource resource, boolean failed, String body) {

    static Row of(Resource resource, String body) {
      return new Row(resource, false, body);
    }
  }

  /** A page of the rows of one resource. */
  record Query(Resource resource, boolean failedOnly, int offset, int limit) {

    static Query of(Resource document) {
      return new Query(document, false, 0, 1);
    }
  }

  /**
   * A stored job.
   *
   * @param owner the server process that started it
   * @param body the selected rows, concatenated; empty until the job has finished
   */
  record Entry(String owner, Optional<String> body) {}

  void create(String job, String owner) {
    database.update("INSERT INTO job VALUES (?, ?, FALSE, ?)", job, owner, clock.millis());
  }

  /** Stores a result. Readers see all of it or none, and a failed call can be repeated. */
  void finish(String job, List<Row> rows) {
    for (int from = 0; from < rows.size(); from += ROWS_PER_TRANSACTION) {
      insert(job, rows, from, Math.min(rows.size(), from + ROWS_PER_TRANSACTION));
    }
    database.update(
        "UPDATE job SET finished = TRUE, updated_millis = ? WHERE name = ?", clock.millis(), job);
  }

  private void insert(String job, List<Row> rows, int from, int to) {
    database.withConnection(
        connection -> {
          connection.setAutoCommit(false);
          try (PreparedStatement sql =
              connection.prepareStatement(
                  "INSERT INTO job_result VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING")) {
            for (int i = from; i < to; i++) {
              Row row = rows.get(i);
              Database.bind(sql, job, row.resource().label(), i, row.failed(), row.body());
              sql.addBatch();
            }
            int[] inserted = sql.executeBatch();
            connection.commit();
            return inserted;
          }
        });
  }

  /** Returns nothing for a job that is unknown or has expired. */
  Optional<Entry> find(String job, Query query) {
    return database.first(
        "SELECT owner, finished FROM job WHERE name = ? AND updated_millis >= ?",
        row ->
            new Entry(
                row.getString(1),
                row.getBoolean(2)
                    ? Optional.of(body(row.getStatement().getConnection(), job, query))
                    : Optional.empty()),
        job,
        cutoffMillis());
  }

  private static String body(Connection connection, String job, Query query) throws SQLException {
    String statement =
        "SELECT body FROM job_result WHERE job = ? AND resource = ? AND (failed OR NOT ?)"
            + " ORDER BY ordinal LIMIT ? OFFSET ?";
    return String.join(
        "",
        Database.query(
            connection,
            statement,
            row -> row.getString(1),
            job,
            query.resource().label(),
            query.failedOnly(),
            query.limit(),
            query.offset()));
  }

  void deleteExpired() {
    long cutoff = cutoffMillis();
    int deleted;
    do {
      deleted =
          database.update(
              "DELETE FROM job_result WHERE (job, resource, ordinal) IN"
                  + " (SELECT job, resource, ordinal FROM job_result WHERE job IN"
                  + " (SELECT name FROM job WHERE updated_millis < ?) LIMIT ?)",
              cutoff,
              ROWS_PER_TRANSACTION);
    } while (deleted > 0);
    database.update(
        "DELETE FROM job WHERE updated_millis < ?"
            + " AND NOT EXISTS (SELECT 1 FROM job_result r WHERE r.job = name)",
        cutoff);
  }

  private long cutoffMillis() {
    return clock.millis() - RETENTION.toMillis();
  }
}
