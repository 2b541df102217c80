package dev.skew.system.postgres.psql;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Foreground;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.engine.Postgres;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One run of psql: it connects, and works through its commands, files or typed lines. */
final class Psql implements Foreground {

  static final Options OPTIONS =
      Options.gnu("psql")
          .values(
              "-h --host",
              "-p --port",
              "-U --username",
              "-d --dbname",
              "-c --command",
              "-f --file",
              "-v --set --variable",
              "-P --pset",
              "-F --field-separator",
              "-R --record-separator")
          .flags(
              "-A --no-align",
              "-t --tuples-only",
              "-x --expanded",
              "--csv",
              "-q --quiet",
              "-e --echo-queries",
              "-l --list",
              "-X --no-psqlrc",
              "-n --no-readline",
              "-w --no-password",
              "-W --password",
              "-V --version")
          .unsupported(
              "-1 --single-transaction -a --echo-all -b --echo-errors -E --echo-hidden -H --html -L --log-file -o --output -s --single-step -S --single-line -T --table-attr -z --field-separator-zero -0 --record-separator-zero");

  /** The cost of a statement or command, besides that of its query. */
  private static final int STEPS = 25;

  private static final Map<String, String> WORDS =
      Map.of("exit", "\\q", "quit", "\\q", "help", "\\?");

  private static final int MAX_SOURCES = 100;
  private static final int BAD_CONNECTION = 2;
  private static final int STOPPED_SCRIPT = 3;

  /**
   * Input that has not run yet.
   *
   * @param file its name in error messages; can be empty
   * @param isRequest whether it is one {@code -c}, which ends at an error
   */
  private record Source(String file, Deque<Script.Item> items, boolean isRequest) {}

  private final Call call;
  private final Session session;
  private final boolean isInCompose;
  private final Deque<Source> sources = new ArrayDeque<>();
  private final MetaCommands commands;
  private String buffer = "";
  private String previous = "";
  private Duration pause = Duration.ZERO;
  private int exitCode;
  private boolean hasQuit;

  /** The line that was typed last, whose unfinished statement stays in the buffer. */
  private @Nullable Source typed;

  private Psql(ToolSpec.Session shell, Call call) {
    this.call = call;
    this.session = new Session(shell, call);
    this.isInCompose = shell.hosts().premises().compose().isPresent();
    this.commands = new MetaCommands(this, session);
  }

  static Turn run(ToolSpec.Session shell, Call call) {
    return OPTIONS.run(
        call,
        args ->
            args.has("-V")
                ? Turn.print("psql (PostgreSQL) " + Postgres.VERSION)
                : new Psql(shell, call).start(args));
  }

  private Turn start(Arguments args) {
    ConnectionString parameters = new ConnectionString(call);
    try {
      args.inOrder().forEach(this::apply);
      Deque<String> operands = new ArrayDeque<>(args.operands());
      String database = args.value("-d").orElseGet(() -> operands.isEmpty() ? "" : operands.pop());
      String user = args.value("-U").orElseGet(() -> operands.isEmpty() ? "" : operands.pop());
      for (String extra : operands) {
        session.notice("psql: warning: extra command-line argument \"" + extra + "\" ignored");
      }
      parameters.put("host", args.value("-h", ""));
      parameters.put("port", args.value("-p", ""));
      parameters.put("user", user);
      parameters.read(database.isEmpty() && args.has("-l") ? "postgres" : database);
      parameters.targets();
      if (isInCompose) {
        parameters.standInForUnknownNames();
      }
    } catch (IllegalArgumentException e) {
      return Turn.fail(BAD_CONNECTION, "psql: error: " + e.getMessage());
    } catch (MetaCommands.Failure e) {
      return Turn.fail(1, "psql: error: " + e.getMessage());
    }
    boolean hasCommands = args.has("-c") || args.has("-f") || args.has("-l");
    if (!hasCommands && call.hasInput()) {
      sources.add(script("", call.input()));
    }
    return session.connect(
        parameters,
        () -> hasCommands || call.hasInput() ? next() : takePrompt(),
        failure ->
            Turn.done(
                session.withNotices(
                    ShellAnswer.failure(BAD_CONNECTION, "psql: error: " + failure))));
  }

  private Turn takePrompt() {
    if (!call.environment().isTerminal()) {
      return Turn.fail(1, "psql: interactive mode needs the terminal; use psql -c 'SQL'");
    }
    session.isInteractive = true;
    session.shell.takePrompt(this);
    return session.tag("psql (" + Postgres.VERSION + ")\nType \"help\" for help.\n\n");
  }

  @Override
  public String name() {
    return "psql";
  }

  /** The default prompts, {@code %/%R%x%#}. */
  @Override
  public String prompt() {
    Connection connection = session.connection();
    boolean isSuperuser = connection.isConsole() || connection.isSuperuser();
    String transaction =
        switch (session.transaction) {
          case OPEN -> "*";
          case FAILED -> "!";
          default -> "";
        };
    return connection.database() + Script.state(buffer) + transaction + (isSuperuser ? "# " : "> ");
  }

  @Override
  public boolean startsWork(String line) {
    return line.contains(";") || line.matches("(?s).*\\\\[cdgilw].*");
  }

  @Override
  public Turn read(String line) {
    String word = line.strip().replaceFirst(";$", "");
    typed = script("", WORDS.getOrDefault(word, buffer + "\n" + line));
    sources.add(typed);
    buffer = "";
    exitCode = 0;
    return next();
  }

