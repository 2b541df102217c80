package dev.skew.world.network;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.EventTarget;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a TCP connection, with the state of both ends.
 *
 * <p>Without loss or delay, the flow is on its <em>fast path</em>: a message costs one event, its
 * delivery, and acknowledgments are processed at the next send. Once a packet or acknowledgment is
 * lost, reordered or later than the sender's timer, {@link LossRecovery} takes over, with an event
 * for each arrival, acknowledgment and timer, until all data is acknowledged.
 *
 * <p>The receiver acknowledges every packet immediately, as Linux does when a one-way connection's
 * buffer has been drained ({@code tcp_cleanup_rbuf}); recorded packet counts of etcd's streams
 * agree.
 */
final class TcpFlow extends SegmentRing implements EventTarget {

  /** Payload of a full packet: 1500 bytes less IP and TCP headers with timestamps. */
  static final int MAX_SEGMENT_BYTES = 1448;

  private static final int CONTROL_BYTES = 20;
  private static final long PROBE_SLACK_NANOS = 2_000_000;
  private static final long NOT_SAMPLED = Long.MIN_VALUE;

  /** Some or all packets of a transmission reach the receiver. */
  private record Arrival(
      long first, long end, long sentNanos, int packets, boolean hasGap, long ackNanos) {}

  private final EventQueue queue;
  private final TransmissionResult transmission;
  private final Link data;
  private final Link acks;
  private final Lane lane;
  private final FlowOwner owner;
  final CongestionWindow window;

  /** Created on first use. */
  private @Nullable LossRecovery recovery;

  /** Created on first use. */
  private @Nullable ArrayDeque<Pending> pending;

  private long nextExpected; // by the receiver: TCP's RCV.NXT
  private int packetsOut; // on the fast path
  private long lastArrivalNanos;
  private long latestAckNanos;
  private long lastSentNanos;
  private long lastActivityNanos;
  private boolean closed;

  TcpFlow(Link data, Link acks, FlowOwner owner, NewConnection connection) {
    super(connection.handshakeNanos);
    EndpointDispatcher dispatcher = connection.stream.dispatcher;
    this.queue = dispatcher.queue;
    this.transmission = dispatcher.transmission;
    this.lane = connection.stream.laneOn(data);
    this.data = data;
    this.acks = acks;
    this.owner = owner;
    this.window = dispatcher.congestionControl.newWindow();
    this.lastActivityNanos = connection.openedNanos;
    this.lastSentNanos = connection.openedNanos;
    if (connection.firstBytes > 0) {
      takeOver(connection);
    }
  }

  /** Adopts the state of the first message, which was sent without a flow. */
  private void takeOver(NewConnection connection) {
    int packets = packetsOf(connection.firstBytes);
    Segment segment = push(Segment.Kind.DATA, null, connection.firstBytes, packets);
    segment.sentNanos = connection.openedNanos;
    recordFastPathSend(segment, connection.firstArrivalNanos, connection.firstAckNanos);
    segment.handle = connection.firstHandle;
    segment.scheduled = !connection.isFirstDelivered;
    if (connection.isFirstDelivered) {
      nextExpected = next();
      lastActivityNanos = connection.firstArrivalNanos;
    }
  }

  long lastSentNanos() {
    return lastSentNanos;
  }

  /** When the receiver last read data. */
  long lastActivityNanos() {
    return lastActivityNanos;
  }

  /** Advances {@link #lastActivityNanos}, for keep-alives that were not simulated. */
  void recordActivity(long nanos) {
    lastActivityNanos = Math.max(lastActivityNanos, nanos);
  }

  boolean isOnFastPath() {
    return recovery == null || !recovery.isActive();
  }

  private LossRecovery recovery() {
    LossRecovery existing = recovery;
    if (existing == null) {
      existing = new LossRecovery(queue, this);
      recovery = existing;
    }
    return existing;
  }

  private ArrayDeque<Pending> pending() {
    ArrayDeque<Pending> existing = pending;
    if (existing == null) {
      existing = new ArrayDeque<>(1);
      pending = existing;
    }
    return existing;
  }

