package dev.skew.system.mysql.client;

import static dev.skew.system.mysql.client.StatementForm.form;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Queries;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.mysql.cluster.ReplicationAgent;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.status.StatementException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The MySQL client, logged in as an administrator. Server statements go to the {@code -h} host or
 * the local server; other queries read the operational tables.
 */
record MysqlClient(Hosts hosts, Queries queries) implements Tool {

  static final Options OPTIONS =
      MysqlConnection.options("mysql")
          .values("-e --execute", "-D --database")
          .flags(
              "-N --skip-column-names",
              "-s --silent",
              "-B --batch",
              "-t --table",
              "-E --vertical",
              "-r --raw",
              "-f --force",
              "-A --no-auto-rehash",
              "-n --unbuffered",
              "--show-warnings")
          .unsupported(
              "-H --html -X --xml -v --verbose --pager --tee --init-command -U --safe-updates");

  private static final int MAX_STATEMENTS = 200;
  private static final int MAX_STATEMENT_LENGTH = 8_000;

  private static final Pattern REMOVED_IN_84 =
      Pattern.compile(
          "(?i)(?:show|start|stop|reset|change|purge)\\s+((?:slave|master)\\b.*)", Pattern.DOTALL);
  private static final Pattern ADDED_IN_84 =
      Pattern.compile("(?i)show\\s+binary\\s+(log\\s+status)");

  /** The statements that can query the operational tables. */
  private static final Pattern QUERY =
      Pattern.compile("(?is)(?:select|with|describe|desc|show\\s+tables)\\b.*");

  private static final Pattern SERVER_SCHEMA =
      Pattern.compile("(?i)\\b(?:performance_schema|information_schema|sys|mysql)\\.\\w+");

  private static final Pattern SQL =
      Pattern.compile(
          "(?is)(?:alter|analyze|begin|binlog|cache|call|change|check|checksum|clone|commit|create|deallocate|delete|delimiter|do|drop|execute|explain|flush|get|grant|handler|help|import|insert|install|kill|load|lock|optimize|pager|prepare|purge|release|rename|repair|replace|reset|restart|revoke|rollback|savepoint|set|show|shutdown|source|start|status|stop|system|table|truncate|uninstall|unlock|update|values|xa)\\b.*|[\\\\(].*");

  @Override
  public Turn run(Call call) {
    return OPTIONS.run(call, args -> run(call, args));
  }

  private Turn run(Call call, Arguments args) throws OptionException {
    if (args.has("-V")) {
      return Turn.print(version("mysql"));
    }
    Optional<MysqlConnection> connection = MysqlConnection.of(hosts, call, args);
    Supplier<Turn> run = () -> OPTIONS.run(call, same -> connected(call, same, connection));
    return connection.isPresent() ? connection.get().afterGreeting(args, run) : run.get();
  }

  private Turn connected(Call call, Arguments args, Optional<MysqlConnection> connection)
      throws OptionException {
    Optional<String> failure = connection.flatMap(server -> server.loginFailure(args));
    if (failure.isPresent()) {
      return Turn.fail(1, failure.get());
    }
    if (!args.has("-e") && !call.hasInput()) {
      return Turn.fail(1, "mysql: interactive mode is not supported; use mysql -e 'QUERY; QUERY'");
    }
    List<SqlScript.Statement> script =
        SqlScript.split(args.has("-e") ? String.join(" ", args.values("-e")) : call.input());
    if (script.size() > MAX_STATEMENTS
        || script.stream().anyMatch(each -> each.text().length() > MAX_STATEMENT_LENGTH)) {
      throw args.error(
          "a call is limited to %d statements of %d characters"
              .formatted(MAX_STATEMENTS, MAX_STATEMENT_LENGTH));
    }
    boolean isTerminal = call.environment().isTerminal() && (args.has("-e") || !call.hasInput());
    return new Batch(this, connection, new ClientSession(), args, ResultFormat.of(args, isTerminal))
        .run(script, ShellAnswer.NOTHING);
  }

  static String version(String tool) {
    return tool + "  Ver 8.0.36 for Linux on x86_64 (simulated by Skew)";
  }

