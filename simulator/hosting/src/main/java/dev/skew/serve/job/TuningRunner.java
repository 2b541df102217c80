package dev.skew.serve.job;

import dev.skew.alerts.TuneJob;
import dev.skew.alerts.TuneListener;
import dev.skew.alerts.TuneRequest;
import dev.skew.alerts.report.TuneReport;
import dev.skew.map.trial.RemoteRuns;
import dev.skew.map.trial.RunSources;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.job.JobContext;
import dev.skew.runs.job.JobObserver;
import dev.skew.runs.job.RunCache;
import dev.skew.runs.parallel.Workers;
import dev.skew.serve.worker.RunPlanner;
import dev.skew.serve.worker.SharedRuns;
import dev.skew.serve.worker.WorkerHost;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** Runs tunings on this server alone or, in a cluster, on the workers of all servers. */
final class TuningRunner {
  private final Jobs jobs;
  private final JobResources resources;
  private final TuningSpec.Reader reader;
  private final Optional<WorkerHost> host;

  TuningRunner(ActorSystem<?> system, Jobs jobs, JobResources resources, TuningSpec.Reader reader) {
    this.jobs = jobs;
    this.resources = resources;
    this.reader = reader;
    this.host =
        jobs.owners().isInCluster()
            ? Optional.of(new WorkerHost(system, resources.threads(), this::workerForPeer))
            : Optional.empty();
  }

  TuneJob plan(TuningSpec spec) {
    return new TuneJob(spec.request(), cache(spec));
  }

  TuneReport run(
      String name, TuningSpec spec, TuneJob job, JobContext context, TuneListener listener) {
    if (host.isEmpty() || !spec.request().simulates()) {
      return job.run(context, cache(spec), listener);
    }
    JobObserver observer = context.observer();
    RunPlanner own = (unused, isOver) -> worker(job, spec, context.runner(), isOver);
    try (SharedRuns shared = host.get().share(name, own, endOfRuns(spec.request(), observer))) {
      Workers workers = shared.workers(jobs.owners().count(), spec.order().parallelRuns());

      return job.run(
          new JobContext(context.runner(), workers, context.memory(), context.now(), observer),
          cache(spec),
          listener,
          shared);
    }
  }

  /** A job cannot watch its time budget while it waits for a worker. */
  private static BooleanSupplier endOfRuns(TuneRequest request, JobObserver observer) {
    long startNanos = System.nanoTime();
    long budgetNanos = request.options().timeBudget().map(Duration::toNanos).orElse(Long.MAX_VALUE);
    return () ->
        observer.isCanceled()
            || observer.isInterrupted()
            || System.nanoTime() - startNanos > budgetNanos;
  }

  private RemoteRuns workerForPeer(String name, BooleanSupplier isOver) {
    TuningSpec spec =
        StoredTuning.parse(jobs.orders().order(name).orElseThrow()).readForRuns(reader);
    return worker(plan(spec), spec, resources.newRunner(), isOver);
  }

  private RemoteRuns worker(
      TuneJob job, TuningSpec spec, SimulationRunner runner, BooleanSupplier isOver) {
    RunSources sources = new RunSources(cache(spec), RemoteRuns.NONE, runner, isOver);
    RemoteRuns worker = job.worker(sources.stoppableRunner(), sources.cache());
    return order -> {
      Optional<byte[]> answer = worker.run(order);
      answer.ifPresent(entry -> jobs.countSharedRun());
      return answer;
    };
  }

  private RunCache cache(TuningSpec spec) {
    return spec.options().usesCache() ? resources.openCache() : RunCache.NONE;
  }
}
