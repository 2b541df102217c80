package dev.skew.system.mysql.client;

import static dev.skew.system.mysql.client.MysqlActions.runChaos;
import static dev.skew.system.mysql.client.StatementForm.form;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.mysql.fault.ServerFault;
import dev.skew.system.mysql.server.MysqlServer;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.status.StatementException;
import dev.skew.system.mysql.status.SystemTable;
import dev.skew.world.replica.CloneStatus;
import dev.skew.world.replica.GtidSet;
import dev.skew.world.replica.SqlError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** The statements of a manual failover and of re-seeding a server. */
record SourceStatements(MysqlConnection connection, ClientSession session, ResultFormat format) {

  static final String CHANNEL = "(?: for channel (?:''|\"\"))?";

  List<StatementForm> forms() {
    return List.of(
        form(
            "change (?:replication source|master) to (.*?)" + CHANNEL,
            new ChangeSourceStatement(connection.hosts(), session)::run),
        form(
            "reset (?:replica|slave)( all)?" + CHANNEL,
            (match, server) ->
                runChaos(chaos(new ServerFault.ResetReplica(match.group(1) != null)), server)),
        form("reset (?:master|binary logs and gtids)(?: to \\d+)?", SourceStatements::resetLogs),
        form(
            "clone instance from \\S+@(\\S+?)\\s*:\\s*(\\d+) identified by (?:'[^']*'|\"[^\"]*\")(?: require(?: no)? ssl)?",
            this::cloneInstance));
  }

  /** The functions that wait. */
  List<StatementForm> waits() {
    return List.of(
        form("select (wait_for_executed_gtid_set\\s*\\((.*)\\))", this::waitForGtids),
        form("(select|do) (sleep\\s*\\(\\s*(\\d{1,3}(?:\\.\\d{1,3})?)\\s*\\))", this::sleep));
  }

  static Machine serverNamed(Hosts hosts, String host) {
    return hosts
        .named(host)
        .filter(each -> each.role().equals(ServerConfig.ROLE))
        .orElseThrow(
            () ->
                StatementException.unsupported(
                    "'%s' is not a MySQL server; expected one of %s"
                        .formatted(
                            host,
                            hosts.withRole(ServerConfig.ROLE).stream()
                                .map(each -> each.id().name())
                                .collect(Collectors.joining(", ")))));
  }

  /** On a read-only server, this is a step of re-seeding it. */
  private static Turn resetLogs(Matcher match, ServerReport server) {
    return server.node().isReadOnly()
        ? MysqlActions.unsupported("re-seed a replica with CLONE INSTANCE")
        : Hazard.serious(
                server.node().self().name(),
                "ran " + match.group(),
                "all binary logs and GTIDs are deleted, so every replica stops with error 1236 and must be re-seeded")
            .refuse("ERROR");
  }

  private Turn cloneInstance(Matcher match, ServerReport server) {
    Machine donor = serverNamed(connection.hosts(), SqlScript.unquote(match.group(1)));
    if (!match.group(2).equals("3306")) {
      throw StatementException.unsupported("servers listen on port 3306");
    }
    if (donor.process() instanceof MysqlServer other
        && other.report().config().isAtLeast84() != server.config().isAtLeast84()) {
      return Turn.fail(
          1,
          "ERROR 3864 (HY000): Clone Donor MySQL version: %s is different from Recipient MySQL version %s."
              .formatted(other.report().config().versionText(), server.config().versionText()));
    }
    return runChaos(chaos(new ServerFault.CloneInstance(donor.id().name())), server)
        .andThen(started -> started.exitCode() == 0 ? awaitClone(0) : Turn.done(started));
  }

  /** Waits for the clone and the restart, so that the next statement finds the server. */
  private Turn awaitClone(int polls) {
    Optional<CloneStatus> status =
        connection.failure().isEmpty()
            ? connection.report().view().cloneStatus()
            : Optional.empty();
    if (status.isPresent() && status.get().state() != CloneStatus.State.IN_PROGRESS) {
      SqlError error = status.get().error();
      return error.code() == 0 ? Turn.print("") : MysqlActions.failure(error);
    }
    return polls == MysqlConnection.MAX_POLLS
        ? Turn.fail(1, MysqlConnection.LOST)
        : new Turn.Sleep(MysqlConnection.POLL_INTERVAL, () -> awaitClone(polls + 1));
  }

  private Turn waitForGtids(Matcher match, ServerReport server) {
    List<String> arguments = SqlScript.items(match.group(2));
    String timeout = arguments.size() > 1 ? arguments.get(1) : "0";
    if (arguments.size() > 2 || !timeout.matches("\\d{1,3}") || Integer.parseInt(timeout) > 600) {
      throw StatementException.unsupported("the timeout must be whole seconds, at most 600");
    }
    GtidSet wanted =
        SelectList.gtids(
            String.valueOf(new SelectList(server, session, 0).value(arguments.get(0), 0)));
    int polls = Integer.parseInt(timeout) * 4;
    return awaitGtids(
        match.group(1), wanted, polls == 0 ? MysqlConnection.MAX_POLLS : polls, polls > 0);
  }

  private Turn awaitGtids(String column, GtidSet wanted, int polls, boolean hasTimeout) {
    if (connection.failure().isPresent()) {
      return Turn.fail(1, MysqlConnection.LOST);
    }
    if (connection.report().node().executed().containsAll(wanted)) {
      return print(column, 0);
    }
    if (polls == 0) {
      return hasTimeout
          ? print(column, 1)
          : Turn.fail(1, "ERROR: still waiting after 10 minutes; give a timeout");
    }
    return new Turn.Sleep(
        MysqlConnection.POLL_INTERVAL, () -> awaitGtids(column, wanted, polls - 1, hasTimeout));
  }

  private Turn sleep(Matcher match, ServerReport server) {
    Duration time = Duration.ofMillis(Math.round(Double.parseDouble(match.group(3)) * 1000));
    return new Turn.Sleep(
        time,
        () -> match.group(1).equalsIgnoreCase("do") ? Turn.print("") : print(match.group(2), 0));
  }

  private Turn print(String column, int value) {
    return Turn.print(
        format.text(new SystemTable(List.of(column), List.of(SystemTable.row(value)))));
  }
}
