package dev.skew.system.postgres.pooler;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.rehearse.shell.Call;
import dev.skew.system.postgres.engine.Backend;
import dev.skew.system.postgres.engine.Frontend;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Program;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.engine.ServerControl;
import dev.skew.system.postgres.engine.Statements;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.network.Channel;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * PgBouncer in transaction mode, with one pool for the application in front of the local server.
 */
public final class PgBouncer implements Frontend {

  public static final int PORT = 6432;

  private static final String TOO_MANY_CLIENTS =
      "FATAL:  no more connections allowed (max_client_conn)";
  public static final String WAIT_TIMEOUT = "FATAL:  query_wait_timeout";
  public static final String LOGIN_FAILING =
      "FATAL:  server login has been failing, try again later (server_login_retry)";
  private static final long SERVER_IDLE_NANOS = 600 * SimTime.SECOND;
  private static final long SERVER_LIFETIME_NANOS = 3_600 * SimTime.SECOND;

  /** The connections of one client process. */
  private static final class Client {
    int poolSize;
    int open;
    int busy;
  }

  private record Waiting(ClientRequest request, Client client, long sinceNanos) {}

  /** The counters of {@code SHOW STATS}. */
  public record Totals(
      long transactions, long receivedBytes, long sentBytes, long queryNanos, long waitNanos) {}

  private final Program program;
  private final ServerControl control;
  private final Map<NodeId, Client> clients = new TreeMap<>();
  private final Map<Call, Waiting> waiting = new LinkedHashMap<>();
  private final Map<Call, Backend> active = new LinkedHashMap<>();
  private final ArrayDeque<Backend> idle = new ArrayDeque<>();
  private PoolerSettings settings;
  private Totals totals = new Totals(0, 0, 0, 0, 0);
  private int clientCount;
  private long reconnectedNanos;
  private boolean isPaused;
  private boolean isDispatching;

  public PgBouncer(Program program, ServerControl control, PoolerSettings settings) {
    this.program = program;
    this.control = control;
    this.settings = settings;
    program.every(SimTime.SECOND, this::onSecond);
  }

  @Override
  public void onRequest(NodeId from, ClientRequest request) {
    Client client = clients.computeIfAbsent(from, key -> new Client());
    resize(client, Math.max(client.open, Math.max(client.poolSize, client.busy + 1)));
    if (client.busy == client.open) {
      refuse(from, request, TOO_MANY_CLIENTS);
      return;
    }
    client.busy++;
    waiting.put(new Call(from, request.id()), new Waiting(request, client, program.nowNanos()));
    dispatch();
  }

  @Override
  public void onCancel(Call call) {
    Waiting withdrawn = waiting.remove(call);
    Backend backend = active.get(call);
    if (withdrawn != null) {
      release(withdrawn.client());
    } else if (backend != null) {
      control.running().ifPresent(server -> server.backends().cancel(backend));
    }
  }

  @Override
  public void onPoolOpened(NodeId from, int size) {
    clients.computeIfAbsent(from, key -> new Client()).poolSize = size;
  }

  @Override
  public void onDisconnect(NodeId from) {
    Client client = clients.remove(from);
    if (client != null) {
      resize(client, 0);
      waiting.keySet().removeIf(call -> call.client().equals(from));
    }
  }

  /** {@code PAUSE} closes server connections as they become idle; clients wait. */
  public void setPaused(boolean paused) {
    program.log(Level.INFO, paused ? "PAUSE command issued" : "RESUME command issued");
    isPaused = paused;
    onSecond();
  }

  /** {@code RECONNECT}. */
  public void reconnect() {
    program.log(Level.INFO, "RECONNECT command issued");
    reconnectedNanos = program.wallNanos();
    onSecond();
  }

  /** {@code SET}, which lasts until a restart. */
  public void set(PoolerSettings.Name name, int value) {
    settings = settings.with(name, value);
    onSecond();
  }

  private void onSecond() {
    long timeoutNanos = settings.queryWaitTimeout().toNanos();
    while (timeoutNanos > 0 && maxWaitNanos() >= timeoutNanos) {
      failFirst(WAIT_TIMEOUT);
    }
    for (Backend each : List.copyOf(idle)) {
      if (isSurplus(each) || program.wallNanos() - each.stateNanos() >= SERVER_IDLE_NANOS) {
        idle.remove(each);
        close(each);
      }
    }
    dispatch();
  }

