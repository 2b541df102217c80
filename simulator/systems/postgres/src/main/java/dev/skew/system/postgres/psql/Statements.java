package dev.skew.system.postgres.psql;

import dev.skew.rehearse.shell.AllRows;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.psql.Session.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses a statement and runs it on a server. */
record Statements(Session session, Statement sql, Function<Result, Turn> output) {

  /** The first words of the statements that write, and of the others that are not simulated. */
  private static final Set<String> WRITES =
      Set.of(
          "insert update delete merge truncate create drop alter grant revoke comment refresh"
              .split(" "));

  private static final Set<String> OTHERS =
      Set.of(
          "call close cluster copy deallocate declare discard do execute fetch listen load lock notify prepare reassign reindex release savepoint unlisten"
              .split(" "));

  private static final Pattern DESTROYS_ORDERS =
      Pattern.compile(
          "drop schema (if exists )?public cascade.*|(drop table( if exists)?|truncate( table)?|delete from|update)( only)? (public \\. )?orders\\b.*");

  private static final AllRows ALL_ROWS = new AllRows("id|value", false);

  Turn run() {
    Postgres server = session.connection().server();
    if (sql.accept("commit prepared", "rollback prepared")) {
      return new Maintenance(session, sql).finishPrepared();
    }
    if (sql.accept("commit", "end", "rollback", "abort")) {
      return endTransaction();
    }
    if (session.transaction == Transaction.FAILED) {
      throw new SqlError(
          "current transaction is aborted, commands ignored until end of transaction block");
    }
    Token first = sql.tokens().get(0);
    if (Stream.of("select", "with", "table", "values", "(").anyMatch(first::is)) {
      return new Query(session, sql, output).run();
    }
    if (sql.accept("begin", "start transaction")) {
      sql.accept("transaction", "work");
      if (!sql.isAtEnd()) {
        throw SqlError.notSimulated("a transaction mode");
      }
      session.transaction = Transaction.OPEN;
      return session.tag(first.is("begin") ? "BEGIN" : "START TRANSACTION");
    }
    if (sql.accept("explain")) {
      return new Explain(session, sql).run(output);
    }
    if (sql.accept("create extension if not exists pg_stat_statements")) {
      session.notice("NOTICE:  extension \"pg_stat_statements\" already exists, skipping");
      return session.tag("CREATE EXTENSION");
    }
    if (sql.accept("show")) {
      return show();
    }
    if (sql.accept("set session", "set", "reset")) {
      return set(first.is("reset"));
    }
    if (sql.accept("alter system")) {
      return alterSystem();
    }
    return new Maintenance(session, sql)
        .run()
        .or(() -> destruction(server))
        .orElseThrow(() -> refusal(server, first.value()));
  }

  /** The refusal of a statement that would destroy the application's data. */
  private Optional<Turn> destruction(Postgres server) {
    Connection connection = session.connection();
    String text = sql.tokens().stream().map(Token::value).collect(Collectors.joining(" ")).strip();
    boolean destroys =
        text.matches("drop database (if exists )?app\\b.*")
            || (connection.hasOrders()
                && DESTROYS_ORDERS.matcher(text).matches()
                && ALL_ROWS.areChangedBy(
                    sql.tokens().stream()
                        .map(each -> each.kind() == Token.Kind.STRING ? each.text() : each.value())
                        .toList()));
    boolean isAllowed = connection.isSuperuser() || connection.role() == Identifiers.OWNER;
    return Optional.of(
            Hazard.serious(
                connection.node().name(),
                "ran " + sql.text(),
                "the data is lost on the primary and on all standbys, and only a backup has it"))
        .filter(hazard -> destroys && isAllowed && server.writeRefusal(text).isEmpty())
        .map(hazard -> hazard.refuse(session.prefix + "ERROR"));
  }

  private SqlError refusal(Postgres server, String verb) {
    if (!WRITES.contains(verb) && !OTHERS.contains(verb)) {
      return sql.syntaxErrorAt(0);
    }
    boolean hasObject = Set.of("create", "drop", "alter").contains(verb) && sql.tokens().size() > 1;
    String object = objectOf(hasObject, verb);
    String command = (verb + object).toUpperCase(Locale.ROOT);
    return server
        .writeRefusal(command)
        .filter(error -> WRITES.contains(verb))
        .map(SqlError::of)
        .orElseGet(() -> SqlError.notSimulated(command));
  }

  private String objectOf(boolean hasObject, String verb) {
    if (hasObject) {
      return " " + sql.tokens().get(1).value();
    }
    return verb.equals("truncate") ? " table" : "";
  }

  private Turn endTransaction() {
    sql.accept("transaction", "work");
    if (!sql.isAtEnd()) {
      throw SqlError.notSimulated("a savepoint or chained transaction");
    }
    Token verb = sql.tokens().get(0);
    boolean commits =
        (verb.is("commit") || verb.is("end")) && session.transaction != Transaction.FAILED;
    if (session.transaction == Transaction.NONE) {
      session.notice("WARNING:  there is no transaction in progress");
    }
    session.transaction = Transaction.NONE;
    return session.tag(commits ? "COMMIT" : "ROLLBACK");
  }

  private Turn show() {
    String name = sql.accept("time zone") ? "timezone" : sql.name().toLowerCase(Locale.ROOT);
    sql.expectEnd();
    Settings settings = new Settings(session);
    if (!name.equals("all")) {
      return output.apply(Result.of(name, settings.show(name)));
    }
    List<List<String>> rows = new ArrayList<>();
    settings.values().forEach((key, value) -> rows.add(List.of(key, value, "")));
    return output.apply(Result.of(List.of("name", "setting", "description"), rows));
  }

  private Turn set(boolean isReset) {
    if (sql.accept(
        "local", "role", "transaction", "time zone", "authorization", "characteristics")) {
      throw SqlError.notSimulated("this form of SET");
    }
    String name = sql.name();
    String value = value(isReset);
    if (isReset && name.equals("all")) {
      session.settings.clear();
    } else {
      new Settings(session).set(name, value);
    }
    return session.tag(isReset ? "RESET" : "SET");
  }

  private Turn alterSystem() {
    boolean isReset = sql.accept("reset");
    if (!isReset) {
      sql.expect("set");
    }
    String name = sql.name();
    String value = value(isReset);
    session.requireNoTransaction("ALTER SYSTEM");
    Supplier<Turn> done = () -> session.tag("ALTER SYSTEM");
    Settings settings = new Settings(session);
    return isReset && name.equals("all")
        ? settings.resetAll(done)
        : settings.alter(name, value, done);
  }

  /** The rest of a SET or RESET; null for the default. */
  private @Nullable String value(boolean isReset) {
    if (!isReset) {
      sql.expect("=", "to");
    }
    String value = isReset || sql.accept("default") ? null : sql.value();
    sql.expectEnd();
    return value;
  }
}
