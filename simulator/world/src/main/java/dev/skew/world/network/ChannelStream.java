package dev.skew.world.network;

import dev.skew.kernel.RandomSource;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.network.StreamSettings.Dialer;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One stream channel from one node to another, across successive connections: it dials, buffers
 * messages meanwhile, and reroutes or drops them.
 */
final class ChannelStream implements Dial.Listener {

  private static final int HELLO_BYTES = 300;
  private static final long IDLE_NANOS = 10_000_000_000L;

  final EndpointDispatcher dispatcher;
  final Link link;
  final Link reverse;
  final Channel channel;
  private final Streams streams;

  /** The next stream of the same link. */
  @Nullable ChannelStream next;

  /** The sender's connection, which may be dead without its knowledge. */
  private @Nullable Connection sending;

  /** The receiver's connection. */
  private @Nullable Connection receiving;

  private @Nullable Dial dial;
  private boolean redialScheduled;
  private long redialHandle;
  private long lastDialNanos = -1;
  private boolean triedBefore;

  /** The messages waiting for the connection being opened; null if none. */
  private @Nullable ArrayDeque<MessageDelivered> waiting;

  /** The actions deferred until a paused process resumes. */
  private List<Postponed> postponed = List.of();

  private record Postponed(NodeId node, Runnable action) {}

  ChannelStream(Streams streams, Link link, Channel channel) {
    this.streams = streams;
    this.dispatcher = streams.dispatcher();
    this.link = link;
    this.reverse = dispatcher.fabric.link(link.to.node(), link.from.node());
    this.channel = channel;
  }

  StreamSettings settings() {
    return streams.settings(channel);
  }

  /** The lane of its packets on one of its two links. */
  Lane laneOn(Link path) {
    return Lane.of(channel, (path == link) == (settings().dialer() == Dialer.SENDER));
  }

  /** The phase of the sender's ticker within the keep-alive period. */
  long keepAlivePhaseNanos() {
    long periodNanos = settings().keepAliveNanos();
    return periodNanos == 0
        ? 0
        : link.seed().fork("keep-alive", channel.label()).random().nextLong(periodNanos);
  }

  /**
   * The sender's RTT estimate; 0 without a connection. Keep-alives are not simulated as packets, so
   * for an idle connection it is a probe of the path.
   */
  long roundTripNanos() {
    if (sending == null) {
      return 0;
    }
    TcpFlow flow = sending.messages();
    long now = dispatcher.queue.nowNanos();
    if (now - flow.lastSentNanos() < IDLE_NANOS) {
      return flow.smoothedNanos();
    }
    RandomSource random = link.seed().fork("round-trip", Long.toString(now)).random();
    return link.probeRoundTripNanos(reverse, random).orElse(flow.smoothedNanos());
  }

  // ---- messages

  void send(MessageDelivered message) {
    Channel carrier = channel.carrier();
    if (carrier != null) {
      sendReply(message, streams.stream(reverse, carrier));
      return;
    }
    Connection connection = sending;
    if (connection != null && hasExpired(connection)) {
      connection.expire();
      connection = null;
    }
    if (connection != null && hasFallbackPastFilter() && connection.closeIfWriteTimedOut()) {
      connection = null;
    }
    if (connection != null) {
      write(connection.messages(), message);
    } else if (mayWait()) {
      enqueue(message);
      open();
    } else {
      sendOnFallback(message);
    }
  }

  private boolean hasFallbackPastFilter() {
    return (link.hasFilters() || reverse.hasFilters()) && settings().fallback() != null;
  }

  private void sendReply(MessageDelivered message, ChannelStream requests) {
    Connection connection = requests.receiving;
    TcpFlow replies = connection == null ? null : connection.replies();
    if (connection != null && connection.isReceiverOpen() && replies != null) {
      write(replies, message);
    } else {
      dispatcher.reject(message, DropReason.NOT_CONNECTED);
    }
  }

  private void write(TcpFlow flow, MessageDelivered message) {
    if (flow.backlog() >= settings().bufferMessages()) {
      dispatcher.reject(message, DropReason.BUFFER_FULL);
    } else {
      flow.send(message);
    }
  }

  private void enqueue(MessageDelivered message) {
    ArrayDeque<MessageDelivered> buffer = waiting;
    if (buffer == null) {
      buffer = new ArrayDeque<>(1);
      waiting = buffer;
    }
    if (buffer.size() >= settings().bufferMessages()) {
      dispatcher.reject(message, DropReason.BUFFER_FULL);
    } else {
      buffer.add(message);
    }
  }

