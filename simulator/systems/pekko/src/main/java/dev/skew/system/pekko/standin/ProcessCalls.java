package dev.skew.system.pekko.standin;

import dev.skew.system.pekko.process.SimulatedProcess;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Gives each node the environment of a JVM of its own. */
public final class ProcessCalls {

  private static final int PROCESSORS = 4;

  private ProcessCalls() {}

  /** Unwinds the task that has ended its process. */
  private static final class Exited extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Exited(int status) {
      super("the process exits with status " + status);
    }
  }

  @Replaces(System.class)
  public static void exit(int status) {
    SimulatedProcess.current().exit();
    throw new Exited(status);
  }

  @Replaces(Runtime.class)
  public static void exit(Runtime runtime, int status) {
    exit(status);
  }

  @Replaces(Runtime.class)
  public static void halt(Runtime runtime, int status) {
    exit(status);
  }

  /** A hook is a thread, so it cannot run. */
  @Replaces(Runtime.class)
  public static void addShutdownHook(Runtime runtime, Thread hook) {}

  @Replaces(Runtime.class)
  public static int availableProcessors(Runtime runtime) {
    return PROCESSORS;
  }

  @Replaces(System.class)
  public static Map<String, String> getenv() {
    return Map.of();
  }

  @Replaces(System.class)
  public static @Nullable String getenv(String name) {
    return null;
  }

  /** The current process's copy of a static counter. Pekko builds names from such counters. */
  public static AtomicInteger ownCopy(AtomicInteger counter) {
    return (AtomicInteger)
        SimulatedProcess.current()
            .ownCopies()
            .computeIfAbsent(counter, key -> new AtomicInteger(counter.get()));
  }

  public static AtomicLong ownCopy(AtomicLong counter) {
    return (AtomicLong)
        SimulatedProcess.current()
            .ownCopies()
            .computeIfAbsent(counter, key -> new AtomicLong(counter.get()));
  }
}
