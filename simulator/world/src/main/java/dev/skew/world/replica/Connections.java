package dev.skew.world.replica;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.replica.ServerThread.State;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a server, up to {@code max_connections}.
 *
 * <p>Clients send plain requests, so their connection pools are modeled here. A request takes an
 * idle connection of its host or opens a new one, and returns it with the response. Idle
 * connections expire lazily, so that a healthy server needs no timer. A pool with a stated size is
 * kept full, as HikariCP does by default.
 */
final class Connections {

  /** The idle connections that a pool without a stated size keeps. */
  private static final int POOL_SIZE = 10;

  private static final long SWEEP_NANOS = SimTime.SECOND;
  private static final long WARNING_NANOS = SimTime.MINUTE;

  private record Request(String host, long id) {}

  /**
   * The pool of a client process that has announced itself.
   *
   * @param size 0 if it connects on demand
   */
  private record SizedPool(int size, long nextFillNanos) {}

  private final ServerContext context;
  private final ServerState state;
  private final Counters counters;
  private final Map<Long, Connection> open = new LinkedHashMap<>();
  private final Map<Request, Connection> running = new HashMap<>(); // never iterated
  private final Map<String, ArrayDeque<Connection>> pools = new HashMap<>(); // never iterated
  private final Map<String, SizedPool> sized = new HashMap<>(); // never iterated
  private long lastId;
  private int cachedThreads;
  private long nextSweepNanos = Long.MIN_VALUE;
  private long nextWarningNanos = Long.MIN_VALUE;

  Connections(ServerContext context, ServerState state) {
    this.context = context;
    this.state = state;
    this.counters = context.counters;
    this.lastId =
        context.settings.server().legacyProtocol()
            ? ServerThread.APPLIER_ID
            : ServerThread.LAST_RESERVED_ID;
  }

  void skipIds(int count) {
    lastId += count;
  }

  /** Opens a connection, or returns null; {@link #connectError} then gives the error. */
  @Nullable Connection connect(Account account, String host) {
    long nowNanos = context.localNanos();
    sweep(nowNanos);
    counters.increment(ServerCounter.CONNECTS);
    if (isAtLimit()) {
      counters.increment(ServerCounter.CONNECTS_OVER_LIMIT);
      if (nowNanos >= nextWarningNanos) {
        nextWarningNanos = nowNanos + WARNING_NANOS;
        context.record(new ReplicaEvent.ConnectionsExhausted(context.self, limit()));
      }
      return null;
    }
    if (state.lockedAccounts.contains(account)) {
      counters.increment(ServerCounter.CONNECTS_LOCKED);
      return null;
    }
    return open(account, host, nowNanos);
  }

  Connection connectAdministrator() {
    counters.increment(ServerCounter.CONNECTS);
    return open(Account.ROOT, "localhost", context.localNanos());
  }

  /** Whether a client's pool has a connection, so that its request needs no handshake. */
  boolean hasIdle(NodeId client) {
    sweep(context.localNanos());
    return !pool(client.name()).isEmpty();
  }

  private Connection open(Account account, String host, long nowNanos) {
    if (cachedThreads > 0) {
      cachedThreads--;
    } else {
      counters.increment(ServerCounter.THREADS_CREATED);
    }
    long waitTimeout = context.variable(ServerVariable.WAIT_TIMEOUT);
    Connection connection = new Connection(++lastId, account, host, nowNanos, waitTimeout);
    open.put(connection.id, connection);
    counters.raise(ServerCounter.MAX_USED_CONNECTIONS, open.size());
    return connection;
  }

  /** Why the last attempt to connect failed. */
  SqlError connectError(Account account, String host) {
    return isAtLimit() ? SqlError.tooManyConnections() : SqlError.accountLocked(account, host);
  }

  /** Starts a client's statement, or returns null if it gets no connection. */
  @Nullable Connection begin(NodeId client, ClientRequest request) {
    long nowNanos = context.localNanos();
    sweep(nowNanos);
    Connection connection = pool(client.name()).pollLast();
    if (connection == null) {
      connection = connect(Account.APP, client.name());
    }
    if (connection == null) {
      return null;
    }
    check(connection.statement == null, "connection %d runs two statements", connection.id);
    connection.state = State.EXECUTING;
    connection.sinceNanos = nowNanos;
    connection.statement = request.operation();
    connection.request = request.id();
    Connection duplicate = running.put(new Request(client.name(), request.id()), connection);
    if (duplicate != null) {
      release(duplicate, nowNanos);
    }
    counters.raise(ServerCounter.MAX_RUNNING_STATEMENTS, running.size());
    fill(client.name(), nowNanos);
    return connection;
  }

  /** Takes effect with the client's next statement. */
  void sizePool(NodeId client, int size) {
    sized.put(client.name(), new SizedPool(size, Long.MIN_VALUE));
  }