  private Iterable<MessageDelivered> takeWaiting() {
    Iterable<MessageDelivered> taken = waiting == null ? List.of() : waiting;
    waiting = null;
    return taken;
  }

  /** Messages wait if the sender dials; if the receiver dials, only for the first attempt. */
  private boolean mayWait() {
    return settings().dialer() == Dialer.SENDER || (!triedBefore && isRunning(receiver()));
  }

  private void sendOnFallback(MessageDelivered message) {
    Channel fallback = settings().fallback();
    if (fallback == null) {
      dispatcher.reject(message, DropReason.NOT_CONNECTED);
    } else {
      streams.stream(link, fallback).send(message);
    }
  }

  /** A server closes an idle connection without keep-alives; this is detected at the next use. */
  private boolean hasExpired(Connection connection) {
    StreamSettings config = settings();
    TcpFlow flow = connection.messages();
    return config.readTimeoutNanos() > 0
        && config.keepAliveNanos() == 0
        && flow.isOnFastPath()
        && dispatcher.queue.nowNanos() - flow.lastActivityNanos() > config.readTimeoutNanos();
  }

  private void flush(Connection connection) {
    for (MessageDelivered message : takeWaiting()) {
      if (!connection.sendFirst(message)) {
        write(connection.messages(), message);
      }
    }
  }

  // ---- dialing

  /** Opens the connection unless it is open or opening. */
  void open() {
    Connection usable = settings().dialer() == Dialer.SENDER ? sending : receiving;
    if (channel.carrier() != null || usable != null || dial != null || redialScheduled) {
      return;
    }
    if (!isRunning(dialer()) || isPaused(dialer())) {
      return;
    }
    long earliestNanos = lastDialNanos < 0 ? 0 : lastDialNanos + settings().redialNanos();
    if (earliestNanos <= dispatcher.queue.nowNanos()) {
      startDial();
    } else {
      redialScheduled = true;
      redialHandle = dispatcher.queue.schedule(earliestNanos, ignored -> onRedialDue(), null);
    }
  }

  private void onRedialDue() {
    redialScheduled = false;
    open();
  }

  private void startDial() {
    lastDialNanos = dispatcher.queue.nowNanos();
    boolean senderDials = settings().dialer() == Dialer.SENDER;
    Dial attempt =
        new Dial(
            dispatcher, senderDials ? link : reverse, senderDials ? reverse : link, channel, this);
    dial = attempt;
    attempt.start(settings().dialTimeoutNanos());
  }

  @Override
  public void onEstablished(long roundTripNanos) {
    dial = null;
    Connection connection = new Connection(this, roundTripNanos);
    receiving = connection;
    if (settings().dialer() == Dialer.RECEIVER) {
      sendHello(connection, connection.messages().rtoNanos());
      return;
    }
    triedBefore = true;
    sending = connection;
    dispatcher.connected(sender(), receiver(), channel);
    flush(connection);
  }

  @Override
  public void onFailed() {
    dial = null;
    triedBefore = true;
    boolean senderDials = settings().dialer() == Dialer.SENDER;
    for (MessageDelivered message : takeWaiting()) {
      if (senderDials) {
        dispatcher.reject(message, DropReason.NOT_CONNECTED);
      } else {
        sendOnFallback(message);
      }
    }
    if (!senderDials) {
      open();
    }
  }

  /** The receiver requests its stream (rafthttp's GET), after which the sender may write. */
  private void sendHello(Connection connection, long retryNanos) {
    if (!connection.isReceiverOpen()) {
      return;
    }
    if (isPaused(receiver())) {
      postpone(receiver(), () -> sendHello(connection, retryNanos));
      return;
    }
    long now = dispatcher.queue.nowNanos();
    long arrivalNanos = reverse.transmit(now, HELLO_BYTES, laneOn(reverse));
    if (arrivalNanos >= 0 && !reverse.isCorrupted()) {
      dispatcher.queue.schedule(arrivalNanos, ignored -> onHello(connection), null);
    } else {
      long retryAtNanos = KernelTimer.dueNanos(now, retryNanos);
      dispatcher.queue.schedule(
          retryAtNanos, ignored -> sendHello(connection, 2 * retryNanos), null);
    }
  }

