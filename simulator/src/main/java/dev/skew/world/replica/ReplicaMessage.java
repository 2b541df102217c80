package dev.skew.world.replica;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What servers say to each other. */
public sealed interface ReplicaMessage extends WireMessage {

  int HEADER_BYTES = 80;

  /** Of which conversation it is a part: unique per server that began it. */
  long session();

  @Override
  default int sizeBytes() {
    return HEADER_BYTES;
  }

  @Override
  default void describe(TraceFields fields) {
    fields.put("session", session());
  }

  /** Whether it is part of the stream that a source sends without being asked each time. */
  default boolean isStreamed() {
    return false;
  }

  /**
   * {@code COM_BINLOG_DUMP_GTID}: send me your log from here on.
   *
   * @param had what the replica has executed or received
   * @param channel what it logs in with
   * @param from where to start; null to find that by {@code had}
   * @param isSemiSync whether the replica acknowledges what it receives
   */
  record DumpRequest(
      long session,
      GtidSet had,
      SourceChannel channel,
      @Nullable LogPosition from,
      boolean isSemiSync)
      implements ReplicaMessage {

    /** The request of an asynchronous replica with valid credentials and auto-position. */
    public DumpRequest(long session, GtidSet had) {
      this(
          session,
          had,
          new SourceChannel(Account.REPL.label(), true, true, true, false, 0),
          null,
          false);
    }

    @Override
    public String kind() {
      return "binlog-dump";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("session", session).put("had", had.toString());
    }
  }

  /** A semisynchronous replica has the source's log up to here in its relay log. */
  record Acknowledged(long session, long index, LogPosition position) implements ReplicaMessage {

    @Override
    public String kind() {
      return "binlog-acknowledged";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("session", session).put("index", index);
    }
  }

  /** The replica closes the connection. */
  record DumpClosed(long session) implements ReplicaMessage {

    @Override
    public String kind() {
      return "binlog-dump-closed";
    }
  }

  /**
   * The log follows.
   *
   * @param wallNanos the source's clock, with which a replica compares its own once
   * @param position where in the source's log the stream begins
   */
  record DumpStarted(long session, long wallNanos, LogPosition position) implements ReplicaMessage {

    public DumpStarted(long session, long wallNanos) {
      this(session, wallNanos, LogPosition.UNKNOWN);
    }

    @Override
    public String kind() {
      return "binlog-dump-started";
    }

    @Override
    public boolean isStreamed() {
      return true;
    }
  }

  /** The source cannot send what was asked for. */
  record DumpRefused(long session, SqlError error) implements ReplicaMessage {

    @Override
    public String kind() {
      return "binlog-dump-refused";
    }

    @Override
    public boolean isStreamed() {
      return true;
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("session", session).put("code", error.code());
    }
  }

  /** The source closes the connection, for it begins anew. */
  record DumpEnded(long session) implements ReplicaMessage {

    @Override
    public String kind() {
      return "binlog-dump-ended";
    }

    @Override
    public boolean isStreamed() {
      return true;
    }
  }

  /**
   * A piece of the log.
   *
   * @param number counts the messages of the stream from 1: a piece that got lost shows
   * @param ends where each transaction ends in the source's log
   * @param readTo how far the source has read its log, including what it skipped
   * @param ackIndex the place in the source's log to acknowledge; 0 for none
   */
  record BinlogEvents(
      long session,
      long number,
      List<LoggedTransaction> transactions,
      List<LogPosition> ends,
      LogPosition readTo,
      long ackIndex)
      implements ReplicaMessage {

    public BinlogEvents {
      transactions = List.copyOf(transactions);
      ends = List.copyOf(ends);
    }

    public BinlogEvents(
        long session,
        long number,
        List<LoggedTransaction> transactions,
        List<LogPosition> ends,
        LogPosition readTo) {
      this(session, number, transactions, ends, readTo, 0);
    }

    public BinlogEvents(long session, long number, List<LoggedTransaction> transactions) {
      this(
          session,
          number,
          transactions,
          Collections.nCopies(transactions.size(), LogPosition.UNKNOWN),
          LogPosition.UNKNOWN);
    }

    @Override
    public String kind() {
      return "binlog-events";
    }

    @Override
    public boolean isStreamed() {
      return true;
    }

    @Override
    public int sizeBytes() {
      int bytes = HEADER_BYTES;
      for (LoggedTransaction transaction : transactions) {
        bytes += transaction.bytes();
      }
      return bytes;
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("session", session).put("number", number).put("size", transactions.size());
      if (!transactions.isEmpty()) {
        fields.put("first", transactions.get(0).gtid().toString());
      }
    }
  }

  /**
   * The candidate of a switchover to its source: what have you executed ({@code gtid_executed})?
   */
  record ExecutedRequest(long session) implements ReplicaMessage {

    @Override
    public String kind() {
      return "executed-request";
    }
  }

  /** This so far, and more may come. */
  record Executed(long session, GtidSet executed) implements ReplicaMessage {

    @Override
    public String kind() {
      return "executed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("session", session).put("executed", executed.toString());
    }
  }

  /**
   * The candidate of a switchover to its source: accept no more writes and say what you have.
   *
   * @param isFinal whether it will take over on this answer, without asking again
   */
  record Demote(long session, boolean isFinal) implements ReplicaMessage {

    @Override
    public String kind() {
      return "demote";
    }
  }

  /** No more writes will come on top of these. */
  record Demoted(long session, GtidSet executed) implements ReplicaMessage {

    @Override
    public String kind() {
      return "demoted";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("session", session).put("executed", executed.toString());
    }
  }

  /** The switchover failed: accept writes again. */
  record Reinstate(long session) implements ReplicaMessage {

    @Override
    public String kind() {
      return "reinstate";
    }
  }

  /**
   * The new primary to all others: replicate from me.
   *
   * @param isForced whether it did not ask the primary, which goes on then as if nothing had been
   */
  record FollowMe(long session, boolean isForced) implements ReplicaMessage {

    @Override
    public String kind() {
      return "follow-me";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("session", session).put("forced", isForced);
    }
  }

  /** Send me everything. */
  record CloneRequest(long session) implements ReplicaMessage {

    @Override
    public String kind() {
      return "clone-request";
    }
  }

  /** Everything, as of one transaction. */
  record CloneData(
      long session, Map<String, String> rows, GtidSet executed, int bytes, ClonedTables tables)
      implements ReplicaMessage {

    public CloneData(long session, Map<String, String> rows, GtidSet executed, int bytes) {
      this(session, rows, executed, bytes, ClonedTables.EMPTY);
    }

    @Override
    public String kind() {
      return "clone-data";
    }

    @Override
    public boolean isStreamed() {
      return true;
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + bytes;
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("session", session).put("rows", rows.size());
      fields.put("executed", executed.toString());
    }
  }
}
