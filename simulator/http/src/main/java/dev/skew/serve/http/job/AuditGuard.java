package dev.skew.serve.http.job;

import dev.skew.audit.Audit;
import dev.skew.audit.AuditJob;
import dev.skew.audit.AuditRequest;
import dev.skew.monitoring.repository.MemoryNeed;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.promql.Durations;
import dev.skew.project.WiringReport;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.ClientSockets;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.MemoryBudget;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the audits of requests within the server's memory and a deadline, and ends each with its
 * client.
 */
public record AuditGuard(
    ActorSystem<?> system, MemoryBudget budget, Duration deadline, ClientSockets clients) {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  /** Runs an audit on the current thread, which is interrupted to stop it. */
  Audit run(Call call, AuditRequest request) {
    return withRoomFor(request.files(), () -> watched(call, () -> AuditJob.run(request)));
  }

  /**
   * Runs a job that includes an audit, once a trial has shown that the audit keeps to the limits.
   * The job itself must not be interrupted: that would close the shared archive from which it reads
   * the built-in files.
   */
  <T> T afterTrial(Call call, List<RepositoryFile> files, Supplier<T> job) {
    if (files.isEmpty()) {
      return job.get();
    }
    return withRoomFor(
        files,
        () -> {
          watched(call, () -> WiringReport.of(files));
          return job.get();
        });
  }

  private <T> T withRoomFor(List<RepositoryFile> files, Supplier<T> work) {
    long bytes = MemoryNeed.bytesFor(files);
    if (bytes > budget.sandboxBytes()) {
      throw tooLarge("about " + ((bytes >> 20) + 1) + " MiB");
    }
    return budget.withRoomFor(bytes, work);
  }

  private <T> T watched(Call call, Supplier<T> work) {
    Watch watch = new Watch(call);
    Cancellable timer =
        system
            .scheduler()
            .scheduleWithFixedDelay(
                CHECK_INTERVAL, CHECK_INTERVAL, watch::check, system.executionContext());
    try {
      return work.get();
    } catch (RuntimeException e) {
      throw Objects.requireNonNullElse(watch.reason(), e);
    } finally {
      timer.cancel();
      watch.end();
    }
  }

  private HttpProblem tooLarge(String need) {
    return HttpProblem.tooLarge(
            "the audit needs %s, and skew.limits.sandbox-memory is %d MiB; send fewer files, run skew audit on your machine, or raise the limit and the heap (-Xmx)"
                .formatted(need, budget.sandboxBytes() >> 20))
        .with("limit", budget.sandboxBytes());
  }

  /**
   * Watches the thread that creates it. The lock keeps an interrupt from reaching that thread's
   * next task.
   */
  private final class Watch {
    private final Thread worker = Thread.currentThread();
    private final long startNanos = System.nanoTime();
    private final AuditMemory memory = new AuditMemory(worker);
    private final Call call;
    private @Nullable HttpProblem reason;
    private boolean isOver;

    Watch(Call call) {
      this.call = call;
    }

    synchronized void check() {
      if (isOver) {
        return;
      }
      if (System.nanoTime() - startNanos > deadline.toNanos()) {
        reason =
            HttpProblem.unavailable(
                "the audit did not end within skew.limits.audit-time (%s); send fewer files, run skew audit on your machine, or raise the limit"
                    .formatted(Durations.format(deadline.toMillis())));
      } else if (memory.isFillingHeap(budget.sandboxBytes())) {
        reason = tooLarge("more memory than is free");
      } else if (clients.hasLeft(call.request())) {
        reason = HttpProblem.badRequest("the client closed its connection before the audit ended");
      }
      if (reason != null) {
        worker.interrupt();
      }
    }

    synchronized @Nullable HttpProblem reason() {
      return reason;
    }

    synchronized void end() {
      isOver = true;
      if (reason != null) {
        Thread.interrupted();
      }
    }
  }
}
