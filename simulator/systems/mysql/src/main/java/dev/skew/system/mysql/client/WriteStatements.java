package dev.skew.system.mysql.client;

import static dev.skew.system.mysql.client.StatementForm.form;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.AllRows;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.mysql.fault.ServerFault;
import dev.skew.system.mysql.fault.SourceFaults;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.status.HeartbeatTable;
import dev.skew.system.mysql.status.StatementException;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.replica.StatementResult;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The statements that change a table. They run in a session of the server, and can wait there. */
record WriteStatements(MysqlConnection connection, ClientSession session) {

  private static final AllRows ALL_ROWS = new AllRows("k|v", /* numbersAreConditions= */ true);
  private static final Pattern TOKEN =
      Pattern.compile("'[^']*+'|\"[^\"]*+\"|\\w++|[<>=!]++|[^\\s`]");

  private static final String KV = "(?:`?app`?\\.)?`?kv`?";
  private static final String HEARTBEAT = "`?heartbeat`?\\.`?heartbeat`?";
  private static final String VALUE = "('[^']*'|\"[^\"]*\"|\\d+)";
  private static final String BY_KEY = " where `?k`?\\s*=\\s*('[^']*'|\"[^\"]*\")(?: limit 1)?";
  private static final String ROW =
      "(?: into)? "
          + KV
          + "\\s*(?:\\(\\s*`?k`?\\s*,\\s*`?v`?\\s*\\))?\\s*values?\\s*\\(\\s*"
          + (VALUE + "\\s*,\\s*" + VALUE)
          + "\\s*\\)";

  /** Changes that need only a metadata lock and are invisible to later statements. */
  private static final String INSTANT =
      "(?:add (?:column )?(?!(?:k|v|index|key|unique|primary|foreign|constraint|fulltext)\\b)\\w+ (?:(?:tiny|small|big)?int|text|date|datetime|(?:var)?char\\(\\d{1,3}\\))(?: (?:default )?null)?"
          + "|comment\\s*=?\\s*'[^']*')(?:\\s*,\\s*algorithm\\s*=\\s*instant)?";

  private static final String ONE_ROW =
      "a statement can change one row of app.kv by k, or delete from heartbeat.heartbeat by server_id";

  List<StatementForm> forms() {
    return List.of(
        form("insert" + ROW, (match, server) -> write("insert", match, 1, 2, server)),
        form(
            "insert"
                + ROW
                + " on duplicate key update `?v`?\\s*=\\s*(?:values\\s*\\(\\s*`?v`?\\s*\\)|\\2)",
            (match, server) -> write("replace", match, 1, 2, server)),
        form("replace" + ROW, (match, server) -> write("replace", match, 1, 2, server)),
        form(
            "update " + KV + " set `?v`?\\s*=\\s*" + VALUE + BY_KEY,
            (match, server) -> write("update", match, 2, 1, server)),
        form(
            "delete from " + KV + BY_KEY,
            (match, server) -> write(rowChange("delete", match.group(1)), server)),
        form(
            "delete from "
                + HEARTBEAT
                + " where `?server_id`?\\s*(=|<>|!=)\\s*(\\d{1,9}|@@(?:global\\.)?server_id)",
            this::deleteHeartbeat),
        form("alter table " + KV + " " + INSTANT, (match, server) -> alter(server)),
        form(
            "(?:drop (?:database|schema)(?: if exists)? `?(?:app|mysql)`?|(?:drop table(?: if exists)?|truncate(?: table)?) "
                + (KV + ")"),
            WriteStatements::destroy),
        form(
            "delete from " + KV + "(?: (?:where|order)\\b.*)?|update " + KV + " set .*",
            (match, server) ->
                ALL_ROWS.areChangedBy(tokens(match.group()))
                    ? destroy(match, server)
                    : MysqlActions.unsupported(ONE_ROW)),
        StatementForm.unsupported(
            "alter table .*", "ALTER TABLE app.kv can ADD COLUMN or set a COMMENT"),
        StatementForm.unsupported("(?:insert|replace|update|delete) .*", ONE_ROW));
  }

