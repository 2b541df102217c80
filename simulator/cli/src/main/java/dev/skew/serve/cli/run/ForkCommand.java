package dev.skew.serve.cli.run;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.rehearse.whatif.Fork;
import dev.skew.rehearse.whatif.ForkException;
import dev.skew.rehearse.whatif.ForkRunner;
import dev.skew.rehearse.whatif.RunComparison;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.report.AlertWarnings;
import dev.skew.runs.result.RunJson;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.RunProgress;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.console.Until;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.help.OptionGroup;
import dev.skew.serve.cli.input.InputRun;
import dev.skew.serve.cli.input.MonitoringOptions;
import dev.skew.serve.cli.input.ProjectOption;
import dev.skew.serve.cli.input.RecordingFile;
import dev.skew.serve.cli.input.RunSource;
import dev.skew.serve.cli.server.RemoteOptions;
import dev.skew.world.fault.Quantities;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Forks a run at a given time with different commands and compares the branch with the baseline.
 */
@Command(
    name = "fork",
    description = {
      "Change a run from a given time on, and compare the result with the original.",
      "",
      "Verifies that both runs are identical up to the fork. Exits 0 if the branch "
          + "meets the scenario's expectations."
    })
@Example(
    purpose = "See what turning off retries would have changed",
    line = "skew fork --scenario retry-storm --at 65s --with 'chaos service retries --count 0'")
@OptionGroup(
    title = "Everyday options",
    names = "--scenario --recording --at --with --without --alerts --format")
@OptionGroup(title = "Simulation", names = "--seed --model")
public final class ForkCommand extends CliCommand {

  @Mixin private RunSource source = new RunSource();

  @Option(
      names = "--at",
      paramLabel = "TIME",
      required = true,
      description = "Virtual time at which to fork, such as 90s or 5m.")
  private Until at = new Until(Duration.ZERO);

  @Option(
      names = "--with",
      paramLabel = "COMMAND",
      description =
          "Command to add to the branch. Runs at the fork unless prefixed with a time, "
              + "as in '5m10s chaos network heal'. Repeatable.")
  private List<String> with = List.of();

  @Option(
      names = "--without",
      paramLabel = "MATCH",
      description =
          "Timeline entry or operator action to omit from the branch, by ID or by a "
              + "substring of its command. Repeatable.")
  private List<String> without = List.of();

  @Option(
      names = "--alerts",
      description = "Also compare alerts and notifications. Implied by --rules and --routing.")
  private boolean alerts;

  @Mixin private MonitoringOptions options = new MonitoringOptions();

  @Mixin private ProjectOption project = new ProjectOption();

  @Mixin private TextOrJson format = new TextOrJson();

  @Mixin private RemoteOptions remote = new RemoteOptions();

  @Override
  public Integer call() {
    source
        .scenarioPath()
        .ifPresent(file -> options.useBeside(project.findValid(services), file, console));
    InputRun input = options.apply(input(), console);
    AlertingConfig alerting =
        options.alertingIf(alerts, input, console).orElse(AlertingConfig.of(List.of()));
    RunComparison comparison = compare(input, alerting);
    if (!options.rulePaths().isEmpty()) {
      AlertWarnings.untested(alerting, comparison::untested).forEach(console::warn);
    }
    boolean diverged = input.reportDivergence(services, console) || remote.hasDiverged();
    if (format.isJson()) {
      console.printJson(options.team().used().addTo(json -> RunJson.comparison(json, comparison)));
    } else {
      console.print(ForkDocument.of(comparison));
      console.print(options.team().used());
    }
    if (remote.isSpecified()) {
      createBranchSandbox();
      if (!options.arguments().isEmpty()) {
        console.note(
            "the new sandbox keeps the monitoring of its parent; only this comparison uses"
                + options.arguments());
      }
    }
    boolean met = comparison.forked().report().verdict() == Report.Verdict.PASSED;
    return met && !diverged ? ExitCode.MET : ExitCode.FAILED;
  }

  private InputRun input() {
    if (!remote.isSpecified()) {
      return source.open(services, console);
    }
    if (source.isSpecified()) {
      throw new BadInputException("--server cannot be combined with --scenario or --recording");
    }
    source.requireNoModel();
    return RecordingFile.read(Path.of("the sandbox"), remote.open(console).text("/recording"))
        .open(services, console)
        .untilEnd();
  }

  /** Creates a sandbox for the branch on the server, for further experiments. */
  private void createBranchSandbox() {
    List<Map<String, String>> commands = new ArrayList<>();
    for (String each : with) {
      TimedCommand command = command(each);
      String time = Quantities.duration(Duration.ofNanos(command.atNanos()));
      commands.add(Map.of("at", time, "command", command.line()));
    }
    Map<String, Object> body =
        Map.of("at", at.toString(), "with", commands, "without", without, "compare", false);
    JsonNode created = remote.open(console).post("/forks", body);
    console.printfError(
        "the branch is paused at %s in sandbox %s; trainer token: %s%n",
        at, created.path("id").asText(), created.path("tokens").path("trainer").asText());
  }

  private RunComparison compare(InputRun input, AlertingConfig alerting) {
    RunRequest base = input.request();
    SimulationRunner runner =
        (request, listener) ->
            services.runner().run(request, input.withComparison(request, listener));
    try {
      Fork fork =
          Fork.of(
              base,
              at.nanos(),
              with.stream().map(this::command).toList(),
              without,
              services.runner());
      RunProgress progress = new RunProgress(console, input.endNanos(), services.wallNanos());
      return new ForkRunner(
              runner,
              alerting.rules(),
              run -> new Thread(run, "baseline").start(),
              alerting.routing())
          .compare(fork, () -> progress::onCheckpoint);
    } catch (ForkException e) {
      if (input.isReplayed()) {
        // A divergence can be the reason why the run ended before the fork.
        console.clearLive();
        input.reportDivergence(services, console);
      }
      throw new BadInputException(e.problems());
    } finally {
      console.clearLive();
    }
  }

  /** Parses a command with an optional leading time. */
  private TimedCommand command(String text) {
    String[] parts = text.strip().split("\\s+", 2);
    return parts.length == 2 && parts[0].matches(Quantities.DURATION_PATTERN)
        ? new TimedCommand(Quantities.duration(parts[0]).toNanos(), parts[1])
        : new TimedCommand(at.nanos(), text.strip());
  }
}
