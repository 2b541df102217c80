package dev.skew.serve.cli.console;

import dev.skew.rehearse.search.Crew;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Several runs of a search at a time. */
public final class Threads implements Crew, AutoCloseable {

  private static final int JOBS_MAX = 256;

  private final ExecutorService threads;

  public Threads(int count) {
    threads = daemons(count, "search");
  }

  /** The number of threads for the value of {@code --jobs}. */
  public static int count(@Nullable Integer jobs) throws BadInputException {
    if (jobs != null && (jobs < 1 || jobs > JOBS_MAX)) {
      throw new BadInputException("--jobs must be between 1 and " + JOBS_MAX + ", got " + jobs);
    }
    return jobs == null ? Runtime.getRuntime().availableProcessors() : jobs;
  }

  public static void removeShutdownHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The process is ending by an interrupt, and the hook is at work already.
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
  public <T> List<T> all(List<Supplier<T>> work) {
    List<Future<T>> pending = new ArrayList<>();
    work.forEach(each -> pending.add(threads.submit(each::get)));
    List<T> results = new ArrayList<>();
    for (Future<T> each : pending) {
      results.add(result(each));
    }
    return results;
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
