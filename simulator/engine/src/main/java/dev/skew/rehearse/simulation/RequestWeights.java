package dev.skew.rehearse.simulation;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Weight;
import java.util.IdentityHashMap;

/** The weights of the operations that one process has in flight to a data store. */
final class RequestWeights {

  /**
   * Requests that have waited for a connection or a worker start together, however rarely they
   * start, so a long average time between them does not apply within a sample.
   */
  private static final long MAX_SPACING_NANOS = 25 * SimTime.MILLISECOND;

  /** The part of the averages that remains after each operation. */
  private static final double KEPT = 0.875;

  private final IdentityHashMap<Operation, Weight> inFlight =
      new IdentityHashMap<>(); // never iterated
  private long lastNanos;
  private double recentNanos;
  private double recentRequests;

  /**
   * Notes the start of an operation, and returns whether it must be {@linkplain #remove removed}.
   */
  boolean add(Operation operation, int count, long nowNanos) {
    recentNanos = KEPT * recentNanos + Math.min(nowNanos - lastNanos, count * MAX_SPACING_NANOS);
    recentRequests = KEPT * recentRequests + count;
    lastNanos = nowNanos;
    if (count > 1) {
      long spacingNanos = Math.max(1, (long) (recentNanos / recentRequests));
      inFlight.put(operation, new Weight(count, spacingNanos));
    }
    return count > 1;
  }

  void remove(Operation operation) {
    inFlight.remove(operation);
  }

  void clear() {
    inFlight.clear();
  }

  /** The request with the weight of its operation. */
  ClientRequest apply(ClientRequest request) {
    Weight weight = inFlight.get(request.operation());
    return weight == null ? request : request.withWeight(weight);
  }
}