  /** The number of unsent messages in the sender's buffer. */
  int backlog() {
    return pending == null ? 0 : pending.size();
  }

  int unsentBytes() {
    return pending == null ? 0 : pending.stream().mapToInt(Pending::bytes).sum();
  }

  // ---- sending

  void send(MessageDelivered message) {
    long now = queue.nowNanos();
    int bytes = bytesOf(message);
    if (isOnFastPath()) {
      retireAcknowledged(now);
      int packets = packetsOf(bytes);
      if (packetsOut + packets <= window.packets()) {
        sendImmediately(message, bytes, packets, now);
        return;
      }
      leaveFastPath(next());
    }
    pending().add(new Pending(Segment.Kind.DATA, message, bytes));
    recovery().sendPending();
  }

  /** Sends a keep-alive, which resets the receiver's read timeout. */
  void sendKeepAlive() {
    sendControl(Segment.Kind.KEEP_ALIVE);
  }

  /** Closes the sender's side after all earlier data. */
  void finish() {
    sendControl(Segment.Kind.FIN);
  }

  private void sendControl(Segment.Kind kind) {
    if (closed) {
      return;
    }
    if (isOnFastPath()) {
      retireAcknowledged(queue.nowNanos());
      leaveFastPath(next());
    }
    pending().add(new Pending(kind, null, CONTROL_BYTES));
    recovery().sendPending();
  }

  private void sendImmediately(MessageDelivered message, int bytes, int packets, long now) {
    boolean wasIdle = isEmpty();
    if (wasIdle && now - lastSentNanos > rtoNanos()) {
      window.onIdle();
    }
    int outBefore = packetsOut;
    long sequence = next();
    Segment segment = push(Segment.Kind.DATA, null, bytes, packets);
    segment.sentNanos = now;
    lastSentNanos = now;
    transmission.transmit(data, lane, now, bytes, packets);
    boolean arrives = transmission.arrived() == packets;
    long ackNanos =
        arrives ? acks.transmitAck(transmission.arrivalNanos(), lane.reverse()) : NOT_SAMPLED;
    if (arrives
        && transmission.arrivalNanos() >= lastArrivalNanos
        && isInTime(ackNanos, wasIdle, now)) {
      segment.handle = queue.schedule(transmission.arrivalNanos(), this, message);
      segment.scheduled = true;
      recordFastPathSend(segment, transmission.arrivalNanos(), ackNanos);
      return;
    }
    segment.message = message;
    leaveFastPath(sequence);
    scheduleArrival(sequence, sequence + 1, now, ackNanos);
    recovery().onNewDataSent(outBefore);
  }

  /** Records a segment that is certain to arrive. */
  private void recordFastPathSend(Segment segment, long arrivalNanos, long ackNanos) {
    segment.missingPackets = 0;
    segment.receivedNanos = arrivalNanos;
    segment.ackNanos = ackNanos;
    lastArrivalNanos = arrivalNanos;
    latestAckNanos = Math.max(latestAckNanos, ackNanos);
    packetsOut += segment.packets;
    window.onSent(segment.packets, packetsOut);
  }

  /** Whether all acknowledgments return before any timer of the sender can fire. */
  private boolean isInTime(long ackNanos, boolean wasIdle, long now) {
    if (ackNanos < 0) {
      return false;
    }
    long rtoNanos = rtoNanos();
    long probeTimeoutNanos = Math.min(2 * smoothedNanos() + PROBE_SLACK_NANOS, rtoNanos);
    return wasIdle
        ? ackNanos - now <= rtoNanos
        : Math.max(ackNanos, latestAckNanos) - now <= probeTimeoutNanos;
  }

  private void retireAcknowledged(long now) {
    while (!isEmpty() && first() < nextExpected) {
      Segment head = at(first());
      if (head.ackNanos > now) {
        return;
      }
      removeFirst();
      packetsOut -= head.packets;
      sample(head.ackNanos - head.sentNanos, first(), next());
      window.onAcked(head.packets, first(), next(), packetsOut);
    }
  }

