package dev.skew.rehearse.shell;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Collects the steps that the tools and files of a session spend, until a job is charged. */
public final class WorkMeter {

  /** The most text that a command line may print or expand. */
  public static final int MAX_CHARACTERS = 4_000_000;

  public static final int CHARACTERS_PER_STEP = 2_000;

  /** Well above what the step limit allows, and below the timeout of a request to a sandbox. */
  static final Duration MAX_CPU_TIME = Duration.ofSeconds(10);

  private long steps;
  private LongSupplier threadCpuNanos = () -> 0;
  private long startNanos;

  void add(long more) {
    steps += more;
  }

  /** The steps added since the last call. */
  public long take() {
    long taken = steps;
    steps = 0;
    return taken;
  }

  /** Sets a clock to limit CPU time too, which covers the work that a tool does not count. */
  void useClock(LongSupplier clock) {
    threadCpuNanos = clock;
  }

  /** Marks the start of a line or the end of a wait, possibly on another thread. */
  public void restartClock() {
    startNanos = threadCpuNanos.getAsLong();
  }

  public boolean isOvertime() {
    return threadCpuNanos.getAsLong() - startNanos > MAX_CPU_TIME.toNanos();
  }
}
