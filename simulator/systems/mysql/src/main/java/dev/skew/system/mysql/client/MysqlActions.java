package dev.skew.system.mysql.client;

import static dev.skew.system.mysql.client.StatementForm.form;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.mysql.fault.ServerFault;
import dev.skew.system.mysql.fault.ServerFaults;
import dev.skew.system.mysql.fault.SourceFaults;
import dev.skew.system.mysql.server.MysqlServer;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.server.VariableValues;
import dev.skew.system.mysql.status.FullDisk;
import dev.skew.system.mysql.status.ProcessList;
import dev.skew.world.fault.ReplicationFault;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.replica.SqlError;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** The statements that change a server. Each becomes a {@code chaos} command, so it replays. */
record MysqlActions(MysqlConnection connection, ClientSession session) {

  private static final String PURGE = "purge (?:binary|master) logs ";

  /** Long enough for a server that is not overloaded to execute a statement. */
  private static final Duration STATEMENT_TIME = Duration.ofMillis(20);

  List<StatementForm> forms() {
    return List.of(
        form(
            "(start|stop) (?:replica|slave)(?: (io|sql)_thread(?:\\s*,\\s*(io|sql)_thread)?)?"
                + SourceStatements.CHANNEL,
            this::threads),
        form("kill(?: (connection|query))? (\\d+)", MysqlActions::kill),
        form(
            "flush (?:binary )?logs",
            (match, server) ->
                runWhenSpaceAvailable(chaos(new ServerFault.FlushBinlogs()), server)),
        form(PURGE + "to ['\"]([^'\"]*)['\"]", this::purgeTo),
        form(
            PURGE + "before now\\(\\)(?:\\s*-\\s*interval (\\d{1,4}) (second|minute|hour|day))?",
            this::purgeBefore),
        StatementForm.unsupported(
            PURGE + "before .*", "use BEFORE NOW() - INTERVAL 1 HOUR, or TO 'FILE'"),
        form(
            "reset persist(?:( if exists)? `?(\\w+)`?)?",
            new SetStatement(connection.hosts(), session)::reset),
        form(
            "alter user ['\"`]?(\\w+)['\"`]?(?:@['\"`]%['\"`])? account (lock|unlock)",
            this::alterUser));
  }

  private Turn threads(Matcher match, ServerReport server) {
    String verb = lowerCase(match.group(1));
    boolean isBoth =
        match.group(2) == null
            || (match.group(3) != null && !match.group(3).equalsIgnoreCase(match.group(2)));
    String thread = isBoth ? "both" : lowerCase(match.group(2));
    noteIfUnchanged(verb.equals("start"), thread, server.status());
    if (server.status().source() == null) {
      return verb.equals("stop")
          ? Turn.print("")
          : Turn.fail(
              1,
              "ERROR 1200 (HY000): The server is not configured as replica; fix in config file or with CHANGE REPLICATION SOURCE TO");
    }
    ChaosLine command =
        chaos(verb.equals("start") ? ReplicationFault.Start.class : ReplicationFault.Stop.class);
    return runChaos(command.with("thread", thread), server);
  }

  private void noteIfUnchanged(boolean isStart, String thread, ReplicaStatus status) {
    boolean isReceiving = status.ioRunning() != ReplicaStatus.IoState.NO;
    if ((thread.equals("sql") || isReceiving == isStart)
        && (thread.equals("io") || status.sqlRunning() == isStart)) {
      // The spelling is MySQL's.
      session.note(
          isStart ? 3083 : 3084,
          "Replication thread(s) for channel '' are already "
              + (isStart ? "runnning." : "stopped."));
    }
  }

  private static Turn kill(Matcher match, ServerReport server) {
    long id = VariableValues.clamp(match.group(2), 0, VariableValues.MAX_COUNT);
    if (id == 0 || id == VariableValues.MAX_COUNT) {
      return Turn.fail(1, "ERROR 1094 (HY000): Unknown thread id: " + match.group(2));
    }
    boolean isQuery = "query".equalsIgnoreCase(match.group(1));
    long thread = ProcessList.isWorker(id, server) ? ProcessList.COORDINATOR_ID : id;
    return runChaos(
        chaos(ServerFault.Kill.class).with("id", thread).with("query", isQuery), server);
  }

