package dev.skew.serve.journal;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Checks that the journal accepts writes. Concurrent callers share one check. */
public final class JournalProbe {

  private static final int TIMEOUT_SECONDS = 3;

  private static final Metric WRITABLE =
      Metric.gauge("skew_journal_writable", "Whether the journal accepted a test write.");
  private static final Metric DURATION =
      Metric.gauge(
          "skew_journal_probe_duration_seconds",
          "Duration of the test write in seconds, including the connection.");
  private static final Metric SIZE =
      Metric.gauge("skew_journal_size_bytes", "Size of the journal's database in bytes.");

  private static final Exporter UNKNOWN_SIZE = sink -> {};

  /** The outcome of a check. Only a successful one has a duration. */
  public record Result(boolean isWritable, long nanos) implements Exporter {
    private static final Result FAILED = new Result(false, 0);

    @Override
    public void collect(MetricSink sink) {
      sink.sample(WRITABLE, Labels.EMPTY, isWritable ? 1 : 0);
      if (isWritable) {
        sink.sample(DURATION, Labels.EMPTY, nanos / 1e9);
      }
    }
  }

  private final JournalSettings journal;
  private final Executor blocking;
  private CompletableFuture<Result> latest = CompletableFuture.completedFuture(Result.FAILED);
  private CompletableFuture<Exporter> latestSize = CompletableFuture.completedFuture(UNKNOWN_SIZE);

  public JournalProbe(JournalSettings journal, Executor blocking) {
    this.journal = journal;
    this.blocking = blocking;
  }

  /** Completes normally even if the write fails or times out. */
  public synchronized CompletionStage<Result> check() {
    if (latest.isDone()) {
      latest = CompletableFuture.supplyAsync(this::write, blocking);
    }
    return latest.copy().completeOnTimeout(Result.FAILED, TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /** The result of a check and, if it succeeds, the size of the database. */
  public CompletionStage<Exporter> metrics() {
    return check()
        .thenCompose(
            result ->
                (result.isWritable() ? size() : CompletableFuture.completedFuture(UNKNOWN_SIZE))
                    .thenApply(
                        size ->
                            sink -> {
                              result.collect(sink);
                              size.collect(sink);
                            }));
  }

  /** Separate from the check, because PostgreSQL examines every file of the database for it. */
  private synchronized CompletableFuture<Exporter> size() {
    if (latestSize.isDone()) {
      latestSize = CompletableFuture.supplyAsync(this::readSize, blocking);
    }
    return latestSize.copy().completeOnTimeout(UNKNOWN_SIZE, TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private Exporter readSize() {
    try (Connection connection = journal.connect()) {
      long bytes = Database.query(connection, journal.sizeQuery(), row -> row.getLong(1)).get(0);
      return sink -> sink.sample(SIZE, Labels.EMPTY, (double) bytes);
    } catch (SQLException e) {
      return UNKNOWN_SIZE;
    }
  }

  private Result write() {
    long startNanos = System.nanoTime();
    try (Connection connection = journal.connect();
        Statement sql = connection.createStatement()) {
      boolean isWritten = sql.executeUpdate("UPDATE journal_probe SET writes = writes + 1") > 0;
      return new Result(isWritten, System.nanoTime() - startNanos);
    } catch (SQLException e) {
      return Result.FAILED;
    }
  }
}
