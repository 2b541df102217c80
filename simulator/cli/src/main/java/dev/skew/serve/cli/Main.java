package dev.skew.serve.cli;

import com.typesafe.config.ConfigException;
import dev.skew.alerts.search.PropertyKind;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.TimeZones;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.sql.SqlQueryException;
import dev.skew.rehearse.incident.metrics.MetricsException;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.simulation.OwnCodeException;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.runs.file.OutputException;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.HistoryException;
import dev.skew.runs.parallel.FailedSeedException;
import dev.skew.runs.result.BuildInfo;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.alert.AuditCommand;
import dev.skew.serve.cli.alert.BacktestCommand;
import dev.skew.serve.cli.alert.TestRulesCommand;
import dev.skew.serve.cli.alert.TuneCommand;
import dev.skew.serve.cli.assess.DebtCommand;
import dev.skew.serve.cli.assess.FidelityCommand;
import dev.skew.serve.cli.assess.MaturityCommand;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.Interrupts;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.cli.console.Until;
import dev.skew.serve.cli.drill.ConnectCommand;
import dev.skew.serve.cli.drill.DrillCommand;
import dev.skew.serve.cli.drill.LearnCommand;
import dev.skew.serve.cli.drill.McpCommand;
import dev.skew.serve.cli.drill.ScoreCommand;
import dev.skew.serve.cli.drill.ShellCommand;
import dev.skew.serve.cli.drill.TrainCommand;
import dev.skew.serve.cli.help.CompletionCommand;
import dev.skew.serve.cli.help.HelpLayout;
import dev.skew.serve.cli.hint.MisplacedFile;
import dev.skew.serve.cli.input.Export;
import dev.skew.serve.cli.input.ModelOption;
import dev.skew.serve.cli.input.QueryTime;
import dev.skew.serve.cli.query.DashboardCommand;
import dev.skew.serve.cli.query.PromqlTestCommand;
import dev.skew.serve.cli.query.QueryCommand;
import dev.skew.serve.cli.query.SqlCommand;
import dev.skew.serve.cli.run.ForkCommand;
import dev.skew.serve.cli.run.ImportCommand;
import dev.skew.serve.cli.run.ReplayCommand;
import dev.skew.serve.cli.run.RunCommand;
import dev.skew.serve.cli.run.SearchCommand;
import dev.skew.serve.cli.scenario.CheckCommand;
import dev.skew.serve.cli.scenario.InitCommand;
import dev.skew.serve.cli.scenario.ListCommand;
import dev.skew.serve.cli.scenario.ShowCommand;
import dev.skew.serve.cli.server.BackupCommand;
import dev.skew.serve.cli.server.ChaosCommand;
import dev.skew.serve.cli.server.PeopleCommand;
import dev.skew.serve.cli.server.RestoreCommand;
import dev.skew.serve.cli.server.ScrapeConfigCommand;
import dev.skew.serve.cli.server.ServeCommand;
import dev.skew.serve.journal.JournalException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point: wires the commands and runs the requested one. */
public final class Main {

  private static final int MIN_COLUMNS = 80;

  // The file types of stat(2).
  private static final int S_IFMT = 0xF000;
  private static final int S_IFREG = 0x8000;
  private static final int S_IFCHR = 0x2000;

  private final Services services;
  private final Console console;
  private final SkewCommand skew = new SkewCommand();
  private final Map<String, Supplier<Object>> commands = new LinkedHashMap<>();

  Main(Services services, Console console) {
    this.services = services;
    this.console = console;
    commands.put("run", RunCommand::new);
    commands.put("list", ListCommand::new);
    commands.put("show", ShowCommand::new);
    commands.put("init", InitCommand::new);
    commands.put("check", CheckCommand::new);
    commands.put("replay", ReplayCommand::new);
    commands.put("fork", ForkCommand::new);
    commands.put("learn", LearnCommand::new);
    commands.put("train", TrainCommand::new);
    commands.put("connect", ConnectCommand::new);
    commands.put("drill", DrillCommand::new);
    commands.put("score", ScoreCommand::new);
    commands.put("mcp", McpCommand::new);
    commands.put("search", SearchCommand::new);
    commands.put("import", ImportCommand::new);
    commands.put("debt", DebtCommand::new);
    commands.put("maturity", MaturityCommand::new);
    commands.put("fidelity", FidelityCommand::new);
    commands.put("query", QueryCommand::new);
    commands.put("sql", SqlCommand::new);
    commands.put("shell", ShellCommand::new);
    commands.put("dashboard", DashboardCommand::new);
    commands.put("serve", ServeCommand::new);
    commands.put("people", PeopleCommand::new);
    commands.put("backup", BackupCommand::new);
    commands.put("restore", RestoreCommand::new);
    commands.put("chaos", ChaosCommand::new);
    commands.put("scrape-config", ScrapeConfigCommand::new);
    commands.put("promql-test", PromqlTestCommand::new);
    commands.put("tune", TuneCommand::new);
    commands.put("audit", AuditCommand::new);
    commands.put("backtest", BacktestCommand::new);
    commands.put("test-rules", TestRulesCommand::new);
    commands.put("warm-up", WarmUpCommand::new);
    commands.put("help", CommandLine.HelpCommand::new);
    commands.put("generate-completion", CompletionCommand::new);
  }

