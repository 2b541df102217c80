package dev.skew.system.postgres.engine;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.network.Channel;
import dev.skew.world.topology.NodeId;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A standby's connection to its upstream server: {@code pg_stat_wal_receiver}. */
public final class WalReceiver {

  public static final String LOST =
      "FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly";

  /** {@code wal_retrieve_retry_interval}. */
  private static final long RETRY_NANOS = 5 * SimTime.SECOND;

  /** {@code wal_receiver_status_interval}. */
  private static final long STATUS_NANOS = 10 * SimTime.SECOND;

  private final Postgres server;
  private final Program program;
  private final DataDirectory data;
  private @Nullable NodeId upstream;
  private String slot = "";
  private int pid;
  private boolean isStreaming;
  private long startLsn;
  private long attemptNanos;
  private long receivedNanos;
  private long receiptWallNanos;
  private long reportedNanos;

  WalReceiver(Postgres server) {
    this.server = server;
    this.program = server.program();
    this.data = server.data();
  }

  static String cannotConnect(NodeId host, String error) {
    return "FATAL:  could not connect to the primary server: connection to server at \"%s\", port 5432 failed: %s"
        .formatted(host.name(), error);
  }

  /** The server from which it streams now, as far as it knows. */
  public Optional<NodeId> streamingFrom() {
    return isStreaming ? Optional.ofNullable(upstream) : Optional.empty();
  }

  /** Its process; 0 between attempts. */
  public int pid() {
    return pid;
  }

  public long startLsn() {
    return startLsn;
  }

  public long receiptWallNanos() {
    return receiptWallNanos;
  }

  /** {@code pg_last_wal_receive_lsn}, which is the start of a segment until WAL has arrived. */
  public long receivedLsn() {
    long lsn = data.wal.flushLsn();
    return receiptWallNanos == 0 ? Wal.segmentOf(lsn) * Wal.SEGMENT_BYTES : lsn;
  }

  /** Connects to the configured server, unless it is the current one. */
  void reconfigure() {
    NodeId wanted = server.isInRecovery() ? data.upstream().orElse(null) : null;
    if (!Objects.equals(wanted, upstream) || !slot.equals(data.upstreamSlot())) {
      stop();
      upstream = wanted;
      slot = data.upstreamSlot();
      connect();
    }
  }

  /** Disconnects until it is configured again. */
  void stop() {
    if (upstream != null && pid != 0) {
      program.send(upstream, Channel.CLIENT_REQUEST, new ReplicationMessage.Closed(pid));
    }
    upstream = null;
    pid = 0;
    isStreaming = false;
  }

  private void connect() {
    if (upstream != null) {
      pid = server.newPid();
      attemptNanos = program.nowNanos();
      receivedNanos = attemptNanos;
      startLsn = data.wal.endLsn();
      program.send(
          upstream,
          Channel.CLIENT_REQUEST,
          new ReplicationMessage.Start(pid, data.wal.timeline(), startLsn, slot));
    }
  }

  void onData(ReplicationMessage.Data message) {
    if (message.session() != pid) {
      return;
    }
    if (message.fromLsn() != data.wal.endLsn()) {
      fail(LOST); // the messages in between were lost with a connection
      return;
    }
    receivedNanos = program.nowNanos();
    receiptWallNanos = program.wallNanos();
    if (!isStreaming) {
      isStreaming = true;
      long segmentStart = Wal.segmentOf(startLsn) * Wal.SEGMENT_BYTES;
      String text = "LOG:  started streaming WAL from primary at %s on timeline %s";
      program.log(
          Level.INFO, pid, text.formatted(Wal.format(segmentStart), message.timeline().id()));
    }
    if (message.toLsn() == message.fromLsn()) {
      report();
    } else if (server.appendWal(message.records(), message.toLsn())) {
      data.wal.setTimeline(message.timeline().at(message.toLsn()));
    } else {
      fail(
          "FATAL:  could not write to file \"pg_wal/xlogtemp."
              + pid
              + "\": No space left on device");
    }
  }

  void onEnded(ReplicationMessage.Ended message) {
    if (message.session() == pid) {
      fail(message.error());
    }
  }

  void onDisconnect(NodeId peer, boolean isTimeout) {
    if (peer.equals(upstream) && pid != 0) {
      fail(
          isStreaming
              ? LOST
              : cannotConnect(peer, isTimeout ? "Connection timed out" : "Connection refused"));
    }
  }

  /** Sends its positions to the upstream server. */
  void report() {
    if (isStreaming && upstream != null) {
      boolean sendsXmin = server.parameters().isOn(Parameter.HOT_STANDBY_FEEDBACK);
      long xmin = sendsXmin ? Math.min(server.backends().oldestXmin(), server.nextXid()) : 0;
      reportedNanos = program.nowNanos();
      program.send(
          upstream,
          Channel.CLIENT_REQUEST,
          new ReplicationMessage.Feedback(pid, data.wal.flushLsn(), data.replayed.lsn(), xmin));
    }
  }

  void onSecond() {
    long nowNanos = program.nowNanos();
    long timeoutNanos = server.parameters().amount(Parameter.WAL_RECEIVER_TIMEOUT);
    NodeId source = upstream;
    if (source == null) {
      return;
    }
    if (pid == 0) {
      if (nowNanos - attemptNanos >= RETRY_NANOS) {
        connect();
      }
    } else if (timeoutNanos > 0 && nowNanos - receivedNanos >= timeoutNanos) {
      fail("FATAL:  terminating walreceiver due to timeout");
      program.disconnect(source, Channel.CLIENT_REQUEST);
    } else if (nowNanos - reportedNanos >= STATUS_NANOS) {
      report();
    }
  }

  private void fail(String error) {
    NodeId source = upstream;
    program.log(error.startsWith("LOG") ? Level.INFO : Level.ERROR, pid, error);
    stop();
    upstream = source;
  }
}