  /** Leaves the fast path for {@link LossRecovery}, scheduling the implied acknowledgments. */
  private void leaveFastPath(long end) {
    recovery().begin();
    long now = queue.nowNanos();
    for (long i = first(); i < end; i++) {
      Segment segment = at(i);
      scheduleAck(
          Math.max(now, segment.ackNanos),
          new Ack(segment.receivedNanos, segment.sentNanos, /* duplicate= */ false));
    }
    owner.onStalled(this);
  }

  void resumeFastPath() {
    packetsOut = 0;
    latestAckNanos = 0;
    lastArrivalNanos = queue.nowNanos();
  }

  boolean hasPending() {
    return pending != null && !pending.isEmpty();
  }

  /**
   * Sends pending data as one transmission. Small messages are coalesced into a packet; a large one
   * is sent as far as the window allows.
   *
   * @param room the free packets in the window, at least one
   */
  void sendNextPending(int room) {
    long first = next();
    ArrayDeque<Pending> pending = pending();
    Pending head = pending.remove();
    int packets = packetsOf(head.bytes());
    if (packets > room) {
      int bytes = room * MAX_SEGMENT_BYTES;
      push(head.kind(), null, bytes, room);
      pending.addFirst(new Pending(head.kind(), head.message(), head.bytes() - bytes));
    } else {
      push(head.kind(), head.message(), head.bytes(), packets);
      int space = MAX_SEGMENT_BYTES - head.bytes();
      Pending next = pending.peek();
      while (next != null && next.bytes() <= space) {
        pending.remove();
        push(next.kind(), next.message(), next.bytes(), 0);
        space -= next.bytes();
        next = pending.peek();
      }
    }
    lastSentNanos = queue.nowNanos();
    transmit(first, next(), /* isRetransmission= */ false);
  }

  private Segment push(
      Segment.Kind kind, @Nullable MessageDelivered message, int bytes, int packets) {
    Segment segment = push();
    segment.kind = kind;
    segment.message = message;
    segment.bytes = bytes;
    segment.packets = packets;
    segment.missingPackets = Math.max(1, packets);
    return segment;
  }

  /** Transmits one segment in several packets, or several segments in one packet. */
  void transmit(long first, long end, boolean isRetransmission) {
    long now = queue.nowNanos();
    Segment head = at(first);
    int packets = 1;
    if (head.packets > 1) {
      packets = isRetransmission ? Math.max(1, head.missingPackets) : head.packets;
    } else {
      head.packets = 1;
    }
    int bytes = 0;
    for (long i = first; i < end; i++) {
      Segment segment = at(i);
      segment.sentNanos = now;
      segment.lost = false;
      segment.retransmitted |= isRetransmission;
      bytes += segment.bytes;
      if (i > first) {
        segment.packets = 0;
      }
    }
    if (isRetransmission) {
      data.errors().retransmittedPackets += packets;
    }
    transmission.transmit(data, lane, now, bytes, packets);
    scheduleArrival(first, end, now, NOT_SAMPLED);
  }

  private void scheduleArrival(long first, long end, long now, long ackNanos) {
    if (transmission.arrived() > 0) {
      queue.schedule(
          transmission.arrivalNanos(),
          this,
          new Arrival(first, end, now, transmission.arrived(), transmission.hasGap(), ackNanos));
    }
  }

  private void scheduleAck(long atNanos, Ack ack) {
    if (atNanos >= 0) {
      queue.schedule(atNanos, this, ack);
    }
  }

  static int bytesOf(MessageDelivered message) {
    return Math.max(1, message.message().sizeBytes());
  }

  private static int packetsOf(int bytes) {
    return (bytes + MAX_SEGMENT_BYTES - 1) / MAX_SEGMENT_BYTES;
  }

  // ---- receiving

