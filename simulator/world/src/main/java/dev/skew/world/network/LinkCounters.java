package dev.skew.world.network;

/**
 * The counters of one directed link.
 *
 * <p>Those marked sender or receiver could be read from a node's kernel ({@code netstat}, {@code
 * /proc/net/snmp}); the others are ground truth for checkers.
 *
 * <p>It is the link's superclass rather than a field, for memory locality on the per-message path.
 */
public abstract class LinkCounters {

  long sentMessages;
  long sentBytes;
  long receivedMessages;
  long receivedBytes;

  private ErrorCounters errors = ErrorCounters.NONE;

  /** Where its traffic is counted. That of guests counts for the link between their machines. */
  LinkCounters account = this;

  /** The error counters, which most links of a large cluster never need. */
  static final class ErrorCounters {

    private static final ErrorCounters NONE = new ErrorCounters();

    long retransmittedPackets;
    long duplicatesReceived;
    long corruptedReceived;

    long droppedMessages;
    long duplicatedDatagrams;
    long lostPackets;
    long cutPackets;
    long tailDroppedPackets;
    long corruptedPackets;
  }

  LinkCounters() {}

  /** The error counters for updating, allocated on first use. */
  ErrorCounters errors() {
    if (account.errors == ErrorCounters.NONE) {
      account.errors = new ErrorCounters();
    }
    return account.errors;
  }

  /** The messages that the sender passed to the network, including loopback. */
  public long sentMessages() {
    return sentMessages;
  }

  public long sentBytes() {
    return sentBytes;
  }

  /** The sender's {@code TcpRetransSegs}. */
  public long retransmittedPackets() {
    return errors.retransmittedPackets;
  }

  /** The messages that were given to the receiver's endpoint. */
  public long receivedMessages() {
    return receivedMessages;
  }

  public long receivedBytes() {
    return receivedBytes;
  }

  /** The duplicate packets that reached the receiver. */
  public long duplicatesReceived() {
    return errors.duplicatesReceived;
  }

  /** The packets that reached the receiver with a wrong checksum: its {@code InCsumErrors}. */
  public long corruptedReceived() {
    return errors.corruptedReceived;
  }

  /** Ground truth: messages that will never arrive. */
  public long droppedMessages() {
    return errors.droppedMessages;
  }

  /** Ground truth: datagrams that the link duplicated. */
  public long duplicatedDatagrams() {
    return errors.duplicatedDatagrams;
  }

  /** Ground truth: packets lost at random. */
  public long lostPackets() {
    return errors.lostPackets;
  }

  /** Ground truth: packets dropped by a partition. */
  public long cutPackets() {
    return errors.cutPackets;
  }

  /** Ground truth: packets dropped by a full queue. */
  public long tailDroppedPackets() {
    return errors.tailDroppedPackets;
  }

  /** Ground truth: packets that the link corrupted. */
  public long corruptedPackets() {
    return errors.corruptedPackets;
  }

  /** Ground truth: messages neither delivered nor dropped yet, including buffered ones. */
  public long messagesInFlight() {
    return sentMessages + errors.duplicatedDatagrams - receivedMessages - errors.droppedMessages;
  }
}
