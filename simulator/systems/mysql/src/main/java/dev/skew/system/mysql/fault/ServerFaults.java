package dev.skew.system.mysql.fault;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.cluster.FaultCauseTracker.Cause;
import dev.skew.system.mysql.cluster.MysqlDeployment;
import dev.skew.system.mysql.fault.ServerFault.FlushBinlogs;
import dev.skew.system.mysql.fault.ServerFault.Kill;
import dev.skew.system.mysql.fault.ServerFault.LockAccount;
import dev.skew.system.mysql.fault.ServerFault.PurgeBinlogs;
import dev.skew.system.mysql.server.MysqlSoftware;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.Choices;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.SearchEntry;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.network.WireMessage;
import dev.skew.world.replica.Account;
import dev.skew.world.replica.LogPosition;
import dev.skew.world.replica.ServerOrder;
import dev.skew.world.replica.ServerView;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The commands of {@code chaos mysql}: connections, locks and binary log files. */
public final class ServerFaults {

  public record ConnectionLeak(double perSecond) implements ServerFault {

    public ConnectionLeak {
      if (!(perSecond >= 1.0 / 3600 && perSecond <= 100)) {
        throw new IllegalArgumentException(
            "rate must be between 1/h and 100/s, got " + Quantities.frequency(perSecond));
      }
    }
  }

  public record LongTransaction(double rowRatio) implements ServerFault {

    public LongTransaction {
      if (!(rowRatio > 0)) {
        throw new IllegalArgumentException("rows must be above 0%");
      }
    }
  }

  public static final String LOG_NOT_FOUND =
      "ERROR 1373 (HY000): Target log not found in binlog index";

  public static final List<String> USERS =
      Stream.of(Account.values()).filter(each -> each != Account.ROOT).map(Account::label).toList();

  private static final Flag<NodeSelector> SERVERS =
      Flag.nodes("nodes", null, "target servers: mysql-0, 2, 50%, all, region:eu-west");
  private static final Flag<Double> RATE =
      new Flag<>(
          "rate", "N/s", Quantities::frequency, Quantities::frequency, 2.0, "new connections");
  private static final Flag<Boolean> QUERY =
      Flag.toggle("query", "interrupt the statement and keep the connection (KILL QUERY)");
  private static final Flag<String> USER =
      Flag.name("user", "account: " + String.join(", ", USERS)).withDefault(null);
  private static final Flag<Boolean> OFF = Flag.toggle("off", "unlock the account");
  private static final Flag<String> TO =
      Flag.name("to", "first file to keep, such as binlog.000007 (default: the current file)");

