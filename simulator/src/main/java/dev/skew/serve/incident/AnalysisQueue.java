package dev.skew.serve.incident;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.incident.IncidentException.Kind;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs analyses in the background, with limits on their number, time and memory. Progress and
 * results go through the database, so any server of a cluster can read or stop an analysis.
 */
final class AnalysisQueue implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(AnalysisQueue.class);
  private static final int THREADS = 2;
  private static final int MAX_JOBS = 16;

  private final IncidentStore store;
  private final BudgetedRunner runner;
  private final Duration timeLimit;
  private final Set<Job> jobs = ConcurrentHashMap.newKeySet();
  private final Semaphore slots = new Semaphore(MAX_JOBS);
  private final ExecutorService workers =
      Executors.newFixedThreadPool(THREADS, AnalysisQueue::daemon);
  private final ScheduledExecutorService heartbeat =
      Executors.newSingleThreadScheduledExecutor(AnalysisQueue::daemon);

  /**
   * An analysis that is ready to run.
   *
   * @param runs how many simulations it takes
   * @param compute returns the result document
   */
  record Task(int runs, Function<SimulationRunner, Object> compute) {}

  AnalysisQueue(IncidentStore store, BudgetedRunner runner, Duration timeLimit) {
    this.store = store;
    this.runner = runner;
    this.timeLimit = timeLimit;
    var unused = heartbeat.scheduleWithFixedDelay(this::sendHeartbeats, 1, 1, TimeUnit.SECONDS);
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "skew-incident");
    thread.setDaemon(true);
    return thread;
  }

  void submit(String incident, int revision, AnalysisKind kind, Task task) {
    if (!slots.tryAcquire()) {
      throw new IncidentException(
          Kind.BUSY, MAX_JOBS + " incident analyses are running or queued; try again later");
    }
    Job job = new Job(task);
    try {
      store.start(incident, kind, job.id, revision);
    } catch (IncidentException e) {
      slots.release();
      throw e;
    }
    jobs.add(job);
    workers.execute(job::execute);
  }

  private void sendHeartbeats() {
    try {
      for (Job job : jobs) {
        if (!store.advance(job.id, IncidentStore.RUNNING, job.percent, "")) {
          job.isStopped = true;
        }
      }
    } catch (IncidentException e) {
      LOG.debug("heartbeat failed", e);
    }
  }

  /** Marks unfinished analyses as failed, so that clients need not wait for the timeout. */
  @Override
  public void close() {
    heartbeat.shutdownNow();
    workers.shutdown();
    for (Job job : jobs) {
      job.finish(IncidentStore.FAILED, "the server stopped during the simulation; run it again");
      job.isStopped = true;
    }
  }

  private final class Job implements SimulationRunner {

    private final String id = UUID.randomUUID().toString();
    private final Task task;
    private volatile int percent;
    private volatile boolean isStopped;
    private long deadlineNanos;
    private int finishedRuns;

    Job(Task task) {
      this.task = task;
    }

    void execute() {
      deadlineNanos = System.nanoTime() + timeLimit.toNanos();
      try {
        if (!isStopped) {
          finish(IncidentStore.DONE, Documents.write(task.compute().apply(this)));
        }
      } catch (IncidentException | SandboxException e) {
        finish(IncidentStore.FAILED, String.valueOf(e.getMessage()));
      } catch (RuntimeException | AssertionError e) {
        LOG.error("incident analysis {} failed", id, e);
        finish(IncidentStore.FAILED, "internal error; see the server log for analysis " + id);
      } finally {
        jobs.remove(this);
        slots.release();
      }
    }

    /** If the journal is down, the missing heartbeat reports the failure. */
    void finish(String state, String body) {
      try {
        store.advance(id, state, 100, body);
      } catch (IncidentException e) {
        LOG.warn("the result of incident analysis {} is lost", id);
      }
    }

    @Override
    public Report run(RunRequest request, RunListener listener) {
      double endNanos = (double) request.endNanos();
      RunListener progress =
          new RunListener() {
            @Override
            public void onCheckpoint(Checkpoint checkpoint) {
              double runs = finishedRuns + checkpoint.atNanos() / endNanos;
              percent = (int) Math.min(99, 100 * runs / task.runs());
            }
          };
      Report report =
          runner
              .runWhile(
                  request,
                  new Listeners(List.of(listener, progress)),
                  () -> !isStopped && System.nanoTime() - deadlineNanos < 0)
              .orElseThrow(this::timedOut);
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
