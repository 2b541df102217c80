package dev.skew.serve.incident;

import dev.skew.incidents.analysis.Work;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.incident.IncidentException.Kind;
import dev.skew.serve.incident.IncidentStore.Analysis;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.job.Task;
import dev.skew.serve.journal.JournalUnavailableException;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Runs analyses in the background, with limits on their number, time and memory. Progress and
 * results go through the database, so any server of a cluster can read or stop an analysis.
 */
final class AnalysisQueue {

  private static final int MAX_JOBS = 16;
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);
  private static final String INTERRUPTED =
      "the server stopped during the simulation; run it again";

  private final Jobs jobs;
  private final IncidentStore store;
  private final BudgetedRunner runner;
  private final Duration timeLimit;
  private final Set<Job> active = ConcurrentHashMap.newKeySet();
  private final Semaphore slots = new Semaphore(MAX_JOBS);

  private record Result(String state, String body) {}

  AnalysisQueue(Jobs jobs, IncidentStore store, BudgetedRunner runner, Duration timeLimit) {
    this.jobs = jobs;
    this.store = store;
    this.runner = runner;
    this.timeLimit = timeLimit;
    jobs.schedule(PROGRESS_INTERVAL, this::reportProgress);
    jobs.onShutdown("stop-incident-analyses", () -> active.forEach(Job::interrupt));
  }

  void submit(String incident, int revision, AnalysisKind kind, Work<?> work) {
    if (!slots.tryAcquire()) {
      throw new IncidentException(
          Kind.BUSY, MAX_JOBS + " incident analyses are running or queued; try again later");
    }
    Job job = new Job(UUID.randomUUID() + "@" + jobs.owners().self(), work);
    try {
      store.start(incident, kind, job.id, revision);
    } catch (JournalUnavailableException e) {
      // The row may have been committed nevertheless, and must not stay running.
      job.fail(String.valueOf(e.getMessage()));
      throw e;
    } finally {
      active.add(job);
      jobs.start(job, job::storeResult);
    }
  }

  /** The latest analysis of a kind. It has failed if its server stopped while it was running. */
  Optional<Analysis> find(String incident, AnalysisKind kind) {
    return store.analysis(incident, kind).map(this::failIfInterrupted);
  }

  /** An ID from an earlier release names no owner, and so matches no running server. */
  private Analysis failIfInterrupted(Analysis analysis) {
    String owner = analysis.job().substring(analysis.job().indexOf('@') + 1);
    return analysis.state().equals(IncidentStore.RUNNING) && jobs.owners().hasStopped(owner)
        ? new Analysis(analysis.job(), analysis.revision(), IncidentStore.FAILED, 0, INTERRUPTED)
        : analysis;
  }

  /** Stores the progress of each job, and stops those that were replaced or deleted. */
  private void reportProgress() {
    try {
      for (Job job : active) {
        if (!store.advance(job.id, IncidentStore.RUNNING, job.percent, "")) {
          job.isStopped = true;
        }
      }
    } catch (JournalUnavailableException e) {
      // The jobs continue, and the next report catches up.
    }
    jobs.schedule(PROGRESS_INTERVAL, this::reportProgress);
  }

  private final class Job extends Task<Result> implements SimulationRunner, RunListener {

    private final String id;
    private final Work<?> work;
    private volatile int percent;
    private volatile boolean isStopped;

    /**
     * The time limit applies to each seed, so that a comparison over several seeds can be as long
     * as any other.
     */
    private final Map<Long, Long> spentNanosBySeed = new HashMap<>();

    private int finishedRuns;
    private double endNanos;

    Job(String id, Work<?> work) {
      super("incident analysis " + id, "skew.incident-dispatcher");
      this.id = id;
      this.work = work;
    }

    @Override
    protected void step() {

      try {
        finish(
            isStopped
                ? new Result(IncidentStore.FAILED, INTERRUPTED)
                : new Result(IncidentStore.DONE, JsonText.of(work.run(this))));
      } catch (IncidentException
          | BadInputException
          | SandboxException
          | JournalUnavailableException e) {
        fail(String.valueOf(e.getMessage()));
      }
    }

    void fail(String reason) {
      finish(new Result(IncidentStore.FAILED, reason));
    }

    /** The job stays active until this succeeds, so that a shutdown does not lose its result. */
    void storeResult(Result result) {
      store.advance(id, result.state(), 100, result.body());
      if (active.remove(this)) {
        slots.release();
      }
    }

    @Override
    protected Result internalError() {
      return new Result(
          IncidentStore.FAILED, "internal error; see the server log for analysis " + id);
    }

    /** Stores the result, or a failure if there is none yet, before the server stops. */
    void interrupt() {
      try {
        storeResult(finish(new Result(IncidentStore.FAILED, INTERRUPTED)));
      } catch (JournalUnavailableException e) {
        // Readers will find that the owner has stopped.
      }
      isStopped = true;
    }

    @Override
    public void onCheckpoint(Checkpoint checkpoint) {
      double runs = finishedRuns + checkpoint.atNanos() / endNanos;
      percent = (int) Math.min(99, 100 * runs / work.runs());
    }

    @Override
    public Report run(RunRequest request, RunListener listener) {
      endNanos = (double) request.endNanos();
      long startNanos = System.nanoTime();
      long deadlineNanos =
          startNanos + timeLimit.toNanos() - spentNanosBySeed.getOrDefault(request.seed(), 0L);
      RunListener both = new Listeners(List.of(listener, this));
      Report report =
          runner
              .runWhile(request, both, () -> !isStopped && System.nanoTime() - deadlineNanos < 0)
              .orElseThrow(this::timedOut);
      spentNanosBySeed.merge(request.seed(), System.nanoTime() - startNanos, Long::sum);
      finishedRuns++;
      return report;
    }

    private IncidentException timedOut() {
      return new IncidentException(
          Kind.CONFLICT,
          "the simulation exceeded skew.limits.incident-time (%s); import a shorter time range"
              .formatted(Quantities.duration(timeLimit)));
    }
  }
}
