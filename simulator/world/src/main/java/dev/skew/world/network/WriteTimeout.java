package dev.skew.world.network;

/**
 * Ends a stream whose socket has stayed full, as rafthttp's {@code ConnWriteTimeout} does, so that
 * its messages take the fallback channel. That matters only behind a firewall's rule for a port.
 * After any other loss of packets, the receiver dials again as soon as the fallback would work.
 */
final class WriteTimeout {

  /** The bytes of messages that filled a socket of etcd 3.4 on Linux: a minute of heartbeats. */
  private static final int SEND_BUFFER_BYTES = 30_000;

  private static final long TIMEOUT_NANOS = 5_000_000_000L;
  private static final long NOT_BLOCKED = -1;

  private long blockedSinceNanos = NOT_BLOCKED;

  /** Called before each write. */
  boolean hasExpired(TcpFlow flow, long nowNanos) {
    if (flow.isOnFastPath() || flow.countBytesOut() + flow.unsentBytes() < SEND_BUFFER_BYTES) {
      blockedSinceNanos = NOT_BLOCKED;
    } else if (blockedSinceNanos == NOT_BLOCKED) {
      blockedSinceNanos = nowNanos;
    }
    return blockedSinceNanos != NOT_BLOCKED && nowNanos - blockedSinceNanos >= TIMEOUT_NANOS;
  }
}
