package dev.skew.system.postgres.pooler;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.rehearse.shell.Call;
import dev.skew.system.postgres.engine.Backend;
import dev.skew.system.postgres.engine.Frontend;
import dev.skew.system.postgres.engine.Overlap;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Program;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.engine.Samples;
import dev.skew.system.postgres.engine.Samples.Sample;
import dev.skew.system.postgres.engine.ServerControl;
import dev.skew.system.postgres.engine.Statements;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Login;
import dev.skew.world.kv.PoolOpened;
import dev.skew.world.network.Channel;
import dev.skew.world.sampling.LoadGauge;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
  private static final String WRONG_PASSWORD = "FATAL:  password authentication failed";
  private static final String NO_DATABASE = "FATAL:  no such database: " + Login.UNKNOWN_DATABASE;
  private static final long SERVER_IDLE_NANOS = 600 * SimTime.SECOND;
  private static final long SERVER_LIFETIME_NANOS = 3_600 * SimTime.SECOND;

  /** The connections of one client process. */
  private static final class Client {
    final NodeId node;
    PoolOpened pool = ON_DEMAND;
    int open;
    int busy;

    Client(NodeId node) {
      this.node = node;
    }

    boolean isFull() {
      return pool.limit() > 0 && busy >= pool.limit();
    }
  }

  private record Waiting(ClientRequest request, Sample<Client> sample) {}

  /** The counters of {@code SHOW STATS}. */
  public record Totals(
      long transactions, long receivedBytes, long sentBytes, long queryNanos, long waitNanos) {}

  private final Program program;
  private final ServerControl control;
  private final Map<NodeId, Client> clients = new TreeMap<>();
  private final Map<Call, Waiting> waiting = new LinkedHashMap<>();
  private final Map<Call, Backend> active = new LinkedHashMap<>();
  private final ArrayDeque<Backend> idle = new ArrayDeque<>();
  private final Samples<Client> samples;
  private final LoadGauge clientLoad;
  private final LoadGauge serverLoad;
  private final Overlap overlap = new Overlap();
  private PoolerSettings settings;
  private Totals totals = new Totals(0, 0, 0, 0, 0);
  private int clientCount;

  /** The server connections of the other requests of samples. */
  private int followers;

  /** The real requests that the active statements stand for. */
  private long executing;

  private long reconnectedNanos;
  private boolean isPaused;
  private boolean isDispatching;

  /**
   * Only until its first server connection does a login wait for one ({@code welcome_msg_ready}).
   */
  private boolean knowsServer;

  public PgBouncer(Program program, ServerControl control, PoolerSettings settings) {
    this.program = program;
    this.control = control;
    this.settings = settings;
    this.samples = new Samples<>(program, this::connectOther);
    this.clientLoad = program.gauge("PgBouncer's client connections");
    this.serverLoad = program.gauge("PgBouncer's pool");
    program.every(SimTime.SECOND, this::onSecond);
  }

  @Override
  public void onRequest(NodeId from, ClientRequest request) {
    if (request.login().isWrong()) {
      refuse(from, request, request.login() == Login.WRONG_PASSWORD ? WRONG_PASSWORD : NO_DATABASE);
      return;
    }
    clientLoad.checkConnections(
        waiting.size() + active.size() + samples.others(), settings.maxClientConn() - clientCount);
    reportServerLoad();
    Client client = clients.computeIfAbsent(from, Client::new);
    Sample<Client> other = client.isFull() ? samples.displace(client) : null;
    if (other != null) {
      client.busy--;
      dismissFollowers(other);
    }
    if (!take(client)) {
      refuse(from, request, TOO_MANY_CLIENTS);
      return;
    }
    Sample<Client> sample = samples.begin(client, request.weight());
    if (request.isOnlyLogin() && knowsServer) {
      welcome(request, sample);
      return;
    }
    waiting.put(new Call(from, request.id()), new Waiting(request, sample));
    dispatch();
    samples.watch(sample);
  }

  private void welcome(ClientRequest login, Sample<Client> sample) {
    release(sample);
    program.send(sample.client.node, Channel.CLIENT_REPLY, ClientResponse.loggedIn(login.id()));
  }

  private boolean take(Client client) {
    resize(client, Math.max(client.open, Math.max(client.pool.size(), client.busy + 1)));
    boolean isFree = client.busy != client.open;
    client.busy += isFree ? 1 : 0;
    return isFree;
  }

  private boolean connectOther(Sample<Client> sample) {
    Client client = sample.client;
    if (client.isFull() || !client.equals(clients.get(client.node)) || !take(client)) {
      return false;
    }
    seat(sample, sample.others + 1);
    return true;
  }

  /** Gives server connections to some of the other requests of a sample that is executed. */
  private void seat(Sample<Client> sample, int count) {
    Backend first = sample.first;
    idle.removeIf(Backend::isClosed);
    while (first != null
        && first.followerCount() < count
        && control.running().isPresent()
        && hasServer()) {
      followers++;
      first.addFollower(link(sample.client), program.wallNanos());
    }
  }

  /** Frees the server connections for which a sample no longer has requests. */
  private void dismissFollowers(Sample<Client> sample) {
    Backend first = sample.first;
    while (first != null && first.followerCount() > sample.others) {
      followers--;
      giveBack(first.dismissFollower(program.wallNanos()));
    }
  }

  @Override
  public void catchUp() {
    samples.catchUp();
  }

  @Override
  public void onCancel(Call call) {
    Waiting withdrawn = waiting.remove(call);
    Backend backend = active.get(call);
    if (withdrawn != null) {
      release(withdrawn.sample());
    } else if (backend != null) {
      control.running().ifPresent(server -> server.backends().cancel(backend));
    }
  }

  @Override
  public void onPoolOpened(NodeId from, PoolOpened pool) {
    clients.computeIfAbsent(from, Client::new).pool = pool;
  }

  @Override
  public void onDisconnect(NodeId from) {
    Client client = clients.remove(from);
    if (client != null) {
      resize(client, 0);
      waiting.forEach(
          (call, each) -> {
            if (call.client().equals(from)) {
              samples.end(each.sample());
            }
          });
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
    while (timeoutNanos > 0 && firstWaitNanos() >= timeoutNanos) {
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
    samples.open().forEach(each -> seat(each, each.others));
    while (!waiting.isEmpty() && hasServer()) {
      execute(control.running().orElseThrow());
      idle.removeIf(Backend::isClosed);
    }
    isDispatching = false;
  }

  private boolean hasServer() {
    return !isPaused && (!idle.isEmpty() || openServer());
  }

  private Backend link(Client client) {
    Backend backend = idle.removeFirst();
    backend.setApplication(Frontend.applicationOf(client.pool));
    return backend;
  }

  /** Clients wait for a connection that is in use, but not for a server that refuses all. */
  private boolean openServer() {
    if (serverCount() >= settings.serverLimit()) {
      return false;
    }
    Optional<Backend> opened =
        control.running().map(server -> server.backends().connect(Role.APP, "app", program.self()));
    opened.ifPresent(idle::addFirst);
    knowsServer |= opened.isPresent();
    while (opened.isEmpty() && active.isEmpty() && !waiting.isEmpty()) {
      failFirst(LOGIN_FAILING);
    }
    return opened.isPresent();
  }

  private void execute(Postgres server) {
    Call call = waiting.keySet().iterator().next();
    Waiting next = Objects.requireNonNull(waiting.remove(call));
    Sample<Client> sample = next.sample();
    if (next.request().isOnlyLogin()) {
      welcome(next.request(), sample);
      return;
    }
    long startNanos = program.nowNanos();
    Backend backend = link(sample.client);
    long count = sample.weight.count();
    sample.first = backend;
    active.put(call, backend);
    executing += count;
    reportServerLoad();
    server
        .statements()
        .execute(
            backend,
            next.request(),
            response -> {
              totals =
                  new Totals(
                      totals.transactions() + count,
                      totals.receivedBytes() + count * next.request().sizeBytes(),
                      totals.sentBytes() + count * response.sizeBytes(),
                      totals.queryNanos() + count * (program.nowNanos() - startNanos),
                      totals.waitNanos() + count * (startNanos - sample.sinceNanos));
              active.remove(call, backend);
              executing -= count;
              reportServerLoad();
              release(sample);
              program.send(call.client(), Channel.CLIENT_REPLY, response);
              giveBack(backend);
              if (control.running().isPresent()) {
                grow(sample, program.nowNanos() - startNanos);
                dispatch();
                catchUp();
              }
            });
    seat(sample, sample.others);
  }

  /** The pool cannot grow beyond the connections that the server accepts. */
  private void reportServerLoad() {
    long free = control.running().map(server -> server.backends().freeForApplication()).orElse(0L);
    serverLoad.setHeld(executing, Math.min(settings.serverLimit(), serverCount() + free));
  }

  private void grow(Sample<Client> sample, long tookNanos) {
    if (overlap.add(sample.weight.count(), tookNanos, serverCount(), program.nowNanos())
        && waiting.isEmpty()
        && !isPaused
        && openServer()) {
      idle.addLast(link(sample.client));
    }
  }

  private void giveBack(Backend backend) {
    idle.addFirst(backend);
    if (isSurplus(backend)) {
      close(idle.removeFirst());
    }
  }

  private int serverCount() {
    return active.size() + followers + idle.size();
  }

  private boolean isSurplus(Backend backend) {
    return isPaused
        || serverCount() > settings.serverLimit()
        || backend.startedNanos() < reconnectedNanos
        || program.wallNanos() - backend.startedNanos() >= SERVER_LIFETIME_NANOS;
  }

  private void close(Backend backend) {
    control.running().ifPresent(server -> server.backends().disconnect(backend));
  }

  private void failFirst(String error) {
    Call call = waiting.keySet().iterator().next();
    Waiting first = Objects.requireNonNull(waiting.remove(call));
    release(first.sample());
    refuse(call.client(), first.request(), error);
  }

  private void refuse(NodeId client, ClientRequest request, String error) {
    program.logRepeated(Level.WARN, 0, "pooler error: " + error.substring("FATAL:  ".length()));
    program.send(client, Channel.CLIENT_REPLY, Statements.failure(request, error));
  }

  private void release(Sample<Client> sample) {
    Client client = sample.client;
    client.busy -= 1 + sample.others;
    sample.others = 0;
    samples.end(sample);
    dismissFollowers(sample);
    int kept = client.pool.size() > 0 ? client.pool.size() : DEFAULT_IDLE_CONNECTIONS;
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

  /** The {@code application_name} of one of those processes. */
  public String applicationOf(NodeId client) {
    return Frontend.applicationOf(Objects.requireNonNull(clients.get(client)).pool);
  }

  /** {@code cl_active}: the clients that do not wait for a server, including idle ones. */
  public int activeClients() {
    return clientCount - waiting().size();
  }

  /** The client of each request that waits for a server connection. */
  public List<NodeId> waiting() {
    List<NodeId> all = new ArrayList<>();
    waiting.keySet().forEach(call -> all.add(call.client()));
    samples
        .open()
        .forEach(each -> all.addAll(Collections.nCopies(unseated(each), each.client.node)));
    return all;
  }

  private static int unseated(Sample<Client> sample) {
    return sample.others - (sample.first == null ? 0 : sample.first.followerCount());
  }

  /** How long the oldest of them has waited. */
  public long maxWaitNanos() {
    return samples.open().stream()
        .filter(each -> unseated(each) > 0)
        .mapToLong(samples::ageOf)
        .reduce(firstWaitNanos(), Math::max);
  }

  private long firstWaitNanos() {
    return waiting.isEmpty() ? 0 : samples.ageOf(waiting.values().iterator().next().sample());
  }

  public Collection<Backend> activeServers() {
    return active.values().stream().flatMap(Backend::withFollowers).toList();
  }

  public List<Backend> idleServers() {
    return idle.stream().filter(each -> !each.isClosed()).toList();
  }
}
