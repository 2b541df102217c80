package dev.skew.world.replica;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.clock.WallTime;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.network.Latency;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A test harness of servers with 1 ms links and 100 µs disks; the first is the primary. */
final class ReplicationBench {

  static final NodeId CLIENT = new NodeId(99, "client-0");

  private static final long LINK_NANOS = SimTime.MILLISECOND;
  private static final long DISK_NANOS = SimTime.MILLISECOND / 10;

  /** A server with its clock and disk state. */
  private static final class Server {

    final NodeClock clock;
    MysqlNode node;
    long durable;
    int incarnation;

    Server(NodeClock clock, MysqlNode node) {
      this.clock = clock;
      this.node = node;
    }
  }

  final EventQueue queue = new EventQueue();
  final List<ReplicaEvent> events = new ArrayList<>();

  private final List<NodeId> members = new ArrayList<>();
  private final List<Server> servers = new ArrayList<>();
  private final List<ClientResponse> responses = new ArrayList<>();
  private final Set<NodeId> isolated = new HashSet<>();
  private final Set<NodeId> frozenDisks = new HashSet<>();
  private final Set<NodeId> fullDisks = new HashSet<>();
  private long requests;

  ReplicationBench(int size) {
    this(size, settings(Duration.ofDays(30), 1L << 30, true));
  }

  ReplicationBench(int size, ReplicaSettings settings) {
    for (int i = 0; i < size; i++) {
      members.add(new NodeId(i, "mysql-" + i));
    }
    for (NodeId id : members) {
      NodeClock clock = NodeClock.perfect(new WallTime(0), new Seed(id.index()).random());
      NodeId source = id.index() == 0 ? null : members.get(0);
      MysqlNode node = new MysqlNode(members, id, source, settings, clock, new Seed(7).random());
      servers.add(new Server(clock, node));
    }
    members.forEach(id -> step(id, new ReplicaInput.Started()));
    run(Duration.ofMillis(100));
  }

  static ReplicaSettings settings(Duration retention, long fileBytes, boolean autoPosition) {
    return new ReplicaSettings(
        Latency.constant(Duration.ofMillis(1)),
        0,
        new ReplicaSettings.Log(retention.toNanos(), fileBytes),
        new ReplicaSettings.Connection(5 * SimTime.SECOND, 10 * SimTime.SECOND, 2 * SimTime.SECOND),
        autoPosition,
        10 * SimTime.SECOND);
  }

  /** Servers with MySQL's own configuration rules and protocol. */
  static ReplicationBench unmanaged(int size, boolean isSemiSync) {
    ReplicaSettings base = settings(Duration.ofDays(30), 1L << 30, true);
    long hour = 60 * SimTime.MINUTE;
    return new ReplicationBench(
        size,
        new ReplicaSettings(
            base.applyTime(),
            0,
            base.log(),
            base.connection(),
            true,
            base.takeoverTimeoutNanos(),
            new ReplicaSettings.Server(
                151, hour, hour, hour, hour, false, false, isSemiSync, 10 * SimTime.SECOND)));
  }

  NodeId id(int server) {
    return members.get(server);
  }

  MysqlNode node(int server) {
    return servers.get(server).node;
  }

  /** Steps a server's clock forward or back. */
  void step(int server, Duration by) {
    servers.get(server).clock.step(queue.nowNanos(), by.toNanos());
  }

  ReplicaStatus status(int server) {
    return node(server).status(queue.nowNanos());
  }

  void order(int server, ReplicaOrder order) {
    step(id(server), new ReplicaInput.Ordered(order));
  }

  void administer(int server, ServerOrder order) {
    step(id(server), new ReplicaInput.Administered(order));
  }

  /** Runs a statement that does not wait, and lets it replicate. */
  StatementResult execute(int server, AdminStatement statement) {
    administer(server, new ServerOrder.Execute(statement));
    run(Duration.ofMillis(10));
    return view(server).adminResult(view(server).adminStatements()).orElseThrow();
  }

  ServerView view(int server) {
    return node(server).view(queue.nowNanos());
  }

  /** Writes a row and runs for 1 ms. */
  ClientResponse put(int server, String key, String value) {
    long request = submit(server, new Operation.Put(key, value), "");
    run(Duration.ofMillis(1));
    return response(request);
  }

