package dev.skew.serve.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The root command. */
@Command(
    name = "skew",
    description = {
      "A deterministic sandbox of a distributed system.",
      "",
      "Inject faults into a simulated cluster in virtual time, inspect its telemetry, and"
          + " reproduce any run from its seed."
    },
    footer = {
      "",
      "Get started: skew run truth-crisis, skew train, skew list, skew serve.",
      "Exit codes: 0 passed, 1 an expectation or a check failed, 2 bad input, 3 internal error."
    })
final class SkewCommand implements Runnable {

  private record Job(String heading, List<String> commands) {}

  private static final List<Job> JOBS =
      List.of(
          new Job("Describe your system", List.of("init", "check", "list", "show")),
          new Job("Validate alerts", List.of("audit", "tune", "backtest", "search", "test-rules")),
          new Job(
              "Train on-call engineers", List.of("learn", "train", "connect", "drill", "shell")),
          new Job("Score scripts and agents", List.of("score", "mcp")),
          new Job("Replay incidents and run scenarios", List.of("import", "run", "replay", "fork")),
          new Job("Inspect a run", List.of("query", "sql", "dashboard")),
          new Job("Run a server", List.of("serve", "chaos", "people", "backup", "restore")),
          new Job("Assess a design or a team", List.of("debt", "maturity")),
          new Job("Verify Skew", List.of("fidelity", "promql-test")),
          new Job("Get help", List.of("help", "generate-completion")));

  @Spec private @org.jspecify.annotations.Nullable CommandSpec spec;

  @Option(
      names = "--debug",
      scope = CommandLine.ScopeType.INHERIT,
      description = "Print the stack trace of an internal error.")
  private boolean debug;

  /** Makes the help list the commands under their jobs. */
  static void groupByJob(CommandLine root) {
    root.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
    root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, SkewCommand::jobs);
  }

  private static String jobs(Help help) {
    StringBuilder text = new StringBuilder();
    for (Job job : JOBS) {
      Map<String, Help> commands = new LinkedHashMap<>();
      job.commands().stream()
          .filter(help.subcommands()::containsKey)
          .forEach(name -> commands.put(name, help.subcommands().get(name)));
      text.append(help.createHeading("%n%s:%n", job.heading())).append(help.commandList(commands));
    }
    return text.toString();
  }

  boolean isDebug() {
    return debug;
  }

  @Override
  public void run() {
    if (spec != null) {
      throw new ParameterException(spec.commandLine(), "Missing command");
    }
  }
}
