package dev.skew.system.postgres.engine;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.network.Channel;
import dev.skew.world.topology.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Streams flushed WAL to standbys, and tracks what the synchronous ones have confirmed. */
public final class WalSenders {

  private static final long MESSAGE_BYTES = 1L << 20;

  /** What the socket buffers hold beyond the standby's last flush. */
  private static final long WINDOW_BYTES = 8L << 20;

  private static final long KEEPALIVE_NANOS = 10 * SimTime.SECOND;

  private final Postgres server;
  private final Program program;
  private final Wal wal;
  private final Map<NodeId, WalSender> senders = new LinkedHashMap<>();

  WalSenders(Postgres server) {
    this.server = server;
    this.program = server.program();
    this.wal = server.data().wal;
  }

  public Collection<WalSender> all() {
    return Collections.unmodifiableCollection(senders.values());
  }

  /** The column {@code sync_state}. */
  public String syncState(WalSender sender) {
    StandbyNames names = server.parameters().standbyNames();
    if (server.isInRecovery() || names.priority(sender.standby().name()) == 0) {
      return "async";
    }
    if (names.isQuorum()) {
      return "quorum";
    }
    return candidates().limit(names.count()).anyMatch(sender::equals) ? "sync" : "potential";
  }

  /** Whether commits wait for a standby. */
  public boolean isSynchronous() {
    return server.parameters().standbyNames().count() > 0
        && !server.parameters().text(Parameter.SYNCHRONOUS_COMMIT).equals("local");
  }

  /** The position up to which commits need not wait for standbys. */
  long confirmedLsn() {
    StandbyNames names = server.parameters().standbyNames();
    String level = server.parameters().text(Parameter.SYNCHRONOUS_COMMIT);
    if (!isSynchronous()) {
      return Long.MAX_VALUE;
    }
    long[] positions =
        candidates()
            .limit(names.isQuorum() ? senders.size() : names.count())
            .mapToLong(each -> level.equals("remote_apply") ? each.replayLsn : each.flushLsn)
            .sorted()
            .toArray();
    return positions.length < names.count() ? 0 : positions[positions.length - names.count()];
  }

  private Stream<WalSender> candidates() {
    StandbyNames names = server.parameters().standbyNames();
    return senders.values().stream()
        .filter(each -> each.isStreaming && names.priority(each.standby().name()) > 0)
        .sorted(Comparator.comparingInt(each -> names.priority(each.standby().name())));
  }

  void onStart(NodeId standby, ReplicationMessage.Start start) {
    close(standby);
    Slot slot = server.data().slots.get(start.slot());
    String error = refusal(start, slot);
    if (!error.isEmpty()) {
      reply(standby, new ReplicationMessage.Ended(start.session(), error));
      return;
    }
    WalSender sender = new WalSender(standby, start, slot, server);
    senders.put(standby, sender);
    if (slot != null) {
      slot.activePid = sender.pid();
    }
    send(sender, sender.sentLsn);
    pump(sender);
  }

  private String refusal(ReplicationMessage.Start start, @Nullable Slot slot) {
    String prefix = "FATAL:  could not start WAL streaming: ERROR:  ";
    if (server.isStopping()) {
      return WalReceiver.cannotConnect(program.self(), Errors.SHUTTING_DOWN);
    }
    if (start.timeline().id() > wal.timeline().id()) {
      return "FATAL:  highest timeline %s of the primary is behind recovery timeline %s"
          .formatted(wal.timeline().id(), start.timeline().id());
    }
    if (slot == null && !start.slot().isEmpty()) {
      return prefix + "replication slot \"" + start.slot() + "\" does not exist";
    }
    String position = prefix + "requested starting point " + Wal.format(start.lsn());
    if (!wal.timeline().contains(start.timeline(), start.lsn())) {
      return position
          + " on timeline "
          + start.timeline().id()
          + " is not in this server's history";
    }
    return start.lsn() > wal.flushLsn()
        ? position
            + " is ahead of the WAL flush position of this server "
            + Wal.format(wal.flushLsn())
        : removal(start.lsn());
  }

  private String removal(long lsn) {
    return Wal.segmentOf(lsn) >= wal.firstSegment()
        ? ""
        : "FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment "
            + wal.fileName(Wal.segmentOf(lsn))
            + " has already been removed";
  }

  void onFeedback(NodeId standby, ReplicationMessage.Feedback feedback) {
    WalSender sender = senders.get(standby);
    if (sender == null || sender.session != feedback.session()) {
      reply(standby, new ReplicationMessage.Ended(feedback.session(), WalReceiver.LOST));
      return;
    }
    sender.onFeedback(feedback, program);
    pump(sender);
    server.commits().release();
  }

  void onClosed(NodeId standby, long session) {
    WalSender sender = senders.get(standby);
    if (sender != null && sender.session == session) {
      close(standby);
    }
  }

  void close(NodeId standby) {
    WalSender sender = senders.remove(standby);
    if (sender != null && sender.slot != null) {
      sender.slot.activePid = 0;
    }
    server.commits().release(); // a standby of lower priority may be ahead
  }

  /** Ends a stream and tells its standby. */
  public void end(WalSender sender, String error) {
    reply(sender.standby(), new ReplicationMessage.Ended(sender.session, error));
    close(sender.standby());
  }

  void endAll(String error) {
    List.copyOf(senders.values()).forEach(each -> end(each, error));
  }

  /** Whether every standby that is connected has flushed the whole WAL. */
  boolean isDrained() {
    return senders.values().stream().allMatch(each -> each.flushLsn >= wal.flushLsn());
  }

  void onFlushed() {
    List.copyOf(senders.values()).forEach(this::pump);
  }

  void onSecond() {
    long timeoutNanos = server.parameters().amount(Parameter.WAL_SENDER_TIMEOUT);
    for (WalSender each : List.copyOf(senders.values())) {
      if (timeoutNanos > 0 && program.nowNanos() - each.repliedNanos >= timeoutNanos) {
        String message = "LOG:  terminating walsender process due to replication timeout";
        program.log(Level.INFO, each.pid(), message);
        end(each, WalReceiver.LOST);
      } else if (program.nowNanos() - each.sentNanos >= KEEPALIVE_NANOS) {
        send(each, each.sentLsn);
      }
    }
  }

  private void pump(WalSender sender) {
    String error = removal(sender.sentLsn);
    if (!error.isEmpty()) {
      end(sender, error);
      return;
    }
    while (sender.sentLsn < wal.flushLsn() && sender.sentLsn - sender.flushLsn < WINDOW_BYTES) {
      send(sender, Math.min(wal.flushLsn(), sender.sentLsn + MESSAGE_BYTES));
    }
    sender.isStreaming |= sender.sentLsn == wal.flushLsn();
  }

  private void send(WalSender sender, long toLsn) {
    long fromLsn = sender.sentLsn;
    reply(
        sender.standby(),
        new ReplicationMessage.Data(
            sender.session, wal.timeline(), fromLsn, toLsn, wal.between(fromLsn, toLsn)));
    sender.onSent(toLsn, program.nowNanos());
  }

  private void reply(NodeId standby, ReplicationMessage message) {
    program.send(standby, Channel.CLIENT_REPLY, message);
  }
}
