package dev.skew.world.network;

import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection, which may be half-open. One side sends the messages of a {@link ChannelStream};
 * the other receives them and, on request channels, sends the replies.
 *
 * <p>A socket detects the other's end by a FIN after the last byte, a reset (possibly only after it
 * sends), a read timeout, or the failure of its last retransmission.
 */
public final class Connection extends NewConnection implements FlowOwner {

  private static final int RESET_BYTES = 40;

  private final @Nullable TcpFlow replies;
  private boolean senderOpen = true;
  private boolean receiverOpen = true;

  /** The read timeout, or null if the channel has none. */
  private final @Nullable ReadTimeoutMonitor readTimeout;

  /** Created on first use. */
  private @Nullable WriteTimeout writeTimeout;

  Connection(ChannelStream stream, long handshakeNanos) {
    super(stream, handshakeNanos);
    this.replies =
        stream.channel.hasReplies() ? new TcpFlow(stream.reverse, stream.link, this, this) : null;
    this.readTimeout =
        stream.settings().readTimeoutNanos() > 0 ? new ReadTimeoutMonitor(this, stream) : null;
    startReadTimeout();
  }

  @Override
  TcpFlow newFlow() {
    return new TcpFlow(stream.link, stream.reverse, this, this);
  }

  @Nullable TcpFlow replies() {
    return replies;
  }

  boolean isSenderOpen() {
    return senderOpen;
  }

  boolean isReceiverOpen() {
    return receiverOpen;
  }

  /** The links changed, so a read timeout may now be possible. */
  void onLinksChanged() {
    startReadTimeout();
  }

  /** One of the processes has resumed after a pause. */
  void onProcessResumed() {
    if (readTimeout != null) {
      readTimeout.onResumed();
    }
  }

  private void startReadTimeout() {
    if (readTimeout != null) {
      readTimeout.start();
    }
  }

  // ---- the two sockets

  private boolean isOpen(boolean atSender) {
    return atSender ? senderOpen : receiverOpen;
  }

  private void markClosed(boolean atSender) {
    if (atSender) {
      senderOpen = false;
    } else {
      receiverOpen = false;
    }
  }

  private NodeId node(boolean atSender) {
    return (atSender ? stream.link.from : stream.link.to).node();
  }

  private @Nullable TcpFlow outgoing(boolean atSender) {
    return atSender ? messages() : replies;
  }

  private @Nullable TcpFlow incoming(boolean atSender) {
    return outgoing(!atSender);
  }

  /** Whether the sender's socket reads the flow. */
  private boolean readsAtSender(TcpFlow flow) {
    return flow == replies;
  }

  // ---- closing

  /** The receiver's read timed out. */
  void onReadTimeout() {
    close(/* atSender= */ false, "read-timeout");
  }

  /** Closes the sender's socket if a write has waited too long for room. Returns whether it did. */
  boolean closeIfWriteTimedOut() {
    if (writeTimeout == null) {
      writeTimeout = new WriteTimeout();
    }
    boolean hasExpired = writeTimeout.hasExpired(messages(), stream.dispatcher.queue.nowNanos());
    if (hasExpired) {
      close(/* atSender= */ true, "write-timeout");
    }
    return hasExpired;
  }

  /** One side aborts the connection, without notifying its own process. */
  void abandon(boolean atSender) {
    markClosed(atSender);
    stopSending(atSender);
    stopReading(atSender);
    sendReset(atSender);
  }

  /** Both sides closed the idle connection gracefully. */
  void expire() {
    senderOpen = false;
    receiverOpen = false;
    messages().abort();
    stream.onSocketClosed(this, /* atSender= */ true);
    stream.onSocketClosed(this, /* atSender= */ false);
  }

  /** The sender closes this connection in favor of a newer one. */
  void replace() {
    senderOpen = false;
    messages().abort();
    if (receiverOpen) {
      sendReset(/* fromSender= */ true);
    }
  }

  /**
   * A process exited: its kernel closes the socket after sending buffered data. With unread input,
   * a real kernel sends a reset instead of a FIN, which arrives at the same time.
   */
  void onProcessDied(NodeId node) {
    boolean atSender = node.equals(node(/* atSender= */ true));
    if (!isOpen(atSender)) {
      return;
    }
    markClosed(atSender);
    stopReading(atSender);
    TcpFlow outgoing = outgoing(atSender);
    if (outgoing != null) {
      outgoing.finish();
    } else {
      sendReset(atSender);
    }
    stream.onSocketClosed(this, atSender);
  }

  /** The data that a machine has yet to retransmit is lost with its memory. */
  void onPowerLost(NodeId node) {
    boolean atSender = node.equals(node(/* atSender= */ true));
    TcpFlow outgoing = outgoing(atSender);
    if (outgoing != null && isStalled(outgoing)) {
      outgoing.abort();
      sendReset(atSender);
    }
  }

  private static boolean isStalled(TcpFlow flow) {
    return !flow.isOnFastPath() && (flow.nextExpected() < flow.next() || flow.hasPending());
  }

  private void close(boolean atSender, String cause) {
    if (isOpen(atSender)) {
      stopSending(atSender);
      sendReset(atSender);
      closeAndNotify(atSender, cause);
    }
  }

  private void onReset(boolean atSender) {
    stopSending(atSender);
    if (isOpen(atSender)) {
      closeAndNotify(atSender, "reset");
    }
  }

  private void closeAndNotify(boolean atSender, String cause) {
    markClosed(atSender);
    stopReading(atSender);
    stream.onSocketClosed(this, atSender);
    stream.dispatcher.disconnected(node(atSender), node(!atSender), stream.channel, cause);
  }

  private void stopSending(boolean atSender) {
    TcpFlow outgoing = outgoing(atSender);
    if (outgoing != null) {
      outgoing.abort();
    }
  }

  private void stopReading(boolean atSender) {
    TcpFlow incoming = incoming(atSender);
    if (incoming != null) {
      incoming.onReceiverClosed();
    }
  }

  /** Resets are not retransmitted; a peer that misses one gets another when it sends. */
  private void sendReset(boolean fromSender) {
    Link path = fromSender ? stream.link : stream.reverse;
    long arrivalNanos =
        path.transmit(stream.dispatcher.queue.nowNanos(), RESET_BYTES, stream.laneOn(path));
    if (arrivalNanos >= 0) {
      stream.dispatcher.queue.schedule(arrivalNanos, ignored -> onReset(!fromSender), null);
    }
  }

  // ---- callbacks of the flows

  @Override
  public boolean isReceiverOpen(TcpFlow flow) {
    return isOpen(readsAtSender(flow));
  }

  @Override
  public void onDelivery(Link path, MessageDelivered message) {
    stream.dispatcher.deliver(path, message);
  }

  @Override
  public void onDropped(MessageDelivered message) {
    stream.dispatcher.drop(message, DropReason.CONNECTION_LOST);
  }

  @Override
  public void onArrivalAtClosedReceiver(TcpFlow flow) {
    sendReset(readsAtSender(flow));
  }

  @Override
  public void onFin(TcpFlow flow) {
    boolean atSender = readsAtSender(flow);
    stopSending(atSender);
    closeAndNotify(atSender, "closed");
  }

  @Override
  public void onRetriesExhausted(TcpFlow flow) {
    boolean atSender = !readsAtSender(flow);
    flow.abort();
    if (isOpen(atSender)) {
      closeAndNotify(atSender, "retries-exhausted");
    }
  }

  @Override
  public void onStalled(TcpFlow flow) {
    startReadTimeout();
  }
}
