package dev.skew.system.mysql.client;

import static dev.skew.system.mysql.client.StatementForm.form;
import static dev.skew.system.mysql.status.SystemTable.row;

import dev.skew.kernel.SimTime;
import dev.skew.observe.sql.SqlAnswer;
import dev.skew.observe.sql.SqlQueryException;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Queries;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.status.CallerSession;
import dev.skew.system.mysql.status.FullDisk;
import dev.skew.system.mysql.status.GlobalStatus;
import dev.skew.system.mysql.status.GlobalVariables;
import dev.skew.system.mysql.status.HeartbeatTable;
import dev.skew.system.mysql.status.InnodbStatus;
import dev.skew.system.mysql.status.ProcessList;
import dev.skew.system.mysql.status.ReplicaColumns;
import dev.skew.system.mysql.status.StatementException;
import dev.skew.system.mysql.status.StatusField;
import dev.skew.system.mysql.status.SystemTable;
import dev.skew.system.mysql.status.VariableTables;
import dev.skew.world.replica.LogPosition;
import dev.skew.world.replica.ServerThread;
import dev.skew.world.replica.ServerVariable;
import dev.skew.world.replica.SqlError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The statements that read the state of one server. */
record ShowStatements(
    MysqlConnection connection, ClientSession session, Queries queries, ResultFormat format) {
  /** A LIKE clause with at most a few wildcards, which bounds the time to match. */
  private static final String LIKE =
      "(?: (?:where variable_name )?like ['\"]((?:[\\w\\\\]*%){0,6}[\\w\\\\]*)['\"])?";

  List<StatementForm> forms() {
    return List.of(
        form("show (replica|slave) status" + SourceStatements.CHANNEL, this::replicaStatus),
        form("show (?:full )?processlist", this::processList),
        form("show warnings", (match, server) -> warnings()),
        form("show plugins", (match, server) -> plugins(server)),
        form("show engine innodb status", (match, server) -> innodbStatus(server)),
        form(
            "show (?:binary|master) logs",
            (match, server) -> whenLogAvailable(server, this::binaryLogs)),
        form(
            "show (?:binary log|master) status",
            (match, server) -> whenLogAvailable(server, this::logStatus)),
        form(
            "show (?:global )?status" + LIKE,
            (match, server) -> list(GlobalStatus.FIELDS.of(server), match.group(1), server)),
        form(
            "show (?:global |session )?variables" + LIKE,
            (match, server) -> list(GlobalVariables.FIELDS.of(server), match.group(1), server)),
        form(
            "show (global )?(variables|status) where variable_name (?:in\\s*\\((.*)\\)|=\\s*(\\S+))",
            this::listNamed),
        form("show (?:global )?(variables|status) (where .*)", this::listWhere),
        form("show (?:replicas|slave (hosts))", this::replicas),
        form("show (?:databases|schemas)", (match, server) -> databases(server)),
        form(
            "show tables(?: (?:from|in) app)?",
            (match, server) -> print(List.of("Tables_in_app"), Stream.of(row("kv")))),
        StatementForm.unsupported("desc(?:ribe)? (?:app\\.)?kv", "app.kv has the columns k and v"),
        form("use `?(\\w+)`?", (match, server) -> use(match.group(1))),
        form("select .*" + ServerTables.NAMES.pattern() + ".*", this::select),
        form(
            "select (?=.*"
                + SelectList.SERVER_EXPRESSION
                + ")(?!.*\\sfrom\\s(?!dual))(.*?)(?: from dual)?(?: limit 1)?",
            this::selectList));
  }

  /** A query of the application's table waits behind a pending {@code ALTER TABLE}. */
  private Turn select(Matcher match, ServerReport server) {
    String query = match.group();
    if (!ServerTables.readsData(query) || server.view().metadataWaits().isEmpty()) {
      return query(query, server);
    }
    long seconds =
        session.lockWaitSeconds() > 0
            ? session.lockWaitSeconds()
            : (long) server.view().variable(ServerVariable.LOCK_WAIT_TIMEOUT);
    long deadline = server.view().uptimeNanos() + seconds * SimTime.SECOND;
    return connection.await(
        server,
        now -> {
          if (now.view().metadataWaits().isEmpty()) {
            return Optional.of(StatementException.attempt(() -> query(query, now)));
          }
          return now.view().uptimeNanos() >= deadline
              ? Optional.of(MysqlActions.failure(SqlError.lockWaitTimeout()))
              : Optional.empty();
        });
  }

  private Turn query(String query, ServerReport server) {
    SelectList values = values(server);
    CallerSession own = new CallerSession(connection.origin(), query);
    return runQuery(new ServerTables(own, server, values.wallNanos()).inline(values), query);
  }

  private Turn processList(Matcher match, ServerReport server) {
    return print(
        List.of("Id", "User", "Host", "db", "Command", "Time", "State", "Info"),
        ProcessList.table(new CallerSession(connection.origin(), match.group()), server)
            .contents()
            .stream());
  }

  private Turn warnings() {
    return print(
        List.of("Level", "Code", "Message"),
        session.warnings().stream().map(each -> row(each.level(), each.code(), each.message())));
  }

  private Turn plugins(ServerReport server) {
    return print(
        List.of("Name", "Status", "Type", "Library", "License"),
        new VariableTables(server).plugins().contents().stream());
  }

  private Turn databases(ServerReport server) {
    return print(
        List.of("Database"),
        Stream.of("app", "heartbeat", "information_schema", "mysql", "performance_schema", "sys")
            .filter(name -> !name.equals("heartbeat") || HeartbeatTable.exists(server))
            .map(SystemTable::row));
  }

  private Turn replicaStatus(Matcher match, ServerReport server) {
    if (server.status().source() == null) {
      return print(List.of(), Stream.empty());
    }
    boolean isLegacy = match.group(1).equalsIgnoreCase("slave");
    List<StatusField> columns = isLegacy ? ReplicaColumns.LEGACY : ReplicaColumns.CURRENT;
    Object[] values = columns.stream().map(each -> each.value().apply(server)).toArray();
    return print(columns.stream().map(StatusField::name).toList(), Stream.of(row(values)));
  }

  private Turn innodbStatus(ServerReport server) {
    String status =
        new InnodbStatus(server)
            .text(connection.hosts().premises().dateNanos(server.node().self()));
    SystemTable result =
        new SystemTable(List.of("Type", "Name", "Status"), List.of(row("InnoDB", "", status)));
    return Turn.done(new ShellAnswer(format.multiline().text(result), InnodbStatus.NOTE, 0));
  }

  private Turn whenLogAvailable(ServerReport server, Function<ServerReport, Turn> answer) {
    return connection.await(
        server, now -> FullDisk.blocksLog(now) ? Optional.empty() : Optional.of(answer.apply(now)));
  }

  private Turn binaryLogs(ServerReport server) {
    return print(
        List.of("Log_name", "File_size", "Encrypted"),
        server.view().logFiles().stream().map(end -> row(end.fileName(), end.offset(), "No")));
  }

  private Turn logStatus(ServerReport server) {
    LogPosition end = server.view().logPosition();
    return print(
        List.of("File", "Position", "Binlog_Do_DB", "Binlog_Ignore_DB", "Executed_Gtid_Set"),
        Stream.of(
            row(
                end.fileName(),
                end.offset(),
                "",
                "",
                ReplicaColumns.text(server.node().executed()))));
  }

  private Turn list(List<StatusField> fields, @Nullable String like, ServerReport server) {
    Pattern names =
        Pattern.compile(
            like == null ? ".*" : like.replace("\\", "").replace('_', '.').replace("%", ".*"),
            Pattern.CASE_INSENSITIVE);
    if (fields.stream().noneMatch(each -> names.matcher(each.name()).matches())) {
      return Turn.fail(
          0, "note: no simulated variable matches; Skew has only some of MySQL's variables");
    }
    return print(
        List.of("Variable_name", "Value"),
        fields.stream()
            .filter(each -> names.matcher(each.name()).matches())
            .sorted(Comparator.comparing(StatusField::name))
            .map(each -> row(each.name(), String.valueOf(each.value().apply(server)))));
  }

  private Turn listNamed(Matcher match, ServerReport server) {
    List<String> names =
        SqlScript.items(match.group(3) == null ? match.group(4) : match.group(3)).stream()
            .map(SqlScript::unquote)
            .toList();
    List<StatusField> all =
        (match.group(2).equalsIgnoreCase("status") ? GlobalStatus.FIELDS : GlobalVariables.FIELDS)
            .of(server);
    return list(
        all.stream()
            .filter(each -> names.stream().anyMatch(each.name()::equalsIgnoreCase))
            .toList(),
        null,
        server);
  }

  private Turn listWhere(Matcher match, ServerReport server) {
    String query =
        "SELECT Variable_name, Value FROM (SELECT variable_name, variable_value AS value FROM performance_schema.global_"
            + match.group(1)
            + ") "
            + match.group(2)
            + " ORDER BY 1";
    return query(query, server);
  }

  /** A source knows only the replicas that have a dump thread. */
  private Turn replicas(Matcher match, ServerReport server) {
    int self = ServerConfig.serverId(server.node().self());
    return print(
        match.group(1) == null
            ? List.of("Server_Id", "Host", "Port", "Source_Id", "Replica_UUID")
            : List.of("Server_id", "Host", "Port", "Master_id", "Slave_UUID"),
        server.threads().stream()
            .filter(each -> each.state() == ServerThread.State.DUMPING)
            .flatMap(each -> connection.hosts().named(each.host()).stream())
            .map(Machine::id)
            .map(
                replica ->
                    row(
                        ServerConfig.serverId(replica),
                        replica.name(),
                        ServerConfig.PORT,
                        self,
                        replica.name())));
  }

  private static Turn use(String database) {
    if (database.equals("app")) {
      return Turn.print("");
    }
    return database.matches("heartbeat|mysql|sys|(information|performance)_schema")
        ? MysqlActions.unsupported("name the table with its schema, as in sys.innodb_lock_waits")
        : Turn.fail(1, "ERROR 1049 (42000): Unknown database '" + database + "'");
  }

  private Turn selectList(Matcher match, ServerReport server) {
    return SelectList.hasOperators(match.group(1))
        ? runQuery("SELECT " + match.group(1), server)
        : print(values(server).evaluate(match.group(1)));
  }

  /** Runs a query in MySQL's dialect that names none of the server's tables. */
  Turn runQuery(String query, ServerReport server) {
    return runQuery(new SqlDialect(values(server)).translate(query), query);
  }

  private SelectList values(ServerReport server) {
    return new SelectList(
        server, session, connection.hosts().premises().dateNanos(server.node().self()));
  }

  /** Runs a query in the shell's SQL engine, and prints the result as the client does. */
  Turn runQuery(String query) {
    return runQuery(query, query);
  }

  private Turn runQuery(String query, String originalQuery) {
    if (query.replaceAll("'[^']*'", "").contains("@@")) {
      throw StatementException.unsupported("select variables in a statement without tables");
    }
    List<SqlAnswer> result = new ArrayList<>();
    List<SqlQueryException> failure = new ArrayList<>();
    return queries
        .ask(
            query,
            answer -> {
              result.add(answer);
              return answer;
            },
            failure::add)
        .andThen(
            printed ->
                Turn.done(
                    printed.exitCode() == 0
                        ? new ShellAnswer(text(result.get(0), originalQuery), printed.err(), 0)
                        : printed.then(
                            ShellAnswer.failure(1, note(failure.stream().findFirst())))));
  }

  private String text(SqlAnswer answer, String query) {
    List<String> given = answer.columns().stream().map(SqlAnswer.Column::name).toList();
    List<List<@Nullable Object>> rows = answer.rows().stream().map(SqlDialect::row).toList();
    return format.text(new SystemTable(SqlDialect.titles(query, given), rows));
  }

  /** A hint for an engine error, because the query may be valid in MySQL. */
  private static String note(Optional<SqlQueryException> failure) {
    String missing = failure.map(each -> each.detail("type")).orElse("");
    if (failure
        .filter(each -> each.detail("error_subtype").equals("COLUMN_NOT_FOUND"))
        .isPresent()) {
      return "note: Skew simulates only some columns; SELECT * shows them";
    }
    if (missing.equals("Table")) {
      return "note: man mysql lists the tables of a server";
    }
    return missing.endsWith("Function")
        ? "note: most of MySQL's own functions are not supported in Skew"
        : "note: some of MySQL's own syntax is not supported in Skew";
  }

  private Turn print(SystemTable table) {
    return Turn.print(format.text(table));
  }

  private Turn print(List<String> names, Stream<List<@Nullable Object>> rows) {
    return print(new SystemTable(names, List.copyOf(rows.toList())));
  }
}
