package dev.skew.rehearse.writes;

import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** When applications stopped waiting for their writes. A reply after that acknowledges nothing. */
final class Timeouts implements HistoryObserver {

  private static final int ENTRY_BYTES = 150;

  private final Predicate<String> isFollowed;
  private final Map<Request, Long> gaveUpNanos = new HashMap<>(); // never iterated

  /** It names a write that may not have reached a server yet. */
  private record Request(NodeId client, String key, Optional<String> value) {}

  Timeouts(Predicate<String> isFollowed) {
    this.isFollowed = isFollowed;
  }

  @Override
  public void onRetried(long atNanos, Invocation invocation, int retry) {
    giveUp(atNanos, invocation);
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    if (completion.outcome() == Outcome.UNKNOWN) {
      giveUp(completion.atNanos(), invocation);
    }
  }

  private void giveUp(long atNanos, Invocation invocation) {
    Write.valuesOf(invocation.operation())
        .forEach(
            (key, value) -> {
              if (isFollowed.test(key)) {
                gaveUpNanos.put(new Request(invocation.client(), key, value), atNanos);
              }
            });
  }

  /** Whether the client no longer waits for one attempt at a write. */
  boolean hasGivenUp(Write write, Origin attempt) {
    Request request = new Request(attempt.client(), write.id().key(), write.value());
    return gaveUpNanos.getOrDefault(request, Long.MIN_VALUE) > attempt.sentNanos();
  }

  long estimatedBytes() {
    return (long) gaveUpNanos.size() * ENTRY_BYTES;
  }
}
