package dev.skew.serve.job;

import com.typesafe.config.Config;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.runs.job.JobContext;
import dev.skew.runs.job.JobObserver;
import dev.skew.runs.job.RunCache;
import dev.skew.runs.parallel.Workers;
import dev.skew.serve.cache.CacheSpace;
import dev.skew.serve.cache.DiskCache;
import dev.skew.serve.sandbox.HistoryMemory;
import dev.skew.serve.sandbox.MemoryBudget;
import dev.skew.serve.sandbox.ParallelRunner;
import dev.skew.serve.worker.ComputeThreads;
import java.nio.file.Path;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** The threads, memory and run cache that a server shares among its jobs. */
public final class JobResources {

  /** A job queues this many runs per core. With more, a new job would wait longer for its turn. */
  private static final int RUNS_PER_CORE = 2;

  private final ActorSystem<?> system;
  private final MemoryBudget budget;
  private final ComputeThreads threads;
  private final CompletableFuture<Supplier<RunCache>> caches;

  public JobResources(ActorSystem<?> system, Jobs jobs, MemoryBudget budget) {
    this.system = system;
    this.budget = budget;
    this.threads = ComputeThreads.of(system);
    Config config = system.settings().config();
    Path directory = Path.of(config.getString("skew.journal.folder"), "run-cache");
    CacheSpace space = new CacheSpace(directory, config.getBytes("skew.limits.run-cache"));
    // Runs that are in progress can finish after the server has stopped.
    jobs.onShutdown("close-run-cache", space::close);
    // The cache identifies the program by its files, so it reads them before an upgrade can replace
    // them.
    this.caches = CompletableFuture.supplyAsync(() -> DiskCache.in(space), threads);
  }

  ComputeThreads threads() {
    return threads;
  }

  /** The cache for one tuning. */
  RunCache openCache() {
    return caches.join().get();
  }

  /** The runner for the simulations of one job. */
  ParallelRunner newRunner() {
    return new ParallelRunner(new Simulation(), budget);
  }

  boolean hasStopped() {
    return system.whenTerminated().isCompleted();
  }

  /**
   * Runs a job, and releases its memory afterward.
   *
   * @param parallelRuns a limit of the request, which can only lower that of the server
   */
  <R> R lendTo(Function<JobContext, R> job, JobObserver observer, OptionalInt parallelRuns) {
    int window = RUNS_PER_CORE * Runtime.getRuntime().availableProcessors();
    Workers workers = new Workers(threads, Math.min(window, parallelRuns.orElse(window)));
    try (HistoryMemory memory = new HistoryMemory(budget)) {
      return job.apply(
          new JobContext(newRunner(), workers, memory.limit(), Instant.now(), observer));
    }
  }
}