  /** A statement can end at once and free its connection, so this must not recurse. */
  private void dispatch() {
    if (isDispatching) {
      return;
    }
    isDispatching = true;
    idle.removeIf(Backend::isClosed);
    while (!isPaused && !waiting.isEmpty() && (!idle.isEmpty() || openServer())) {
      execute(control.running().orElseThrow(), idle.removeFirst());
      idle.removeIf(Backend::isClosed);
    }
    isDispatching = false;
  }

  /** Clients wait for a connection that is in use, but not for a server that refuses all. */
  private boolean openServer() {
    if (active.size() >= settings.serverLimit()) {
      return false;
    }
    Optional<Backend> opened =
        control.running().map(server -> server.backends().connect(Role.APP, "app", program.self()));
    opened.ifPresent(idle::addFirst);
    while (opened.isEmpty() && active.isEmpty() && !waiting.isEmpty()) {
      failFirst(LOGIN_FAILING);
    }
    return opened.isPresent();
  }

  private void execute(Postgres server, Backend backend) {
    Call call = waiting.keySet().iterator().next();
    Waiting next = Objects.requireNonNull(waiting.remove(call));
    long startNanos = program.nowNanos();
    active.put(call, backend);
    server
        .statements()
        .execute(
            backend,
            next.request(),
            response -> {
              totals =
                  new Totals(
                      totals.transactions() + 1,
                      totals.receivedBytes() + next.request().sizeBytes(),
                      totals.sentBytes() + response.sizeBytes(),
                      totals.queryNanos() + program.nowNanos() - startNanos,
                      totals.waitNanos() + startNanos - next.sinceNanos());
              active.remove(call, backend);
              release(next.client());
              program.send(call.client(), Channel.CLIENT_REPLY, response);
              idle.addFirst(backend);
              if (isSurplus(backend)) {
                close(idle.removeFirst());
              }
              if (control.running().isPresent()) {
                dispatch();
              }
            });
  }

  private boolean isSurplus(Backend backend) {
    return isPaused
        || active.size() + idle.size() > settings.serverLimit()
        || backend.startedNanos() < reconnectedNanos
        || program.wallNanos() - backend.startedNanos() >= SERVER_LIFETIME_NANOS;
  }

  private void close(Backend backend) {
    control.running().ifPresent(server -> server.backends().disconnect(backend));
  }

  private void failFirst(String error) {
    Call call = waiting.keySet().iterator().next();
    Waiting first = Objects.requireNonNull(waiting.remove(call));
    release(first.client());
    refuse(call.client(), first.request(), error);
  }

  private void refuse(NodeId client, ClientRequest request, String error) {
    program.logRepeated(Level.WARN, 0, "pooler error: " + error.substring("FATAL:  ".length()));
    program.send(client, Channel.CLIENT_REPLY, Statements.failure(request, error));
  }

  private void release(Client client) {
    client.busy--;
    int kept = client.poolSize > 0 ? client.poolSize : DEFAULT_IDLE_CONNECTIONS;
    resize(client, Math.min(client.open, Math.max(kept, client.busy)));
  }

  /** Closes or opens a client's connections, as far as the limit allows. */
  private void resize(Client client, int wanted) {
    int change =
        Math.min(wanted - client.open, Math.max(0, settings.maxClientConn() - clientCount));
    client.open += change;
    clientCount += change;
    check(clientCount >= 0, "PgBouncer has %d clients", clientCount);
  }

  public PoolerSettings settings() {
    return settings;
  }

  public boolean isPaused() {
    return isPaused;
  }

  public Totals totals() {
    return totals;
  }

  /** The open connections of each client process. */
  public Map<NodeId, Integer> clients() {
    Map<NodeId, Integer> open = new LinkedHashMap<>();
    clients.forEach((node, client) -> open.put(node, client.open));
    return open;
  }

  /** {@code cl_active}: the clients that do not wait for a server, including idle ones. */
  public int activeClients() {
    return clientCount - waiting.size();
  }

  /** The requests that wait for a server connection, oldest first. */
  public Set<Call> waiting() {
    return Collections.unmodifiableSet(waiting.keySet());
  }

  /** How long the oldest of them has waited. */
  public long maxWaitNanos() {
    return waiting.isEmpty()
        ? 0
        : program.nowNanos() - waiting.values().iterator().next().sinceNanos();
  }

  public Collection<Backend> activeServers() {
    return Collections.unmodifiableCollection(active.values());
  }

  public List<Backend> idleServers() {
    return idle.stream().filter(each -> !each.isClosed()).toList();
  }
}
