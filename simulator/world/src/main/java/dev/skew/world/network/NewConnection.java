package dev.skew.world.network;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.EventTarget;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import org.jspecify.annotations.Nullable;

/**
 * The state of a new connection and its first message, before it needs a {@link TcpFlow}.
 *
 * <p>In a cluster of a thousand nodes, most pairs exchange a single message, and their flows would
 * dominate memory. So a message sent as the connection opens, over deterministic links, is kept in
 * a few fields; any further activity creates the flow, which takes over this state.
 */
abstract class NewConnection implements EventTarget {

  final ChannelStream stream;
  final long openedNanos;
  final long handshakeNanos;

  /** Created on first use. */
  private @Nullable TcpFlow messages;

  /** The size of the first message; 0 unless it was sent without a flow. */
  int firstBytes;

  boolean isFirstDelivered;
  long firstArrivalNanos;
  long firstAckNanos;

  /** The handle of its delivery event. */
  long firstHandle;

  NewConnection(ChannelStream stream, long handshakeNanos) {
    this.stream = stream;
    this.openedNanos = stream.dispatcher.queue.nowNanos();
    this.handshakeNanos = handshakeNanos;
  }

  /** The flow from sender to receiver. */
  final TcpFlow messages() {
    TcpFlow flow = messages;
    if (flow == null) {
      flow = newFlow();
      messages = flow;
    }
    return flow;
  }

  /** Creates a flow that continues from this state. */
  abstract TcpFlow newFlow();

  /**
   * Sends the first message without a flow, if no packet or acknowledgment can be lost or late and
   * it fits the initial window.
   *
   * @return false if it needs a flow
   */
  final boolean sendFirst(MessageDelivered message) {
    EventQueue queue = stream.dispatcher.queue;
    long now = queue.nowNanos();
    int bytes = TcpFlow.bytesOf(message);
    boolean isFirst = messages == null && firstBytes == 0 && now == openedNanos;
    if (!isFirst || !stream.link.isPlain() || !stream.reverse.isPlain()) {
      return false;
    }
    long arrivalNanos = stream.link.transmit(now, bytes, stream.laneOn(stream.link));
    long ackNanos = stream.reverse.transmitAck(arrivalNanos, stream.laneOn(stream.reverse));
    if (bytes > CongestionWindow.INITIAL_BYTES
        || ackNanos - now > RttEstimator.MIN_VARIANCE_NANOS) {
      return false;
    }
    firstBytes = bytes;
    firstArrivalNanos = arrivalNanos;
    firstAckNanos = ackNanos;
    firstHandle = queue.schedule(arrivalNanos, this, message);
    return true;
  }

  @Override
  public final void onEvent(@Nullable Object payload) {
    if (messages != null) {
      messages.onEvent(payload);
    } else if (payload instanceof MessageDelivered message) {
      isFirstDelivered = true;
      stream.dispatcher.deliver(stream.link, message);
    }
  }
}