  @Override
  public void onEvent(@Nullable Object payload) {
    if (closed) {
      return;
    }
    if (payload instanceof MessageDelivered message) {
      onFastPathArrival(message);
    } else if (payload instanceof Arrival arrival) {
      onArrival(arrival);
    } else if (payload instanceof Ack ack && !isOnFastPath()) {
      recovery().onAck(ack);
    }
  }

  private void onFastPathArrival(MessageDelivered message) {
    Segment segment = at(nextExpected);
    segment.scheduled = false;
    nextExpected++;
    lastActivityNanos = queue.nowNanos();
    owner.onDelivery(data, message);
    if (!isOnFastPath()) {
      deliverInOrder();
    }
  }

  private void onArrival(Arrival arrival) {
    if (!owner.isReceiverOpen(this)) {
      owner.onArrivalAtClosedReceiver(this);
      return;
    }
    boolean duplicate = accept(arrival);
    if (duplicate) {
      data.errors().duplicatesReceived++;
    }
    if (!isOnFastPath()) {
      long now = queue.nowNanos();
      long ackNanos =
          arrival.ackNanos() == NOT_SAMPLED
              ? acks.transmitAck(now, lane.reverse())
              : arrival.ackNanos();
      scheduleAck(ackNanos, new Ack(now, arrival.sentNanos(), duplicate));
    }
    deliverInOrder();
  }

  /** Returns whether the arrival is a duplicate. */
  private boolean accept(Arrival arrival) {
    long now = queue.nowNanos();
    boolean duplicate = true;
    for (long i = Math.max(arrival.first(), first()); i < arrival.end(); i++) {
      Segment segment = at(i);
      if (segment.isReceivedBy(now)) {
        continue;
      }
      duplicate = false;
      segment.missingPackets -= arrival.packets();
      if (segment.missingPackets <= 0) {
        segment.receivedNanos = now;
        unschedule(segment);
      } else if (arrival.hasGap()) {
        segment.gapSentNanos = arrival.sentNanos();
      }
    }
    return duplicate;
  }

  private void deliverInOrder() {
    long now = queue.nowNanos();
    while (!closed && nextExpected < next() && owner.isReceiverOpen(this)) {
      Segment segment = at(nextExpected);
      if (segment.scheduled || !segment.isReceivedBy(now)) {
        return;
      }
      MessageDelivered message = segment.message;
      segment.message = null;
      nextExpected++;
      lastActivityNanos = now;
      if (segment.kind == Segment.Kind.FIN) {
        owner.onFin(this);
      } else if (message != null) {
        owner.onDelivery(data, message);
      }
    }
  }

  long nextExpected() {
    return nextExpected;
  }

  // ---- closing

  /** The receiver's socket is closed, so data in flight will not be delivered. */
  void onReceiverClosed() {
    if (closed) {
      return;
    }
    if (isOnFastPath()) {
      retireAcknowledged(queue.nowNanos());
      leaveFastPath(Math.min(nextExpected, next()));
    }
    for (long i = nextExpected; i < next(); i++) {
      Segment segment = at(i);
      unschedule(segment);
      segment.receivedNanos = -1;
      segment.acked = false;
      segment.missingPackets = Math.max(1, segment.packets);
    }
    recovery().onReceiverClosed();
  }

  /** The sender's socket is closed: sending stops, and undelivered messages are dropped. */
  void abort() {
    if (closed) {
      return;
    }
    closed = true;
    if (recovery != null) {
      recovery.stop();
    }
    for (long i = nextExpected; i < next(); i++) {
      Segment segment = at(i);
      unschedule(segment);
      if (segment.message != null) {
        owner.onDropped(segment.message);
      }
    }
    while (hasPending()) {
      Pending waiting = pending().remove();
      if (waiting.message() != null) {
        owner.onDropped(waiting.message());
      }
    }
  }

  void onRetriesExhausted() {
    owner.onRetriesExhausted(this);
  }

  private void unschedule(Segment segment) {
    if (segment.scheduled) {
      segment.message = (MessageDelivered) queue.payload(segment.handle);
      queue.cancel(segment.handle);
      segment.scheduled = false;
    }
  }
}
