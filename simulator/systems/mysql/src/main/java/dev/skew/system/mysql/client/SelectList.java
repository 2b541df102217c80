package dev.skew.system.mysql.client;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Dates;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.status.GlobalVariables;
import dev.skew.system.mysql.status.ProcessList;
import dev.skew.system.mysql.status.ReplicaColumns;
import dev.skew.system.mysql.status.StatementException;
import dev.skew.system.mysql.status.StatusField;
import dev.skew.system.mysql.status.SystemTable;
import dev.skew.world.replica.GtidSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A {@code SELECT} without tables: variables, literals and the functions that responders use.
 *
 * @param wallNanos the server's clock
 */
record SelectList(ServerReport server, ClientSession session, long wallNanos) {

  /**
   * The expressions that only a MySQL server can evaluate; other selects go to the shell's SQL
   * engine.
   */
  static final String SERVER_EXPRESSION =
      "(?:@@|\\b(?:version|connection_id|now|user|current_user|database|unix_timestamp|utc_timestamp|gtid_subset|gtid_subtract)\\s*\\()";

  private static final int MAX_DEPTH = 16;
  private static final Pattern ALIASED =
      Pattern.compile("(?is)(.*?[\\w)'\"])\\s+(?:as\\s+)?(\\w+|'[^']*'|\"[^\"]*\"|`[^`]*`)");
  private static final Pattern VARIABLE = Pattern.compile("(?i)@@(global\\.|session\\.)?(\\w+)");
  private static final Pattern OPERATOR =
      Pattern.compile("(?i)[-+*/%<>=]|\\b(?:if|ifnull|concat|round)\\s*\\(");
  private static final Pattern CALL = Pattern.compile("(?s)(\\w+)\\s*\\((.*)\\)");

  SystemTable evaluate(String list) {
    List<String> names = new ArrayList<>();
    List<@Nullable Object> row = new ArrayList<>();
    for (String item : SqlScript.items(list)) {
      Matcher aliased = ALIASED.matcher(item);
      boolean hasAlias = !isLiteral(item) && aliased.matches();
      names.add(SqlScript.unquote(hasAlias ? aliased.group(2) : item));
      row.add(value(hasAlias ? aliased.group(1) : item, 0));
    }
    return new SystemTable(names, List.of(row));
  }

  static Optional<String> alias(String item) {
    Matcher aliased = ALIASED.matcher(item);
    return aliased.matches() ? Optional.of(SqlScript.unquote(aliased.group(2))) : Optional.empty();
  }

  /** Whether a list needs the SQL engine. */
  static boolean hasOperators(String list) {
    return OPERATOR.matcher(list.replaceAll("'[^']*'|\"[^\"]*\"", "")).find();
  }

  private static boolean isLiteral(String text) {
    return (text.startsWith("'") || text.startsWith("\""))
        && SqlScript.endOfQuote(text, 0) == text.length();
  }

  @Nullable Object value(String expression, int depth) {
    Matcher variable = VARIABLE.matcher(expression);
    Matcher call = CALL.matcher(expression);
    if (variable.matches()) {
      String name = variable.group(2).toLowerCase(Locale.ROOT);
      Object own = "global.".equalsIgnoreCase(variable.group(1)) ? null : session.variable(name);
      return own == null ? variable(variable.group(2)) : own;
    }
    if (isLiteral(expression)) {
      return SqlScript.unquote(expression);
    }
    if (expression.matches("-?\\d{1,18}")) {
      return Long.valueOf(expression);
    }
    if (call.matches() && depth < MAX_DEPTH) {
      List<String> arguments =
          call.group(2).isBlank()
              ? List.of()
              : SqlScript.items(call.group(2)).stream()
                  .map(each -> String.valueOf(value(each, depth + 1)))
                  .toList();
      return function(call.group(1).toLowerCase(Locale.ROOT), arguments);
    }
    throw StatementException.unsupported("cannot evaluate " + expression + "; see man mysql");
  }

  private @Nullable Object variable(String name) {
    StatusField variable =
        GlobalVariables.FIELDS.find(name, server).orElseThrow(() -> SetStatement.unknown(name));
    Object value = variable.value().apply(server);
    boolean isBoolean =
        ("ON".equals(value) || "OFF".equals(value)) && !name.equalsIgnoreCase("gtid_mode");
    return isBoolean ? (Object) ("ON".equals(value) ? 1 : 0) : value;
  }

  static GtidSet gtids(String text) {
    try {
      return GtidSet.parse(
          text.toLowerCase(Locale.ROOT).replaceAll("^[\\s,]++|(?<![\\s,])[\\s,]++$", ""));
    } catch (IllegalArgumentException e) {
      throw StatementException.error(1772, "Malformed GTID set specification '" + text + "'.");
    }
  }

  private Object function(String name, List<String> arguments) {
    return switch (name + "/" + arguments.size()) {
      case "version/0" -> server.config().versionText();
      case "now/0", "utc_timestamp/0" -> Dates.format(wallNanos, "%F %T");
      case "unix_timestamp/0" -> Math.floorDiv(wallNanos, SimTime.SECOND);
      case "user/0", "current_user/0" -> "root@localhost";
      case "connection_id/0" -> ProcessList.ownId(server);
      case "database/0" -> "app";
      case "gtid_subset/2" -> gtids(arguments.get(1)).containsAll(gtids(arguments.get(0))) ? 1 : 0;
      case "gtid_subtract/2" ->
          ReplicaColumns.text(gtids(arguments.get(0)).minus(gtids(arguments.get(1))));
      default ->
          throw StatementException.unsupported(
              "no function " + name + " of " + arguments.size() + " arguments; see man mysql");
    };
  }
}
