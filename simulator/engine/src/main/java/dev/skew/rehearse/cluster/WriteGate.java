package dev.skew.rehearse.cluster;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.EventTarget;
import dev.skew.kernel.SimTime;
import dev.skew.world.fault.RunbookAct.Scope;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.ClientActor;
import dev.skew.world.workload.ClientPort;
import dev.skew.world.workload.Invocation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A proxy between clients and their targets, at which an operator can freeze writes. */
public final class WriteGate {

  /** The error for a rejected write, which has no effect. */
  public static final String FROZEN = "writes are frozen";

  /** The round-trip time between a client and the proxy. */
  private static final long REJECTION_NANOS = SimTime.MILLISECOND;

  private final Map<String, Scope> frozen = new HashMap<>(); // never iterated

  /** Sets which writes to a workload target are rejected; null for none. */
  public void set(String target, @Nullable Scope scope) {
    frozen.compute(target, (name, before) -> scope);
  }

  public @Nullable Scope frozen(String target) {
    return frozen.get(target);
  }

  public boolean isAnyFrozen() {
    return !frozen.isEmpty();
  }

  private boolean rejects(String target, Invocation invocation) {
    Scope scope = frozen.get(target);
    return scope != null
        && invocation.operation().isWrite()
        && !(scope == Scope.NON_CRITICAL && invocation.critical());
  }

  /**
   * Wraps a client's port so that its requests pass through this gate.
   *
   * @param delegate the port to wrap
   * @param client the recipient of rejections, resolved when one occurs
   */
  public ClientPort before(
      ClientPort delegate, String target, EventQueue queue, Supplier<EventTarget> client) {
    return new ClientPort() {

      @Override
      public void send(NodeId to, ClientRequest request, Invocation invocation) {
        if (!request.isOnlyLogin() && rejects(target, invocation)) {
          ClientResponse rejection =
              new ClientResponse(request.id(), Outcome.FAILED, List.of(), "", 0, FROZEN);
          queue.schedule(
              queue.nowNanos() + REJECTION_NANOS,
              client.get(),
              new ClientActor.Deliver(request.id(), rejection));
        } else {
          delegate.send(to, request, invocation);
        }
      }

      @Override
      public void cancel(NodeId to, long requestId) {
        delegate.cancel(to, requestId);
      }

      @Override
      public boolean isFailure(String error) {
        return delegate.isFailure(error);
      }
    };
  }
}
