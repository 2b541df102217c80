package dev.skew.system.etcd.fidelity;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.RandomSource;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.fidelity.Bench.Caller;
import dev.skew.system.etcd.fidelity.Bench.Connection;
import dev.skew.system.etcd.fidelity.Bench.Reply;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.world.kv.CancelRequest;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.network.Channel;
import dev.skew.world.network.Endpoint;
import dev.skew.world.network.Latency;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The HTTP client of the recordings' driver, on a client node of the scenario. */
final class BenchClient implements Endpoint {

  /** The time to create a socket, complete the handshake and be accepted by the server. */
  private static final Latency CONNECT =
      Latency.lognormal(Duration.ofNanos(420_000), Duration.ofNanos(340_000));

  /**
   * The time to create a socket and receive a reset for its SYN, which involves no server process.
   */
  private static final Latency REFUSAL =
      Latency.lognormal(Duration.ofNanos(265_000), Duration.ofNanos(70_000));

  private final Cluster cluster;
  private final EventQueue queue;
  private final NodeId self;
  private final Connection connection;
  private final RandomSource random;
  private final Map<Long, PendingRequest> pending = new TreeMap<>();
  private long lastRequestId;

  private record PendingRequest(
      NodeId member, long startNanos, long timer, Consumer<Reply> receiver) {}

  BenchClient(Cluster cluster, Topology.Node node, Connection connection) {
    this.cluster = cluster;
    this.queue = cluster.queue();
    this.self = node.id();
    this.connection = connection;
    this.random = cluster.seed().fork("bench-client", self.name()).random();
    cluster.network().attach(self, node.region(), this);
  }

  /**
   * @param request creates the message from its ID
   */
  void sendRequest(NodeId member, Caller caller, LongFunction<WireMessage> request) {
    long id = ++lastRequestId;
    long now = queue.nowNanos();
    long timer =
        queue.schedule(
            now + caller.timeoutNanos() + timeoutLagNanos(), ignored -> onTimeout(id), null);
    pending.put(id, new PendingRequest(member, now, timer, caller.receiver()));
    queue.schedule(now + connectNanos(member), ignored -> send(member, request.apply(id)), null);
  }

  private long connectNanos(NodeId member) {
    if (connection == Connection.KEPT) {
      return 0;
    }
    return (cluster.isUp(member) ? CONNECT : REFUSAL).sampleNanos(random.nextDouble());
  }

  /** A Python client notices its own timeout 0.5 to 2.8 ms late. */
  private long timeoutLagNanos() {
    return 500_000 + random.nextLong(2_300_000);
  }

  private void send(NodeId member, WireMessage message) {
    cluster.network().send(self, member, Channel.CLIENT_REQUEST, message);
  }

  /** Cancels a timed-out request, which the member drops if it is still queued. */
  private void onTimeout(long id) {
    PendingRequest expired = pending.get(id);
    if (expired != null) {
      send(expired.member(), new CancelRequest(id));
      complete(id, Gateway.CLIENT_TIMEOUT, null);
    }
  }

  private void complete(long id, String status, @Nullable String value) {
    PendingRequest completed = pending.remove(id);
    if (completed != null) {
      queue.cancel(completed.timer());
      completed
          .receiver()
          .accept(new Reply(status, value, completed.startNanos(), queue.nowNanos()));
    }
  }

  @Override
  public void onMessage(NodeId from, Channel channel, WireMessage message) {
    if (message instanceof ClientResponse response) {
      String error = response.error();
      complete(
          response.id(),
          error.isEmpty() ? Gateway.OK : Gateway.statusOf(error),
          response.values().isEmpty() ? null : response.values().get(0));
    }
  }

  @Override
  public void onUnreachable(NodeId peer, Channel channel, WireMessage message) {
    if (message instanceof ClientRequest request) {
      complete(request.id(), Gateway.REFUSED, null);
    } else if (message instanceof AdminRequest request) {
      complete(request.id(), Gateway.REFUSED, null);
    }
  }

  /** A reset ends every request on the connection. */
  @Override
  public void onDisconnect(NodeId peer, Channel channel) {
    pending.entrySet().stream()
        .filter(each -> each.getValue().member().equals(peer))
        .map(Map.Entry::getKey)
        .toList()
        .forEach(id -> complete(id, Gateway.REFUSED, null));
  }
}
