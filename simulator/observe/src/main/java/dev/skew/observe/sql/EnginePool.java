package dev.skew.observe.sql;

import java.io.IOException;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Bounds the number of engine processes, and reuses them: starting one takes about a second. */
final class EnginePool {

  static final EnginePool SHARED =
      new EnginePool(Math.max(1, Integer.getInteger("skew.sql.processes", 4)), EngineCommand.HOST);

  private static final int STANDARD_MEGABYTES = SqlLimits.STANDARD.memoryMegabytes();

  /** Another query usually ends sooner than a new process starts. */
  private static final int REUSE_MILLIS = 500;

  private final int size;
  private final EngineCommand command;
  private final Semaphore permits;

  /** The process used last comes first, so that spare ones expire. */
  private final BlockingDeque<EngineProcess> idle = new LinkedBlockingDeque<>();

  EnginePool(int size, EngineCommand command) {
    this.size = size;
    this.command = command;
    this.permits = new Semaphore(size, true);
  }

  EngineProcess borrow(SqlLimits limits) throws SqlQueryException {
    int megabytes = Math.max(STANDARD_MEGABYTES, limits.memoryMegabytes());
    try {
      if (!permits.tryAcquire(limits.maxWait().toMillis(), TimeUnit.MILLISECONDS)) {
        throw new SqlQueryException(
            "all SQL processes are busy; try again, or raise -Dskew.sql.processes above " + size);
      }
      return reuseOrStart(megabytes);
    } catch (IOException e) {
      throw new SqlQueryException("cannot start DuckDB: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SqlQueryException("the query was canceled");
    }
  }

  private EngineProcess reuseOrStart(int megabytes) throws IOException, InterruptedException {
    EngineProcess process = null;
    try {
      boolean isAlone = permits.availablePermits() == size - 1;
      process = idle.pollFirst(isAlone ? 0 : REUSE_MILLIS, TimeUnit.MILLISECONDS);
      while (process != null && !(process.megabytes() == megabytes && process.claim())) {
        process.stop();
        process = idle.pollFirst();
      }
      if (process == null) {
        process = EngineProcess.start(command, megabytes);
      }
      return process;
    } finally {
      if (process == null) {
        permits.release();
      }
    }
  }

  void release(EngineProcess process) {
    try {
      if (process.isAlive() && !process.isBloated()) {
        idle.push(process);
      } else {
        process.stop();
      }
    } finally {
      permits.release();
    }
  }
}
