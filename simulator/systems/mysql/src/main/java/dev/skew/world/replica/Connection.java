package dev.skew.world.replica;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Weight;
import java.util.ArrayList;
import java.util.List;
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

  /** The real requests that its statement stands for. */
  Weight weight = Weight.ONE;

  /** How many of them have taken a connection or were refused one, including the first. */
  int arrived = 1;

  /** The connections of the others, oldest first. They share the state of this one. */
  final List<Connection> mirrors = new ArrayList<>(0);

  /** The connection that this one mirrors. */
  @Nullable Connection original;

  Connection(long id, Account account, String host, long openedNanos, long waitTimeoutNanos) {
    this.id = id;
    this.account = account;
    this.host = host;
    this.openedNanos = openedNanos;
    this.waitTimeoutNanos = waitTimeoutNanos;
    this.sinceNanos = openedNanos;
  }

  void start(Operation operation, long nowNanos) {
    check(statement == null, "connection %d runs two statements", id);
    state = ServerThread.State.EXECUTING;
    sinceNanos = nowNanos;
    statement = operation;
  }

  boolean isIdle() {
    return state == ServerThread.State.SLEEPING;
  }

  /** Whether it has been idle for {@code wait_timeout}. */
  boolean isTimedOut(long nowNanos) {
    return isIdle() && nowNanos - sinceNanos >= waitTimeoutNanos;
  }

  ServerThread describe(long nowNanos) {
    ServerThread.State shown = original == null ? state : original.state;
    return new ServerThread(
        id, account.label(), host, shown, nowNanos - sinceNanos, statement, sql);
  }
}
