package dev.skew.system.postgres.engine;

import dev.skew.system.postgres.engine.Statistics.Stat;
import java.util.Optional;
import java.util.function.Consumer;

/** The statements of a superuser. Each passes its error to {@code done}, or empty on success. */
public final class Administration {

  /** The speed at which {@code VACUUM FULL} rewrites the table: 50 MB/s. */
  private static final long REWRITE_NANOS_PER_BYTE = 20;

  private final Postgres server;
  private final DataDirectory data;

  Administration(Postgres server) {
    this.server = server;
    this.data = server.data();
  }

  /** Why the server cannot create a slot of this name. */
  public Optional<String> slotRefusal(String name) {
    if (data.slots.containsKey(name)) {
      return Optional.of("ERROR:  replication slot \"" + name + "\" already exists");
    }
    return data.slots.size() >= server.parameters().amount(Parameter.MAX_REPLICATION_SLOTS)
        ? Optional.of("ERROR:  all replication slots are in use")
        : Optional.empty();
  }

  public String createSlot(String name, boolean isLogical) {
    Optional<String> refusal = slotRefusal(name);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (isLogical && server.isInRecovery()) {
      return "ERROR:  logical decoding cannot be used while in recovery";
    }
    long lsn = isLogical ? data.wal.endLsn() : 0;
    data.slots.put(name, new Slot(name, isLogical, lsn, isLogical ? server.nextXid() : 0));
    return "";
  }

  public String dropSlot(String name) {
    Slot slot = data.slots.get(name);
    if (slot == null) {
      return "ERROR:  replication slot \"" + name + "\" does not exist";
    }
    if (slot.activePid != 0) {
      return "ERROR:  replication slot \"" + name + "\" is active for PID " + slot.activePid;
    }
    data.slots.remove(name);
    return "";
  }

  /** Leaves a transaction prepared, as if a number of others had committed since. */
  public void prepare(String gid, long age) {
    if (server.isInRecovery()) {
      return; // it has been demoted since the command was accepted
    }
    long xid = server.nextXid() - age;
    server.vacuum().onPrepared(xid);
    Database.Prepared transaction = new Database.Prepared(gid, xid, server.program().wallNanos());
    server.commits().write(new WalRecord.TwoPhase(transaction), 300, 1, null, () -> {});
  }

  /** {@code COMMIT PREPARED} or {@code ROLLBACK PREPARED}, which need no transaction ID. */
  public void finishPrepared(String gid, Consumer<String> done) {
    if (server.isInRecovery()) {
      done.accept("ERROR:  cannot execute ROLLBACK PREPARED during recovery");
    } else if (data.database.prepared().filter(each -> each.gid().equals(gid)).isEmpty()) {
      done.accept("ERROR:  prepared transaction with identifier \"" + gid + "\" does not exist");
    } else {
      server.commits().log(new WalRecord.TwoPhase(null), () -> done.accept(""));
    }
  }

  public void alterRole(Role role, Database.Login login, Consumer<String> done) {
    server
        .writeRefusal("ALTER ROLE")
        .ifPresentOrElse(
            done,
            () ->
                server.commits().log(new WalRecord.RoleLimit(role, login), () -> done.accept("")));
  }

  public void analyze(Consumer<String> done) {
    maintain(
        "ANALYZE",
        Locks.Mode.SHARE_UPDATE_EXCLUSIVE,
        done,
        finish -> {
          server.environment().setScanNanos(0);
          server.statistics().add(Stat.ANALYZE_COUNT, 1);
          server.statistics().set(Stat.LAST_ANALYZE, server.program().wallNanos());
          finish.run();
        });
  }

  public void vacuum(boolean isFull, Consumer<String> done) {
    maintain(
        isFull ? "VACUUM FULL" : "VACUUM",
        isFull ? Locks.Mode.ACCESS_EXCLUSIVE : Locks.Mode.SHARE_UPDATE_EXCLUSIVE,
        done,
        finish -> server.vacuum().run(/* isAutomatic= */ false, isFull, finish));
  }

  /** Runs a statement in a session of its own, once it has its lock. */
  private void maintain(
      String command, Locks.Mode mode, Consumer<String> done, Consumer<Runnable> work) {
    Backends backends = server.backends();
    if (server.isInRecovery()) {
      done.accept("ERROR:  cannot execute " + command.split(" ", 2)[0] + " during recovery");
      return;
    }
    Backend session = backends.connect(Role.POSTGRES, "psql", null);
    if (session == null) {
      done.accept(backends.refusal(Role.POSTGRES).orElseThrow());
      return;
    }
    Consumer<String> end =
        error -> {
          backends.disconnect(session);
          done.accept(error);
        };
    Runnable finish =
        () -> {
          if (!session.isClosed) {
            backends.commit(session);
            end.accept("");
          }
        };
    long nanos =
        mode == Locks.Mode.ACCESS_EXCLUSIVE ? data.tableBytes() * REWRITE_NANOS_PER_BYTE : 0;
    backends.begin(session, command + " orders", end);
    session.xmin = 0; // maintenance does not hold back the cleanup that it does
    server
        .locks()
        .lockTable(session, mode, () -> backends.after(session, nanos, () -> work.accept(finish)));
  }
}
