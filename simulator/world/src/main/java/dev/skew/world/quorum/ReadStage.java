package dev.skew.world.quorum;

import dev.skew.kernel.SimTime;
import dev.skew.world.quorum.StoreCounters.Counter;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/** The thread pool that reads from local storage. */
final class ReadStage {

  /** Cassandra's {@code concurrent_reads}. */
  private static final int THREADS = 32;

  /** Shorter reads complete immediately, which saves healthy nodes an event per read. */
  private static final long MIN_WAIT_NANOS = SimTime.MILLISECOND;

  private final StoreContext context;
  private final StorageEngine engine;
  private final Sink sink;
  private final Map<Long, Task> active = new HashMap<>(); // never iterated
  private final ArrayDeque<Task> pending = new ArrayDeque<>();
  private long lastToken;

  /** Called when the local read for the coordinator at {@code from} is complete. */
  interface Sink {
    void onRead(int from, long id, String key);
  }

  private record Task(int from, long id, String key, long sinceNanos) {}

  ReadStage(StoreContext context, StorageEngine engine, Sink sink) {
    this.context = context;
    this.engine = engine;
    this.sink = sink;
  }

  void submit(int from, long id, String key) {
    if (active.size() < THREADS) {
      run(from, id, key);
    } else {
      pending.add(new Task(from, id, key, context.nowNanos()));
    }
  }

  private void run(int from, long id, String key) {
    long nanos = engine.read(key);
    if (nanos < MIN_WAIT_NANOS) {
      sink.onRead(from, id, key);
    } else {
      active.put(--lastToken, new Task(from, id, key, context.nowNanos()));
      context.setTimer(lastToken, nanos);
    }
  }

  /** Completes a read, and drops queued reads whose coordinator has timed out. */
  void onTimer(long token) {
    Task done = active.remove(token);
    long oldest = context.nowNanos() - context.settings.requests().readTimeoutNanos();
    while (active.size() < THREADS && !pending.isEmpty()) {
      Task next = pending.remove();
      if (next.sinceNanos < oldest) {
        context.counters.increment(Counter.READS_DROPPED);
      } else {
        run(next.from, next.id, next.key);
      }
    }
    if (done != null) {
      sink.onRead(done.from, done.id, done.key);
    }
  }

  int active() {
    return active.size();
  }

  int pending() {
    return pending.size();
  }
}