  /** The statements of one call. The first error ends it, unless {@code --force} is given. */
  private record Batch(
      MysqlClient client,
      Optional<MysqlConnection> connection,
      ClientSession session,
      Arguments args,
      ResultFormat format) {

    Turn run(List<SqlScript.Statement> rest, ShellAnswer printed) {
      if (rest.isEmpty() || rest.get(0).text().matches("(?i)exit|quit")) {
        return Turn.done(printed.withExitCode(0));
      }
      SqlScript.Statement statement = rest.get(0);
      return execute(statement)
          .andThen(
              answer -> {
                ShellAnswer all = printed.then(withLine(withWarnings(answer), statement.line()));
                return answer.exitCode() != 0 && !args.has("-f")
                    ? Turn.done(all)
                    : run(rest.subList(1, rest.size()), all);
              });
    }

    private Turn execute(SqlScript.Statement statement) {
      if (!statement.text().matches("(?i)show\\s+warnings")) {
        session.clearWarnings();
      }
      ResultFormat statementFormat =
          statement.isVertical() ? format.vertical(!args.has("-N")) : format;
      return StatementException.attempt(
          () -> client.execute(statement.text(), connection, session, statementFormat));
    }

    private ShellAnswer withWarnings(ShellAnswer answer) {
      if (!args.has("--show-warnings") || answer.exitCode() != 0) {
        return answer;
      }
      return answer.then(
          ShellAnswer.of(
              session.warnings().stream()
                  .map(each -> each.level() + " (Code " + each.code() + "): " + each.message())
                  .collect(Collectors.joining("\n"))));
    }

    private static ShellAnswer withLine(ShellAnswer answer, int line) {
      String error =
          answer.err().replaceFirst("^(ERROR \\d+ \\(\\w+\\)):", "$1 at line " + line + ":");
      return new ShellAnswer(answer.out(), error, answer.exitCode());
    }
  }

  private Turn execute(
      String statement,
      Optional<MysqlConnection> connection,
      ClientSession session,
      ResultFormat format) {
    MysqlConnection server = connection.orElse(new MysqlConnection(hosts, null, "", 0));
    ShowStatements show = new ShowStatements(server, session, queries, format);
    if (connection.isEmpty()
        && (ReplicationAgent.queryFor(statement).isPresent()
            || statement.matches("(?i)show\\s+tables"))) {
      return show.runQuery(statement);
    }
    connection.ifPresent(each -> checkVersion(statement, each.report().config()));
    for (StatementForm form : forms(server, session, show)) {
      Matcher match = form.pattern().matcher(statement);
      if (match.matches()) {
        return connection.isEmpty()
            ? Turn.fail(1, "ERROR: no server specified; use -h NODE, or run mysql on the node")
            : form.handler().apply(match, server.report());
      }
    }
    return fallback(statement, show, connection);
  }

  private List<StatementForm> forms(
      MysqlConnection server, ClientSession session, ShowStatements show) {
    SourceStatements source = new SourceStatements(server, session, show.format());
    WriteStatements writes = new WriteStatements(server, session);
    Stream<StatementForm> changes =
        Stream.of(
                new MysqlActions(server, session).forms(),
                source.forms(),
                writes.forms(),
                PluginStatements.FORMS)
            .flatMap(List::stream)
            .map(form -> form.after(session::checkAutomatic));
    Stream<StatementForm> others =
        Stream.of(
                List.of(form("set (.*)", new SetStatement(hosts, session)::run)),
                writes.transactionForms(),
                source.waits(),
                show.forms())
            .flatMap(List::stream);
    return Stream.concat(changes, others).toList();
  }

  private static Turn fallback(
      String statement, ShowStatements show, Optional<MysqlConnection> connection) {
    Matcher table = SERVER_SCHEMA.matcher(statement);
    if (QUERY.matcher(statement).matches()) {
      if (table.find()) {
        throw StatementException.unsupported(
            "no table " + table.group() + "; man mysql lists the tables");
      }
      return connection.isEmpty()
          ? show.runQuery(statement)
          : show.runQuery(statement, connection.get().report());
    }
    throw SQL.matcher(statement).matches()
        ? StatementException.unsupported("man mysql lists the statements")
        : StatementException.syntax(statement);
  }

  private static void checkVersion(String statement, ServerConfig config) {
    Matcher unknown = (config.isAtLeast84() ? REMOVED_IN_84 : ADDED_IN_84).matcher(statement);
    if (unknown.matches()) {
      String hint =
          config.isAtLeast84()
              ? "MySQL 8.4 has only REPLICA, REPLICATION SOURCE, BINARY LOGS and BINARY LOG STATUS"
              : "MySQL 8.0 has SHOW MASTER STATUS";
      throw new StatementException(
          StatementException.syntax(unknown.group(1)).getMessage() + "\nhint: " + hint);
    }
  }
}
