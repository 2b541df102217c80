package dev.skew.system.postgres.psql;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.engine.Backend;
import dev.skew.system.postgres.engine.Database;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.fault.PostgresAction;
import dev.skew.system.postgres.pooler.PgBouncer;
import dev.skew.system.postgres.pooler.PoolerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** PgBouncer's admin console. */
record PoolerConsole(Session session, Statement sql, Function<Result, Turn> output) {

  static final String DATABASE = "pgbouncer";

  /** The {@code admin_users}. */
  static final List<String> USERS = List.of("postgres", "pgbouncer");

  private static final String POOLS =
      "database user cl_active cl_waiting cl_active_cancel_req cl_waiting_cancel_req sv_active sv_active_cancel sv_being_canceled sv_idle sv_used sv_tested sv_login maxwait maxwait_us pool_mode";
  private static final String STATS =
      "database total_xact_count total_query_count total_received total_sent total_xact_time total_query_time total_wait_time";
  private static final String DATABASES =
      "name host port database force_user pool_size min_pool_size reserve_pool pool_mode max_connections current_connections paused disabled";
  private static final int MAX_DIGITS = 6;

  private static final Set<String> OTHER_COMMANDS =
      Set.of("reload", "disable", "enable", "kill", "suspend", "shutdown", "wait_close");
  private static final Set<String> OTHER_LISTS =
      Set.of(
          "users fds sockets active_sockets lists mem dns_hosts dns_zones stats_totals stats_averages totals"
              .split(" "));

  private PgBouncer pooler() {
    return session.connection().pooler();
  }

  Turn run() {
    List<String> words = sql.tokens().stream().map(Token::value).toList();
    String argument = words.size() > 1 ? words.get(1) : "";
    if (sql.accept("show") && words.size() == 2) {
      return show(argument);
    }
    if (OTHER_COMMANDS.contains(words.get(0))) {
      throw SqlError.notSimulated(words.get(0).toUpperCase(Locale.ROOT));
    }
    boolean isSet = sql.accept("set");
    if (!isSet && (!sql.accept("pause", "resume", "reconnect") || words.size() > 2)) {
      throw invalid();
    }
    if (!isSet && !argument.isEmpty() && !argument.equals(Database.NAME)) {
      throw new SqlError("no such database: " + argument);
    }
    return isSet ? set() : control(words.get(0));
  }

  private SqlError invalid() {
    return new SqlError("invalid command '" + sql.text() + "', use SHOW HELP;");
  }

  /** PAUSE returns when no server connection is in use. */
  private Turn control(String command) {
    boolean pauses = command.equals("pause");
    if (!command.equals("reconnect") && pooler().isPaused() == pauses) {
      throw new SqlError(pauses ? "already suspended/paused" : "pooler is not paused/suspended");
    }
    Connection connection = session.connection();
    PostgresAction action =
        switch (command) {
          case "pause" -> new PostgresAction.PausePooler();
          case "resume" -> new PostgresAction.ResumePooler();
          default -> new PostgresAction.ReconnectPooler();
        };
    return act(
        action,
        () ->
            connection.await(
                waited -> !pauses || !pooler().isPaused() || pooler().activeServers().isEmpty(),
                () -> session.tag(command.toUpperCase(Locale.ROOT))));
  }

  private Turn set() {
    String name = sql.name();
    sql.expect("=", "to");
    String value = sql.value();
    sql.expectEnd();
    List<String> names =
        Stream.of(PoolerSettings.Name.values()).map(PoolerSettings.Name::label).toList();
    if (!names.contains(name)
        || value.isEmpty()
        || value.length() > MAX_DIGITS
        || !value.chars().allMatch(Character::isDigit)) {
      throw new SqlError("SET failed")
          .hint("Skew simulates whole numbers for " + String.join(", ", names) + ".");
    }
    PoolerSettings.Name setting = PoolerSettings.Name.valueOf(name.toUpperCase(Locale.ROOT));
    return act(
        new PostgresAction.SetPooler(setting, Integer.parseInt(value)),
        () -> session.tag("SET " + name + "=" + value));
  }

  /** PgBouncer does not answer its actions, and takes an instant to apply them. */
  private Turn act(PostgresAction action, Supplier<Turn> then) {
    return session.connection().act(action, () -> new Turn.Sleep(Duration.ofMillis(10), then));
  }

