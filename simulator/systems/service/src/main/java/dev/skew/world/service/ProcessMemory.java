package dev.skew.world.service;

import dev.skew.world.application.Heap;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.SignalSink;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/** The memory that the requests of a process hold or have leaked, and the heap that limits it. */
final class ProcessMemory {

  /** The part of a request's memory that is in the heap, unlike the stack of its thread. */
  private static final long REQUEST_HEAP_BYTES = 16L << 10;

  private static final long REQUEST_RESIDENT_BYTES = 256L << 10;

  private final ServiceContext context;
  private final IntSupplier inProgress;
  private final long idleBytes;
  private long leakedBytes;

  /**
   * The time until which a defect that exhausts the heap has had its effect; negative before the
   * first.
   */
  private long exhaustedUntilNanos = -1;

  ProcessMemory(ServiceContext context, IntSupplier inProgress) {
    this.context = context;
    this.inProgress = inProgress;
    this.idleBytes = context.server.heap().map(Heap::idleBytes).orElse(0L);
  }

  long leakedBytes() {
    return leakedBytes;
  }

  /** The resident memory beyond that of an idle process. */
  long grownBytes() {
    return retainedBytes() - idleBytes + requestBytes(REQUEST_RESIDENT_BYTES);
  }

  void onConfigured() {
    if (!context.defects().leaksMemory()) {
      leakedBytes = 0;
      exhaustedUntilNanos = -1;
    }
  }

  /** Retains what some requests of a handler leak. */
  void leak(String handler, int count) {
    leakedBytes += count * context.defects().leakedBytesPerRequest(handler);
    if (context.heapLimitBytes.isEmpty()) {
      return;
    }
    long roomBytes = context.heapLimitBytes.get() - idleBytes;
    Optional<Duration> exhaustion = context.defects().heapExhaustion(handler);
    if (exhaustion.isPresent()) {
      long elapsedNanos = exhaustedUntilNanos < 0 ? 0 : context.nowNanos() - exhaustedUntilNanos;
      leakedBytes += Math.round((double) roomBytes * elapsedNanos / exhaustion.get().toNanos());
      exhaustedUntilNanos = context.nowNanos();
    }
    leakedBytes = Math.min(leakedBytes, roomBytes);
  }

  /** Whether the requests in progress do not fit in the heap. */
  boolean isFull() {
    return context.heapLimitBytes.isPresent() && usedBytes() >= context.heapLimitBytes.get();
  }

  boolean exitsWhenFull() {
    return context.server.heap().orElseThrow().onFull() == Heap.OnFull.EXIT;
  }

  /**
   * Whether the process only collects garbage, because failing its requests would free too little.
   */
  boolean isThrashing() {
    return context.heapLimitBytes.isPresent()
        && !exitsWhenFull()
        && retainedBytes() >= context.heapLimitBytes.get();
  }

  void collect(SignalSink sink) {
    if (context.server.heap().isPresent()) {
      long shownBytes = Math.min(usedBytes(), context.heapLimitBytes.orElse(Long.MAX_VALUE));
      List<String> runtime = List.of(context.server.runtime());
      sink.value(Signal.HEAP_USED, runtime, (double) shownBytes);
      context.heapLimitBytes.ifPresent(
          bytes -> sink.value(Signal.HEAP_MAX, runtime, bytes.doubleValue()));
    }
  }

  private long usedBytes() {
    return retainedBytes() + requestBytes(REQUEST_HEAP_BYTES);
  }

  private long retainedBytes() {
    return Math.max(idleBytes, context.defects().filledBytes(context.heapLimitBytes.orElse(0L)))
        + leakedBytes;
  }

  private long requestBytes(long usualBytes) {
    return inProgress.getAsInt() * context.server.requestBytes().orElse(usualBytes);
  }
}
