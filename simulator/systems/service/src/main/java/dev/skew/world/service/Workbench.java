package dev.skew.world.service;

import dev.skew.kernel.Counts;
import dev.skew.kernel.Horizon;
import dev.skew.world.network.Latency;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** An instance's own work, on which faults, defects and background errors act. */
final class Workbench {
  private final ServiceContext context;
  private final double backgroundErrorShare;
  private final CpuWork cpu;

  /** A handler for each single failure that is still to come. */
  private final List<String> failing = new ArrayList<>(0);

  private final ProcessMemory memory;
  private final EventLoop loop;

  Workbench(
      ServiceContext context, double backgroundErrorShare, ProcessMemory memory, EventLoop loop) {
    this.memory = memory;
    this.loop = loop;
    this.context = context;
    this.cpu = new CpuWork(context);
    this.backgroundErrorShare = backgroundErrorShare;
  }

  void intervene(ServiceInput.Intervention action) {
    if (action instanceof ServiceInput.FailOnce once) {
      failing.add(once.handler());
    }
  }

  /**
   * Works on some requests of a job. The work runs to completion even if the caller has given up,
   * like a query that cannot be canceled.
   *
   * @param passed receives the number of requests that go on, if there are any
   * @param failed receives the others
   */
  void work(Job job, int count, Latency duration, IntConsumer passed, Continuation failed) {
    long healthyNanos = duration.sampleNanos(context.random.nextDouble());
    long workNanos = Math.round(healthyNanos * cpu.slowdownOf(job.handler, healthyNanos));
    long blockNanos = context.defects().blockNanos(job.handler);
    if (blockNanos > 0) {
      loop.block(blockNanos, count);
    }
    long waitNanos = Horizon.round(workNanos * (context.defects().waiting(job.handler) - 1));
    Runnable done = () -> onDone(job, count, workNanos + waitNanos, passed, failed);
    if (job.isInternal()) {
      // A scheduled job spends its time waiting, and would otherwise hold up the requests.
      context.after(blockNanos + workNanos + waitNanos, done);
    } else {
      long cpuNanos = Math.round(workNanos * context.server.cpuShare());
      long idleNanos = blockNanos + waitNanos + workNanos - cpuNanos;
      cpu.start(new CpuWork.Piece(job.handler, healthyNanos, count, done), cpuNanos, idleNanos);
    }
  }

  void onConfigured() {
    cpu.onConfigured();
  }

  private void onDone(Job job, int count, long workNanos, IntConsumer passed, Continuation failed) {
    String service = context.service().name();
    context.record(
        new ServiceEvent.WorkDone(context.self, service, job.request().id(), workNanos, count));
    memory.leak(job.handler, count);
    if (memory.isFull()) {
      onHeapFull(job, count, failed);
      return;
    }
    Trouble trouble = context.service().trouble();
    int injected =
        trouble.failShare() > 0 ? Counts.binomial(context.random, count, trouble.failShare()) : 0;
    if (injected > 0) {
      job.exception = "handler";
      failed.accept(
          injected,
          trouble.failCode() == 0
              ? Result.of(trouble.failsAs())
              : Result.failure(trouble.failCode()));
    }
    int thrown = context.draw(count - injected, errorShare(job));
    // External load has no caller, and no request statistic would show its failure.
    if (injected + thrown < count && (job.caller != null || job.isInternal())) {
      thrown += failing.remove(job.handler) ? 1 : 0;
    }
    if (thrown > 0) {
      job.exception = "handler";
      context.record(
          job,
          new ServiceEvent.HandlerFailed(
              context.self, service, job.handler, job.isMessage(), thrown));
      failed.accept(thrown, Result.failure(context.defects().errorStatus(job.handler)));
    }
    if (injected + thrown < count) {
      passed.accept(count - injected - thrown);
    }
  }

  private void onHeapFull(Job job, int count, Continuation failed) {
    if (memory.exitsWhenFull()) {
      context.abort("reached the heap limit: out of memory");
    } else {
      job.exception = "handler";
      context.recordRefusal(job, count, "heap");
      failed.accept(count, Result.ERROR);
    }
  }

  private double errorShare(Job job) {
    return job.purpose() == Envelope.Purpose.POISON_MESSAGE
        ? 1
        : context.defects().errorShare(job.handler, backgroundErrorShare);
  }
}