  private Turn show(String what) {
    if (what.equals("help")) {
      session.notice(
          """
          NOTICE:  Console usage
          DETAIL:\s\s
          \tSHOW HELP|CONFIG|DATABASES|POOLS|CLIENTS|SERVERS|STATS|VERSION
          \tSET key = arg
          \tPAUSE [<db>]
          \tRESUME [<db>]
          \tRECONNECT [<db>]""");
      return session.tag("SHOW");
    }
    return output.apply(
        switch (what) {
          case "pools" -> pools();
          case "stats" -> stats();
          case "clients" -> clients();
          case "servers" -> servers();
          case "databases" -> databases();
          case "config" -> config();
          case "version" -> Result.of("version", "PgBouncer 1.18.0");
          default ->
              throw OTHER_LISTS.contains(what)
                  ? SqlError.notSimulated("SHOW " + what.toUpperCase(Locale.ROOT))
                  : invalid();
        });
  }

  private static Result table(String columns, List<List<Object>> rows) {
    return Result.of(List.of(columns.split(" ")), rows);
  }

  /** A row whose values are separated by bars. */
  private static List<Object> row(String format, Object... arguments) {
    return Stream.of(String.format(Locale.ROOT, format, arguments).split("\\|", -1))
        .<Object>map(text -> text.matches("[0-9]+") ? Long.valueOf(text) : text)
        .toList();
  }

  private Result pools() {
    PgBouncer pooler = pooler();
    long micros = pooler.maxWaitNanos() / SimTime.MICROSECOND;
    List<Object> application =
        row(
            "app|app|%d|%d|0|0|%d|0|0|%d|0|0|0|%d|%d|transaction",
            pooler.activeClients(),
            pooler.waiting().size(),
            pooler.activeServers().size(),
            pooler.idleServers().size(),
            micros / 1_000_000,
            micros % 1_000_000);
    return table(
        POOLS,
        List.of(application, row("pgbouncer|pgbouncer|1|0|0|0|0|0|0|0|0|0|0|0|0|statement")));
  }

  /** Each transaction of the application is one query. */
  private Result stats() {
    PgBouncer.Totals totals = pooler().totals();
    long micros = totals.queryNanos() / SimTime.MICROSECOND;
    return table(
        STATS,
        List.of(
            List.of(
                Database.NAME,
                totals.transactions(),
                totals.transactions(),
                totals.receivedBytes(),
                totals.sentBytes(),
                micros,
                micros,
                totals.waitNanos() / SimTime.MICROSECOND)));
  }

  private Result clients() {
    List<List<Object>> rows = new ArrayList<>();
    Connection own = session.connection();
    pooler()
        .clients()
        .forEach(
            (node, open) -> {
              long waiting = pooler().waiting().stream().filter(node::equals).count();
              for (int i = 0; i < open; i++) {
                String state = i < waiting ? "waiting" : "active";
                rows.add(
                    List.of(
                        "C",
                        Role.APP.label(),
                        Database.NAME,
                        state,
                        own.addressOf(node),
                        pooler().applicationOf(node)));
              }
            });
    rows.add(
        List.of(
            "C",
            own.user(),
            DATABASE,
            "active",
            own.clientAddress().orElse("unix"),
            own.parameters().get("application_name")));
    return table("type user database state addr application_name", rows);
  }

  private Result servers() {
    List<List<Object>> rows = new ArrayList<>();
    pooler().activeServers().forEach(each -> rows.add(server(each, "active")));
    pooler().idleServers().forEach(each -> rows.add(server(each, "idle")));
    return table(
        "type user database state addr port local_addr local_port connect_time request_time remote_pid application_name",
        rows);
  }

  private static List<Object> server(Backend backend, String state) {
    return List.of(
        "S",
        backend.role().label(),
        Database.NAME,
        state,
        Identifiers.LOOPBACK,
        Postgres.PORT,
        Identifiers.LOOPBACK,
        Identifiers.clientPort(backend.pid()),
        Dates.format(backend.startedNanos(), "%F %T UTC"),
        Dates.format(backend.stateNanos(), "%F %T UTC"),
        backend.pid(),
        backend.application());
  }

  private Result databases() {
    PgBouncer pooler = pooler();
    int open = pooler.activeServers().size() + pooler.idleServers().size();
    int size = pooler.settings().poolSize();
    return table(
        DATABASES,
        List.of(
            row("app|127.0.0.1|5432|app||%d|0|0||0|%d|%d|0", size, open, pooler.isPaused() ? 1 : 0),
            row("pgbouncer||6432|pgbouncer|pgbouncer|2|0|0|statement|0|0|0|0")));
  }

  private Result config() {
    List<List<Object>> rows = new ArrayList<>();
    for (PoolerSettings.Name name : PoolerSettings.Name.values()) {
      rows.add(
          List.of(
              name.label(),
              String.valueOf(pooler().settings().get(name)),
              String.valueOf(PoolerSettings.DEFAULT.get(name)),
              "yes"));
    }
    rows.add(List.of("pool_mode", "transaction", "session", "no"));
    return table("key value default changeable", rows);
  }
}
