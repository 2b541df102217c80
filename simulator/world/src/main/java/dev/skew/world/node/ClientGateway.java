package dev.skew.world.node;

import dev.skew.kernel.EventTarget;
import dev.skew.world.network.Channel;
import dev.skew.world.network.Latency;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The protocol layers between a client and a server on a shared host, such as HTTP and etcd's JSON
 * gateway. They delay requests and replies in order, and drop them if the server's process exits.
 */
final class ClientGateway {

  private final MachineSetup setup;
  private final HostProcessors host;
  private final Latency latency;
  private long lastRequestNanos;
  private long lastReplyNanos;

  private ClientGateway(MachineSetup setup, HostProcessors host, Latency latency) {
    this.setup = setup;
    this.host = host;
    this.latency = latency;
  }

  static @Nullable ClientGateway of(MachineSetup setup) {
    HostProcessors host = setup.service().host();
    Latency latency = setup.service().gateway();
    return host == null || latency == null ? null : new ClientGateway(setup, host, latency);
  }

  void request(EventTarget machine, NodeActor.Deliver request) {
    lastRequestNanos = Math.max(lastRequestNanos, completionNanos());
    schedule(lastRequestNanos, () -> machine.onEvent(request));
  }

  void reply(NodeId client, WireMessage reply) {
    lastReplyNanos = Math.max(lastReplyNanos, completionNanos());
    schedule(
        lastReplyNanos,
        () -> setup.network().send(setup.id(), client, Channel.CLIENT_REPLY, reply));
  }

  /** Both client and gateway must wake up, and half of the work pays the cold-start penalty. */
  private long completionNanos() {
    long nowNanos = setup.queue().nowNanos();
    long sleptNanos = Math.max(0, nowNanos - Math.max(lastRequestNanos, lastReplyNanos));
    double factor = (host.coldness(0) + host.coldness(sleptNanos)) / 2;
    long workNanos = Math.round(latency.sampleNanos(setup.random().nextDouble()) * factor);
    return nowNanos + host.turnNanos() + host.turnNanos() + workNanos;
  }

  private void schedule(long dueNanos, Runnable action) {
    int incarnation = setup.handle().life();
    EventTarget ifSameProcess =
        ignored -> {
          if (setup.handle().life() == incarnation) {
            action.run();
          }
        };
    setup.queue().schedule(dueNanos, ifSameProcess, null);
  }
}