  private void onHello(Connection connection) {
    if (!connection.isSenderOpen()) {
      return;
    }
    if (isPaused(sender())) {
      postpone(sender(), () -> onHello(connection));
      return;
    }
    triedBefore = true;
    Connection previous = sending;
    sending = connection;
    if (previous != null) {
      previous.replace();
    }
    dispatcher.connected(sender(), receiver(), channel);
    long ackNanos = link.transmitAck(dispatcher.queue.nowNanos(), laneOn(link));
    if (ackNanos >= 0) {
      dispatcher.queue.schedule(ackNanos, ignored -> onHelloAcked(connection), null);
    }
    flush(connection);
  }

  private void onHelloAcked(Connection connection) {
    if (connection.isReceiverOpen()) {
      dispatcher.connected(receiver(), sender(), channel);
    }
  }

  // ---- closing and process changes

  /** One of a connection's sockets has closed. */
  void onSocketClosed(Connection connection, boolean atSender) {
    if (atSender && sending == connection) {
      sending = null;
    }
    if (!atSender && receiving == connection) {
      receiving = null;
      if (settings().dialer() == Dialer.RECEIVER) {
        open();
      }
    }
  }

  /** Closes the stream; it is not dialed again until it is used. */
  void abandon() {
    cancelDial();
    boolean senderDials = settings().dialer() == Dialer.SENDER;
    lastDialNanos = -1;
    triedBefore = false;
    rejectWaiting();
    Connection connection = senderDials ? sending : receiving;
    if (connection != null) {
      sending = null;
      receiving = null;
      connection.abandon(senderDials);
    }
  }

  void onProcessDied(NodeId node) {
    if (node.equals(dialer())) {
      cancelDial();
    }
    takePostponed(node);
    if (node.equals(sender())) {
      takeWaiting().forEach(message -> dispatcher.drop(message, DropReason.PROCESS_DOWN));
    }
    forEachConnection(connection -> connection.onProcessDied(node));
  }

  void onPowerLost(NodeId node) {
    forEachConnection(connection -> connection.onPowerLost(node));
  }

  private void forEachConnection(Consumer<Connection> action) {
    Connection written = sending;
    Connection read = receiving;
    if (written != null) {
      action.accept(written);
    }
    if (read != null && read != written) {
      action.accept(read);
    }
  }

  /** A process started, and immediately dials the streams that it reads. */
  void onProcessStarted(NodeId node) {
    if (settings().dialer() == Dialer.RECEIVER && node.equals(receiver())) {
      lastDialNanos = -1;
      open();
    }
  }

  /** A process resumed: it runs its deferred actions and detects lost connections. */
  void onProcessResumed(NodeId node) {
    takePostponed(node).forEach(due -> due.action().run());
    if (receiving != null) {
      receiving.onProcessResumed();
    }
    boolean reads = settings().dialer() == Dialer.RECEIVER;
    if (node.equals(dialer()) && (reads || waiting != null)) {
      open();
    }
  }

  private void postpone(NodeId node, Runnable action) {
    List<Postponed> more = new ArrayList<>(postponed);
    more.add(new Postponed(node, action));
    postponed = more;
  }

  /** Removes and returns the deferred actions of a node. */
  private List<Postponed> takePostponed(NodeId node) {
    List<Postponed> taken = new ArrayList<>(0);
    List<Postponed> remaining = new ArrayList<>(0);
    for (Postponed due : postponed) {
      (due.node().equals(node) ? taken : remaining).add(due);
    }
    postponed = remaining.isEmpty() ? List.of() : remaining;
    return taken;
  }

  void onLinksChanged() {
    if (receiving != null) {
      receiving.onLinksChanged();
    }
  }

  private void cancelDial() {
    if (dial != null) {
      dial.cancel();
      dial = null;
    }
    if (redialScheduled) {
      dispatcher.queue.cancel(redialHandle);
      redialScheduled = false;
    }
  }

  private void rejectWaiting() {
    takeWaiting().forEach(message -> dispatcher.reject(message, DropReason.NOT_CONNECTED));
  }

  // ---- endpoints

  private NodeId sender() {
    return link.from.node();
  }

  private NodeId receiver() {
    return link.to.node();
  }

  private NodeId dialer() {
    return settings().dialer() == Dialer.SENDER ? sender() : receiver();
  }

  private boolean isPaused(NodeId node) {
    return dispatcher.fabric.host(node).paused;
  }

  private boolean isRunning(NodeId node) {
    return dispatcher.fabric.host(node).running;
  }
}
