package dev.skew.system.etcd.server;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.Coordination;
import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.node.NodeContext;
import dev.skew.world.topology.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A member serves clients only after it has applied a proposal that announces it ({@code publish}
 * in {@code etcdserver/server.go}). Until then, requests wait in the listener's backlog.
 */
final class Publisher implements PendingRequests.Waiter {

  /** Linux's {@code somaxconn}. */
  private static final int BACKLOG = 4_096;

  /** Tools and coordination clients send no cancellation, so their requests expire. */
  private static final long TOOL_TIMEOUT_NANOS = 5 * SimTime.SECOND;

  private record Held(NodeId client, WireMessage request, long sinceNanos) {}

  private final EtcdServer server;
  private final EtcdRequests requests;
  private final NodeContext context;
  private final EtcdSettings settings;
  private final Map<Long, Held> backlog = new LinkedHashMap<>();
  private boolean isServing;

  Publisher(EtcdServer server, EtcdRequests requests, NodeContext context, EtcdSettings settings) {
    this.server = server;
    this.requests = requests;
    this.context = context;
    this.settings = settings;
    this.isServing = settings.raftOnly();
  }

  boolean isServing() {
    return isServing;
  }

  void publish() {
    if (!isServing) {
      requests.propose(
          new EtcdCommand.Publish(requests.newId(), context.self(), settings.options().version()),
          this);
    }
  }

  void hold(NodeId client, long id, WireMessage request) {
    if (backlog.size() < BACKLOG) {
      backlog.put(RpcCalls.key(client, id), new Held(client, request, context.nowNanos()));
    }
  }

  void cancel(NodeId client, long id) {
    backlog.remove(RpcCalls.key(client, id));
  }

  @Override
  public void onApplied(KvStore.Applied result) {
    server.after(0, this::serve);
  }

  private void serve() {
    isServing = true;
    server.log(ServerEvent.Kind.PUBLISHED, 0);
    for (Held each : backlog.values()) {
      boolean hasExpired =
          (each.request() instanceof AdminRequest || each.request() instanceof Coordination.Request)
              && context.nowNanos() - each.sinceNanos() >= TOOL_TIMEOUT_NANOS;
      if (!hasExpired && !server.hasEnded()) {
        server.onMessage(each.client(), Channel.CLIENT_REQUEST, each.request());
      }
    }
    backlog.clear();
  }

  @Override
  public void onTimeout() {
    server.log(ServerEvent.Kind.PUBLISH_FAILED, 0);
    server.after(0, this::publish);
  }

  @Override
  public void onDropped() {
    server.after(settings.tickNanos(), this::publish);
  }

  @Override
  public void onCanceled() {
    throw new AssertionError("no client can cancel the publication");
  }

  @Override
  public long request() {
    return 0;
  }

  long estimatedBytes() {
    return backlog.size() * 300L;
  }
}
