package dev.skew.serve.job;

import dev.skew.alerts.TuneJob;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.journal.JournalUnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts tunings, shares their runs with the cluster, and resumes those whose server has stopped.
 */
public final class Tunings {
  private static final Logger LOG = LoggerFactory.getLogger(Tunings.class);
  private static final Duration SCAN_INTERVAL = Duration.ofSeconds(3);

  /** A job that brings its server down must not do so forever. */
  private static final int MAX_TAKEOVERS = 3;

  private final Jobs jobs;
  private final JobResources resources;
  private final TuningSpec.Reader reader;
  private final TuningRunner runner;

  public Tunings(
      ActorSystem<?> system, Jobs jobs, JobResources resources, TuningSpec.Reader reader) {
    this.jobs = jobs;
    this.resources = resources;
    this.reader = reader;
    this.runner = new TuningRunner(system, jobs, resources, reader);
  }

  /** Plans a tuning with what the cache has kept of earlier plans. It blocks. */
  public TuneJob plan(TuningSpec spec) {
    return runner.plan(spec);
  }

  /** Stores the order and queues the job. Completes once its status can be read. */
  public CompletionStage<Jobs.Started> start(String id, TuningSpec spec, TuneJob job) {
    TuningTask task = new TuningTask(id, spec, job, resources, runner);
    String stored = JsonText.of(StoredTuning.of(spec));
    return jobs.start(
        task,
        () -> {
          spec.obstacle().ifPresent(reason -> jobs.orders().putObstacle(task.name, reason));
          jobs.orders().putOrder(task.name, stored);
        });
  }

  /**
   * Resumes the tunings of stopped servers in the background. In a cluster, it keeps looking for
   * more.
   */
  public void resumeInterrupted() {
    jobs.schedule(Duration.ZERO, this::scan);
  }

  private void scan() {
    boolean scansAgain = jobs.owners().isInCluster();
    try {
      for (OrderStore.Unfinished each : jobs.orders().resumable()) {
        if (jobs.owners().hasStopped(each.owner())) {
          resume(each);
        }
      }
    } catch (JournalUnavailableException e) {
      scansAgain = true;
    } finally {
      if (scansAgain) {
        jobs.schedule(SCAN_INTERVAL, this::scan);
      }
    }
  }

  /**
   * Plans before it takes a job over, so that one that cannot resume keeps its stopped owner and
   * reads as interrupted.
   */
  private void resume(OrderStore.Unfinished job) {
    if (job.takeovers() >= MAX_TAKEOVERS) {
      abandon(job, "it has already resumed %d times".formatted(job.takeovers()));
      return;
    }
    Optional<TuningTask> task = jobs.orders().order(job.job()).flatMap(order -> plan(job, order));
    if (task.isPresent()
        && !resources.hasStopped()
        && jobs.orders().takeOver(job, jobs.owners().self())) {
      LOG.info("resuming {}, whose server has stopped", job.job());
      task.get().note("the job has resumed after its server stopped");
      jobs.run(task.get());
    }
  }

  private Optional<TuningTask> plan(OrderStore.Unfinished job, String order) {
    try {
      TuningSpec spec = StoredTuning.parse(order).readForReport(reader);
      return Optional.of(
          new TuningTask(JobKind.TUNING.idOf(job.job()), spec, plan(spec), resources, runner));
    } catch (TuningMismatchException e) {
      abandon(job, String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      LOG.warn("the stored order of {} could not be planned", job.job(), e);
      abandon(job, String.valueOf(e.getMessage()));
    }
    return Optional.empty();
  }

  private void abandon(OrderStore.Unfinished job, String reason) {
    LOG.warn("{} cannot resume: {}", job.job(), reason);
    jobs.orders().putObstacle(job.job(), reason);
  }
}
