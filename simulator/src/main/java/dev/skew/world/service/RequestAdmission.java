package dev.skew.world.service;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.service.LoadShedding.Policy;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An instance's admission control, which starts, queues or rejects each call. */
final class RequestAdmission {

  private final ServiceContext context;
  private final Consumer<Job> startJob;
  private final ArrayDeque<Job> queue = new ArrayDeque<>();
  private int active;
  private long emptyNanos;

  /**
   * @param startJob starts a job; {@link #onJobFinished} must follow
   */
  RequestAdmission(ServiceContext context, Consumer<Job> startJob) {
    this.context = context;
    this.startJob = startJob;
  }

  int queueLength() {
    return queue.size();
  }

  int active() {
    return active;
  }

  void onCall(@Nullable NodeId caller, ServiceMessage.Call call) {
    ServiceSettings service = context.service();
    if (caller != null) {
      context.counters.onRequest(call.attempt() > 1);
    } else {
      context.counters.onExternalRequest();
    }
    if (queue.isEmpty()) {
      emptyNanos = context.nowNanos();
    }
    long maxWaitNanos = service.shedding().maxWaitNanos(context.nowNanos() - emptyNanos);
    Job job = new Job(caller, call, context.nowNanos(), maxWaitNanos);
    if (isEntryService()
        && !AdmissionGate.admits(context.graph().admitted(), call.request().user())) {
      reject(job, Status.OVERLOADED, "gate");
    } else if (service.shedding().rejects(call.request(), queue.size())) {
      reject(job, Status.OVERLOADED, "shed");
    } else if (active < service.concurrency()) {
      active++;
      startJob.accept(job);
    } else if (queue.size() < service.queueLimit()) {
      queue.addLast(job);
    } else {
      reject(job, Status.OVERLOADED, "queue-full");
    }
  }

  private boolean isEntryService() {
    return context.service().name().equals(context.graph().entry());
  }

  /** Removes a job from the queue; false if it is not queued. */
  boolean cancelQueued(NodeId caller, long call) {
    for (Iterator<Job> waiting = queue.iterator(); waiting.hasNext(); ) {
      Job job = waiting.next();
      if (caller.equals(job.caller) && job.call.id() == call) {
        waiting.remove();
        context.counters.onCanceled(context.nowNanos() - job.arrivedNanos);
        return true;
      }
    }
    return false;
  }

  /** Frees the slot of a finished job and starts queued ones. */
  void onJobFinished() {
    check(active > 0, "a job finished with %d active and %d queued", active, queue.size());
    active--;
    while (active < context.service().concurrency() && !queue.isEmpty()) {
      Job next = queue.removeFirst();
      if (queue.isEmpty()) {
        emptyNanos = context.nowNanos();
      }
      if (next.isExpired(context.nowNanos())) {
        reject(next, Status.EXPIRED, "expired");
      } else if (isShedNow(next)) {
        reject(next, Status.OVERLOADED, "shed");
      } else {
        active++;
        startJob.accept(next);
      }
    }
  }

  private boolean isShedNow(Job job) {
    return context.service().shedding().policy() == Policy.CODEL
        && job.hasWaitedTooLong(context.nowNanos());
  }

  private void reject(Job job, Status status, String reason) {
    context.record(
        new ServiceEvent.CallRefused(
            context.self, context.service().name(), job.request().id(), reason));
    context.respond(job, status);
  }
}