  long submit(int server, Operation operation, String context) {
    step(
        id(server),
        new ReplicaInput.Asked(CLIENT, new ClientRequest(++requests, operation, context, 100)));
    return requests;
  }

  void cancel(int server, long request) {
    step(id(server), new ReplicaInput.Cancelled(CLIENT, request));
  }

  ClientResponse get(int server, String key) {
    return response(submit(server, new Operation.Get(key, Consistency.ONE), ""));
  }

  boolean hasResponse(long request) {
    return responses.stream().anyMatch(each -> each.id() == request);
  }

  ClientResponse response(long request) {
    return responses.stream().filter(each -> each.id() == request).findFirst().orElseThrow();
  }

  void run(Duration time) {
    long end = queue.nowNanos() + time.toNanos();
    while (queue.nextDueNanos() <= end) {
      queue.runNext();
    }
    queue.schedule(end, payload -> {}, null);
    while (queue.nextDueNanos() <= end) {
      queue.runNext();
    }
  }

  /** Silently drops all messages to and from a server. */
  void isolate(int server) {
    isolated.add(id(server));
  }

  void heal() {
    isolated.clear();
  }

  void freezeDisk(int server) {
    frozenDisks.add(id(server));
  }

  void fillDisk(int server, boolean isFull) {
    if (isFull) {
      fullDisks.add(id(server));
    } else {
      fullDisks.remove(id(server));
    }
  }

  /** Simulates a power failure, which loses unsynced writes, and a restart. */
  void crash(int server) {
    NodeId id = id(server);
    Server crashed = servers.get(server);
    crashed.incarnation++;
    crashed.node = crashed.node.afterCrash(crashed.durable);
    frozenDisks.remove(id);
    members.stream()
        .filter(other -> !other.equals(id))
        .forEach(other -> step(other, new ReplicaInput.Disconnected(id)));
    step(id, new ReplicaInput.Started());
  }

  <E extends ReplicaEvent> List<E> events(Class<E> type) {
    return events.stream().filter(type::isInstance).map(type::cast).toList();
  }

  private Server server(NodeId id) {
    return servers.get(id.index());
  }

  private void step(NodeId id, ReplicaInput input) {
    for (ReplicaEffect effect : server(id).node.on(queue.nowNanos(), input)) {
      perform(id, effect);
    }
  }

  private void perform(NodeId id, ReplicaEffect effect) {
    if (effect instanceof ReplicaEffect.Send send) {
      boolean isCut = isolated.contains(id) || isolated.contains(send.to());
      if (!isCut) {
        scheduleInput(LINK_NANOS, send.to(), new ReplicaInput.Received(id, send.message()));
      }
    } else if (effect instanceof ReplicaEffect.Respond respond) {
      responses.add(respond.response());
    } else if (effect instanceof ReplicaEffect.Append append && fullDisks.contains(id)) {
      step(id, new ReplicaInput.DiskFull(append.index()));
    } else if (effect instanceof ReplicaEffect.Append append && !frozenDisks.contains(id)) {
      int incarnation = server(id).incarnation;
      queue.schedule(
          queue.nowNanos() + DISK_NANOS,
          payload -> persisted(id, incarnation, append.index()),
          null);
    } else if (effect instanceof ReplicaEffect.SetTimer timer) {
      long due = server(id).clock.virtualDelay(queue.nowNanos(), timer.localNanos());
      scheduleInput(due, id, new ReplicaInput.TimerFired(timer.timer()));
    } else if (effect instanceof ReplicaEffect.Note note) {
      events.add(note.event());
    }
  }

  private void persisted(NodeId id, int incarnation, long index) {
    if (server(id).incarnation == incarnation) {
      server(id).durable = index;
      step(id, new ReplicaInput.Persisted(index));
    }
  }

  private void scheduleInput(long delayNanos, NodeId id, ReplicaInput input) {
    int incarnation = server(id).incarnation;
    queue.schedule(
        queue.nowNanos() + delayNanos,
        payload -> {
          if (server(id).incarnation == incarnation) {
            step(id, input);
          }
        },
        null);
  }
}