  public static final List<FaultType<?>> ALL =
      List.of(
          command("connection-leak", ConnectionLeak.class)
              .with(RATE, ConnectionLeak::perSecond)
              .makeRecord("start a client that opens connections and never closes them")
              .phrase("leak connections to MySQL at {rate}")
              .select(ServerFaults::select)
              .refuse(active -> refuse(active, ServerFaults::refuseLeak))
              .reconcile(ServerFaults::updateLeak)
              .byApplication(),
          command("long-transaction", LongTransaction.class)
              .with(
                  Flag.probability("rows", 1.0, "share of the rows that it locks"),
                  LongTransaction::rowRatio)
              .makeRecord("leave a transaction open that holds row locks")
              .phrase("leave a transaction open that locks {rows} of the rows")
              .select(ServerFaults::select)
              .refuse(
                  active -> refuse(active, (node, view) -> refuseTransaction(active, node, view)))
              .apply(ServerFaults::beginTransaction)
              .undo(active -> sendCommand(active, new ServerOrder.EndTransaction()))
              .byApplication()
              .search(
                  SearchEntry.onEachNode(
                      "long transaction", ServerConfig.ROLE, "--rows 10%", "--rows 100%")),
          action("kill", Kill.class)
              .with(Flag.count("id", 0, "thread id from SHOW PROCESSLIST"), Kill::thread)
              .with(
                  Flag.name("user", "kill all threads of a user: " + String.join(", ", USERS)),
                  Kill::user)
              .with(QUERY, Kill::isQueryOnly)
              .makeRecord("kill a connection, or all connections of a user (KILL)")
              .phrase("kill the connection[ {id}][ of {user}]")
              .phraseIf("--query", "kill the statement of the connection[ {id}][ of {user}]")
              .select(ServerFaults::select)
              .validate(
                  (kill, scope) ->
                      kill.user().isEmpty() ? Optional.empty() : checkUser(kill.user()))
              .refuse(refusal(ServerFaults::refuseKill))
              .apply(send(ServerFaults::killCommand)),
          action("lock-account", LockAccount.class)
              .with(USER, LockAccount::user)
              .with(OFF, lock -> !lock.isLocked())
              .make(
                  "refuse new connections of a user (ALTER USER ... ACCOUNT LOCK)",
                  args -> new LockAccount(args.get(USER), !args.get(OFF)))
              .phrase("lock the account {user}")
              .phraseIf("--off", "unlock the account {user}")
              .select(ServerFaults::select)
              .validate((lock, scope) -> checkUser(lock.user()))
              .refuse(ServerFaults::refuseIfDown)
              .apply(
                  send(
                      fault ->
                          new ServerOrder.LockAccount(account(fault.user()), fault.isLocked()))),
          ConfigFaults.SET,
          action("flush-binlogs", FlushBinlogs.class)
              .makeRecord("start a new binary log file (FLUSH BINARY LOGS)")
              .select(ServerFaults::select)
              .refuse(ServerFaults::refuseIfDown)
              .apply(send(fault -> new ServerOrder.FlushLogs())),
          action("purge-binlogs", PurgeBinlogs.class)
              .with(TO, PurgeBinlogs::before)
              .with(
                  Flag.duration("older-than", Duration.ZERO, "keep files written within this time"),
                  PurgeBinlogs::minAge)
              .makeRecord("delete old binary log files (PURGE BINARY LOGS)")
              .phrase("delete the binary logs[ before {to}][ that are older than {older-than}]")
              .select(ServerFaults::select)
              .refuse(refusal(ServerFaults::refusePurge))
              .apply(send(ServerFaults::purgeCommand)));

  private ServerFaults() {}

  static <F extends Fault> Verb.Builder<F> command(String name, Class<F> type) {
    return FaultType.of(ServerConfig.ROLE, name, type).on(SERVERS);
  }

  static <F extends Fault> Verb.Builder<F> action(String name, Class<F> type) {
    return command(name, type).atOnce();
  }

  static <F extends Fault> Consumer<ActiveFault<F>> send(Function<F, ServerOrder> order) {
    return active -> sendCommand(active, order.apply(active.fault()));
  }

  static <F extends Fault> Function<ActiveFault<F>, Optional<Reason>> refusal(
      BiFunction<F, ServerView, Optional<Reason>> check) {
    return active -> refuse(active, (node, view) -> check.apply(active.fault(), view));
  }

  static List<NodeId> select(Fault fault, NodeSelector selector, Choices choices) {
    return choices.ofRole(ServerConfig.ROLE, selector);
  }

  static Optional<Reason> errorIf(boolean isFailed, String error) {
    return isFailed ? Optional.of(Reason.verbatim(error)) : Optional.empty();
  }

  private static Optional<Reason> checkUser(String user) {
    return Refusal.ifUnknown("MySQL user", user, USERS);
  }

  private static Account account(String user) {
    return Account.valueOf(user.toUpperCase(Locale.ROOT));
  }

  static Optional<Reason> refuseIfDown(ActiveFault<?> active) {
    return refuse(active, (node, view) -> Optional.empty());
  }

