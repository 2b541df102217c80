package dev.skew.system.postgres.engine;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.sampling.LoadGauge;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The locks on the table and its rows. A request also waits for earlier requests that it conflicts
 * with, which is how a blocked {@code ALTER TABLE} blocks every later statement.
 */
public final class Locks {

  /** The simulated modes of a table lock. */
  public enum Mode {
    ACCESS_SHARE("AccessShareLock"),
    ROW_EXCLUSIVE("RowExclusiveLock"),
    SHARE_UPDATE_EXCLUSIVE("ShareUpdateExclusiveLock"),
    ACCESS_EXCLUSIVE("AccessExclusiveLock");

    private final String label;

    Mode(String label) {
      this.label = label;
    }

    /** The name in {@code pg_locks}. */
    public String label() {
      return label;
    }

    boolean conflictsWith(Mode other) {
      return this == ACCESS_EXCLUSIVE
          || other == ACCESS_EXCLUSIVE
          || (this == SHARE_UPDATE_EXCLUSIVE && other == this);
    }
  }

  /** A lock on the table that is held or awaited. */
  public record TableLock(Backend backend, Mode mode, boolean isGranted) {}

  private record Request(Mode mode, Runnable next) {}

  private record RowWait(String key, Runnable next) {}

  private final Postgres server;
  private final LoadGauge rowLoad;
  private final Map<Backend, Mode> granted = new LinkedHashMap<>();
  private final Map<Backend, Request> queue = new LinkedHashMap<>();
  private final Map<String, Backend> rowHolders = new HashMap<>(); // never iterated
  private final Map<Backend, String> heldRows = new HashMap<>(); // never iterated
  private final Map<Backend, Double> rangeHolders = new LinkedHashMap<>();
  private final Map<Backend, RowWait> rowWaits = new LinkedHashMap<>();
  private final ArrayDeque<Runnable> woken = new ArrayDeque<>();
  private boolean isWaking;

  Locks(Postgres server) {
    this.server = server;
    this.rowLoad = server.program().gauge("the row locks");
  }

  /** The locks on the table: those that are held, then the queue. */
  public List<TableLock> onTable() {
    List<TableLock> all = new ArrayList<>();
    for (TableLock lock : requested()) {
      lock.backend()
          .withFollowers()
          .forEach(each -> all.add(new TableLock(each, lock.mode(), lock.isGranted())));
    }
    return all;
  }

  /** The locks of the statements that are executed, without their followers. */
  private List<TableLock> requested() {
    List<TableLock> all = new ArrayList<>();
    granted.forEach((backend, mode) -> all.add(new TableLock(backend, mode, true)));
    queue.forEach((backend, request) -> all.add(new TableLock(backend, request.mode(), false)));
    return all;
  }

  /** The number of backends that wait for a lock. */
  public int waiting() {
    return queue.size() + rowWaits.size();
  }

  /** {@code pg_blocking_pids}. */
  public List<Backend> blockers(Backend backend) {
    if (backend.first != null) {
      return blockers(backend.first);
    }
    RowWait row = rowWaits.get(backend);
    if (row != null) {
      return Stream.ofNullable(rowHolder(row.key())).toList();
    }
    Request request = queue.get(backend);
    return request == null ? List.of() : blockers(backend, request.mode());
  }

  /** The backends that a request would wait for. */
  public List<Backend> blockers(@Nullable Backend requester, Mode mode) {
    return requested().stream()
        .takeWhile(each -> !each.backend().equals(requester))
        .filter(each -> each.mode().conflictsWith(mode))
        .map(TableLock::backend)
        .toList();
  }

  void lockTable(Backend backend, Mode mode, Runnable next) {
    if (isFree(mode)
        && queue.values().stream().noneMatch(each -> each.mode().conflictsWith(mode))) {
      grant(backend, mode);
      next.run();
    } else {
      queue.put(backend, new Request(mode, next));
      await(
          backend, Backend.Wait.TABLE_LOCK, mode.label() + " on relation 16385 of database 16384");
    }
  }

  void lockRow(Backend backend, String key, Runnable next) {
    for (double lockedShare : rangeHolders.values()) {
      if (lockedShare > 0) {
        rowLoad.markContended();
      }
    }
    Backend holder = rowHolder(key);
    if (holder == null) {
      rowHolders.put(key, backend);
      heldRows.put(backend, key);
      next.run();
    } else {
      rowWaits.put(backend, new RowWait(key, next));
      await(
          backend,
          Backend.Wait.ROW_LOCK,
          "ShareLock on transaction " + (holder.xid & 0xFFFF_FFFFL));
    }
  }

  /** Notes how long some writes have held their rows, of which the most popular saturates first. */
  void onRowsWritten(int count, long heldNanos) {
    rowLoad.addWork(server.program().sampling().traffic().hottestKeyShare() * count * heldNanos);
  }