  public static void main(String[] arguments) {
    Locale.setDefault(Locale.ROOT);
    PrintStream out = stream(FileDescriptor.out);
    PrintStream err = stream(FileDescriptor.err);
    boolean colors = Boolean.getBoolean("skew.terminal.out") && System.getenv("NO_COLOR") == null;
    Console console =
        new Console(
            System.in,
            out,
            err,
            colors,
            Boolean.getBoolean("skew.terminal.err"),
            Boolean.getBoolean("skew.terminal.in"),
            terminalColumns());
    Services services =
        new Services(
            Preloader.before(new Simulation(), arguments),
            version(),
            DisplayText.quoted(System.getProperty("skew.program", "skew")),
            System::nanoTime,
            Path.of(""),
            cacheDirectory(System.getenv()),
            Interrupts::onSignal);

    int exitCode = new Main(services, console).run(arguments);
    if (out.checkError() && isOutputAFile()) {
      err.println("standard output: cannot be written; check the free space and the quota");
      exitCode = Math.max(exitCode, ExitCode.BAD_INPUT);
    }
    err.flush();
    System.exit(exitCode);
  }

  /**
   * Whether standard output is a file or a device. The reader of a pipe, such as {@code head}, may
   * stop early.
   */
  private static boolean isOutputAFile() {
    try {
      int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & S_IFMT;
      return type == S_IFREG || type == S_IFCHR;
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /** It is in the directory in which an installed launcher keeps its startup cache. */
  static Optional<Path> cacheDirectory(Map<String, String> environment) {
    Function<String, Optional<String>> variable =
        name -> Optional.ofNullable(environment.get(name)).filter(each -> !each.isEmpty());
    try {
      return variable
          .apply("SKEW_CACHE")
          .or(() -> variable.apply("XDG_CACHE_HOME").map(each -> each + "/skew"))
          .or(() -> variable.apply("HOME").map(each -> each + "/.cache/skew"))
          .filter(each -> !each.equals("off"))
          .map(each -> Path.of(each, "runs"));
    } catch (InvalidPathException e) {
      return Optional.empty(); // the locale cannot encode it
    }
  }

  /** Runs one command line and maps every failure to an exit code. */
  int run(String... arguments) {
    try {
      return commandLine(arguments).execute(arguments);
    } catch (Throwable e) {
      return internalError(e, "");
    }
  }

  CommandLine commandLine(String... arguments) {
    CommandLine commandLine = new CommandLine(skew);
    commandsToLoad(arguments).forEach(name -> commandLine.addSubcommand(name, create(name)));
    addStandardOptions(commandLine);

    commandLine.getSubcommands().values().forEach(this::addStandardOptions);
    HelpLayout.install(commandLine);
    CommandLine chaos = commandLine.getSubcommands().get("chaos");
    if (chaos != null) {
      chaos.setUnmatchedOptionsArePositionalParams(true); // they belong to the fault
    }
    commandLine.setOut(new PrintWriter(console.out(), true, StandardCharsets.UTF_8));
    commandLine.setErr(new PrintWriter(console.err(), true, StandardCharsets.UTF_8));
    commandLine.registerConverter(Until.class, converter(Until::parse));
    commandLine.registerConverter(PropertyKind.class, converter(PropertyKind::parse));
    commandLine.registerConverter(ZoneId.class, Main::zone);
    commandLine.registerConverter(SeedRange.class, SeedRange::parse);
    commandLine.registerConverter(QueryTime.class, QueryTime::parse);
    commandLine.registerConverter(Mode.class, Main::promqlMode);
    commandLine.registerConverter(Model.class, converter(ModelOption::parse));
    commandLine.registerConverter(Export.class, Export::parse);
    commandLine.setExecutionStrategy(this::execute);
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setColorScheme(Help.defaultColorScheme(console.colors() ? Ansi.ON : Ansi.OFF));
    commandLine.setParameterExceptionHandler(this::handleUsageError);
    commandLine.setExecutionExceptionHandler(
        (e, command, parsed) -> withAdvice(handleFailure(e), parsed));
    return commandLine;
  }

  /** Inspecting a command is slow, so only the named one is loaded unless it needs the others. */
  private Collection<String> commandsToLoad(String... arguments) {
    boolean one =
        arguments.length > 0
            && commands.containsKey(arguments[0])
            && !arguments[0].equals("help")
            && !arguments[0].equals("generate-completion");
    return one ? List.of(arguments[0]) : commands.keySet();
  }

  private Object create(String name) {
    Object command = Objects.requireNonNull(commands.get(name)).get();
    return command instanceof CliCommand own ? own.bind(services, console) : command;
  }

  /** Adds the help and version options. */
  private void addStandardOptions(CommandLine commandLine) {
    IVersionProvider version = () -> new String[] {BuildInfo.of(services.version()).line()};
    commandLine.getCommandSpec().mixinStandardHelpOptions(true).versionProvider(version);
  }

  private int execute(ParseResult parsed) {
    Optional<String> help = HelpLayout.fullPage(parsed);
    if (help.isPresent()) {
      help.get().lines().forEach(console.out()::println);
      return ExitCode.MET;
    }
    return withAdvice(new CommandLine.RunLast().execute(parsed), parsed);
  }

  /** After bad input, names the right command for a file that belongs to another. */
  private int withAdvice(int exitCode, ParseResult parsed) {
    if (exitCode == ExitCode.BAD_INPUT && parsed.hasSubcommand()) {
      new MisplacedFile(parsed.subcommand().commandSpec(), services.program())
          .advice()
          .ifPresent(this::advise);
    }
    return exitCode;
  }

  private void advise(String advice) {
    console.printfError("%n%s%n", advice);
  }

  private int handleUsageError(ParameterException e, String... arguments) {
    String command = e.getCommandLine().getCommandSpec().qualifiedName();
    console.err().println(e.getMessage());
    console.printfError(
        "Try: %s%s --help%n", services.program(), command.substring("skew".length()));
    if (e instanceof UnmatchedArgumentException surplus && !surplus.isUnknownOption()) {
      new MisplacedFile(e.getCommandLine().getCommandSpec(), services.program())
          .adviceOnSurplus(surplus.getUnmatched())
          .ifPresent(this::advise);
    }
    return ExitCode.BAD_INPUT;
  }

  private int handleFailure(Exception e) {
    console.clearLive();
    if (e instanceof BadInputException badInput) {
      return reject(badInput.problems());
    }
    if (e instanceof BadFileException badFile) {
      return reject(badFile.problems());
    }
    if (e instanceof HistoryException
        || e instanceof MetricsException
        || e instanceof SqlQueryException
        || e instanceof JournalException
        || e instanceof ConfigException) {
      return reject(List.of(String.valueOf(e.getMessage())));
    }
    // The actor system wraps the failure of a listener, such as the one that writes the trace.
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (cause instanceof OutputException) {
        return reject(List.of(String.valueOf(cause.getMessage())));
      }
      if (cause instanceof OwnCodeException) {
        String seed = e instanceof FailedSeedException failed ? "seed " + failed.seed() + ": " : "";
        return reject(List.of(seed + cause.getMessage()));
      }
    }
    if (e instanceof FailedSeedException failed && failed.getCause() != null) {
      return internalError(failed.getCause(), "seed " + failed.seed() + ": ");
    }
    return internalError(e, "");
  }

  private int reject(List<?> problems) {
    problems.forEach(console.err()::println);
    if (problems.size() > 1) {
      console.err().println(Sentences.count(problems.size(), "problem"));
    }
    return ExitCode.BAD_INPUT;
  }

  private int internalError(Throwable e, String prefix) {
    boolean isFile = e instanceof IOException || e instanceof UncheckedIOException;
    console.err().println(prefix + (isFile ? "I/O error: " : "internal error: ") + describe(e));
    if (skew.isDebug()) {
      e.printStackTrace(console.err());
    } else {
      console.err().println("Run the command again with --debug for a stack trace.");
    }
    return ExitCode.INTERNAL_ERROR;
  }

  private static String describe(Throwable e) {
    String message = e.getMessage();
    return message == null || e instanceof NullPointerException
        ? e.getClass().getSimpleName()
        : message;
  }

  private static PrintStream stream(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), false, StandardCharsets.UTF_8);
  }

  private static int terminalColumns() {
    int columns = Integer.getInteger("skew.terminal.columns", 0);
    return Boolean.getBoolean("skew.terminal.out") ? Math.max(columns, MIN_COLUMNS) : 0;
  }

  private static String version() {
    String version = Main.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  /** Reports the message of a parser that rejects a value as a usage error. */
  private static <T> ITypeConverter<T> converter(Function<String, T> parser) {
    return text -> {
      try {
        return parser.apply(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    };
  }

  private static ZoneId zone(String text) {
    String problem =
        "'%s' is not a unique time zone; use a name such as UTC, +01:00 or Europe/Paris"
            .formatted(text);
    return TimeZones.of(text).orElseThrow(() -> new TypeConversionException(problem));
  }

  /** Parses the Prometheus major version whose semantics apply. */
  private static Mode promqlMode(String text) {
    return switch (text) {
      case "2" -> Mode.V2;
      case "3" -> Mode.V3;
      default -> throw new TypeConversionException("must be 2 or 3, got " + text);
    };
  }
}
