package dev.skew.observe.table;

import dev.skew.kernel.SequenceMap;
import dev.skew.observe.log.SiteClocks;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.function.Function;

/** Tracks the client requests to one system, from invocation to completion. */
final class ClientAgent implements HistoryObserver {

  private final Function<Invocation, String> layerOf;
  private final SiteClocks clocks;
  private final RequestLog requests;
  private final WriteLog writes;
  private final boolean hasOwnLog;
  private final SequenceMap<TrackedRequest> pending = new SequenceMap<>();

  /**
   * @param hasOwnLog whether the servers log writes themselves
   */
  ClientAgent(
      Function<Invocation, String> layerOf,
      SiteClocks clocks,
      RequestLog requests,
      WriteLog writes,
      boolean hasOwnLog) {
    this.layerOf = layerOf;
    this.clocks = clocks;
    this.requests = requests;
    this.writes = writes;
    this.hasOwnLog = hasOwnLog;
  }

  @Override
  public void onInvoked(Invocation invocation) {
    long writtenNanos = clocks.nanosOn(invocation.client(), invocation.invokedNanos());
    pending.put(
        invocation.id(),
        new TrackedRequest(invocation, layerOf.apply(invocation), writtenNanos, 0));
  }

  @Override
  public void onRetried(long atNanos, Invocation invocation, int retry) {
    TrackedRequest request = pending.get(invocation.id());
    if (request != null) {
      pending.put(
          invocation.id(),
          new TrackedRequest(invocation, request.layer(), request.writtenNanos(), retry));
    }
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    TrackedRequest request = pending.remove(invocation.id());
    if (request != null) {
      requests.onCompleted(request, completion);
      logAcknowledgedWrites(invocation, completion);
    }
  }

  /** The server may have applied a write whose response reached the client too late. */
  @Override
  public void onLateAnswer(Invocation invocation, Completion completion) {
    logAcknowledgedWrites(invocation, completion);
  }

  private void logAcknowledgedWrites(Invocation invocation, Completion completion) {
    if (hasOwnLog || completion.outcome() != Outcome.OK) {
      return;
    }
    for (WrittenValue written : WrittenValue.of(invocation.operation())) {
      writes.onAcknowledged(
          completion.atNanos(), layerOf.apply(invocation), invocation.node(), written);
    }
  }
}
