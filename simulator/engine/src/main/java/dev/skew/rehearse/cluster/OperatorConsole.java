package dev.skew.rehearse.cluster;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.world.fault.spi.ActiveFault.Answer;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import dev.skew.world.network.Channel;
import dev.skew.world.network.Endpoint;
import dev.skew.world.network.LinkProfile;
import dev.skew.world.network.VirtualNetwork;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import dev.skew.world.topology.Region;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * The endpoint on which {@code etcdctl} and the store's admin tool run. As with {@code kubectl
 * exec}, it reaches a member over loopback, so network faults do not affect it. It joins the
 * network on first use.
 */
public final class OperatorConsole implements Endpoint {

  /** {@code --command-timeout} of etcdctl. */
  public static final long COMMAND_TIMEOUT_NANOS = 5 * SimTime.SECOND;

  private static final Reason DEADLINE = Reason.verbatim("context deadline exceeded");
  private static final Reason CLOSING =
      Reason.verbatim("rpc error: code = Unavailable desc = transport is closing");

  /** Loopback, with gRPC on both sides. */
  private static final LinkProfile LOOPBACK = LinkProfile.constant(Duration.ofNanos(100_000));

  private final EventQueue queue;
  private final VirtualNetwork network;
  private final NodeId self;
  private final TreeMap<Long, PendingRequest> pending = new TreeMap<>();
  private final Map<String, String> lastWrittenKeys = new TreeMap<>();
  private boolean attached;
  private long lastRequestId;

  /** A command that awaits its response. */
  private record PendingRequest(NodeId member, long timer, Consumer<ClientResponse> then) {}

  public OperatorConsole(EventQueue queue, VirtualNetwork network, int nodeCount) {
    this.queue = queue;
    this.network = network;
    this.self = new NodeId(nodeCount, "operator");
  }

  /** The address from which it sends. */
  public NodeId address() {
    return self;
  }

  /**
   * Sends a tool's request to a member.
   *
   * @param success the tool's output if the request succeeds
   */
  public void ask(
      NodeId member, LongFunction<? extends WireMessage> request, Reason success, Answer answer) {
    ask(member, request, COMMAND_TIMEOUT_NANOS, success, answer);
  }

  /** Sends a request with a custom timeout. */
  public void ask(
      NodeId member,
      LongFunction<? extends WireMessage> request,
      long timeoutNanos,
      Reason success,
      Answer answer) {
    send(
        member,
        request,
        timeoutNanos,
        response -> {
          boolean succeeded = response.outcome() == Outcome.OK;
          answer.onAnswer(succeeded, succeeded ? success : response.reason());
        });
  }

  /**
   * Sends a request, and passes on the whole response. After a timeout or a lost connection, that
   * has an unknown outcome.
   */
  public void send(
      NodeId member,
      LongFunction<? extends WireMessage> request,
      long timeoutNanos,
      Consumer<ClientResponse> then) {
    attach(member);
    long id = ++lastRequestId;
    long deadlineNanos = queue.nowNanos() + timeoutNanos;
    long timer = queue.schedule(deadlineNanos, unused -> giveUp(id, DEADLINE), null);
    pending.put(id, new PendingRequest(member, timer, then));
    network.send(self, member, Channel.CLIENT_REQUEST, request.apply(id));
  }

  /** Notes that an operator writes a key of a system, so that the cluster view can follow it. */
  public void onKeyWritten(String role, String key) {
    lastWrittenKeys.put(role, key);
  }

  /** Returns an empty string if no operator has written to the system. */
  public String lastWrittenKey(String role) {
    return lastWrittenKeys.getOrDefault(role, "");
  }

  /** Whether a request has neither a response nor a timeout yet. */
  public boolean isPending(long id) {
    return pending.containsKey(id);
  }

  private void attach(NodeId member) {
    if (!attached) {
      attached = true;
      network.attach(self, new Region(self.name()), this);
    }
    network.setLinkProfile(self, member, LOOPBACK);
    network.setLinkProfile(member, self, LOOPBACK);
  }

  @Override
  public void onMessage(NodeId from, Channel channel, WireMessage message) {
    if (message instanceof ClientResponse response) {
      complete(response);
    }
  }

  /** Fails the pending requests to a member that disconnected. */
  @Override
  public void onDisconnect(NodeId peer, Channel channel) {
    List<Long> requestIds =
        pending.entrySet().stream()
            .filter(each -> each.getValue().member().equals(peer))
            .map(Map.Entry::getKey)
            .toList();
    requestIds.forEach(id -> giveUp(id, CLOSING));
  }

  private void giveUp(long id, Reason error) {
    complete(new ClientResponse(id, Outcome.UNKNOWN, List.of(), "", 0, error));
  }

  private void complete(ClientResponse response) {
    PendingRequest request = pending.remove(response.id());
    if (request != null) {
      queue.cancel(request.timer());
      request.then().accept(response);
    }
  }
}
