package example.lock;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.node.NodeContext;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Grants the lock on a key to the first client that writes to it, until the lease expires. */
final class LockServer implements NodeProcess {

  private final NodeContext context;
  private final long leaseNanos;
  private final BooleanSupplier isStalled;

  /** The end of each lease, by the monotonic clock of this node. A restart forgets all leases. */
  private final Map<String, Long> deadlines = new TreeMap<>();

  private int expired;

  private record LeaseExpired(String key) implements TraceEvent {
    @Override
    public String kind() {
      return "lease-expired";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("key", key);
    }
  }

  LockServer(NodeContext context, long leaseNanos, BooleanSupplier isStalled) {
    this.context = context;
    this.leaseNanos = leaseNanos;
    this.isStalled = isStalled;
  }

  @Override
  public void onStart() {
    context.setTimer(SimTime.SECOND, "sweep");
  }

  @Override
  public void onTimer(Object token) {
    if (!isStalled.getAsBoolean()) {
      for (String key : expiredFor(0)) {
        deadlines.remove(key);
        expired++;
        context.trace(new LeaseExpired(key));
      }
    }
    context.setTimer(SimTime.SECOND, token);
  }

  @Override
  public void onMessage(NodeId from, Channel channel, WireMessage message) {
    if (message instanceof ClientRequest request) {
      String key = request.operation().keys().get(0);
      boolean isGranted = deadlines.putIfAbsent(key, now() + leaseNanos) == null;
      Outcome outcome = isGranted ? Outcome.OK : Outcome.FAILED;
      String error = isGranted ? "" : "lock is held";
      context.send(
          from,
          Channel.CLIENT_REPLY,
          new ClientResponse(request.id(), outcome, List.of(), "", 0, error));
    }
  }

  @Override
  public void onTerminate() {
    context.exit();
  }

  int expired() {
    return expired;
  }

  List<String> keys() {
    return List.copyOf(deadlines.keySet());
  }

  /** The held locks whose lease ended at least this long ago. */
  List<String> expiredFor(long nanos) {
    return keys().stream().filter(key -> deadlines.getOrDefault(key, 0L) + nanos <= now()).toList();
  }

  private long now() {
    return context.clock().monotonicNanos(context.nowNanos());
  }
}
