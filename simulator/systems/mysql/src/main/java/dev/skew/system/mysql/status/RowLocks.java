package dev.skew.system.mysql.status;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Dates;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.world.replica.ServerView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tables that show InnoDB's transactions and row locks.
 *
 * @param wallNanos the server's clock
 */
public record RowLocks(ServerReport server, long wallNanos) {

  /** Waits grow with the square of the queue for one row. */
  private static final int MAX_WAITS = 40_000;

  /**
   * A transaction that holds locks, or waits for one.
   *
   * @param id the microsecond of the server's uptime in which it began, so IDs increase
   * @param awaited the key of the row that it waits for
   */
  record Transaction(
      long id,
      long thread,
      long ageNanos,
      @Nullable String query,
      @Nullable String awaited,
      long rowsLocked,
      boolean isExclusive) {

    boolean isWaiting() {
      return awaited != null;
    }
  }

  /** A lock on a row, or without a key the intention lock on the table. */
  private record Lock(Transaction owner, @Nullable String key) {

    String id() {
      return owner.id() + ":" + (key == null ? "kv" : "kv:" + key);
    }

    String mode() {
      String mode = owner.isExclusive() ? "X" : "S";
      return key == null ? "I" + mode : mode + ",REC_NOT_GAP";
    }
  }

  private record Wait(Lock requested, Lock blocking) {

    Transaction waiter() {
      return requested.owner();
    }

    Transaction blocker() {
      return blocking.owner();
    }
  }

  /** The holder, then the waiters in the order of their arrival. */
  List<Transaction> transactions() {
    Map<Long, ProcessList.Entry> threads = ProcessList.byId(server);
    Stream<Transaction> waiters =
        server.view().lockWaits().stream().map(wait -> waiter(wait, threads));
    return Stream.concat(holder().stream(), waiters).toList();
  }

  private Optional<Transaction> holder() {
    ServerView view = server.view();
    return view.lockHolder()
        .map(
            each ->
                new Transaction(
                    id(each.nanos()),
                    each.id(),
                    each.nanos(),
                    null,
                    null,
                    view.lockedRows(),
                    locksForUpdate(server)));
  }

  /** The open transaction locks its rows {@code FOR UPDATE}, or on a replica {@code FOR SHARE}. */
  static boolean locksForUpdate(ServerReport server) {
    return !server.node().isReadOnly() && server.view().lockedRows() > 0;
  }

  private Transaction waiter(ServerView.LockWait wait, Map<Long, ProcessList.Entry> threads) {
    long thread = ProcessList.shownId(wait.thread(), server);
    ProcessList.Entry entry = threads.get(thread);
    String query = entry == null ? null : entry.info();
    return new Transaction(id(wait.nanos()), thread, wait.nanos(), query, wait.key(), 1, true);
  }

  private long id(long ageNanos) {
    return (server.view().uptimeNanos() - ageNanos) / 1000;
  }

  /** A request is blocked by the holder, and by each earlier request for the same row. */
  private List<Wait> waits() {
    List<Transaction> all = transactions();
    List<Wait> waits = new ArrayList<>();
    Map<String, List<Transaction>> queues = new HashMap<>(); // never iterated
    for (Transaction waiter : all.stream().filter(Transaction::isWaiting).toList()) {
      String key = waiter.awaited();
      List<Transaction> ahead =
          queues.computeIfAbsent(key, k -> new ArrayList<>(all.subList(0, 1)));
      ahead.forEach(each -> waits.add(new Wait(new Lock(waiter, key), new Lock(each, key))));
      ahead.add(waiter);
      if (waits.size() > MAX_WAITS) {
        throw StatementException.unsupported(
            "more than " + MAX_WAITS + " lock waits; query information_schema.innodb_trx");
      }
    }
    return waits;
  }

  public ServerTable<?> innodbTrx() {
    return new ServerTable<>(transactions())
        .number("trx_id", Transaction::id)
        .text("trx_state", t -> t.isWaiting() ? "LOCK WAIT" : "RUNNING")
        .time("trx_started", this::started)
        .text("trx_requested_lock_id", t -> t.isWaiting() ? new Lock(t, t.awaited()).id() : null)
        .time("trx_wait_started", t -> t.isWaiting() ? started(t) : null)
        .number("trx_mysql_thread_id", Transaction::thread)
        .text("trx_query", Transaction::query)
        .number("trx_tables_in_use", t -> t.isWaiting() ? 1 : 0)
        .number("trx_tables_locked", t -> 1)
        .number("trx_rows_locked", Transaction::rowsLocked)
        .number("trx_rows_modified", t -> 0)
        .text("trx_isolation_level", t -> "REPEATABLE READ");
  }

