package dev.skew.system.pekko.process;

import dev.skew.kernel.Seed;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs rewritten code that belongs to no node. A library's static initializer runs only in the
 * first run of a JVM that needs the class, so it must not draw from that run's random numbers.
 */
public final class DetachedProcess implements ProcessHost {

  /** The process that was current before; null if there was none. */
  private final @Nullable SimulatedProcess interrupted;

  private DetachedProcess() {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    this.interrupted = SimulatedProcess.swap(new SimulatedProcess(this, loader, new Seed(0)));
  }

  /** Called at the start of each static initializer of a library. */
  public static void enter() {
    new DetachedProcess();
  }

  /** Called when that initializer returns or throws. */
  public static void leave() {
    SimulatedProcess.swap(((DetachedProcess) SimulatedProcess.current().host()).interrupted);
  }

  public static <T> T call(Supplier<T> code) {
    enter();
    try {
      return code.get();
    } finally {
      leave();
    }
  }

  @Override
  public long monotonicNanos() {
    return 0;
  }

  @Override
  public long wallNanos() {
    return 0;
  }

  @Override
  public void wakeAt(long monotonicNanos) {
    throw new AssertionError("a detached process takes no steps");
  }

  @Override
  public void log(LogRecord line) {}
}
