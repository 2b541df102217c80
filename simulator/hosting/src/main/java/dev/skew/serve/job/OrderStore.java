package dev.skew.serve.job;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.skew.serve.journal.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What other servers need to work for a job or to resume it. It is kept in rows beside the job's
 * result, and expires with it. Every method blocks.
 */
record OrderStore(Database database) {
  // These keys are stored and must not change.
  private static final String ORDER = "order";
  private static final String OBSTACLE = "obstacle";
  private static final String TAKEOVER = "takeover";

  /** The number of a job's rows with a given key. */
  private static final String ROW_COUNT =
      "(SELECT count(*) FROM job_result r WHERE r.job = name AND resource = ?)";

  /**
   * A job without a result that can resume.
   *
   * @param takeovers how often its owner has changed
   */
  record Unfinished(String job, String owner, int takeovers) {}

  void putOrder(String job, String order) {
    database.withConnection(connection -> insert(connection, job, ORDER, 0, order));
  }

  Optional<String> order(String job) {
    return find(job, ORDER);
  }

  boolean hasOrder(String job) {
    return database
        .first("SELECT 1 FROM job_result WHERE job = ? AND resource = ?", row -> true, job, ORDER)
        .isPresent();
  }

  /** Records why a job cannot resume. */
  void putObstacle(String job, String reason) {
    database.withConnection(connection -> insert(connection, job, OBSTACLE, 0, reason));
  }

  Optional<String> obstacle(String job) {
    return find(job, OBSTACLE);
  }

  List<Unfinished> resumable() {

    String statement =
        "SELECT name, owner, %1$s FROM job WHERE NOT finished AND updated_millis >= ? AND %1$s > 0 AND %1$s = 0 ORDER BY updated_millis"
            .formatted(ROW_COUNT);
    long cutoffMillis = Instant.now().minus(JobStore.RETENTION).toEpochMilli();
    return database.all(
        statement,
        row -> new Unfinished(row.getString(1), row.getString(2), row.getInt(3)),
        TAKEOVER,
        cutoffMillis,
        ORDER,
        OBSTACLE);
  }

  /** Changes the owner of a job. Of the servers that try, at most one succeeds. */
  boolean takeOver(Unfinished job, String owner) {
    return database.withConnection(
        connection -> {
          connection.setAutoCommit(false);
          int changed =
              Database.update(
                  connection,
                  "UPDATE job SET owner = ? WHERE name = ? AND owner = ? AND NOT finished AND "
                      + ROW_COUNT
                      + " = 0",
                  owner,
                  job.job(),
                  job.owner(),
                  OBSTACLE);
          if (changed > 0) {
            insert(connection, job.job(), TAKEOVER, job.takeovers(), owner);
          }
          connection.commit();
          return changed > 0;
        });
  }

  private Optional<String> find(String job, String key) {
    return database.first(
        "SELECT body FROM job_result WHERE job = ? AND resource = ?",
        row -> row.getString(1),
        job,
        key);
  }

  @CanIgnoreReturnValue
  private static int insert(Connection connection, String job, String key, int ordinal, String body)
      throws SQLException {
    return Database.update(
        connection,
        "INSERT INTO job_result VALUES (?, ?, ?, FALSE, ?) ON CONFLICT DO NOTHING",
        job,
        key,
        ordinal,
        body);
  }
}
