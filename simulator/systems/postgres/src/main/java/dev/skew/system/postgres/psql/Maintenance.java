package dev.skew.system.postgres.psql;

import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.engine.Errors;
import dev.skew.system.postgres.engine.Locks;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.engine.Statistics.Stat;
import dev.skew.system.postgres.fault.PostgresAction;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The administrative statements, each of which is an operator action. */
record Maintenance(Session session, Statement sql) {

  private static final Set<String> VACUUM_OPTIONS =
      Set.of(
          "full freeze verbose analyze analyse disable_page_skipping index_cleanup process_toast truncate parallel"
              .split(" "));

  private Connection connection() {
    return session.connection();
  }

  /** Returns empty for other statements. */
  Optional<Turn> run() {
    if (sql.accept("checkpoint")) {
      sql.expectEnd();
      requireSuperuser("must be superuser or have privileges of pg_checkpoint to do CHECKPOINT");
      return Optional.of(act(new PostgresAction.Checkpoint(), "CHECKPOINT"));
    }
    if (sql.accept("vacuum", "analyze", "analyse")) {
      return Optional.of(vacuum(sql.tokens().get(0).is("vacuum")));
    }
    return sql.accept("alter role", "alter user") ? Optional.of(alterRole()) : Optional.empty();
  }

  Turn finishPrepared() {
    String command = sql.tokens().get(0).value().toUpperCase(Locale.ROOT) + " PREPARED";
    String gid = sql.string();
    sql.expectEnd();
    requirePrimary(command);
    session.requireNoTransaction(command);
    if (connection()
        .server()
        .data()
        .database()
        .prepared()
        .filter(each -> each.gid().equals(gid))
        .isEmpty()) {
      throw new SqlError("prepared transaction with identifier \"" + gid + "\" does not exist");
    }
    if (connection().role() != Role.BATCH) {
      requireSuperuser("permission denied to finish prepared transaction");
    }
    if (!connection().hasOrders()) {
      throw new SqlError("prepared transaction belongs to another database")
          .hint("Connect to the database where the transaction was prepared to finish it.");
    }
    return act(new PostgresAction.FinishPrepared(gid), command);
  }

  private Turn alterRole() {
    String name = sql.name();
    Postgres server = connection().server();
    if (Connection.isReadOnly(server)) {
      throw SqlError.of(Errors.readOnly("ALTER ROLE"));
    }
    Role role =
        Identifiers.role(name)
            .orElseThrow(() -> new SqlError("role \"" + name + "\" does not exist"));
    boolean isAllowed = server.data().database().login(role).isAllowed();
    int limit = server.data().database().login(role).connectionLimit();
    sql.accept("with");
    while (!sql.isAtEnd()) {
      if (sql.accept("connection limit")) {
        limit = connectionLimit(sql.value());
      } else if (sql.accept("login")) {
        isAllowed = true;
      } else if (sql.accept("nologin")) {
        isAllowed = false;
      } else {
        throw new SqlError("this form of ALTER ROLE is not simulated")
            .hint("Use CONNECTION LIMIT, LOGIN or NOLOGIN, or set parameters with ALTER SYSTEM.");
      }
    }
    requireSuperuser("permission denied");
    if (session.transaction != Session.Transaction.NONE) {
      throw SqlError.notSimulated("ALTER ROLE in a transaction block");
    }
    return act(new PostgresAction.LimitRole(role, limit, !isAllowed), "ALTER ROLE");
  }

  private static int connectionLimit(String text) {
    try {
      if (Integer.parseInt(text) >= -1) {
        return Integer.parseInt(text);
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw new SqlError("invalid connection limit: " + text);
  }

  private Turn vacuum(boolean isVacuum) {
    String command = isVacuum ? "VACUUM" : "ANALYZE";
    Set<String> options = options();
    String table = sql.isAtEnd() ? "" : sql.name();
    sql.expectEnd();
    requirePrimary(command);
    if (isVacuum) {
      session.requireNoTransaction(command);
    }
    if (!table.isEmpty()
        && !(connection().hasOrders() && Set.of("orders", "public.orders").contains(table))) {
      throw new SqlError("relation \"" + table + "\" does not exist");
    }
    boolean mayMaintain = connection().isSuperuser() || connection().role() == Identifiers.OWNER;
    if (!connection().hasOrders() || !mayMaintain) {
      session.notice(
          connection().hasOrders()
              ? "WARNING:  skipping \"orders\" --- only table or database owner can %s it"
                  .formatted(command.toLowerCase(Locale.ROOT))
              : "hint: this database has no tables; orders is in the database app");
      return session.tag(command);
    }
    boolean analyzes = !isVacuum || options.contains("analyze") || options.contains("analyse");
    Supplier<Turn> done = () -> session.tag(command);
    Supplier<Turn> analyze =
        () -> analyzes ? connection().act(new PostgresAction.Analyze(), done) : done.get();
    Supplier<Turn> work = isVacuum ? () -> removeDeadRows(options, analyze) : analyze;
    // The server does not know the session's timeouts, so with one the statement stays out of the
    // queue.
    return new Settings(session).hasOwnTimeout()
        ? session.awaitLock(
            options.contains("full")
                ? Locks.Mode.ACCESS_EXCLUSIVE
                : Locks.Mode.SHARE_UPDATE_EXCLUSIVE,
            work)
        : work.get();
  }

  private Turn removeDeadRows(Set<String> options, Supplier<Turn> then) {
    long deadBefore = connection().server().statistics().get(Stat.DEAD_TUPLES);
    return connection()
        .act(
            new PostgresAction.VacuumTable(options.contains("full")),
            () -> {
              if (options.contains("verbose")) {
                report(deadBefore);
              }
              return then.get();
            });
  }

  /** The options that are on, in the syntax with or without parentheses. */
  private Set<String> options() {
    Set<String> options = new TreeSet<>();
    if (!sql.accept("(")) {
      Stream.of("full", "freeze", "verbose", "analyze", "analyse")
          .filter(sql::accept)
          .forEach(options::add);
      return options;
    }
    do {
      String name = sql.name();
      if (!VACUUM_OPTIONS.contains(name)) {
        throw SqlError.unknown("option \"" + name + "\"");
      }
      if (sql.isNext(",") || sql.isNext(")") || Session.truth(sql.value()).orElse(true)) {
        options.add(name);
      }
    } while (sql.accept(","));
    sql.expect(")");
    return options;
  }

  /** The lines of VACUUM VERBOSE that show whether a transaction holds it back. */
  private void report(long deadBefore) {
    Postgres server = connection().server();
    long dead = server.statistics().get(Stat.DEAD_TUPLES);
    long horizon = server.vacuum().horizonXid();
    session.notice("INFO:  vacuuming \"app.public.orders\"");
    session.notice(
        """
        INFO:  finished vacuuming "app.public.orders"
        tuples: %d removed, %d remain, %d are dead but not yet removable
        removable cutoff: %d, which was %d XIDs old when operation ended"""
            .formatted(
                Math.max(0, deadBefore - dead),
                server.data().database().liveRows() + dead,
                dead,
                Identifiers.xid(horizon),
                server.nextXid() - horizon));
  }

  private void requirePrimary(String command) {
    if (connection().server().isInRecovery()) {
      throw new SqlError("cannot execute " + command + " during recovery");
    }
  }

  private void requireSuperuser(String error) {
    if (!connection().isSuperuser()) {
      throw new SqlError(error);
    }
  }

  private Turn act(PostgresAction action, String tag) {
    return connection().act(action, () -> session.tag(tag));
  }
}
