package dev.skew.serve.cli.console;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.skew.alerts.search.BatchExecutor;
import dev.skew.runs.input.BadInputException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A thread pool for the parallel runs of a search. */
public final class Threads implements BatchExecutor, AutoCloseable {

  private static final int MAX_JOBS = 256;

  private final ExecutorService threads;

  public Threads(int count) {
    threads = daemons(count, "search");
  }

  /** The number of threads for the value of {@code --jobs}. */
  public static int count(@Nullable Integer jobs) {
    if (jobs != null && (jobs < 1 || jobs > MAX_JOBS)) {
      throw new BadInputException("--jobs must be between 1 and " + MAX_JOBS + ", got " + jobs);
    }
    return jobs == null ? Runtime.getRuntime().availableProcessors() : jobs;
  }

  /** Returns false if the JVM is shutting down, so that the hook is already running. */
  @CanIgnoreReturnValue
  public static boolean removeShutdownHook(Thread hook) {
    try {
      return Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      return false;
    }
  }

  static ExecutorService daemons(int count, String name) {
    return Executors.newFixedThreadPool(
        count,
        task -> {
          Thread thread = new Thread(task, name);
          thread.setDaemon(true);
          return thread;
        });
  }

  @Override
  public <T> List<T> runAll(List<Supplier<T>> tasks) {
    List<Future<T>> pending = tasks.stream().map(each -> threads.submit(each::get)).toList();
    return pending.stream().map(Threads::result).toList();
  }

  private static <T> T result(Future<T> pending) {
    try {
      return pending.get();
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CompletionException(e);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
