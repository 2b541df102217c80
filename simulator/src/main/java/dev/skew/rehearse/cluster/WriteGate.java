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

/** The front between clients and what they write to; an operator may close it to writes. */
public final class WriteGate {

  /** What a client is told; nothing of the write has happened then. */
  public static final String FROZEN = "writes are frozen";

  /** From the client to its front and back. */
  private static final long REFUSAL_NANOS = SimTime.MILLISECOND;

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

  private boolean turnsAway(String target, Invocation invocation) {
    Scope scope = frozen.get(target);
    return scope != null
        && invocation.operation().isWrite()
        && !(scope == Scope.NON_CRITICAL && invocation.critical());
  }

  /**
   * A client's way out through this front.
   *
   * @param out what is behind it
   * @param client who is told of a refusal; asked when there is one
   */
  public ClientPort before(
      ClientPort out, String target, EventQueue queue, Supplier<EventTarget> client) {
    return new ClientPort() {

      @Override
      public void send(NodeId to, ClientRequest request, Invocation invocation) {
        if (turnsAway(target, invocation)) {
          ClientResponse refusal =
              new ClientResponse(request.id(), Outcome.FAILED, List.of(), "", 0, FROZEN);
          queue.schedule(
              queue.nowNanos() + REFUSAL_NANOS,
              client.get(),
              new ClientActor.Deliver(request.id(), refusal));
        } else {
          out.send(to, request, invocation);
        }
      }

      @Override
      public void cancel(NodeId to, long requestId) {
        out.cancel(to, requestId);
      }
    };
  }
}
