package dev.skew.world.service;

import dev.skew.kernel.SimTime;
import dev.skew.world.application.Defect;
import dev.skew.world.meter.SignalSink;
import dev.skew.world.sampling.LoadGauge;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the inputs of a process in order. They wait while its code blocks or its heap thrashes. */
final class EventLoop {

  /** Longer than the timeout of any scrape. */
  private static final long STALLED_NANOS = 60 * SimTime.MINUTE;

  private record Waiting(ServiceInput input, long sinceNanos) {}

  private final ServiceContext context;
  private final ProcessMemory memory;
  private final Consumer<ServiceInput> handler;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private final LoopLag lag = new LoopLag();
  private @Nullable LoadGauge load;

  /** Ends the current block; null without one. */
  private @Nullable ServiceTimer wakeUp;

  private long blockedUntilNanos;
  private boolean hasBlockingTimer;

  EventLoop(ServiceContext context, ProcessMemory memory, Consumer<ServiceInput> handler) {
    this.context = context;
    this.memory = memory;
    this.handler = handler;
  }

  void accept(ServiceInput input) {
    if (input instanceof ServiceInput.Configured || input instanceof ServiceInput.Started) {
      handler.accept(input);
      armBlockingTimer();
      if (!waiting.isEmpty()) { // by a timer, because a frozen process is configured too
        context.after(0, () -> {});
      }
      return;
    }
    boolean isWakeUp =
        input instanceof ServiceInput.TimerFired fired && fired.timer().equals(wakeUp);
    if (isWakeUp || (waiting.isEmpty() && canRun())) {
      handler.accept(input);
    } else {
      waiting.addLast(new Waiting(input, context.nowNanos()));
    }
    while (!waiting.isEmpty() && canRun()) {
      handler.accept(waiting.removeFirst().input());
    }
  }

  /** Runs some pieces of synchronous code, one after the other. */
  void block(long nanos, int count) {
    if (load == null) {
      load = context.sampling.gauge("the event loop of " + context.service().name());
    }
    load.addWork((double) nanos * count);
    if (count > 1) { // other work would run between the real ones
      load.markContended();
    }
    blockedUntilNanos = Math.max(blockedUntilNanos, context.nowNanos()) + nanos * count;
    lag.onBlocks(nanos, count, blockedUntilNanos);
    if (wakeUp != null) {
      wakeUp.cancel();
    }
    wakeUp = context.after(blockedUntilNanos - context.nowNanos(), () -> wakeUp = null);
  }

  /** Estimates the wait of an input that arrives now, as at least that of the oldest so far. */
  long waitNanos(long nowNanos) {
    if (memory.isThrashing()) {
      return STALLED_NANOS;
    }
    long oldestNanos = waiting.isEmpty() ? 0 : nowNanos - waiting.getFirst().sinceNanos();
    return Math.max(oldestNanos, blockedUntilNanos - nowNanos);
  }

  int waitingInputs() {
    return waiting.size();
  }

  void collect(SignalSink sink) {
    if (context.server.hasEventLoop()) {
      lag.collect(Math.max(context.nowNanos(), blockedUntilNanos), sink);
    }
  }

  private boolean canRun() {
    return wakeUp == null && !memory.isThrashing();
  }

  private void armBlockingTimer() {
    Optional<Defect.BlockingTimer> timer = context.defects().blockingTimer();
    if (timer.isPresent() && !hasBlockingTimer) {
      hasBlockingTimer = true;
      context.after(timer.get().every().toNanos(), this::onBlockingTimer);
    }
  }

  private void onBlockingTimer() {
    hasBlockingTimer = false;
    context.defects().blockingTimer().ifPresent(timer -> block(timer.length().toNanos(), 1));
    armBlockingTimer();
  }
}