  /** Opens or closes connections until a pool has its size, at most once a second. */
  private void fill(String host, long nowNanos) {
    SizedPool pool = sized.get(host);
    if (pool == null || pool.size == 0 || nowNanos < pool.nextFillNanos) {
      return;
    }
    sized.put(host, new SizedPool(pool.size, nowNanos + SWEEP_NANOS));
    long count = ofHost(host).filter(each -> !each.isAbandoned).count();
    for (; count > pool.size && !pool(host).isEmpty(); count--) {
      close(pool(host).getFirst(), false);
    }
    for (; count < pool.size; count++) {
      Connection added = connect(Account.APP, host);
      if (added == null) {
        return;
      }
      pool(host).addFirst(added);
    }
  }

  /** The sockets of a client process have closed. Its running statements continue. */
  void closePool(NodeId client) {
    if (sized.remove(client.name()) == null) {
      return;
    }
    for (Connection each : ofHost(client.name()).toList()) {
      each.isAbandoned = true;
      if (each.statement == null) {
        close(each, true);
      }
    }
  }

  private Stream<Connection> ofHost(String host) {
    return open.values().stream()
        .filter(each -> each.account == Account.APP && each.host.equals(host));
  }

  private int idleLimit(String host) {
    SizedPool pool = sized.get(host);
    return pool == null || pool.size == 0 ? POOL_SIZE : pool.size;
  }

  /** Ends a statement, if it is running. */
  void finish(NodeId client, long request) {
    Connection connection = running.remove(new Request(client.name(), request));
    if (connection != null) {
      long nowNanos = context.localNanos();
      if (nowNanos - connection.sinceNanos > context.variable(ServerVariable.LONG_QUERY_TIME)) {
        counters.increment(ServerCounter.SLOW_QUERIES);
      }
      release(connection, nowNanos);
    }
  }

  /** A client has timed out and closed its socket. The server notices when it responds. */
  void abandon(NodeId client, long request) {
    Connection connection = running.get(new Request(client.name(), request));
    if (connection != null) {
      connection.isAbandoned = true;
    }
  }

  private void release(Connection connection, long nowNanos) {
    check(connection.statement != null, "connection %d is released twice", connection.id);
    connection.state = State.SLEEPING;
    connection.sinceNanos = nowNanos;
    connection.statement = null;
    ArrayDeque<Connection> pool = pool(connection.host);
    if (connection.isAbandoned
        || pool.size() >= idleLimit(connection.host)
        || isExpired(connection, nowNanos)) {
      close(connection, connection.isAbandoned);
    } else {
      pool.addLast(connection);
    }
  }

  /** Closes a connection that runs no statement. */
  void close(Connection connection, boolean isAborted) {
    if (open.remove(connection.id) == null) {
      return;
    }
    if (connection.account == Account.APP) {
      pool(connection.host).remove(connection);
    }
    if (isAborted) {
      counters.increment(ServerCounter.ABORTED_CLIENTS);
    }
    cachedThreads = Math.min(cachedThreads + 1, context.settings.server().threadCacheSize());
  }

  private void sweep(long nowNanos) {
    if (nowNanos >= nextSweepNanos) {
      nextSweepNanos = nowNanos + SWEEP_NANOS;
      open.values().stream()
          .filter(each -> isExpired(each, nowNanos))
          .toList()
          .forEach(each -> close(each, each.isTimedOut(nowNanos) && !isRetiredFirst(each)));
    }
  }

  /** An open transaction has a timer instead, because its end wakes other threads. */
  private boolean isExpired(Connection connection, long nowNanos) {
    if (!connection.isIdle() || connection.account == Account.BATCH) {
      return false;
    }
    return connection.isTimedOut(nowNanos) || nowNanos >= retirementNanos(connection);
  }

  /** Whether its pool closes an idle connection before the server does. */
  private boolean isRetiredFirst(Connection connection) {
    return retirementNanos(connection) <= connection.sinceNanos + connection.waitTimeoutNanos;
  }

  private long retirementNanos(Connection connection) {
    return connection.account == Account.APP
        ? connection.openedNanos + context.settings.server().connectionLifetimeNanos()
        : Long.MAX_VALUE;
  }

  private ArrayDeque<Connection> pool(String host) {
    return pools.computeIfAbsent(host, absent -> new ArrayDeque<>());
  }

  private long limit() {
    return context.variable(ServerVariable.MAX_CONNECTIONS);
  }

  private boolean isAtLimit() {
    return limit() > 0 && open.size() >= limit();
  }

  /** Whether a new connection would be refused. It changes nothing. */
  boolean isExhausted(long nowNanos) {
    return isAtLimit() && live(nowNanos).count() >= limit();
  }

  /** The connections that have not expired, oldest first. It changes nothing. */
  Stream<Connection> live(long nowNanos) {
    return open.values().stream().filter(each -> !isExpired(each, nowNanos));
  }

  List<Connection> of(Account account) {
    return open.values().stream().filter(each -> each.account == account).toList();
  }

  @Nullable Connection withId(long id) {
    return open.get(id);
  }

  int cachedThreads(long nowNanos) {
    long expired = open.size() - live(nowNanos).count();
    return (int) Math.min(cachedThreads + expired, context.settings.server().threadCacheSize());
  }

  long estimatedBytes() {
    return open.size() * 130L + running.size() * 200L + pools.size() * 150L;
  }
}
