package dev.skew.system.mysql.status;

import dev.skew.kernel.SimTime;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.world.replica.ServerView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The tables that show the metadata locks on {@code app.kv}. Other objects are not simulated. */
public record MetadataLocks(ServerReport server) {

  private static final int MAX_WAITS = 40_000;

  private record Lock(ProcessList.Entry owner, String type, boolean isGranted, long seconds) {

    String account() {
      return owner.host().isEmpty() ? "sql/replica_worker" : owner.user() + "@" + owner.host();
    }
  }

  private record Wait(Lock waiting, Lock blocking) {}

  /** {@code ALTER TABLE} has a shared lock, and waits to upgrade it. */
  private List<Lock> locks() {
    Map<Long, ProcessList.Entry> threads = ProcessList.byId(server);
    ServerView view = server.view();
    List<Lock> locks = new ArrayList<>();
    String held = RowLocks.locksForUpdate(server) ? "SHARED_WRITE" : "SHARED_READ";
    view.lockHolder().ifPresent(each -> add(locks, threads, each.id(), held, -1));
    view.lockWaits().forEach(each -> add(locks, threads, each.thread(), "SHARED_WRITE", -1));
    boolean isUpgrading = false;
    for (ServerView.MetadataWait wait : view.metadataWaits()) {
      ProcessList.Entry owner = threads.get(ProcessList.shownId(wait.thread(), server));
      boolean isRead = owner != null && String.valueOf(owner.info()).startsWith("SELECT");
      String type = isRead ? "SHARED_READ" : "SHARED_WRITE";
      if (wait.isExclusive() && !isUpgrading) {
        add(locks, threads, wait.thread(), "SHARED_UPGRADABLE", -1);
        type = "EXCLUSIVE";
        isUpgrading = true;
      } else if (wait.isExclusive()) {
        type = "SHARED_UPGRADABLE";
      }
      add(locks, threads, wait.thread(), type, wait.nanos());
    }
    return locks;
  }

  /**
   * @param waitNanos negative for a lock that is granted
   */
  private void add(
      List<Lock> locks,
      Map<Long, ProcessList.Entry> threads,
      long id,
      String type,
      long waitNanos) {
    ProcessList.Entry owner = threads.get(ProcessList.shownId(id, server));
    if (owner != null) {
      locks.add(new Lock(owner, type, waitNanos < 0, waitNanos / SimTime.SECOND));
    }
  }

  public ServerTable<?> metadataLocks() {
    return new ServerTable<>(locks())
        .text("OBJECT_TYPE", l -> "TABLE")
        .text("OBJECT_SCHEMA", l -> "app")
        .text("OBJECT_NAME", l -> "kv")
        .text("COLUMN_NAME", l -> null)
        .text("LOCK_TYPE", Lock::type)
        .text("LOCK_DURATION", l -> "TRANSACTION")
        .text("LOCK_STATUS", l -> l.isGranted() ? "GRANTED" : "PENDING")
        .number("OWNER_THREAD_ID", l -> ProcessList.threadId(l.owner().id()));
  }

  /** The view pairs each pending lock with each granted one, so {@code ALTER} blocks itself. */
  private List<Wait> waits() {
    List<Lock> locks = locks();
    List<Lock> granted = locks.stream().filter(Lock::isGranted).toList();
    List<Lock> pending = locks.stream().filter(each -> !each.isGranted()).toList();
    if ((long) granted.size() * pending.size() > MAX_WAITS) {
      throw StatementException.unsupported(
          "more than " + MAX_WAITS + " lock waits; query performance_schema.metadata_locks");
    }
    return granted.stream()
        .flatMap(blocking -> pending.stream().map(waiting -> new Wait(waiting, blocking)))
        .toList();
  }

  public ServerTable<?> schemaTableLockWaits() {
    return new ServerTable<>(waits())
        .text("object_schema", w -> "app")
        .text("object_name", w -> "kv")
        .number("waiting_thread_id", w -> ProcessList.threadId(w.waiting().owner().id()))
        .number("waiting_pid", w -> w.waiting().owner().id())
        .text("waiting_account", w -> w.waiting().account())
        .text("waiting_lock_type", w -> w.waiting().type())
        .text("waiting_lock_duration", w -> "TRANSACTION")
        .text("waiting_query", w -> ProcessList.shortened(w.waiting().owner().info()))
        .number("waiting_query_secs", w -> w.waiting().seconds())
        .number("waiting_query_rows_affected", w -> 0)
        .number("waiting_query_rows_examined", w -> 0)
        .number("blocking_thread_id", w -> ProcessList.threadId(w.blocking().owner().id()))
        .number("blocking_pid", w -> w.blocking().owner().id())
        .text("blocking_account", w -> w.blocking().account())
        .text("blocking_lock_type", w -> w.blocking().type())
        .text("blocking_lock_duration", w -> "TRANSACTION")
        .text("sql_kill_blocking_query", w -> "KILL QUERY " + w.blocking().owner().id())
        .text("sql_kill_blocking_connection", w -> "KILL " + w.blocking().owner().id());
  }
}