  /** The statements that may follow {@code SET gtid_next}. */
  List<StatementForm> transactionForms() {
    return List.of(
        form(
            "begin(?: work)?|start transaction",
            (match, server) -> {
              session.begin();
              return Turn.print("");
            }),
        form("(commit|rollback)(?: work)?", this::end));
  }

  private static Turn destroy(Matcher match, ServerReport server) {
    return server.view().isSuperReadOnly()
        ? Turn.fail(1, SourceFaults.SUPER_READ_ONLY)
        : Hazard.serious(
                server.node().self().name(),
                "ran " + match.group(),
                "the data is lost on this server and on its replicas, and only a backup has it")
            .refuse("ERROR");
  }

  private Turn end(Matcher match, ServerReport server) {
    String gtid = session.end();
    if (gtid == null || match.group(1).equalsIgnoreCase("rollback")) {
      return Turn.print("");
    }
    return session.isLogged()
        ? run(chaos(ServerFault.CommitEmpty.class).with("gtid", gtid), server)
        : MysqlActions.unsupported("an empty transaction needs sql_log_bin = 1");
  }

  private Turn write(String operation, Matcher match, int key, int value, ServerReport server) {
    return write(
        rowChange(operation, match.group(key)).with("value", word(match.group(value))), server);
  }

  private static ChaosLine rowChange(String operation, String key) {
    return chaos(ServerFault.Write.class).with("op", operation).with("key", word(key));
  }

  private Turn write(ChaosLine change, ServerReport server) {
    return session.lockWaitSeconds() > 0 && !server.view().metadataWaits().isEmpty()
        ? MysqlActions.unsupported("a write follows only the global lock_wait_timeout")
        : run(change.with("no-binlog", !session.isLogged()), server);
  }

  private static String word(String literal) {
    String word = SqlScript.unquote(literal);
    if (!word.matches("\\w[\\w.:/-]{0,63}")) {
      throw StatementException.unsupported(
          "a key or value has 1 to 64 letters, digits and underscores, and after the first also . : / -");
    }
    return word;
  }

  private Turn deleteHeartbeat(Matcher match, ServerReport server) {
    HeartbeatTable.checkExists(server);
    String id = match.group(2).toLowerCase(Locale.ROOT);
    int serverId =
        id.startsWith("@@") ? ServerConfig.serverId(server.node().self()) : Integer.parseInt(id);
    boolean isOthers = !match.group(1).equals("=");
    return run(
        chaos(new ServerFault.DeleteHeartbeat(serverId, isOthers, session.isLogged())), server);
  }

  private Turn alter(ServerReport server) {
    if (!session.isLogged()) {
      throw StatementException.unsupported("ALTER TABLE needs sql_log_bin = 1");
    }
    Duration lockWait = Duration.ofSeconds(session.lockWaitSeconds());
    return run(chaos(new ServerFault.AlterTable(lockWait)), server);
  }

  private Turn run(ChaosLine command, ServerReport server) {
    long ticket = server.view().adminStatements() + 1;
    return MysqlActions.runChaos(command, server)
        .andThen(
            sent ->
                sent.exitCode() != 0
                    ? Turn.done(sent)
                    : connection.await(
                        server,
                        now -> now.view().adminResult(ticket).map(WriteStatements::answer)));
  }

  private static Turn answer(StatementResult result) {
    return result.error().code() == 0 ? Turn.print("") : MysqlActions.failure(result.error());
  }

  private static List<String> tokens(String statement) {
    return TOKEN
        .matcher(statement.toLowerCase(Locale.ROOT).replace("||", " or ").replace("&&", " and "))
        .results()
        .map(each -> each.group().replace('"', '\''))
        .toList();
  }
}
