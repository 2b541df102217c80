package dev.skew.system.kubernetes.node;

import dev.skew.rehearse.scenario.Labelled;
import java.time.Duration;
import java.util.Optional;

/**
 * How the program of an image behaves.
 *
 * @param startup the time from its start until it listens
 * @param milliCpu what it uses without any request
 * @param memoryBytes what it holds without any request
 * @param leakedBytes the leak per second
 * @param runs when it exits; empty if it is a server, which in a job exits after {@link #JOB_RUNS}
 * @param error what it prints before it exits with a code other than 0
 * @param storedBytes what its volume holds at the start of the run
 * @param writtenBytes the growth of its volume per second
 * @param createdFiles the files that it adds to its volume per second
 */
public record ImageSpec(
    Duration startup,
    long milliCpu,
    long memoryBytes,
    long leakedBytes,
    Optional<Duration> runs,
    int exitCode,
    String error,
    long storedBytes,
    long writtenBytes,
    double createdFiles,
    Shutdown shutdown) {
  public static final Duration JOB_RUNS = Duration.ofSeconds(10);
  public static final ImageSpec DEFAULT =
      new ImageSpec(
          Duration.ofSeconds(2),
          5,
          128L << 20,
          0,
          Optional.empty(),
          0,
          "unexpected error",
          0,
          0,
          0,
          Shutdown.GRACEFUL);

  /** What it does on SIGTERM. */
  public enum Shutdown implements Labelled.ByName {
    /** Serves until no more requests arrive and none is in progress. */
    GRACEFUL,
    /** Exits at once. */
    IMMEDIATE,
    /** Continues until it is killed. */
    IGNORE
  }

  /** A copy that exits after a time. */
  public ImageSpec exiting(Duration after, int code, String message) {
    return new ImageSpec(
        startup,
        milliCpu,
        memoryBytes,
        leakedBytes,
        Optional.of(after),
        code,
        message,
        storedBytes,
        writtenBytes,
        createdFiles,
        shutdown);
  }

  /** A copy that needs other resources. */
  public ImageSpec using(long cpu, long memory, long leak) {
    return new ImageSpec(
        startup,
        cpu,
        memory,
        leak,
        runs,
        exitCode,
        error,
        storedBytes,
        writtenBytes,
        createdFiles,
        shutdown);
  }
}
