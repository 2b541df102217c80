package dev.skew.serve.sandbox;

import dev.skew.runs.input.HistoryException;
import dev.skew.runs.job.MemoryLimit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Counts the recorded history that one job holds toward the server's memory budget. */
public final class HistoryMemory implements MemoryLimit.Pool, AutoCloseable {

  /** The reservation grows in steps, so that a reader does not lock the budget for each sample. */
  private static final long STEP_BYTES = 1 << 20;

  private final MemoryBudget budget;
  private MemoryBudget.@Nullable Lease lease;
  private long reservedBytes;

  public HistoryMemory(MemoryBudget budget) {
    this.budget = budget;
  }

  /** A job's history may be as large as a sandbox. */
  public MemoryLimit limit() {
    return new MemoryLimit(budget.sandboxBytes(), 0, this);
  }

  @Override
  public String remedy(long neededBytes) {
    return "ask an admin to raise skew.limits.sandbox-memory";
  }

  @Override
  public synchronized void reserve(long totalBytes) {
    if (totalBytes < reservedBytes + STEP_BYTES) {
      return;
    }
    if (lease == null) {
      lease = budget.leaseForReplay();
    }
    reservedBytes = totalBytes;
    Optional<SandboxException> refusal = lease.resize(totalBytes, true);
    if (refusal.isPresent()) {
      throw new HistoryException("no room for the history: " + refusal.get().getMessage());
    }
  }

  @Override
  public synchronized void close() {
    if (lease != null) {
      lease.close();
    }
  }
}
