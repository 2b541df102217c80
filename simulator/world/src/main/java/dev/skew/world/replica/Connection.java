package dev.skew.world.replica;

import dev.skew.world.kv.Operation;
import org.jspecify.annotations.Nullable;

/** A client connection and its server thread. Times are on the server's monotonic clock. */
final class Connection {

  final long id;
  final Account account;
  final String host;
  final long openedNanos;
  final long waitTimeoutNanos;

  ServerThread.State state = ServerThread.State.SLEEPING;
  long sinceNanos;
  @Nullable Operation statement;
  long request;
  String sql = "";

  /** Whether it closes when its statement ends, because it was killed or its client has left. */
  boolean isAbandoned;

  Connection(long id, Account account, String host, long openedNanos, long waitTimeoutNanos) {
    this.id = id;
    this.account = account;
    this.host = host;
    this.openedNanos = openedNanos;
    this.waitTimeoutNanos = waitTimeoutNanos;
    this.sinceNanos = openedNanos;
  }

  boolean isIdle() {
    return state == ServerThread.State.SLEEPING;
  }

  /** Whether it has been idle for {@code wait_timeout}. */
  boolean isTimedOut(long nowNanos) {
    return isIdle() && nowNanos - sinceNanos >= waitTimeoutNanos;
  }

  ServerThread describe(long nowNanos) {
    return new ServerThread(
        id, account.label(), host, state, nowNanos - sinceNanos, statement, sql);
  }
}
