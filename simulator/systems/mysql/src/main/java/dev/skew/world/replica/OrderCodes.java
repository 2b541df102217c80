package dev.skew.world.replica;

import java.util.Map;
import java.util.Objects;

/** The codes of operator orders in the trace. They stay the same when a class is renamed. */
final class OrderCodes {

  private static final Map<Class<? extends ReplicaOrder>, String> CODES =
      Map.of(
          ReplicaOrder.Stop.class,
          "Stop",
          ReplicaOrder.Start.class,
          "Start",
          ReplicaOrder.Delay.class,
          "Delay",
          ReplicaOrder.UsualDelay.class,
          "UsualDelay",
          ReplicaOrder.ReadOnly.class,
          "ReadOnly",
          ReplicaOrder.Follow.class,
          "Follow",
          ReplicaOrder.Promote.class,
          "Promote",
          ReplicaOrder.Join.class,
          "Join",
          ReplicaOrder.Leave.class,
          "Leave",
          ReplicaOrder.Rebuild.class,
          "Rebuild");

  private OrderCodes() {}

  static String of(ReplicaOrder order) {
    return Objects.requireNonNull(CODES.get(order.getClass()), "an order needs a code");
  }
}
