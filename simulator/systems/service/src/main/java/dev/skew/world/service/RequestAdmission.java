package dev.skew.world.service;

import dev.skew.world.service.LoadShedding.Policy;
import dev.skew.world.topology.NodeId;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** An instance's admission control, which starts, queues or rejects each call. */
final class RequestAdmission {
  private final ServiceContext context;
  private final ObjIntConsumer<Job> start;
  private final WaitingLine<QueuedJob> workers;
  private long emptyNanos;
  private long startedNanos;

  /**
   * @param start starts some requests of a job; {@link #onFinished} must follow
   */
  RequestAdmission(ServiceContext context, ObjIntConsumer<Job> start) {
    this.context = context;
    this.start = start;
    this.workers =
        new WaitingLine<>(
            context,
            "the workers of " + context.service().name(),
            () -> context.service().concurrency(),
            () -> false);
  }

  int queueLength() {
    return workers.reportedLength();
  }

  int active() {
    return workers.inUse();
  }

  /**
   * Estimates the wait of a request that arrives now, as the wait so far of the oldest in the
   * queue. With an empty queue, it is the time for which all workers have been busy.
   */
  long waitNanos(long nowNanos) {
    QueuedJob oldest = workers.find(any -> true);
    if (oldest != null) {
      return nowNanos - oldest.job.arrivedNanos;
    }
    return active() < context.service().concurrency() ? 0 : nowNanos - startedNanos;
  }

  /** Decides on the unanswered requests of a job that has just arrived. */
  void admit(Job job) {
    ServiceSettings service = context.service();
    if (workers.length() == 0) {
      emptyNanos = context.nowNanos();
    }
    job.maxWaitNanos = service.shedding().maxWaitNanos(context.nowNanos() - emptyNanos);
    if (isGated(job) && !AdmissionGate.admits(context.graph().admitted(), job.request().user())) {
      context.reject(job, job.unanswered, Result.OVERLOADED, "gate");
    } else if (service.shedding().rejects(job.request(), workers.length())) {
      context.reject(job, job.unanswered, Result.OVERLOADED, "shed");
    } else {
      workers.join(new QueuedJob(job), service.queueLimit());
    }
  }

  private boolean isGated(Job job) {
    return job.isFromUser()
        || (job.caller == null && context.service().name().equals(context.graph().entry()));
  }

  /** The job of a call; null if it is not queued. */
  @Nullable Job queued(NodeId caller, long call) {
    QueuedJob queued = find(caller, call);
    return queued == null ? null : queued.job;
  }

  /** Removes a job from the queue and returns it; null if it is not queued. */
  @Nullable Job cancelQueued(NodeId caller, long call) {
    QueuedJob queued = find(caller, call);
    if (queued == null) {
      return null;
    }
    workers.leave(queued);
    return queued.job;
  }

  private @Nullable QueuedJob find(NodeId caller, long call) {
    return workers.find(each -> caller.equals(each.job.caller) && each.job.call.id() == call);
  }

  /** Frees the workers of finished requests and starts queued ones. */
  void onFinished(int count, long heldNanos) {
    workers.release(count, heldNanos);
  }

  private final class QueuedJob extends WaitingLine.Waiter {
    final Job job;

    QueuedJob(Job job) {
      super(job.unanswered);
      this.job = job;
    }

    @Override
    void start(int count) {
      startedNanos = context.nowNanos();
      start.accept(job, count);
    }

    @Override
    void overflow(int count) {
      context.reject(job, count, Result.OVERLOADED, "queue-full");
    }

    @Override
    void onTurn() {
      if (waiting == 0) {
        return;
      }
      if (job.isExpired(context.nowNanos())) {
        context.reject(job, workers.leave(this), Result.EXPIRED, "expired");
      } else if (context.service().shedding().policy() == Policy.CODEL
          && job.hasWaitedTooLong(context.nowNanos())) {
        context.reject(job, workers.leave(this), Result.OVERLOADED, "shed");
      }
    }
  }
}
