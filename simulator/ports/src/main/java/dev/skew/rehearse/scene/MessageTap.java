package dev.skew.rehearse.scene;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.simulation.Guests;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.network.NetworkEvent.MessageDropped;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Buffers the most recently delivered messages for the trainer's view. */
public final class MessageTap implements TraceListener {

  private static final int CAPACITY = 1 << 10;

  private final @Nullable MessageDelivered[] messages = new @Nullable MessageDelivered[CAPACITY];
  private final long[] arrivals = new long[CAPACITY];
  private long count;
  private UnaryOperator<NodeId> machineOf = UnaryOperator.identity();

  /**
   * A delivered message.
   *
   * @param channel the channel, such as {@code raft-append}
   * @param kind the kind, such as {@code append-entries}
   */
  public record Delivery(
      NodeId from, NodeId to, String channel, String kind, long sentNanos, long arrivedNanos) {

    public static Delivery of(
        MessageDelivered message, long arrivedNanos, UnaryOperator<NodeId> machineOf) {
      return new Delivery(
          machineOf.apply(message.from()),
          machineOf.apply(message.to()),
          message.channel().label(),
          message.message().kind(),
          message.sentNanos(),
          arrivedNanos);
    }
  }

  /**
   * A dropped message.
   *
   * @param atNanos when it was dropped
   * @param reason the reason, such as {@code partitioned}
   */
  public record Loss(
      NodeId from, NodeId to, String channel, String kind, long atNanos, String reason) {

    public static Loss of(MessageDropped message, long atNanos, UnaryOperator<NodeId> machineOf) {
      return new Loss(
          machineOf.apply(message.from()),
          machineOf.apply(message.to()),
          message.channel().label(),
          message.message().kind(),
          atNanos,
          message.reason().label());
    }
  }

  /** Shows the messages of pods as those of their machines. */
  public void locateIn(Guests guests) {
    machineOf = guests::machineOf;
  }

  @Override
  public void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof MessageDelivered delivered) {
      int slot = (int) (count++ % CAPACITY);
      messages[slot] = delivered;
      arrivals[slot] = atNanos;
    }
  }

  /** The buffered messages delivered after the given time, in arrival order. */
  public List<Delivery> after(long nanos) {
    List<Delivery> found = new ArrayList<>();
    for (long i = Math.max(0, count - CAPACITY); i < count; i++) {
      int slot = (int) (i % CAPACITY);
      MessageDelivered message = messages[slot];
      if (message != null && arrivals[slot] > nanos) {
        found.add(Delivery.of(message, arrivals[slot], machineOf));
      }
    }
    return found;
  }

  /** The latest replicated write of each coordinator. */
  public List<WriteTrace> writes() {
    long oldest = Math.max(0, count - CAPACITY);
    WriteReader reader = new WriteReader(oldest == 0 ? 0 : arrivals[(int) (oldest % CAPACITY)]);
    for (long i = oldest; i < count; i++) {
      int slot = (int) (i % CAPACITY);
      MessageDelivered message = messages[slot];
      if (message != null) {
        reader.read(message, arrivals[slot]);
      }
    }
    return reader.latest();
  }
}
