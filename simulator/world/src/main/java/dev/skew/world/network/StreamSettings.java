package dev.skew.world.network;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The connection settings of a channel.
 *
 * @param dialer which end opens the connection
 * @param readTimeoutNanos the silence after which the receiver closes a connection; 0 for never
 * @param keepAliveNanos the interval between the sender's keep-alives; 0 for none
 * @param dialTimeoutNanos the timeout of a dial
 * @param redialNanos the minimum time between the starts of two dials; 0 if only a waiting message
 *     makes the sender redial
 * @param bufferMessages the sender's buffer; further messages are dropped
 * @param fallback the channel used while this one has no connection; null drops the messages
 */
public record StreamSettings(
    Dialer dialer,
    long readTimeoutNanos,
    long keepAliveNanos,
    long dialTimeoutNanos,
    long redialNanos,
    int bufferMessages,
    @Nullable Channel fallback) {

  /** Which end of a channel opens its connections. */
  public enum Dialer {
    /** The sender of messages. */
    SENDER,
    /** The receiver: rafthttp's stream reader requests the stream with an HTTP GET. */
    RECEIVER
  }

  public StreamSettings {
    if (dialTimeoutNanos <= 0 || bufferMessages < 1) {
      throw new IllegalArgumentException(
          "dial timeout and buffer must be above zero, got "
              + dialTimeoutNanos
              + " ns and "
              + bufferMessages);
    }
    if (readTimeoutNanos < 0 || keepAliveNanos < 0 || redialNanos < 0) {
      throw new IllegalArgumentException("stream times must not be negative");
    }
  }

  /**
   * The two streams of etcd 3.4's rafthttp: the reader dials, {@code ConnReadTimeout} is 5 s with a
   * link heartbeat every third of it, {@code DialRetryFrequency} 100 ms, {@code peerDialTimeout}
   * one second plus the election timeout, and {@code streamBufSize} 4096. Messages without a stream
   * take the pipeline ({@code peer.pick}).
   */
  public static StreamSettings raftStream(Duration electionTimeout) {
    long readTimeoutNanos = Duration.ofSeconds(5).toNanos();
    return new StreamSettings(
        Dialer.RECEIVER,
        readTimeoutNanos,
        readTimeoutNanos / 3,
        raftDialTimeoutNanos(electionTimeout),
        Duration.ofMillis(100).toNanos(),
        4096,
        Channel.RAFT_PIPELINE);
  }

  /**
   * rafthttp's pipeline: the sender posts, buffering {@code pipelineBufSize} 64 messages. The
   * peer's server closes a connection that is idle for {@code ConnReadTimeout}.
   */
  public static StreamSettings raftPipeline(Duration electionTimeout) {
    return new StreamSettings(
        Dialer.SENDER,
        Duration.ofSeconds(5).toNanos(),
        0,
        raftDialTimeoutNanos(electionTimeout),
        0,
        64,
        null);
  }

  /**
   * Requests and replies over one connection that the client opens on demand. Only the client times
   * requests out. The dial timeout is that of Go's default HTTP transport, 30 s.
   */
  public static StreamSettings rpc() {
    return new StreamSettings(
        Dialer.SENDER, 0, 0, Duration.ofSeconds(30).toNanos(), 0, 65_536, null);
  }

  /**
   * Cassandra's internode messaging: each node dials, with a timeout of two seconds ({@code
   * internode_tcp_connect_timeout}), at most every 200 ms.
   */
  public static StreamSettings internode() {
    return new StreamSettings(
        Dialer.SENDER,
        0,
        0,
        Duration.ofSeconds(2).toNanos(),
        Duration.ofMillis(200).toNanos(),
        65_536,
        null);
  }

  /** Log shipping: the receiver dials, times out after 60 s of silence, and redials each second. */
  public static StreamSettings replication() {
    return new StreamSettings(
        Dialer.RECEIVER,
        Duration.ofSeconds(60).toNanos(),
        Duration.ofSeconds(30).toNanos(),
        Duration.ofSeconds(10).toNanos(),
        Duration.ofSeconds(1).toNanos(),
        65_536,
        null);
  }

  /** Artery's TCP transport: the sender dials, with a {@code connection-timeout} of 5 s. */
  private static StreamSettings artery() {
    return new StreamSettings(
        Dialer.SENDER, 0, 0, Duration.ofSeconds(5).toNanos(), 0, 65_536, null);
  }

  private static long raftDialTimeoutNanos(Duration electionTimeout) {
    return Duration.ofSeconds(1).plus(electionTimeout).toNanos();
  }

  static StreamSettings defaultFor(Channel channel) {
    Duration electionTimeout = Duration.ofSeconds(1);
    return switch (channel) {
      case RAFT_APPEND, RAFT_MESSAGE -> raftStream(electionTimeout);
      case RAFT_PIPELINE -> raftPipeline(electionTimeout);
      case STORE -> internode();
      case REPLICATION -> replication();
      case CLIENT_REQUEST, CLIENT_REPLY, SERVICE_REQUEST, SERVICE_REPLY -> rpc();
      case GOSSIP, TIME_SYNC -> rpc();
      case PEER_CONTROL, PEER_MESSAGE -> artery();
    };
  }
}
