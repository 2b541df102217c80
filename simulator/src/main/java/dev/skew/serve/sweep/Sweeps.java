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
   * Takes part in all sweeps.
   *
   * @param workers how many seeds this server lives through at a time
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
   * Begins. Done when it can be asked for.
   *
   * @param id under which it is found
   * @param lastSeed included
   */
  public CompletionStage<?> begin(
      String id, Workload workload, long firstSeed, long lastSeed, MonitoringNotes notes) {
    return begin(new SweepOrder(id, List.of(workload), firstSeed, lastSeed, null, notes));
  }

  /** Begins to price a decision: a sweep over both of its workloads. */
  public CompletionStage<?> begin(String id, Trade trade, long firstSeed, long lastSeed) {
    return begin(
        new SweepOrder(
            id,
            List.of(trade.without(), trade.with()),
            firstSeed,
            lastSeed,
            trade,
            MonitoringNotes.NONE));
  }

  private CompletionStage<?> begin(SweepOrder order) {
    return jobs.begin(Sweep.keyOf(order.id()), onFinished -> Sweep.create(order, onFinished));
  }

  public CompletionStage<String> progress(String id) {
    return read(id, Query.of(Resource.STATUS));
  }

  /** The text of the scenario file. */
  public CompletionStage<String> scenario(String id) {
    return read(id, Query.of(Resource.SCENARIO));
  }

  private CompletionStage<String> read(String id, Query query) {
    return jobs.read(Sweep.keyOf(id), query, replyTo -> new Sweep.Read(query, replyTo));
  }

  /**
   * What came of some seeds that are done, in their order, one line each.
   *
   * @param failedOnly whether those that passed are left aside
   */
  public CompletionStage<String> runs(String id, boolean failedOnly, int from, int most) {
    return read(id, new Query(Resource.RUNS, failedOnly, from, most));
  }

  /** What a decision costs, as far as that is known. */
  public CompletionStage<String> price(String id) {
    return read(id, Query.of(Resource.LEDGER));
  }

  /** Lets no more seeds begin. */
  public CompletionStage<String> cancel(String id) {
    return jobs.read(Sweep.keyOf(id), Query.of(Resource.STATUS), Sweep.Cancel::new);
  }

  /** Begins to judge rules, one run after the other on this server. */
  public CompletionStage<?> begin(String id, TuningRun run) {
    Executor blocking =
        system.dispatchers().lookup(DispatcherSelector.fromConfig("skew.blocking-dispatcher"));
    return jobs.begin(Tuner.keyOf(id), onFinished -> Tuner.create(id, run, blocking, onFinished));
  }

  /** How far a tuning is, and what came of it. */
  public CompletionStage<String> tuning(String id) {
    return jobs.read(Tuner.keyOf(id), Query.of(Resource.STATUS), Tuner.Ask::new);
  }

  /** Lets no more seeds of a tuning begin. */
  public CompletionStage<String> cancelTuning(String id) {
    return jobs.read(Tuner.keyOf(id), Query.of(Resource.STATUS), Tuner.Cancel::new);
  }
}
