package dev.skew.system.mysql.client;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.mysql.fault.ServerFault;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.server.VariableValues;
import dev.skew.system.mysql.status.FullDisk;
import dev.skew.system.mysql.status.GlobalVariables;
import dev.skew.system.mysql.status.StatementException;
import dev.skew.world.fault.ReplicationFault;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.replica.ServerVariable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code SET} for one or more variables; no global variable is set unless all are valid. */
record SetStatement(Hosts hosts, ClientSession session) {

  private static final String SCOPE = "(global|persist|persist_only|session|local)";
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?is)(?:" + SCOPE + "\\s+|@@(?:" + SCOPE + "\\.)?)?(\\w+)\\s*:?=\\s*(.+)");

  private static final String SKIP_COUNTER = "sql_(slave|replica)_skip_counter";
  private static final String DONORS = "clone_valid_donor_list";
  private static final String ONLY_GLOBAL =
      "(super_)?read_only|max_connections|binlog_expire_logs_seconds|rpl_semi_sync_\\w+|"
          + (DONORS + "|" + SKIP_COUNTER);

  Turn run(Matcher match, ServerReport server) {
    List<ChaosLine> commands = new ArrayList<>();
    String scope = "session";
    boolean isManaged = server.config().settings().managedConfiguration();
    boolean isReadOnly = server.node().isReadOnly();
    for (String item : SqlScript.items(match.group(1))) {
      Matcher set = ASSIGNMENT.matcher(item);
      if (!set.matches()) {
        throw StatementException.unsupported("use SET GLOBAL NAME = VALUE");
      }
      scope = set.group(1) == null ? scope : set.group(1);
      String itemScope = (set.group(2) == null ? scope : set.group(2)).toLowerCase(Locale.ROOT);
      String name = set.group(3).toLowerCase(Locale.ROOT);
      String value = SqlScript.unquote(set.group(4));
      if (itemScope.matches("session|local")) {
        setSession(name, value);
      } else if (isManaged && name.matches("(super_)?read_only") && !itemScope.endsWith("only")) {
        boolean isOn = isOn(name, value);
        commands.addAll(readOnly(name, isOn, isReadOnly));
        isReadOnly = isOn || (isReadOnly && name.startsWith("super"));
      } else {
        commands.addAll(global(itemScope, name, value, server));
      }
    }
    return MysqlActions.runAll(commands, server);
  }

  /** {@code RESET PERSIST [[IF EXISTS] NAME]}. */
  Turn reset(Matcher match, ServerReport server) {
    checkCanPersist(server);
    String name = match.group(2);
    if (name == null) {
      return MysqlActions.runChaos(chaos(ServerFault.ResetPersist.class), server);
    }
    Optional<ServerVariable> variable =
        ServerVariable.named(name).filter(server.view().persisted()::containsKey);
    if (variable.isPresent()) {
      return MysqlActions.runChaos(chaos(new ServerFault.ResetPersist(variable)), server);
    }
    String missing = "Variable " + name + " does not exist in persisted config file";
    if (match.group(1) == null) {
      throw StatementException.error(3615, missing);
    }
    session.warn(3615, missing);
    return Turn.print("");
  }

  private void checkCanPersist(ServerReport server) {
    if (server.config().settings().managedConfiguration()) {
      throw StatementException.unsupported(
          "with managedConfiguration, only read_only persists; use SET GLOBAL");
    }
    if (FullDisk.hasNoSpace(hosts, server)) {
      throw StatementException.error(3549, "Variables cannot be persisted. Please retry.");
    }
  }

  private void setSession(String name, String value) {
    switch (name) {
      case "sql_log_bin" -> session.setLogged(isOn(name, value));
      case "gtid_next" ->
          session.setNextGtid(value.equalsIgnoreCase("automatic") ? null : gtid(value));
      case "lock_wait_timeout" ->
          session.setLockWaitSeconds(number(ServerVariable.LOCK_WAIT_TIMEOUT, value));
      default ->
          throw name.matches(ONLY_GLOBAL)
              ? StatementException.error(
                  1229,
                  "Variable '" + name + "' is a GLOBAL variable and should be set with SET GLOBAL")
              : StatementException.unsupported(
                  "a session can set only sql_log_bin, gtid_next and lock_wait_timeout");
    }
  }

  private String gtid(String value) {
    String gtid = value.strip().toLowerCase(Locale.ROOT);
    if (gtid.equals("anonymous")) {
      throw StatementException.error(
          1782, "@@SESSION.GTID_NEXT cannot be set to ANONYMOUS when @@GLOBAL.GTID_MODE = ON.");
    }
    if (!gtid.matches("[\\w.-]+:[1-9]\\d{0,8}")) {
      throw StatementException.error(1774, "Malformed GTID specification '" + value + "'.");
    }
    int colon = gtid.indexOf(':');
    return SourceStatements.serverNamed(hosts, gtid.substring(0, colon)).id()
        + gtid.substring(colon);
  }

  private List<ChaosLine> global(String scope, String name, String value, ServerReport server) {
    if (name.matches("gtid_next|sql_log_bin")) {
      throw StatementException.error(
          1228, "Variable '" + name + "' is a SESSION variable and can't be used with SET GLOBAL");
    }
    boolean isGlobal = scope.equals("global");
    if (isGlobal && name.matches(SKIP_COUNTER) && value.matches("\\d+")) {
      if (!value.matches("0+")) {
        session.warn(
            4016,
            "The value of sql_replica_skip_counter will only take effect for channels running with ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS <> OFF.");
      }
      return List.of();
    }
    if (isGlobal && name.equals(DONORS)) {
      return List.of(donors(value));
    }
    if (!isGlobal) {
      checkCanPersist(server);
    }
    ServerVariable variable = ServerVariable.named(name).orElseThrow(() -> unsupported(name));
    if (!GlobalVariables.exists(variable, server.view())) {
      throw unknown(name);
    }
    long number = valueOf(variable, name, value);
    return List.of(
        chaos(ServerFault.SetGlobal.class)
            .with("variable", variable.label())
            .with("value", number)
            .with("scope", scope.replace('_', '-')));
  }

  private long valueOf(ServerVariable variable, String name, String value) {
    if (variable.isSwitch()) {
      return isOn(name, value) ? 1 : 0;
    }
    return number(variable, value);
  }

  private static StatementException unsupported(String name) {
    return StatementException.unsupported(
        "cannot set %s; the variables are %s, and with SET GLOBAL %s"
            .formatted(
                name,
                Stream.of(ServerVariable.values())
                    .map(ServerVariable::label)
                    .collect(Collectors.joining(", ")),
                DONORS));
  }

  /** The error for a variable that a server does not have. Most are missing only in Skew. */
  static StatementException unknown(String name) {
    return GlobalVariables.FIELDS.ofPlugins().anyMatch(each -> each.name().equalsIgnoreCase(name))
        ? StatementException.error(1193, "Unknown system variable '" + name + "'")
        : StatementException.unsupported("SHOW VARIABLES lists the variables, and has no " + name);
  }

  private static boolean isOn(String name, String value) {
    if (value.equalsIgnoreCase("default")) {
      throw StatementException.unsupported("give a value instead of DEFAULT");
    }
    if (!value.matches(VariableValues.SWITCH)) {
      throw new StatementException(
          "ERROR 1231 (42000): Variable '%s' can't be set to the value of '%s'"
              .formatted(name, value));
    }
    return VariableValues.isOn(value);
  }

  /** Turning {@code super_read_only} on, or {@code read_only} off, also changes the other. */
  private static List<ChaosLine> readOnly(String name, boolean isOn, boolean wasReadOnly) {
    ChaosLine exempt = chaos(new ServerFault.AllowAdministrators());
    ChaosLine readOnly = chaos(new ReplicationFault.ReadOnly(true));
    if (name.startsWith("super")) {
      return List.of(isOn ? readOnly : exempt);
    }
    if (!isOn) {
      return List.of(chaos(new ReplicationFault.ReadOnly(false)));
    }
    return wasReadOnly ? List.of() : List.of(readOnly, exempt);
  }

  private ChaosLine donors(String list) {
    if (list.isEmpty()) {
      return chaos(ServerFault.AllowDonors.class);
    }
    List<String> names = new ArrayList<>();
    for (String address : list.split(",", -1)) {
      if (!address.matches("[^\\s:]+:\\d+")) {
        throw new StatementException(
            "ERROR 3869 (HY000): Clone system configuration: Invalid Format. Please enter \"<hostname1>:<port1>,...\"' with no extra space");
      }
      if (!address.endsWith(":3306")) {
        throw StatementException.unsupported("servers listen on port 3306");
      }
      names.add(
          SourceStatements.serverNamed(hosts, address.substring(0, address.indexOf(':')))
              .id()
              .name());
    }
    return chaos(
        new ServerFault.AllowDonors(names.stream().distinct().collect(Collectors.joining(","))));
  }

  private long number(ServerVariable variable, String value) {
    long number =
        VariableValues.parse(variable, value)
            .orElseThrow(() -> StatementException.unsupported("the value must be an integer"));
    if (!new BigInteger(value).equals(BigInteger.valueOf(number))) {
      session.warn(1292, "Truncated incorrect " + variable.label() + " value: '" + value + "'");
    }
    return number;
  }
}