  @Override
  public String interrupt() {
    sources.clear();
    buffer = "";
    return session.cancel();
  }

  @Override
  public boolean hasEnded() {
    return hasQuit;
  }

  private void apply(Arguments.Given option) {
    String value = option.value();
    String[] assignment = ConnectionString.pair(value, "=");
    switch (option.name()) {
      case "-c" -> sources.add(request(value));
      case "-l" -> sources.add(request("\\l"));
      case "-f" -> sources.add(file(value));
      case "-v" -> session.variables.put(assignment[0], assignment[1]);
      case "-P" -> commands.pset(assignment[0], value.contains("=") ? assignment[1] : null);
      case "-F" -> commands.pset("fieldsep", value);
      case "-R" -> commands.pset("recordsep", value);
      case "-A" -> commands.pset("format", "unaligned");
      case "--csv" -> commands.pset("format", "csv");
      case "-t" -> commands.pset("tuples_only", "on");
      case "-x" -> commands.pset("expanded", "on");
      case "-q" -> session.variables.put("QUIET", "on");
      case "-e" -> session.variables.put("ECHO", "queries");
      default -> {}
    }
  }

  /** A request is one backslash command or only SQL, so the server rejects a mix. */
  private static Source request(String text) {
    List<Script.Item> items = Script.split(text);
    if (!text.startsWith("\\")
        && items.stream().anyMatch(item -> item.kind() == Script.Kind.COMMAND)) {
      items = List.of(new Script.Item(Script.Kind.STATEMENT, text, 1));
    }
    return new Source("", new ArrayDeque<>(items), /* isRequest= */ true);
  }

  private Source file(String path) {
    try {
      return path.equals("-")
          ? script("<stdin>", call.input())
          : script(path, session.shell.files().read(call, path));
    } catch (FileException e) {
      throw new MetaCommands.Failure(path + ": " + e.getMessage());
    }
  }

  private static Source script(String file, String text) {
    return new Source(file, new ArrayDeque<>(Script.split(text)), /* isRequest= */ false);
  }

  /** Runs a file next. */
  void include(String path) {
    insert(file(path));
  }

  /** Runs statements next, as {@code \gexec} does. */
  void includeStatements(String text) {
    insert(script("", text));
  }

  private void insert(Source source) {
    if (sources.size() >= MAX_SOURCES) {
      throw new MetaCommands.Failure("scripts are nested too deeply");
    }
    sources.push(source);
  }

  /** Runs a command next, after a pause. */
  void repeatAfter(Duration time, String command) {
    pause = time;
    sources.getFirst().items().push(new Script.Item(Script.Kind.COMMAND, command, 1));
  }

  void quit() {
    hasQuit = true;
    sources.clear();
  }

  private Turn next() {
    while (!sources.isEmpty() && sources.getFirst().items().isEmpty()) {
      sources.pop();
      session.isInRequest = false;
    }
    if (sources.isEmpty()) {
      return Turn.done(session.withNotices(ShellAnswer.NOTHING.withExitCode(exitCode)));
    }
    Source source = sources.getFirst();
    Script.Item item = source.items().pop();
    session.isInRequest |= source.isRequest() && !source.items().isEmpty();
    session.prefix =
        source.file().isEmpty() ? "" : "psql:%s:%d: ".formatted(source.file(), item.line());
    session.shell.charge(STEPS);
    return SqlError.attempt(() -> perform(source, item), error -> session.fail(error, previous))
        .andThen(
            answer -> new Turn.Output(session.withNotices(answer), () -> after(source, answer)));
  }

  private Turn perform(Source source, Script.Item item) {
    if (item.kind() == Script.Kind.COMMAND) {
      return commands.run(item.text());
    }
    String text =
        source.isRequest() ? item.text() : Script.interpolate(item.text(), session.variables);
    String joined = buffer.isEmpty() ? text : buffer + "\n" + text;
    buffer = "";
    Statement.checkLength(joined);
    buffer = joined;
    return item.kind() == Script.Kind.STATEMENT
            || (source.items().isEmpty() && !source.equals(typed))
        ? send(result -> session.show(result, session.printer.isExpanded, ""))
        : Turn.done(ShellAnswer.NOTHING);
  }

  /** Sends the query buffer, or the previous statement if it is empty. */
  Turn send(Function<Result, Turn> output) {
    previous = buffer.isEmpty() ? previous : buffer;
    buffer = "";
    return session.execute(previous, output);
  }

  /** The status is that of the last request; a script fails only with ON_ERROR_STOP. */
  private Turn after(Source source, ShellAnswer answer) {
    int status = answer.exitCode();
    if (status == BAD_CONNECTION || (status != 0 && session.isSet("ON_ERROR_STOP"))) {
      sources.clear();
      hasQuit = status == BAD_CONNECTION;
      int code = status == BAD_CONNECTION || source.isRequest() ? status : STOPPED_SCRIPT;
      return Turn.done(ShellAnswer.NOTHING.withExitCode(code));
    }
    exitCode = source.isRequest() || session.isInteractive ? status : 0;
    if (exitCode != 0 && source.isRequest()) {
      source.items().clear();
    }
    Duration time = pause;
    pause = Duration.ZERO;
    return time.isZero() ? next() : new Turn.Sleep(time, this::next);
  }
}
