package dev.skew.world.replica;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.Weight;
import dev.skew.world.replica.ServerThread.State;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a server, up to {@code max_connections}.
 *
 * <p>Clients send plain requests, so their connection pools are modeled here. A request takes an
 * idle connection of its host or opens a new one, and returns it with the response. Idle
 * connections expire lazily, so that a healthy server needs no timer. A pool with a stated size is
 * kept full, as HikariCP does by default.
 *
 * <p>While a sampled statement waits, the other requests that it stands for arrive, and each takes
 * a connection that mirrors the first.
 */
final class Connections {

  /** The idle connections that a pool without a stated size keeps. */
  private static final int POOL_SIZE = 10;

  private static final long SWEEP_NANOS = SimTime.SECOND;
  private static final long WARNING_NANOS = SimTime.MINUTE;

  /** How often those requests are admitted. Most statements end sooner, and need no mirror. */
  private static final long ARRIVALS_NANOS = 50 * SimTime.MILLISECOND;

  private record Request(String host, long id) {}

  /**
   * The pool of a client process that has announced itself.
   *
   * @param size 0 if it connects on demand
   * @param limit the most connections that it holds; 0 for no limit
   */
  private record SizedPool(int size, int limit, boolean reuses, long nextFillNanos) {}

  private final ServerContext context;
  private final ServerState state;
  private final Counters counters;
  private final Map<Long, Connection> open = new LinkedHashMap<>();
  private final Map<Request, Connection> running = new HashMap<>(); // never iterated
  private final Map<String, ArrayDeque<Connection>> pools = new HashMap<>(); // never iterated
  private final Map<String, SizedPool> sized = new HashMap<>(); // never iterated
  private long lastId;
  private int mirrors;
  private boolean awaitsArrivals;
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
    return connect(account, host, 1);
  }

  /** A refusal counts for a number of attempts. */
  private @Nullable Connection connect(Account account, String host, int attempts) {
    long nowNanos = context.localNanos();
    sweep(nowNanos);
    if (isAtLimit()) {
      counters.add(ServerCounter.CONNECTS, attempts);
      counters.add(ServerCounter.CONNECTS_OVER_LIMIT, attempts);
      if (nowNanos >= nextWarningNanos) {
        nextWarningNanos = nowNanos + WARNING_NANOS;
        context.record(new ReplicaEvent.ConnectionsExhausted(context.self, limit()));
      }
      return null;
    }
    if (state.lockedAccounts.contains(account)) {
      counters.add(ServerCounter.CONNECTS, attempts);
      counters.add(ServerCounter.CONNECTS_LOCKED, attempts);
      return null;
    }
    return open(account, host, nowNanos);
  }

  Connection connectAdministrator() {
    return open(Account.ROOT, "localhost", context.localNanos());
  }

  /** Whether a client's pool has a connection, so that its request needs no handshake. */
  boolean hasIdle(NodeId client) {
    sweep(context.localNanos());
    return !pool(client.name()).isEmpty();
  }

  private Connection open(Account account, String host, long nowNanos) {
    counters.increment(ServerCounter.CONNECTS);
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
    if (mirrors > 0 && pool(client.name()).isEmpty() && room(client.name()) <= 0) {
      takeOverMirror(client.name(), nowNanos);
    }
    Connection connection = borrow(client.name(), request.weight().count());
    if (connection == null) {
      return null;
    }
    connection.start(request.operation(), nowNanos);
    connection.weight = request.weight();
    connection.request = request.id();
    Connection duplicate = running.put(new Request(client.name(), request.id()), connection);
    if (duplicate != null) {
      release(duplicate, nowNanos);
    }
    counters.raise(ServerCounter.MAX_RUNNING_STATEMENTS, busy());
    fill(client.name(), nowNanos);
    return connection;
  }

  /** Fills a client's pool, and returns whether it has an idle connection. */
  boolean logIn(NodeId client) {
    sweep(context.localNanos());
    Connection connection = borrow(client.name(), 1);
    if (connection != null) {
      pool(client.name()).addLast(connection);
      fill(client.name(), context.localNanos());
    }
    return connection != null;
  }

  private @Nullable Connection borrow(String host, int attempts) {
    Connection idle = pool(host).pollLast();
    return idle != null ? idle : connect(Account.APP, host, attempts);
  }

  /** How many more connections a client's pool may open. It has closed the abandoned ones. */
  private long room(String host) {
    SizedPool pool = sized.get(host);
    return pool == null || pool.limit == 0
        ? Integer.MAX_VALUE
        : pool.limit - ofHost(host).filter(each -> !each.isAbandoned).count();
  }

  /** Frees a connection for a simulated request. The request that had it waits for another. */
  private void takeOverMirror(String host, long nowNanos) {
    for (Connection each : ofHost(host).toList()) {
      Connection original = each.original;
      if (original != null && !each.isAbandoned) {
        release(each, nowNanos);
        original.arrived--;
        awaitArrivals(original);
        return;
      }
    }
  }

  /** Sets the timer if a statement is running, and some of its requests have not arrived. */
  void awaitArrivals(Connection connection) {
    if (!awaitsArrivals && connection.arrived < connection.weight.count()) {
      awaitsArrivals = true;
      context.setTimer(ReplicaTimer.Kind.ARRIVALS, 0, ARRIVALS_NANOS);
    }
  }

  void onArrivals() {
    awaitsArrivals = false;
    long nowNanos = context.localNanos();
    for (Connection each :
        open.values().stream().filter(it -> it.arrived < it.weight.count()).toList()) {
      if (nowNanos - each.sinceNanos >= ARRIVALS_NANOS) {
        addMirrors(each, nowNanos);
      }
      awaitArrivals(each);
    }
    counters.raise(ServerCounter.MAX_RUNNING_STATEMENTS, busy());
  }

  /** After a timeout the others time out too, which makes room in the pool for all of them. */
  private void addMirrors(Connection original, long nowNanos) {
    String host = original.host;
    int due = original.weight.arrivedAfter(nowNanos - original.sinceNanos);
    long free = original.isAbandoned ? due : pool(host).size() + Math.max(0, room(host));
    for (; original.arrived < due && free > 0; free--) {
      Connection mirror = borrow(host, due - original.arrived);
      if (mirror == null) {
        original.arrived = due;
        return;
      }
      mirror.start(Objects.requireNonNull(original.statement), nowNanos);
      mirror.original = original;
      mirror.isAbandoned = original.isAbandoned;
      original.mirrors.add(mirror);
      original.arrived++;
      mirrors++;
    }
  }

  /** Takes effect with the client's next statement. */
  void sizePool(NodeId client, int size, int limit, boolean reuses) {
    sized.put(client.name(), new SizedPool(size, limit, reuses, Long.MIN_VALUE));
  }

  /** Opens or closes connections until a pool has its size, at most once a second. */
  private void fill(String host, long nowNanos) {
    SizedPool pool = sized.get(host);
    if (pool == null || pool.size == 0 || nowNanos < pool.nextFillNanos) {
      return;
    }
    sized.put(host, new SizedPool(pool.size, pool.limit, pool.reuses, nowNanos + SWEEP_NANOS));
    long count = ofHost(host).filter(each -> !each.isAbandoned).count();
    for (; count > pool.size && !pool(host).isEmpty(); count--) {
      close(pool(host).getFirst(), /* isAborted= */ false);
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
      each.arrived = each.weight.count();
      if (each.statement == null) {
        close(each, /* isAborted= */ true);
      }
    }
  }

  private Stream<Connection> ofHost(String host) {
    return open.values().stream()
        .filter(each -> each.account == Account.APP && each.host.equals(host));
  }

  private int idleLimit(String host) {
    SizedPool pool = sized.get(host);
    if (pool != null && !pool.reuses) {
      return 0;
    }
    return pool == null || pool.size == 0 ? POOL_SIZE : pool.size;
  }

  /** Ends a statement, if it is running, and returns how many requests it stood for. */
  int finish(NodeId client, long request) {
    Connection connection = running.remove(new Request(client.name(), request));
    if (connection == null) {
      return 1;
    }
    int count = connection.weight.count();
    long nowNanos = context.localNanos();
    if (nowNanos - connection.sinceNanos > context.variable(ServerVariable.LONG_QUERY_TIME)) {
      counters.add(ServerCounter.SLOW_QUERIES, count);
    }
    release(connection, nowNanos);
    return count;
  }

  /** A client has timed out and closed its socket. The server notices when it responds. */
  void abandon(NodeId client, long request) {
    Connection connection = running.get(new Request(client.name(), request));
    if (connection != null) {
      connection.isAbandoned = true;
      connection.mirrors.forEach(each -> each.isAbandoned = true);
    }
  }

  /** Ends the statement of a connection, and those of its mirrors. */
  void release(Connection connection, long nowNanos) {
    check(connection.statement != null, "connection %d is released twice", connection.id);
    while (!connection.mirrors.isEmpty()) {
      release(connection.mirrors.get(0), nowNanos);
    }
    if (connection.original != null) {
      connection.original.mirrors.remove(connection);
      connection.original = null;
      mirrors--;
    }
    connection.weight = Weight.ONE;
    connection.arrived = 1;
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

  int busy() {
    return running.size() + mirrors;
  }

  long free() {
    return limit() > 0 ? Math.max(0, limit() - open.size()) : Integer.MAX_VALUE;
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
