package dev.skew.system.mysql.client;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.mysql.fault.ChannelOptions;
import dev.skew.system.mysql.fault.ServerFault;
import dev.skew.system.mysql.fault.SourceFaults;
import dev.skew.system.mysql.server.ErrorLog;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.status.ReplicaColumns;
import dev.skew.system.mysql.status.StatementException;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code CHANGE REPLICATION SOURCE TO}. */
record ChangeSourceStatement(Hosts hosts, ClientSession session) {

  private static final Pattern ASSIGNMENT = Pattern.compile("(?is)(\\w+)\\s*=\\s*(.+)");

  /**
   * An option of the statement.
   *
   * @param flag the flag of {@code chaos mysql change-source}; empty if the option has none
   * @param values a pattern for the simulated values
   */
  private record Option(String name, String flag, String values) {}

  private static final List<Option> OPTIONS =
      List.of(
          new Option("source_host", "source", ".*"),
          new Option("source_user", "user", "\\w[\\w.-]{0,31}"),
          new Option("source_password", "password", "(?s).*"),
          new Option("source_auto_position", "auto-position", "[01]"),
          new Option("get_source_public_key", "public-key", "[01]"),
          new Option("source_ssl", "ssl", "[01]"),
          new Option("source_connect_retry", "connect-retry", "[1-9]\\d{0,5}"),
          new Option("source_log_file", "log-file", "binlog\\.\\d{6}"),
          new Option("source_log_pos", "log-pos", "\\d{1,9}"),
          new Option("source_delay", "", "\\d{1,7}"),
          new Option("source_port", "", "3306"),
          new Option("source_retry_count", "", String.valueOf(ReplicaColumns.RETRY_COUNT)));

  /**
   * The options that have no effect with a managed configuration, where replication always logs in.
   */
  private static final String MANAGED =
      "source_(user|password|ssl|retry_count)|get_source_public_key";

  Turn run(Matcher match, ServerReport server) {
    Map<String, String> given = options(match.group(1), server);
    String delay = given.get("source_delay");
    if (given.containsKey("source_auto_position") && SourceFaults.isRunning(server.status())) {
      return Turn.fail(1, SourceFaults.RUNNING);
    }
    if (delay != null && server.status().sqlRunning()) {
      return Turn.fail(1, SourceFaults.SQL_RUNNING);
    }
    ChaosLine change = chaos(ServerFault.ChangeSource.class);
    boolean isChanged = false;
    for (Option option : OPTIONS) {
      String value = given.get(option.name());
      boolean isSent = !isManaged(server) || option.name().equals("source_host");
      if (value != null && isSent && !option.flag().isEmpty()) {
        change = change.with(option.flag(), argument(option, value));
        isChanged = true;
      }
    }
    List<ChaosLine> commands = new ArrayList<>();
    if (isChanged) {
      commands.add(change);
    }
    if (delay != null) {
      commands.add(chaos(ServerFault.ChangeDelay.class).with("to", delay + "s"));
    }
    if (given.containsKey("source_user") || given.containsKey("source_password")) {
      session.note(1759, "Sending passwords in plain text without SSL/TLS is extremely insecure.");
      session.note(1760, ErrorLog.STORED_PASSWORD);
    }
    return MysqlActions.runAll(commands, server);
  }

  /** A password is never recorded. */
  private String argument(Option option, String value) {
    return switch (option.flag()) {
      case "source" -> SourceStatements.serverNamed(hosts, value).id().name();
      case "password" -> value.isEmpty() ? "empty" : "set";
      case "auto-position", "public-key", "ssl" -> value.equals("1") ? "on" : "off";
      case "connect-retry" -> value + "s";
      default -> value;
    };
  }

  private static Map<String, String> options(String list, ServerReport server) {
    Map<String, String> options = new TreeMap<>();
    for (String item : SqlScript.items(list)) {
      Matcher option = ASSIGNMENT.matcher(item);
      String optionName = option.matches() ? option.group(1).toLowerCase(Locale.ROOT) : "";
      if (optionName.isEmpty()
          || (optionName.contains("master") && server.config().isAtLeast84())) {
        throw StatementException.syntax(item);
      }
      options.put(optionName.replace("master", "source"), SqlScript.unquote(option.group(2)));
    }
    boolean isAuto = server.view().channel().autoPosition();
    if (options.getOrDefault("source_auto_position", isAuto ? "1" : "0").equals("1")
        && options.keySet().stream().anyMatch(name -> name.matches(".*_log_(file|pos)"))) {
      throw new StatementException(ChannelOptions.POSITION_WITH_AUTO);
    }
    options.forEach((name, value) -> check(name, value, server));
    return options;
  }

  private static void check(String name, String value, ServerReport server) {
    boolean isValid =
        OPTIONS.stream().anyMatch(each -> each.name().equals(name) && value.matches(each.values()));
    if (isManaged(server) ? !isUnchanged(name, value, isValid, server) : !isValid) {
      throw StatementException.unsupported(
          "cannot set %s to %s; %s"
              .formatted(
                  name.toUpperCase(Locale.ROOT),
                  value,
                  isManaged(server)
                      ? "with managedConfiguration, only SOURCE_HOST and SOURCE_DELAY can change"
                      : "man mysql lists the options"));
    }
  }

  /** Whether an option leaves a managed configuration as it is. */
  private static boolean isUnchanged(
      String name, String value, boolean isValid, ServerReport server) {
    return switch (name) {
      case "source_host", "source_delay", "source_port" -> isValid;
      case "source_auto_position" ->
          value.equals(server.view().channel().autoPosition() ? "1" : "0");
      case "source_connect_retry" ->
          value.equals(String.valueOf(server.view().channel().retryNanos() / SimTime.SECOND));
      default -> name.matches(MANAGED);
    };
  }

  private static boolean isManaged(ServerReport server) {
    return server.config().settings().managedConfiguration();
  }
}
