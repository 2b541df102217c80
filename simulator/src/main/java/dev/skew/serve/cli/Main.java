package dev.skew.serve.cli;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.promql.Mode;
import dev.skew.rehearse.backtest.HistoryException;
import dev.skew.serve.cli.alert.BacktestCommand;
import dev.skew.serve.cli.alert.TestRulesCommand;
import dev.skew.serve.cli.alert.TuneCommand;
import dev.skew.serve.cli.assess.DebtCommand;
import dev.skew.serve.cli.assess.FidelityCommand;
import dev.skew.serve.cli.assess.MaturityCommand;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.cli.console.Sweep;
import dev.skew.serve.cli.console.Until;
import dev.skew.serve.cli.drill.DrillCommand;
import dev.skew.serve.cli.drill.ShellCommand;
import dev.skew.serve.cli.drill.TrainCommand;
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
import dev.skew.serve.cli.server.ChaosCommand;
import dev.skew.serve.cli.server.ServeCommand;
import dev.skew.serve.result.DisplayText;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** The entry point: wires the commands and runs the requested one. */
public final class Main {

  private static final int MIN_COLUMNS = 80;

  private final Services services;
  private final Console console;
  private final SkewCommand skew = new SkewCommand();
  private final Map<String, Supplier<Object>> commands = new LinkedHashMap<>();

  Main(Services services, Console console) {
    this.services = services;
    this.console = console;
    commands.put("run", () -> new RunCommand(services, console));
    commands.put("list", () -> new ListCommand(services, console));
    commands.put("show", () -> new ShowCommand(console));
    commands.put("init", () -> new InitCommand(services, console));
    commands.put("check", () -> new CheckCommand(services, console));
    commands.put("replay", () -> new ReplayCommand(services, console));
    commands.put("fork", () -> new ForkCommand(services, console));
    commands.put("train", () -> new TrainCommand(services, console));
    commands.put("drill", () -> new DrillCommand(services, console));
    commands.put("search", () -> new SearchCommand(services, console));
    commands.put("import", () -> new ImportCommand(services, console));
    commands.put("debt", () -> new DebtCommand(services, console));
    commands.put("maturity", () -> new MaturityCommand(console));
    commands.put("fidelity", () -> new FidelityCommand(services, console));
    commands.put("query", () -> new QueryCommand(services, console));
    commands.put("sql", () -> new SqlCommand(services, console));
    commands.put("shell", () -> new ShellCommand(services, console));
    commands.put("dashboard", () -> new DashboardCommand(services, console));
    commands.put("serve", () -> new ServeCommand(services, console));
    commands.put("chaos", () -> new ChaosCommand(console));
    commands.put("promql-test", () -> new PromqlTestCommand(console));
    commands.put("tune", () -> new TuneCommand(services, console));
    commands.put("backtest", () -> new BacktestCommand(console));
    commands.put("test-rules", () -> new TestRulesCommand(console));
    commands.put("warm-up", () -> new WarmUpCommand(services, console));
    commands.put("help", CommandLine.HelpCommand::new);
    commands.put("generate-completion", AutoComplete.GenerateCompletion::new);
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
            Preloader.before(Wiring.runner(), arguments),
            Wiring::parse,
            Wiring::study,
            version(),
            DisplayText.quoted(System.getProperty("skew.program", "skew")),
            System::nanoTime);

    int exitCode = new Main(services, console).run(arguments);
    out.flush();
    err.flush();
    System.exit(exitCode);
  }

  /** Runs one command line and maps every failure to an exit code. */
  int run(String... arguments) {
    try {
      return commandLine(arguments).execute(arguments);
    } catch (Throwable e) {
      return internalError(e, "");
    }
  }

  private CommandLine commandLine(String... arguments) {
    CommandLine commandLine = new CommandLine(skew);
    commandsToLoad(arguments).forEach(name -> commandLine.addSubcommand(name, create(name)));
    addStandardOptions(commandLine);
    CommandLine chaos = commandLine.getSubcommands().get("chaos");
    if (chaos != null) {
      chaos.setUnmatchedOptionsArePositionalParams(true); // they belong to the fault
    }
    commandLine.setOut(new PrintWriter(console.out(), true, StandardCharsets.UTF_8));
    commandLine.setErr(new PrintWriter(console.err(), true, StandardCharsets.UTF_8));
    commandLine.registerConverter(Until.class, Until::parse);
    commandLine.registerConverter(SeedRange.class, SeedRange::parse);
    commandLine.registerConverter(QueryTime.class, QueryTime::parse);
    commandLine.registerConverter(Mode.class, Main::promqlMode);
    commandLine.setUsageHelpWidth(100);
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setColorScheme(
        CommandLine.Help.defaultColorScheme(
            console.colors() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF));
    commandLine.setParameterExceptionHandler(this::handleUsageError);
    commandLine.setExecutionExceptionHandler((e, command, parsed) -> handleFailure(e));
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
    return Objects.requireNonNull(commands.get(name)).get();
  }

  /** Adds the help and version options to every command. */
  private void addStandardOptions(CommandLine commandLine) {
    IVersionProvider version = () -> new String[] {"skew " + services.version()};
    commandLine.getCommandSpec().mixinStandardHelpOptions(true).versionProvider(version);
    commandLine
        .getSubcommands()
        .values()
        .forEach(
            each -> each.getCommandSpec().mixinStandardHelpOptions(true).versionProvider(version));
  }

  private int handleUsageError(ParameterException e, String... arguments) {
    String command = e.getCommandLine().getCommandSpec().qualifiedName();
    console.err().println(e.getMessage());
    console
        .err()
        .println("Try: " + services.program() + command.substring("skew".length()) + " --help");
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
    if (e instanceof HistoryException) {
      return reject(List.of(String.valueOf(e.getMessage())));
    }
    if (e instanceof Sweep.RunFailedException failed && failed.getCause() != null) {
      return internalError(failed.getCause(), "seed " + failed.seed() + ": ");
    }
    return internalError(e, "");
  }

  private int reject(List<?> problems) {
    problems.forEach(console.err()::println);
    if (problems.size() > 1) {
      console.err().println(DisplayText.count(problems.size(), "problem"));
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

  /** Parses the Prometheus major version whose semantics apply. */
  private static Mode promqlMode(String text) {
    return switch (text) {
      case "2" -> Mode.V2;
      case "3" -> Mode.V3;
      default -> throw new TypeConversionException("must be 2 or 3, got " + text);
    };
  }
}
