package dev.skew.observe.sql;

import dev.skew.observe.sql.EngineException.Kind;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A running {@link EngineMain} and its watchdog, which kills it when a request exceeds its time or
 * memory, or when it has been idle for long.
 */
final class EngineProcess {

  private static final long POLL_MILLIS = 20;
  private static final Duration MAX_IDLE = Duration.ofMinutes(5);
  private static final long MAX_IDLE_MEGABYTES = 256;

  /** The memory that the JVM and DuckDB's code use in addition to that of a query. */
  private static final int OVERHEAD_MEGABYTES = 192;

  /**
   * A late request that has had less CPU time than this is starved by a busy machine. Killing it
   * would add the cost of a new process, so it gets an extension.
   */
  private static final Duration STARVED_CPU_TIME = Duration.ofMillis(500);

  private static final Duration STARVED_EXTENSION = Duration.ofSeconds(30);

  private final EngineCommand command;
  private final Process process;
  private final Path directory;
  private final int megabytes;
  private final DataOutputStream requests;
  private final DataInputStream replies;

  private boolean isBusy;
  private long sinceNanos = System.nanoTime();
  private Duration allowedTime = MAX_IDLE;
  private long allowedMegabytes;
  private Duration lastRequestTime = Duration.ZERO;
  private Duration cpuTimeBefore = Duration.ZERO;
  private volatile long peakMegabytes;
  private boolean isKilled;
  private @Nullable Kind exceededLimit;

  private EngineProcess(EngineCommand command, Process process, Path directory, int megabytes) {
    this.command = command;
    this.process = process;
    this.directory = directory;
    this.megabytes = megabytes;
    this.requests = new DataOutputStream(process.getOutputStream());
    this.replies = new DataInputStream(process.getInputStream());
  }

  /**
   * @param megabytes the limit of the whole process
   */
  static EngineProcess start(EngineCommand command, int megabytes) throws IOException {
    Path directory = Files.createTempDirectory("skew-sql-");
    try {
      Process process = command.builder(megabytes, directory).start();
      EngineProcess engine = new EngineProcess(command, process, directory, megabytes);
      Thread watchdog = new Thread(engine::watch, "sql-watchdog-" + process.pid());
      watchdog.setDaemon(true);
      watchdog.start();
      return engine;
    } catch (IOException e) {
      EngineCommand.delete(directory);
      throw e;
    }
  }

  DataOutputStream requests() {
    return requests;
  }

  DataInputStream replies() {
    return replies;
  }

  long pid() {
    return process.pid();
  }

  int megabytes() {
    return megabytes;
  }

  /**
   * Whether the process should end to return its memory. After a peak, the allocator can keep
   * address space that would count against later queries.
   */
  boolean isBloated() {
    return command.residentMegabytes(pid()) > MAX_IDLE_MEGABYTES || peakMegabytes > megabytes / 2;
  }

  /** Returns empty once the process has ended. */
  Optional<Duration> cpuTime() {
    return process.isAlive() ? process.info().totalCpuDuration() : Optional.empty();
  }

  synchronized boolean isAlive() {
    return !isKilled && process.isAlive();
  }

  /** Restarts the idle timer, and returns whether the process is usable. */
  synchronized boolean claim() {
    sinceNanos = System.nanoTime();
    return isAlive();
  }

  synchronized void beginRequest(Duration time, int queryMegabytes) {
    isBusy = true;
    sinceNanos = System.nanoTime();
    allowedTime = time;
    cpuTimeBefore = cpuTime().orElse(Duration.ZERO);
    allowedMegabytes = Math.min(megabytes, queryMegabytes + OVERHEAD_MEGABYTES);
    notifyAll();
  }

  synchronized void endRequest() {
    isBusy = false;
    lastRequestTime = elapsed();
    sinceNanos = System.nanoTime();
    allowedTime = MAX_IDLE;
  }

  synchronized Duration lastRequestTime() {
    return lastRequestTime;
  }

  /** The CPU time since the last request began, or its wall time if the process has ended. */
  synchronized Duration requestCpuTime() {
    return cpuTime()
        .map(now -> now.minus(cpuTimeBefore))
        .orElse(isBusy ? elapsed() : lastRequestTime);
  }

  private boolean isOverdue() {
    Duration late = elapsed().minus(allowedTime);
    return !late.isNegative()
        && (requestCpuTime().compareTo(STARVED_CPU_TIME) >= 0
            || late.compareTo(STARVED_EXTENSION) >= 0);
  }

  /** The limit for which the watchdog killed the process, if it did. */
  synchronized @Nullable Kind exceededLimit() {
    return exceededLimit;
  }

  /** The first error message of a stopped process, or else its exit code. */
  String errorOutput() {
    String status = process.isAlive() ? "no response" : "exit code " + process.exitValue();
    try {
      byte[] bytes = process.getErrorStream().readNBytes(process.getErrorStream().available());
      String text = new String(bytes, StandardCharsets.UTF_8).strip().replaceAll("\\s+", " ");
      return text.isEmpty() ? status : text.substring(0, Math.min(text.length(), 300));
    } catch (IOException e) {
      return status;
    }
  }

  /** Kills the process, and waits until its memory is free. */
  void stop() {
    kill(null);
    try {
      process.waitFor(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    EngineCommand.delete(directory);
  }

  private synchronized void kill(@Nullable Kind limit) {
    if (!isKilled) {
      isKilled = true;
      exceededLimit = limit;
      // Process.destroyForcibly() would also close the error stream.
      process.toHandle().destroyForcibly();
      notifyAll();
    }
  }

  private synchronized Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - sinceNanos);
  }

  private void watch() {
    try {
      while (awaitRequest()) {
        Thread.sleep(POLL_MILLIS);
        check(command.residentMegabytes(pid()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      stop();
    }
  }

  /** Waits until a request is running. Returns false once the process has ended or expired. */
  private synchronized boolean awaitRequest() throws InterruptedException {
    while (isAlive() && !isBusy) {
      long millis = allowedTime.minus(elapsed()).toMillis();
      if (millis <= 0) {
        kill(null);
      } else {
        wait(millis);
      }
    }
    return isAlive();
  }

  private synchronized void check(long residentMegabytes) {
    peakMegabytes = Math.max(peakMegabytes, residentMegabytes);
    if (isBusy && residentMegabytes > allowedMegabytes) {
      kill(Kind.MEMORY);
    } else if (isBusy && isOverdue()) {
      kill(Kind.TIME);
    }
  }
}
