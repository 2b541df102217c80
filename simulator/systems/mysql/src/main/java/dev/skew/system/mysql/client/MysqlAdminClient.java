package dev.skew.system.mysql.client;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.system.mysql.status.GlobalStatus;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** {@code mysqladmin}. Most of its commands are short for a statement. */
record MysqlAdminClient(Hosts hosts, MysqlClient client) implements Tool {

  static final Options OPTIONS =
      MysqlConnection.options("mysqladmin")
          .flags("-s --silent", "-v --verbose", "-f --force")
          .unsupported("-i --sleep -r --relative -c --count -w --wait");

  private static final Set<String> UNSUPPORTED = // never iterated
      Set.of(
          "create",
          "debug",
          "flush-hosts",
          "flush-privileges",
          "flush-status",
          "flush-tables",
          "flush-threads",
          "password",
          "refresh",
          "reload",
          "shutdown");

  @Override
  public Turn run(Call call) {
    return OPTIONS.run(
        call,
        args -> {
          if (args.has("-V")) {
            return Turn.print(MysqlClient.version("mysqladmin"));
          }
          if (args.operands().isEmpty() || args.operands().size() > 20) {
            throw args.error("expected 1 to 20 commands, such as ping, status or processlist");
          }
          MysqlConnection server =
              MysqlConnection.of(hosts, call, args)
                  .orElseThrow(
                      () -> args.error("no server specified; use -h NODE, or run it on the node"));
          return server.afterGreeting(
              args,
              () ->
                  server
                      .loginFailure(args)
                      .map(error -> Turn.fail(1, args.has("-s") ? "" : loginError(error, args)))
                      .orElseGet(() -> runAll(call, server, args.operands())));
        });
  }

  private static String loginError(String error, Arguments args) {
    String host = args.value("-h", "localhost");
    String advice = "";
    if (error.startsWith("ERROR 2003")) {
      advice =
          "\nCheck that mysqld is running on %1$s and that the port is %2$s.\nYou can check this by doing 'telnet %1$s %2$s'"
              .formatted(host, args.value("-P", "3306"));
    } else if (error.startsWith("ERROR 2002")) {
      advice =
          "\nCheck that mysqld is running and that the socket: '/var/run/mysqld/mysqld.sock' exists!";
    }
    return "mysqladmin: connect to server at '%s' failed\nerror: '%s'%s"
        .formatted(host, withoutCode(error), advice);
  }

  private static String withoutCode(String error) {
    return error.replaceFirst("^ERROR[^:]*: ", "").strip();
  }

  private Turn runAll(Call call, MysqlConnection server, List<String> words) {
    if (words.isEmpty()) {
      return Turn.print("");
    }
    if (server.failure().isPresent()) {
      return Turn.fail(1, "mysqladmin: Lost connection to MySQL server during query");
    }
    int used = Math.min(words.size(), words.get(0).matches("kill|drop") ? 2 : 1);
    return command(call, server, words.subList(0, used))
        .andThen(
            first ->
                first.exitCode() != 0
                    ? Turn.done(first)
                    : runAll(call, server, words.subList(used, words.size()))
                        .andThen(rest -> Turn.done(first.then(rest))));
  }

  private Turn command(Call call, MysqlConnection server, List<String> words) {
    String name = words.get(0);
    String ids = words.get(words.size() - 1);
    return switch (name) {
      case "ping" -> Turn.print("mysqld is alive");
      case "version" ->
          Turn.print(
              MysqlClient.version("mysqladmin")
                  + "\n\nServer version\t\t"
                  + server.report().config().versionText()
                  + "\n\n"
                  + status(server.report()));
      case "status", "stat" -> Turn.print(status(server.report()));
      case "processlist", "proc" -> sql(call, server, "SHOW PROCESSLIST");
      case "extended-status", "ext" -> sql(call, server, "SHOW GLOBAL STATUS");
      case "variables", "var" -> sql(call, server, "SHOW GLOBAL VARIABLES");
      case "drop" -> sql(call, server, "DROP DATABASE " + ids);
      case "flush-logs" -> sql(call, server, "FLUSH LOGS");
      case "start-replica", "start-slave" -> sql(call, server, "START REPLICA");
      case "stop-replica", "stop-slave" -> sql(call, server, "STOP REPLICA");
      case "kill" ->
          ids.matches("[\\d,]+")
              ? sql(call, server, ids.replaceAll("(\\d+),?", "KILL $1;"))
              : Turn.fail(1, "mysqladmin: kill requires thread ids, such as 41,42");
      default ->
          Turn.fail(
              1,
              UNSUPPORTED.contains(name)
                  ? "mysqladmin: " + name + " is not supported in the simulation"
                  : "mysqladmin: Unknown command: '" + name + "'");
    };
  }

  private Turn sql(Call call, MysqlConnection server, String statement) {
    return client
        .run(call.withWords(List.of("-h", server.host(), "-te", statement)))
        .andThen(
            answer ->
                answer.exitCode() == 0
                    ? Turn.done(answer)
                    : Turn.fail(1, "mysqladmin: " + withoutCode(answer.err())));
  }

  private static String status(ServerReport server) {
    long uptime = counter("Uptime", server);
    long questions = counter("Questions", server);
    return String.format(
        Locale.ROOT,
        "Uptime: %d  Threads: %d  Questions: %d  Slow queries: %d  Opens: %d  Open tables: %d  Queries per second avg: %.3f",
        uptime,
        counter("Threads_connected", server),
        questions,
        counter("Slow_queries", server),
        counter("Opened_tables", server),
        counter("Open_tables", server),
        (double) questions / (double) Math.max(1, uptime));
  }

  private static long counter(String name, ServerReport server) {
    return GlobalStatus.FIELDS.find(name, server).stream()
        .mapToLong(
            each -> each.value().apply(server) instanceof Number number ? number.longValue() : 0)
        .sum();
  }
}
