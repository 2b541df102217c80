package dev.skew.serve.cli.console;

import dev.skew.runs.input.BadInputException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --jobs} option. */
public final class JobsOption {
  private static final int MAX_JOBS = 256;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "Parallel runs; does not affect the results (default: number of CPUs).")
  private @Nullable Integer jobs;

  /** Null if the option was not given. */
  public @Nullable Integer value() {
    return jobs;
  }

  /** Validates the option, and returns the number of threads. */
  public int threads() {
    if (jobs != null && (jobs < 1 || jobs > MAX_JOBS)) {
      throw new BadInputException("--jobs must be between 1 and " + MAX_JOBS + ", got " + jobs);
    }
    return jobs == null ? Threads.onePerCpu() : jobs;
  }
}
