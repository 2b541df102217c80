package dev.skew.system.mysql.client;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.mysql.server.MysqlServer;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.status.StatementException;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.replica.Account;
import dev.skew.world.replica.ServerView;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A client's connection to a server. It is checked again for each statement. */
record MysqlConnection(Hosts hosts, @Nullable NodeId client, String host, long port) {

  static final String LOST = "ERROR 2013 (HY000): Lost connection to MySQL server during query";

  private static final long GREETING_SECONDS = 10;

  static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** Waits end after this many polls, which is 10 minutes. */
  static final int MAX_POLLS = 2_400;

  /**
   * The options of all clients. Any password is accepted, and statements run as the administrator.
   */
  static Options options(String tool) {
    return Options.gnu(tool)
        .values(
            "-h --host",
            "-P --port",
            "-u --user",
            "-S --socket",
            "--protocol",
            "--connect-timeout",
            "--defaults-file",
            "--defaults-extra-file",
            "--login-path",
            "--ssl-mode",
            "--default-character-set")
        .optionalValues("-p --password")
        .flags("-V --version", "--no-defaults");
  }

  /** Returns empty on the bastion without {@code -h}. */
  static Optional<MysqlConnection> of(Hosts hosts, Call call, Arguments args)
      throws OptionException {
    String host = args.value("-h", call.variable("MYSQL_HOST", "localhost"));
    NodeId own = call.host();
    boolean isLocal = host.equals("localhost") || host.equals("127.0.0.1");
    if (isLocal && own == null) {
      return Optional.empty();
    }
    return Optional.of(
        new MysqlConnection(
            hosts,
            own,
            isLocal && own != null ? own.name() : host,
            args.number("-P", ServerConfig.PORT)));
  }

  /** The client's host, as the process list shows it. */
  String origin() {
    if (client == null) {
      return "skew";
    }
    return client.name().equals(host) ? "localhost" : client.name();
  }

  /** The client's error if the server is unreachable. */
  Optional<String> failure() {
    Optional<Machine> machine = hosts.named(host);
    if (machine.isEmpty()) {
      return Optional.of("ERROR 2005 (HY000): Unknown MySQL server host '" + host + "' (-2)");
    }
    NodeId server = machine.get().id();
    Hosts.Reach reach = hosts.reach(client, server);
    if (reach == Hosts.Reach.ANSWERS
        && port == ServerConfig.PORT
        && machine.get().process() instanceof MysqlServer) {
      return Optional.empty();
    }
    if (port == ServerConfig.PORT && isFrozen(machine.get())) {
      return Optional.of(
          "ERROR 2013 (HY000): Lost connection to MySQL server at 'waiting for initial communication packet', system error: 110");
    }
    return Optional.of(
        server.equals(client) && port == ServerConfig.PORT
            ? "ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (111)"
            : "ERROR 2003 (HY000): Can't connect to MySQL server on '%s:%d' (%d)"
                .formatted(host, port, reach == Hosts.Reach.SILENT ? 110 : 111));
  }

  /**
   * Waits while the server is frozen, and then continues. The real client waits without limit
   * unless it has {@code --connect-timeout}.
   */
  Turn afterGreeting(Arguments args, Supplier<Turn> next) throws OptionException {
    long seconds = Math.min(600, args.number("--connect-timeout", 0));
    return afterGreeting(
        (seconds > 0 ? seconds : GREETING_SECONDS) * 1000 / POLL_INTERVAL.toMillis(), next);
  }

  private Turn afterGreeting(long polls, Supplier<Turn> next) {
    boolean isWaiting =
        hosts.named(host).filter(this::isFrozen).map(Machine::process).orElse(null)
                instanceof MysqlServer server
            && !server.report().config().settings().legacyProtocol();
    return isWaiting && polls > 0 && port == ServerConfig.PORT
        ? new Turn.Sleep(POLL_INTERVAL, () -> afterGreeting(polls - 1, next))
        : next.get();
  }

  /** The kernel of a stopped process still accepts connections, but no greeting follows. */
  private boolean isFrozen(Machine server) {
    NodeHandle handle = server.handle();
    return handle != null
        && handle.isPowered()
        && handle.isPaused()
        && server.role().equals(ServerConfig.ROLE)
        && (client == null || hosts.premises().isLinked(client, server.id()));
  }

  /**
   * The client's error if a login fails; application accounts can also be locked or hit the
   * connection limit.
   */
  Optional<String> loginFailure(Arguments args) {
    String user = args.value("-u", "");
    return failure()
        .or(
            () ->
                Stream.of(Account.values())
                    .filter(account -> account != Account.ROOT && account.label().equals(user))
                    .findFirst()
                    .flatMap(this::refusal));
  }

  private Optional<String> refusal(Account account) {
    ServerView view = report().view();
    if (view.isOutOfConnections()) {
      return Optional.of("ERROR 1040 (08004): Too many connections");
    }
    return view.isLocked(account)
        ? Optional.of(
            "ERROR 3118 (HY000): Access denied for user '%s'@'%s'. Account is locked."
                .formatted(account.label(), origin()))
        : Optional.empty();
  }

  ServerReport report() {
    if (failure().isEmpty()
        && hosts.named(host).orElseThrow().process() instanceof MysqlServer server) {
      return server.report();
    }
    throw new StatementException(LOST);
  }

  /**
   * Waits until the process that received a statement has a result.
   *
   * @param sent the state of the server when the statement was sent
   */
  Turn await(ServerReport sent, Function<ServerReport, Optional<Turn>> result) {
    return await(sent, result, 0);
  }

  private Turn await(ServerReport sent, Function<ServerReport, Optional<Turn>> result, int polls) {
    if (!(hosts.named(host).orElseThrow().process() instanceof MysqlServer server)
        || server.node() != sent.node()) {
      return Turn.fail(1, LOST);
    }
    Optional<Turn> done = failure().isEmpty() ? result.apply(server.report()) : Optional.empty();
    return done.orElseGet(
        () ->
            polls == MAX_POLLS
                ? Turn.fail(1, "ERROR: still waiting after 10 minutes; see SHOW PROCESSLIST")
                : new Turn.Sleep(POLL_INTERVAL, () -> await(sent, result, polls + 1)));
  }
}
