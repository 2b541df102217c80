package dev.skew.system.etcd.fidelity;

import static dev.skew.system.etcd.fidelity.ExperimentScenario.nameOf;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.network.WireMessage;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An ordinary run of an etcd scenario, with members numbered from 0. The driver injects faults with
 * {@code chaos} commands, and sends its requests from two client nodes that are never partitioned.
 */
final class Bench implements AutoCloseable {

  private static final int VALUE_BYTES = 64;
  private static final String READ_KEY = "read";

  private final Run run;
  private final Cluster cluster;
  private final List<NodeId> members;
  private final RandomSource random;
  private final BenchClient keptConnections;
  private final BenchClient newConnections;
  private final List<LogEntry> log = new ArrayList<>();
  private long puts;

  Bench(Scenario scenario, Seed seed) {
    List<Cluster> built = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public List<Onlooker> onlookers(Cluster ofRun) {
            built.add(ofRun);
            return List.of();
          }
        };
    run = Run.begin(RunRequest.of(scenario, seed.value()), listener);
    cluster = built.get(0);
    members = cluster.withRole("etcd");
    random = seed.fork("bench", "driver").random();
    List<Topology.Node> clients = scenario.topology().withRole(Topology.CLIENT);
    keptConnections = new BenchClient(cluster, clients.get(0), Connection.KEPT);
    newConnections = new BenchClient(cluster, clients.get(1), Connection.NEW);
    cluster.trace().on(EtcdLogged.class, this::onLogged);
  }

  private void onLogged(long atNanos, EtcdLogged line) {
    log.add(new LogEntry(atNanos, line.node().index(), line.notice()));
  }

  int members() {
    return members.size();
  }

  long nowNanos() {
    return cluster.queue().nowNanos();
  }

  RandomSource random() {
    return random;
  }

  /** Schedules a driver action; the time must not be in the past. */
  void schedule(long dueNanos, Runnable action) {
    cluster.queue().schedule(dueNanos, ignored -> action.run(), null);
  }

  /** Runs all events that are due at or before {@code untilNanos}. */
  void runUntil(long untilNanos) {
    run.advanceTo(untilNanos);
    if (run.isFinished()) {
      throw new IllegalStateException(
          "the run ended before the experiment; violations: " + run.report().violations());
    }
  }

  /** Runs events one at a time until the condition holds or {@code untilNanos} is reached. */
  void runUntilCondition(BooleanSupplier condition, long untilNanos) {
    while (!condition.getAsBoolean() && cluster.queue().nextDueNanos() <= untilNanos) {
      // A run only moves forward, so an event that is due now needs a step of one nanosecond.
      runUntil(Math.max(cluster.queue().nextDueNanos(), nowNanos() + 1));
    }
  }

  /** Kills a member's process; its kernel responds with resets. */
  void crash(int member) {
    perform(chaos(new NodeFault.Crash(NodeFault.CrashKind.KILL)).on(nameOf(member)));
  }

  /** Pauses a member's process (SIGSTOP). */
  void pause(int member) {
    perform(chaos(new NodeFault.Pause()).on(nameOf(member)));
  }

  /** Drops all peer packets between these members and the others. */
  void partition(Collection<Integer> isolated) {
    List<String> names = isolated.stream().map(ExperimentScenario::nameOf).toList();
    perform(chaos(NetworkFault.Partition.class).on(new NodeSelector.Named(names)));
  }

  /** Restarts, resumes and reconnects all members. */
  void clearFaults() {
    perform(chaos(new Fault.Clear()));
  }

  private void perform(ChaosLine command) {
    try {
      run.perform(command.toString());
    } catch (FaultSyntaxException e) {
      throw new IllegalStateException("invalid command: " + command, e);
    }
  }

  /** A member's current status, or null if its process is down or paused. */
  @Nullable Status status(int member) {
    NodeHandle handle = cluster.handle(members.get(member));
    if (handle == null || handle.isPaused() || !(handle.process() instanceof EtcdServer server)) {
      return null;
    }
    NodeId leader = server.state().leader();
    return new Status(
        leader == null ? -1 : leader.index(),
        server.appliedTerm(),
        server.state().term(),
        server.appliedIndex(),
        server.revision(),
        key -> server.valueOf(key) != null);
  }

  /** The members' log lines in chronological order; the list grows during the run. */
  List<LogEntry> log() {
    return log;
  }

  /** Events handled so far. */
  long events() {
    return cluster.trace().eventCount();
  }

  void put(int member, String key, Connection connection, Caller caller) {
    Operation operation = new Operation.Put(key, key + "=" + puts++);
    sendRequest(
        connection, member, caller, id -> new ClientRequest(id, operation, "", VALUE_BYTES));
  }

  void read(int member, Consistency consistency, Connection connection, Caller caller) {
    Operation operation = new Operation.Get(READ_KEY, consistency);
    sendRequest(connection, member, caller, id -> new ClientRequest(id, operation, "", 0));
  }

  /** Grants a lease; the TTL is in whole seconds, as in the API. */
  void grantLease(int member, long lease, double ttlSeconds, Caller caller) {
    long ttlNanos = Math.round(ttlSeconds * 1e9);
    sendRequest(
        Connection.KEPT, member, caller, id -> new AdminRequest.GrantLease(id, lease, ttlNanos));
  }

  void putWithLease(int member, String key, long lease, Caller caller) {
    sendRequest(
        Connection.KEPT,
        member,
        caller,
        id -> new AdminRequest.PutWithLease(id, key, "leased", lease));
  }

  void moveLeader(int member, int to, Caller caller) {
    sendRequest(
        Connection.NEW, member, caller, id -> new AdminRequest.MoveLeader(id, members.get(to)));
  }

  private void sendRequest(
      Connection connection, int member, Caller caller, LongFunction<WireMessage> request) {
    BenchClient client = connection == Connection.KEPT ? keptConnections : newConnections;
    client.sendRequest(members.get(member), caller, request);
  }

  @Override
  public void close() {
    run.close();
  }

  /** Whether a request reuses an open connection or opens a new one. */
  enum Connection {
    KEPT,
    NEW
  }

  /**
   * A client that waits for a reply.
   *
   * @param receiver called exactly once
   */
  record Caller(long timeoutNanos, Consumer<Reply> receiver) {}

  /**
   * The result of a request.
   *
   * @param status {@code ok}, {@code client-timeout}, {@code ConnectionRefusedError}, or the
   *     gateway's status code and the server's error
   * @param value the value of the key that was read; null if it does not exist
   * @param startNanos when the client sent the request
   */
  record Reply(String status, @Nullable String value, long startNanos, long endNanos) {

    boolean isOk() {
      return status.equals("ok");
    }

    double millis() {
      return (endNanos - startNanos) / 1e6;
    }
  }

  /**
   * A response of the status API.
   *
   * @param leader the leader known to the member, or -1
   * @param term the term of the last applied entry
   * @param raftTerm the member's actual term, which no API exposes
   * @param hasKey reads the member's store directly, without a request
   */
  record Status(
      int leader, long term, long raftTerm, long index, long revision, Predicate<String> hasKey) {}

  /** A line of a member's log. */
  record LogEntry(long atNanos, int member, RaftNotice notice) {}
}
