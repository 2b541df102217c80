package dev.skew.system.etcd.server;

import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** The watch streams of a member ({@code mvcc/watchable_store.go}), which are served every tick. */
public final class WatchHub {

  /** The events that fit into a stream's channel. A watcher further behind is slow. */
  private static final long BUFFERED_EVENTS = 128;

  /** An event's key and revisions on the wire. */
  private static final long EVENT_BYTES = 64;

  /** The memory of a connection with one stream and one watcher. */
  private static final long WATCHER_BYTES = 35 << 10;

  private final EtcdServer server;
  private final long tickNanos;
  private final List<Watch> open = new ArrayList<>();
  private long events;

  WatchHub(EtcdServer server, long tickNanos) {
    this.server = server;
    this.tickNanos = tickNanos;
  }

  /** Opens the watch streams, and one stream that keeps the clients' lease alive. */
  public void open(Watch watch) {
    watch.isSynced = watch.revision < 0;
    watch.revision = watch.isSynced ? server.revision() : watch.revision;
    open.add(watch);
    server.calls().countStarted(EtcdRpc.WATCH, watch.watchers);
    server.calls().countStarted(EtcdRpc.LEASE_KEEP_ALIVE, 1);
  }

  public void close(Watch watch) {
    open.remove(watch);
    // Before 3.5, a stream that its client closes is counted as a failure.
    GrpcCode code = server.options().isAtLeast(5) ? GrpcCode.CANCELED : GrpcCode.UNAVAILABLE;
    server.calls().countHandled(EtcdRpc.WATCH, code, watch.watchers);
    server.calls().countHandled(EtcdRpc.LEASE_KEEP_ALIVE, code, 1);
  }

  long watchers() {
    return sum(watch -> 1);
  }

  long slowWatchers() {
    return sum(watch -> !watch.isSynced && backlog(watch) > BUFFERED_EVENTS ? 1 : 0);
  }

  long pendingEvents() {
    return sum(watch -> watch.isSynced ? 0 : Math.min(backlog(watch), BUFFERED_EVENTS));
  }

  /** The events that were sent to all watchers. */
  long events() {
    return events;
  }

  long residentBytes() {
    return watchers() * WATCHER_BYTES + pendingEvents() * eventBytes();
  }

  void onTick() {
    for (int i = 0; i < open.size(); i++) {
      Watch watch = open.get(i);
      if (!watch.isSynced && watch.revision + 1 < server.store().compactedRevision()) {
        relist(watch);
      } else {
        deliver(watch);
      }
    }
  }

  private void deliver(Watch watch) {
    long count = backlog(watch);
    if (watch.eventsPerSecond > 0) {
      watch.allowance += (double) watch.eventsPerSecond * tickNanos / SimTime.SECOND;
      count = Math.min(count, (long) watch.allowance);
      watch.allowance %= 1;
    }
    watch.revision += count;
    watch.isSynced = backlog(watch) == 0;
    events += count * watch.watchers;
    server.calls().countSent(count * watch.watchers * eventBytes());
  }

  /** The server cancels the watch; each client reads all keys and watches from there. */
  private void relist(Watch watch) {
    server.log(ServerEvent.Kind.WATCH_COMPACTED, server.store().compactedRevision());
    server.calls().countStarted(EtcdRpc.RANGE, watch.watchers);
    server.calls().countHandled(EtcdRpc.RANGE, GrpcCode.OK, watch.watchers);
    server.calls().countSent(watch.watchers * server.store().liveBytes());
    watch.revision = server.revision();
    watch.isSynced = true;
  }

  /** Clients that are ahead of a restored store receive nothing until it has caught up. */
  private long backlog(Watch watch) {
    return Math.max(0, server.revision() - watch.revision);
  }

  private long eventBytes() {
    BackendCounters counters = server.backend().counters();
    return EVENT_BYTES + counters.putBytes / Math.max(1, counters.puts);
  }

  private long sum(ToLongFunction<Watch> perWatcher) {
    long sum = 0;
    for (Watch watch : open) {
      sum += watch.watchers * perWatcher.applyAsLong(watch);
    }
    return sum;
  }
}