  private Turn purgeTo(Matcher match, ServerReport server) {
    return match.group(1).matches("binlog\\.\\d{6,9}")
        ? runWhenSpaceAvailable(purgeCommand(match.group(1)), server)
        : Turn.fail(1, ServerFaults.LOG_NOT_FOUND);
  }

  static ChaosLine purgeCommand(String firstKept) {
    return chaos(ServerFault.PurgeBinlogs.class).with("to", firstKept);
  }

  private Turn purgeBefore(Matcher match, ServerReport server) {
    String age = match.group(1) == null ? "" : match.group(1) + lowerCase(match.group(2)).charAt(0);
    return runWhenSpaceAvailable(
        chaos(ServerFault.PurgeBinlogs.class).withOptional("older-than", age), server);
  }

  /** A statement that changes the list of log files must first write a new index. */
  private Turn runWhenSpaceAvailable(ChaosLine command, ServerReport server) {
    return connection.await(
        server,
        now ->
            FullDisk.hasNoSpace(connection.hosts(), now)
                ? Optional.empty()
                : Optional.of(runChaos(command, now)));
  }

  /** The statement is replicated, so it also applies to the replicas that are keeping up. */
  private Turn alterUser(Matcher match, ServerReport server) {
    String user = match.group(1);
    if (server.view().isSuperReadOnly()) {
      return Turn.fail(1, SourceFaults.SUPER_READ_ONLY);
    }
    if (!ServerFaults.USERS.contains(user)) {
      return Turn.fail(1, "ERROR 1396 (HY000): Operation ALTER USER failed for '" + user + "'@'%'");
    }
    String nodes =
        connection.hosts().withRole(ServerConfig.ROLE).stream()
            .filter(
                each ->
                    each.id().equals(server.node().self())
                        || (session.isLogged() && replicates(each, server)))
            .map(each -> each.id().name())
            .collect(Collectors.joining(","));
    boolean isLocked = !match.group(2).equalsIgnoreCase("unlock");
    return run(chaos(new ServerFault.LockAccount(user, isLocked)).on(nodes));
  }

  private boolean replicates(Machine machine, ServerReport source) {
    return connection.hosts().reach(source.node().self(), machine.id()) == Hosts.Reach.ANSWERS
        && machine.process() instanceof MysqlServer replica
        && replica.isReplicating(source.node().self());
  }

  static Turn runChaos(ChaosLine command, ServerReport server) {
    return run(command.on(server.node().self()));
  }

  /** Runs commands on a server until one fails. */
  static Turn runAll(List<ChaosLine> commands, ServerReport server) {
    if (commands.isEmpty()) {
      return Turn.print("");
    }
    return runChaos(commands.get(0), server)
        .andThen(
            answer ->
                answer.exitCode() == 0
                    ? runAll(commands.subList(1, commands.size()), server)
                    : Turn.done(answer));
  }

  private static Turn run(ChaosLine line) {
    return Acts.of(
        line,
        outcome ->
            outcome.isDone()
                ? new Turn.Sleep(STATEMENT_TIME, () -> Turn.print(""))
                : Turn.fail(
                    1, (outcome.said().startsWith("ERROR ") ? "" : "ERROR: ") + outcome.said()));
  }

  static Turn failure(SqlError error) {
    String state =
        switch (error.code()) {
          case 1062 -> "23000";
          case 1317 -> "70100";
          default -> "HY000";
        };
    return Turn.fail(1, "ERROR " + error.code() + " (" + state + "): " + error.text());
  }

  static Turn unsupported(String advice) {
    return Turn.fail(1, "ERROR: not supported in the simulation; " + advice);
  }

  private static String lowerCase(String word) {
    return word.toLowerCase(Locale.ROOT);
  }
}