  /** Locks a fraction of all rows. */
  void lockRange(Backend backend, double share) {
    rangeHolders.put(backend, share);
  }

  /** Releases all locks and requests of a backend, and continues those that can. */
  void release(Backend backend) {
    Mode mode = granted.remove(backend);
    boolean wasQueued = queue.remove(backend) != null;
    if (mode == Mode.ACCESS_EXCLUSIVE && !server.isInRecovery()) {
      server.commits().log(new WalRecord.TableLock(/* isHeld= */ false));
    }
    rowWaits.remove(backend);
    String key = heldRows.remove(backend);
    if (key != null) {
      rowHolders.remove(key);
    }
    if ((rangeHolders.remove(backend) != null || key != null) && !rowWaits.isEmpty()) {
      grantRows();
    }
    if ((mode != null || wasQueued) && !queue.isEmpty()) {
      grantQueue();
    }
    wake();
  }

  private void grantRows() {
    for (Map.Entry<Backend, RowWait> each : new LinkedHashMap<>(rowWaits).entrySet()) {
      String key = each.getValue().key();
      if (rowHolder(key) == null) {
        rowWaits.remove(each.getKey());
        rowHolders.put(key, each.getKey());
        heldRows.put(each.getKey(), key);
        resume(each.getKey(), each.getValue().next());
      }
    }
  }

  private void grantQueue() {
    Iterator<Map.Entry<Backend, Request>> waiters = queue.entrySet().iterator();
    while (waiters.hasNext()) {
      Map.Entry<Backend, Request> each = waiters.next();
      Backend backend = each.getKey();
      Request request = each.getValue();
      if (isFree(request.mode())) {
        waiters.remove();
        grant(backend, request.mode());
        resume(backend, request.next());
      } else if (request.mode() == Mode.ACCESS_EXCLUSIVE) {
        return;
      }
    }
  }

  private void resume(Backend backend, Runnable next) {
    int ended = backend.ended;
    backend.waitsFor = Backend.Wait.NONE;
    woken.add(
        () -> {
          if (backend.ended == ended && !backend.isClosed) {
            next.run();
          }
        });
  }

  /** A backend that continues can release its locks at once, so this must not recurse. */
  private void wake() {
    if (!isWaking) {
      isWaking = true;
      while (!woken.isEmpty()) {
        woken.removeFirst().run();
      }
      isWaking = false;
    }
  }

  private void grant(Backend backend, Mode mode) {
    check(isFree(mode), "backend %d gets a conflicting lock", backend.pid());
    granted.put(backend, mode);
    if (mode == Mode.ACCESS_EXCLUSIVE && !server.isInRecovery()) {
      server.commits().log(new WalRecord.TableLock(/* isHeld= */ true));
    }
  }

  private boolean isFree(Mode mode) {
    for (Mode held : granted.values()) {
      if (held.conflictsWith(mode)) {
        return false;
      }
    }
    return true;
  }

  private @Nullable Backend rowHolder(String key) {
    for (Map.Entry<Backend, Double> each : rangeHolders.entrySet()) {
      // The multiplier spreads similar keys over the range.
      if (Integer.toUnsignedLong(key.hashCode() * 0x9E3779B9) < each.getValue() * 0x1p32) {
        return each.getKey();
      }
    }
    return rowHolders.get(key);
  }

  private void await(Backend backend, Backend.Wait wait, String lock) {
    backend.waitsFor = wait;
    if (backend.equals(server.replay().startup())) {
      return;
    }
    Backends backends = server.backends();
    backends.failAfter(
        backend, Parameter.LOCK_TIMEOUT, Errors.LOCK_TIMEOUT, () -> backend.waitsFor == wait);
    if (server.parameters().isOn(Parameter.LOG_LOCK_WAITS)) {
      long nanos = server.parameters().amount(Parameter.DEADLOCK_TIMEOUT);
      backends.after(backend, nanos, () -> logWait(backend, wait, lock, nanos));
    }
  }

  /** Only the first waiters are logged, so that a long queue does not flood the log. */
  private void logWait(Backend backend, Backend.Wait wait, String lock, long nanos) {
    Map<Backend, ?> waiters = wait == Backend.Wait.TABLE_LOCK ? queue : rowWaits;
    if (waiters.keySet().stream().limit(3).anyMatch(backend::equals)) {
      String message =
          "LOG:  process %s still waiting for %s after %s.000 ms"
              .formatted(backend.pid(), lock, nanos / SimTime.MILLISECOND);
      server.program().log(Level.INFO, backend.pid(), message);
      server.program().log(Level.INFO, backend.pid(), "STATEMENT:  " + backend.query);
    }
  }
}