  public ServerTable<?> dataLocks() {
    return new ServerTable<>(
            transactions().stream().filter(t -> t.rowsLocked() > 0).flatMap(this::locks).toList())
        .text("ENGINE", l -> "INNODB")
        .text("ENGINE_LOCK_ID", Lock::id)
        .number("ENGINE_TRANSACTION_ID", l -> l.owner().id())
        .number("THREAD_ID", l -> ProcessList.threadId(l.owner().thread()))
        .text("OBJECT_SCHEMA", l -> "app")
        .text("OBJECT_NAME", l -> "kv")
        .text("PARTITION_NAME", l -> null)
        .text("SUBPARTITION_NAME", l -> null)
        .text("INDEX_NAME", l -> l.key() == null ? null : "PRIMARY")
        .text("LOCK_TYPE", l -> l.key() == null ? "TABLE" : "RECORD")
        .text("LOCK_MODE", Lock::mode)
        .text("LOCK_STATUS", l -> l.key() != null && l.owner().isWaiting() ? "WAITING" : "GRANTED")
        .text("LOCK_DATA", l -> l.key() == null ? null : SystemTable.literal(l.key()));
  }

  private Stream<Lock> locks(Transaction owner) {
    Stream<String> keys =
        owner.isWaiting()
            ? Stream.ofNullable(owner.awaited())
            : server.view().lockedKeys().stream();
    return Stream.concat(Stream.of(new Lock(owner, null)), keys.map(key -> new Lock(owner, key)));
  }

  public ServerTable<?> dataLockWaits() {
    return new ServerTable<>(waits())
        .text("ENGINE", w -> "INNODB")
        .text("REQUESTING_ENGINE_LOCK_ID", w -> w.requested().id())
        .number("REQUESTING_ENGINE_TRANSACTION_ID", w -> w.waiter().id())
        .number("REQUESTING_THREAD_ID", w -> ProcessList.threadId(w.waiter().thread()))
        .text("BLOCKING_ENGINE_LOCK_ID", w -> w.blocking().id())
        .number("BLOCKING_ENGINE_TRANSACTION_ID", w -> w.blocker().id())
        .number("BLOCKING_THREAD_ID", w -> ProcessList.threadId(w.blocker().thread()));
  }

  public ServerTable<?> innodbLockWaits() {
    return new ServerTable<>(waits())
        .time("wait_started", w -> started(w.waiter()))
        .text("wait_age", w -> age(w.waiter()))
        .number("wait_age_secs", w -> w.waiter().ageNanos() / SimTime.SECOND)
        .text("locked_table", w -> "`app`.`kv`")
        .text("locked_table_schema", w -> "app")
        .text("locked_table_name", w -> "kv")
        .text("locked_table_partition", w -> null)
        .text("locked_table_subpartition", w -> null)
        .text("locked_index", w -> "PRIMARY")
        .text("locked_type", w -> "RECORD")
        .number("waiting_trx_id", w -> w.waiter().id())
        .time("waiting_trx_started", w -> started(w.waiter()))
        .text("waiting_trx_age", w -> age(w.waiter()))
        .number("waiting_trx_rows_locked", w -> w.waiter().rowsLocked())
        .number("waiting_trx_rows_modified", w -> 0)
        .number("waiting_pid", w -> w.waiter().thread())
        .text("waiting_query", w -> ProcessList.shortened(w.waiter().query()))
        .text("waiting_lock_id", w -> w.requested().id())
        .text("waiting_lock_mode", w -> w.requested().mode())
        .number("blocking_trx_id", w -> w.blocker().id())
        .number("blocking_pid", w -> w.blocker().thread())
        .text("blocking_query", w -> ProcessList.shortened(w.blocker().query()))
        .text("blocking_lock_id", w -> w.blocking().id())
        .text("blocking_lock_mode", w -> w.blocking().mode())
        .time("blocking_trx_started", w -> started(w.blocker()))
        .text("blocking_trx_age", w -> age(w.blocker()))
        .number("blocking_trx_rows_locked", w -> w.blocker().rowsLocked())
        .number("blocking_trx_rows_modified", w -> 0)
        .text("sql_kill_blocking_query", w -> "KILL QUERY " + w.blocker().thread())
        .text("sql_kill_blocking_connection", w -> "KILL " + w.blocker().thread());
  }

  private String started(Transaction transaction) {
    return Dates.format(wallNanos - transaction.ageNanos(), "%F %T");
  }

  private static String age(Transaction transaction) {
    long seconds = transaction.ageNanos() / SimTime.SECOND;
    return String.format(
        Locale.ROOT, "%02d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
  }
}
