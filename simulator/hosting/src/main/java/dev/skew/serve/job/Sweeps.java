package dev.skew.serve.job;

import dev.skew.serve.job.JobStore.Query;
import dev.skew.serve.job.JobStore.Resource;
import dev.skew.serve.job.JobStore.Row;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** The sweeps of a cluster. Results are JSON unless stated otherwise. */
public final class Sweeps {

  private final Jobs jobs;

  /**
   * Starts workers that take part in all sweeps.
   *
   * @param workers the number of seeds that this server runs at a time
   */
  public Sweeps(ActorSystem<?> system, Jobs jobs, int workers) {
    this.jobs = jobs;
    for (int i = 0; i < workers; i++) {
      system.systemActorOf(
          SweepWorker.create(),
          "sweep-worker-" + i,
          DispatcherSelector.fromConfig("skew.worlds-dispatcher"));
    }
  }

  /** Starts a sweep, and completes once its status can be read. */
  public CompletionStage<Jobs.Started> start(SweepSpec spec) {
    CompletableFuture<List<Row>> result = new CompletableFuture<>();
    return jobs.start(name(spec.id()), result, SweepCoordinator.create(spec, result::complete))
        .thenApply(actor -> new Jobs.Started(result));
  }

  private static String name(String id) {
    return "sweep " + id;
  }

  public CompletionStage<String> progress(String id) {
    return jobs.status(name(id));
  }

  /** The text of the scenario file. */
  public CompletionStage<String> scenario(String id) {
    return jobs.read(name(id), Query.of(Resource.SCENARIO));
  }

  /**
   * A page of finished runs in seed order, one per line.
   *
   * @param failedOnly whether to omit the runs that passed
   */
  public CompletionStage<String> runs(String id, boolean failedOnly, int from, int limit) {
    return jobs.read(name(id), new Query(Resource.RUNS, failedOnly, from, limit));
  }

  /** The cost of a decision, from the runs so far. */
  public CompletionStage<String> price(String id) {
    return jobs.read(name(id), Query.of(Resource.LEDGER));
  }

  /** Starts no more seeds. */
  public CompletionStage<String> cancel(String id) {
    return jobs.cancel(name(id));
  }
}
