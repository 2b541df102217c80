package dev.skew.serve.journal;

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

  private final JournalSettings journal;
  private final Executor blocking;
  private CompletableFuture<Boolean> latest = CompletableFuture.completedFuture(false);

  public JournalProbe(JournalSettings journal, Executor blocking) {
    this.journal = journal;
    this.blocking = blocking;
  }

  /** Completes with false if a write fails or times out. */
  public synchronized CompletionStage<Boolean> isWritable() {
    if (latest.isDone()) {
      latest = CompletableFuture.supplyAsync(this::write, blocking);
    }
    return latest.copy().completeOnTimeout(false, TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private boolean write() {
    try (Connection connection = journal.connect();
        Statement sql = connection.createStatement()) {
      return sql.executeUpdate("UPDATE journal_probe SET writes = writes + 1") > 0;
    } catch (SQLException e) {
      return false;
    }
  }
}
