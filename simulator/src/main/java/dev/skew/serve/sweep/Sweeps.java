package dev.skew.serve.sweep;

import dev.skew.serve.sandbox.MonitoringNotes;
import dev.skew.serve.sweep.JobStore.Query;
import dev.skew.serve.sweep.JobStore.Resource;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** The sweeps of a cluster. Results are JSON unless stated otherwise. */
public final class Sweeps {

  private final ActorSystem<?> system;
  private final DurableJobs jobs;

  /**
   * Starts workers that take part in all sweeps.
   *
   * @param workers the number of seeds that this server runs at a time
   */
  public Sweeps(ActorSystem<?> system, DurableJobs jobs, int workers) {
    this.system = system;
    this.jobs = jobs;
    for (int i = 0; i < workers; i++) {
      system.systemActorOf(
          SweepWorker.create(),
          "sweep-worker-" + i,
          DispatcherSelector.fromConfig("skew.worlds-dispatcher"));
    }
  }

  /**
   * Starts a sweep, and completes once its status can be read.
   *
   * @param lastSeed inclusive
   */
  public CompletionStage<?> start(
      String id, Workload workload, long firstSeed, long lastSeed, MonitoringNotes notes) {
    return start(new SweepSpec(id, List.of(workload), firstSeed, lastSeed, null, notes));
  }

  /** Starts to price a decision with a sweep over both of its workloads. */
  public CompletionStage<?> start(String id, TradeOff tradeOff, long firstSeed, long lastSeed) {
    return start(
        new SweepSpec(
            id,
            List.of(tradeOff.without(), tradeOff.with()),
            firstSeed,
            lastSeed,
            tradeOff,
            MonitoringNotes.NONE));
  }

  private CompletionStage<?> start(SweepSpec spec) {
    return jobs.start(
        SweepCoordinator.keyOf(spec.id()), onFinished -> SweepCoordinator.create(spec, onFinished));
  }

  public CompletionStage<String> progress(String id) {
    return read(id, Query.of(Resource.STATUS));
  }

  /** The text of the scenario file. */
  public CompletionStage<String> scenario(String id) {
    return read(id, Query.of(Resource.SCENARIO));
  }

  private CompletionStage<String> read(String id, Query query) {
    return jobs.read(
        SweepCoordinator.keyOf(id), query, replyTo -> new SweepCoordinator.Read(query, replyTo));
  }

  /**
   * A page of finished runs in seed order, one per line.
   *
   * @param failedOnly whether to omit the runs that passed
   */
  public CompletionStage<String> runs(String id, boolean failedOnly, int from, int limit) {
    return read(id, new Query(Resource.RUNS, failedOnly, from, limit));
  }

  /** The cost of a decision, from the runs so far. */
  public CompletionStage<String> price(String id) {
    return read(id, Query.of(Resource.LEDGER));
  }

  /** Starts no more seeds. */
  public CompletionStage<String> cancel(String id) {
    return jobs.read(
        SweepCoordinator.keyOf(id), Query.of(Resource.STATUS), SweepCoordinator.Cancel::new);
  }

  /** Starts a tuning, whose runs execute sequentially on this server. */
  public CompletionStage<?> start(String id, TuningRun run) {
    Executor blocking =
        system.dispatchers().lookup(DispatcherSelector.fromConfig("skew.blocking-dispatcher"));
    return jobs.start(
        TuningJob.keyOf(id), onFinished -> TuningJob.create(id, run, blocking, onFinished));
  }

  /** The progress and result of a tuning. */
  public CompletionStage<String> tuning(String id) {
    return jobs.read(TuningJob.keyOf(id), Query.of(Resource.STATUS), TuningJob.GetStatus::new);
  }

  /** Starts no more seeds of a tuning. */
  public CompletionStage<String> cancelTuning(String id) {
    return jobs.read(TuningJob.keyOf(id), Query.of(Resource.STATUS), TuningJob.Cancel::new);
  }
}