  static Optional<Reason> refuse(
      ActiveFault<?> active, BiFunction<NodeId, ServerView, Optional<Reason>> check) {
    long nowNanos = active.get(Cluster.class).queue().nowNanos();
    return MysqlFaults.refuse(active, node -> check.apply(node.self(), node.view(nowNanos)));
  }

  private static Optional<Reason> refuseLeak(NodeId node, ServerView view) {
    return view.settings().server().maxConnections() == 0
        ? Optional.of(MysqlReason.NO_CONNECTION_LIMIT.with(node.name()))
        : refuseIfLocked(Account.REPORTS, node, view);
  }

  static Optional<Reason> refuseTransaction(ActiveFault<?> active, NodeId node, ServerView view) {
    if (!active.activeOn(node, LongTransaction.class).isEmpty()
        || !active.activeOn(node, DataFaults.MetadataLock.class).isEmpty()) {
      return Optional.of(MysqlReason.TRANSACTION_ALREADY_OPEN.with(node.name()));
    }
    return view.isOutOfConnections()
        ? Optional.of(Reason.verbatim("ERROR 1040 (08004): Too many connections"))
        : refuseIfLocked(Account.BATCH, node, view);
  }

  private static Optional<Reason> refuseIfLocked(Account account, NodeId node, ServerView view) {
    return view.isLocked(account)
        ? Optional.of(MysqlReason.ACCOUNT_LOCKED.with(account.label(), node.name()))
        : Optional.empty();
  }

  private static Optional<Reason> refuseKill(Kill kill, ServerView view) {
    return errorIf(
        kill.thread() != 0 && view.threads().stream().noneMatch(each -> each.id() == kill.thread()),
        "ERROR 1094 (HY000): Unknown thread id: " + kill.thread());
  }

  private static ServerOrder killCommand(Kill kill) {
    return kill.thread() == 0
        ? new ServerOrder.KillAll(account(kill.user()), kill.isQueryOnly())
        : new ServerOrder.Kill(kill.thread(), kill.isQueryOnly());
  }

  private static Optional<Reason> refusePurge(PurgeBinlogs purge, ServerView view) {
    Stream<String> files = view.logFiles().stream().map(LogPosition::fileName);
    return errorIf(
        !purge.before().isEmpty() && files.noneMatch(purge.before()::equals), LOG_NOT_FOUND);
  }

  private static ServerOrder purgeCommand(PurgeBinlogs purge) {
    String name = purge.before();
    int file =
        name.isEmpty()
            ? Integer.MAX_VALUE
            : Integer.parseInt(name.substring(name.indexOf('.') + 1));
    return new ServerOrder.PurgeLogs(file, purge.minAge().toNanos());
  }

  /** The rates of several leaks add up. */
  private static void updateLeak(ActiveFault<ConnectionLeak> active) {
    Cluster cluster = active.get(Cluster.class);
    active.get(MysqlDeployment.class).causes().watch(Cause.CONNECTION_LEAK, active);
    for (NodeId node : active.nodes()) {
      double perSecond = 0;
      for (ConnectionLeak leak : active.activeOn(node, ConnectionLeak.class)) {
        perSecond += leak.perSecond();
      }
      long intervalNanos = perSecond == 0 ? 0 : Math.round(SimTime.SECOND / perSecond);
      ((MysqlSoftware) cluster.software(node)).setLeakInterval(intervalNanos);
      cluster.deliverLocally(node, new ServerOrder.Leak(intervalNanos));
    }
  }

  private static void beginTransaction(ActiveFault<LongTransaction> active) {
    active.get(MysqlDeployment.class).causes().watch(Cause.LONG_TRANSACTION, active);
    sendCommand(active, new ServerOrder.BeginTransaction(active.fault().rowRatio()));
  }

  static void sendCommand(ActiveFault<?> active, WireMessage command) {
    active.nodes().forEach(node -> active.get(Cluster.class).deliverLocally(node, command));
  }
}
