package dev.skew.serve.cli.run;

import dev.skew.kernel.SimTime;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.project.FilesUsed;
import dev.skew.project.Project;
import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.SeedJob;
import dev.skew.runs.SeedReport;
import dev.skew.runs.SeedRequest;
import dev.skew.runs.SeedRequest.Detail;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.HtmlWriter;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.parallel.FailedSeedException;
import dev.skew.runs.report.AlertSections;
import dev.skew.runs.report.OverviewSections;
import dev.skew.runs.report.RunDocument;
import dev.skew.runs.report.RunOverview;
import dev.skew.runs.report.RunStory;
import dev.skew.runs.report.UserImpact;
import dev.skew.runs.result.DisplayText;
import dev.skew.runs.result.FinishedRun;
import dev.skew.runs.result.SweepSummary;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.JobsOption;
import dev.skew.serve.cli.console.OutputFormat;
import dev.skew.serve.cli.console.RunProgress;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.cli.console.Threads;
import dev.skew.serve.cli.console.Until;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.help.OptionGroup;
import dev.skew.serve.cli.input.AlertAndExportOptions;
import dev.skew.serve.cli.input.FaultOption;
import dev.skew.serve.cli.input.ModelOption;
import dev.skew.serve.cli.input.MonitoringOptions;
import dev.skew.serve.cli.input.ProjectOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a scenario with one seed or a range of seeds. */
@Command(
    name = "run",
    description = {
      "Simulate a scenario and check its expectations.",
      "",
      "The same scenario and seed produce the same history and trace hash on every machine. A"
          + " terminal shows a one-screen summary, and --verbose gives the full report."
          + " Piped output has both."
          + " A sweep (--seeds) reports runs in seed order and prints the command that reproduces"
          + " the first failure."
    })
@Example(purpose = "Run a built-in scenario", line = "skew run partition-tolerance")
@Example(
    purpose = "See which alerts fire, and write a report with charts",
    line = "skew run stuck-rollout --alerts --report report.html")
@OptionGroup(
    title = "Everyday options",
    names = "--alerts --report --seed --until --verbose --format")
@OptionGroup(title = "Simulation", names = "--seeds --jobs --fault --model")
@OptionGroup(title = "Files to write", names = "--record --export --trace --client-history")
public final class RunCommand extends CliCommand {

  @Parameters(
      paramLabel = "SCENARIO",
      arity = "0..1",
      description =
          "Scenario file or built-in name (default: the project in the working directory, with its profile, rules and routing).")
  private @Nullable Path argument;

  private Path scenario = Path.of("");

  @ArgGroup private Seeds seeds = new Seeds();

  @Mixin private JobsOption jobs = new JobsOption();

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  private OutputFormat format = OutputFormat.TEXT;

  @Option(
      names = "--trace",
      paramLabel = "FILE",
      description = "Write every event of a single run as JSON Lines.")
  private @Nullable Path trace;

  @Option(
      names = "--client-history",
      paramLabel = "FILE",
      description =
          "Write the operations on data stores of a single run as a Jepsen history (EDN).")
  private @Nullable Path clientHistory;

  @Option(
      names = "--record",
      paramLabel = "FILE",
      description = "Write a recording of a single run for skew replay.")
  private @Nullable Path record;

  @Option(
      names = "--until",
      paramLabel = "T",
      description =
          "Stop at this virtual time, such as 90s or 5m (default: the end of the scenario).")
  private @Nullable Until until;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write a self-contained HTML report of a single run, with charts.")
  private @Nullable Path report;

  @Option(
      names = {"-v", "--verbose"},
      description = "Print the full report on a terminal, instead of the summary.")
  private boolean verbose;

  @Option(
      names = "--fault",
      paramLabel = "NAME",
      description =
          "Run one fault of the coverage map, such as app-outage-web, instead of the timeline.")
  private @Nullable String fault;

  @Mixin private ProjectOption project = new ProjectOption();

  @Mixin private ModelOption model = new ModelOption();

  @Mixin private AlertAndExportOptions monitoringOptions = new AlertAndExportOptions();

  /** The mutually exclusive {@code --seed} and {@code --seeds} options. */
  static final class Seeds {

    @Option(
        names = "--seed",
        paramLabel = "N",
        defaultValue = "1",
        description = "Random seed; the same seed gives the same run (default: ${DEFAULT-VALUE}).")
    private long single = 1;

    @Option(names = "--seeds", paramLabel = "A..B", description = "Run every seed from A to B.")
    private @Nullable SeedRange range;
  }

  @Override
  public Integer call() throws Exception {
    int threads = jobs.threads();
    SeedRange range = seeds.range;
    if (range == null) {
      return runOne(readScenario());
    }
    String singleRunOption =
        outputs().keySet().stream().findFirst().orElse(monitoringOptions.enablingOption());
    if (!singleRunOption.isEmpty()) {
      throw new BadInputException(
          singleRunOption + " requires a single run; use --seed instead of --seeds");
    }
    return sweep(readScenario(), range, threads);
  }

  /** The output files of a single run, by option. */
  private Map<String, Path> outputs() {
    Map<String, Path> outputs = new LinkedHashMap<>();
    Optional.ofNullable(trace).ifPresent(file -> outputs.put("--trace", file));
    Optional.ofNullable(clientHistory).ifPresent(file -> outputs.put("--client-history", file));
    Optional.ofNullable(record).ifPresent(file -> outputs.put("--record", file));
    Optional.ofNullable(report).ifPresent(file -> outputs.put("--report", file));
    return outputs;
  }

  private ScenarioFile readScenario() {
    if (argument != null) {
      scenario = argument;
      monitoringOptions.options().useBeside(project.findValid(services), scenario, console);
    } else {
      Project found = project.require(services, "missing SCENARIO; name a file or a built-in");
      scenario = found.system();
      monitoringOptions.useProject(found, console);
    }
    ScenarioFile file = ScenarioFile.read(scenario, model.value());
    if (fault != null && record != null) {
      throw new BadInputException(
          "--record needs a scenario file; write that of the fault with skew tune --save-plan DIR");
    }
    MonitoringOptions options = monitoringOptions.options();
    file =
        fault == null
            ? options.apply(file, console)
            : FaultOption.withFault(file, fault, options, console);
    if (until != null) {
      until.requireWithin(file.scenario().duration(), "--until");
    }
    return file;
  }

  private RunRequest request(ScenarioFile file, long seed) {
    OptionalLong untilNanos = until == null ? OptionalLong.empty() : OptionalLong.of(until.nanos());
    return new RunRequest(file.scenario(), seed, List.of(), untilNanos);
  }

  private int runOne(ScenarioFile file) {
    RunRequest request = request(file, seeds.single);
    boolean leadsWithImpact =
        format == OutputFormat.TEXT && UserImpact.isApplication(file.scenario());
    if (leadsWithImpact || fault != null || monitoringOptions.needsAlerts(file.scenario())) {
      monitoringOptions.implyAlerts();
    }
    monitoringOptions.read(file.scenario(), console);
    Calibration.warningsOf(request).forEach(console::warn);
    boolean needsOverview = format == OutputFormat.TEXT || report != null;
    SeedRequest seed =
        monitoringOptions.singleRun(request, needsOverview ? Set.of(Detail.OVERVIEW) : Set.of());
    SeedReport result = runWithFiles(file, seed);
    FinishedRun run = result.run();
    Optional<RunOverview> overview = result.overview();
    console.clearLive();
    if (result.telemetry().isPresent()) {
      monitoringOptions.writeExports(
          result.telemetry().get(), run.report().scenario(), seeds.single, console);
    }
    result.alertWarnings().forEach(console::warn);

    if (format == OutputFormat.TEXT) {
      describe(run, overview.orElseThrow(), file.scenario());
    } else {
      format.results(console, "", filesUsed()).writeSingle(run);
    }
    if (report != null) {
      writePage(report, run, file, overview.orElseThrow());
    }
    return run.passed() ? ExitCode.MET : ExitCode.FAILED;
  }

  /** Shows the progress, and writes the files that grow as the run goes. */
  private SeedReport runWithFiles(ScenarioFile file, SeedRequest request) {
    RunFiles.requireWritable(file.file(), outputs());
    RuleFiles rules = monitoringOptions.ruleFiles();
    try (RunFiles files = RunFiles.open(trace, clientHistory, record)) {
      files.beginRecording(
          file,
          request.run(),
          services.version(),
          rules,
          monitoringOptions.options(),
          monitoringOptions.ignored());
      RunProgress progress =
          new RunProgress(console, request.run().endNanos(), services.wallNanos());
      SeedReport result = runSeed(request, new Listeners(files.listenersWith(progress)));
      files.end();
      files.warning().ifPresent(console::warn);
      return result;
    }
  }

  private SeedReport runSeed(SeedRequest request, RunListener observer) {
    return SeedJob.run(request, observer, services.runner(), services.wallNanos());
  }

  private void writePage(Path page, FinishedRun run, ScenarioFile file, RunOverview overview) {
    String command = replayCommand() + " " + seeds.single;
    OverviewSections events = events(run, overview, file.scenario());
    Document content = RunDocument.withCharts(events, file.scenario().description(), command);
    OutputFile.replace(page, HtmlWriter.page(filesUsed().addTo(content)));
    console.err().println("report written to " + page);
  }

  private OverviewSections events(FinishedRun run, RunOverview overview, Scenario system) {
    return new OverviewSections(run.report(), overview, monitoringOptions.routing(system));
  }

  /** Every reader gets the summary first. Only a terminal can do without the rest. */
  private void describe(FinishedRun run, RunOverview overview, Scenario system) {
    OverviewSections events = events(run, overview, system);
    boolean isSummaryOnly = console.isTerminal() && !verbose;
    new RunSummary(console, run, new RunStory(events), inspection(run, overview))
        .print(isSummaryOnly);
    boolean isApplication = overview.impact().isPresent();
    boolean listsAlerts = !isApplication || verbose || monitoringOptions.listsAlerts();
    FinishedRun shown = listsAlerts ? run : run.with(AlertHistory.NONE);
    if (isSummaryOnly) {
      new AlertSections(shown).all().forEach(console::print);
    } else {
      console.println("");
      console.print(
          isApplication ? RunDocument.ofApplication(shown, events, verbose) : RunDocument.of(run));
      console.print(filesUsed());
    }
  }

  private Optional<String> inspection(FinishedRun run, RunOverview overview) {
    long seconds = overview.incidentNanos(run.report().virtualNanos()) / SimTime.SECOND;
    if (seconds == 0 || fault != null) {
      return Optional.empty();
    }
    return Optional.of(
        "%s shell --scenario %s%s --seed %d --at %ds"
            .formatted(
                services.program(),
                DisplayText.quoted(scenario.toString()),
                model.argument() + monitoringOptions.options().scenarioArguments(),
                seeds.single,
                seconds));
  }

  private int sweep(ScenarioFile file, SeedRange range, int threads) {
    AlertingConfig alerting = monitoringOptions.read(file.scenario(), console);
    SeedRequest first = SeedRequest.ofSweep(request(file, range.first()), alerting);
    SweepSummary summary = new SweepSummary(range.count());
    SweepOutput output =
        new SweepOutput(
            format.results(console, replayCommand(), filesUsed()),
            summary,
            console,
            services.wallNanos());
    Thread printPartialSummary = new Thread(output::close, "interrupted");
    Runtime.getRuntime().addShutdownHook(printPartialSummary);
    try (Threads pool = new Threads(threads)) {
      output.showProgress();
      pool.workers()
          .forEachWhile(
              LongStream.rangeClosed(range.first(), range.last()).boxed().toList(),
              seed -> runInSweep(first.forSeed(seed)),
              (seed, result) -> {
                output.add(result);
                output.showProgress();
                return !console.out().checkError();
              });
    } finally {
      output.close();
      Threads.removeShutdownHook(printPartialSummary);
    }
    return summary.isMet() ? ExitCode.MET : ExitCode.FAILED;
  }

  private SeedReport runInSweep(SeedRequest request) {
    return FailedSeedException.attributeTo(
        request.run().seed(), () -> runSeed(request, RunListener.NONE));
  }

  private FilesUsed filesUsed() {
    return monitoringOptions.options().team().used();
  }

  private String replayCommand() {
    return services.program()
        + " run "
        + DisplayText.quoted(scenario.toString())
        + model.argument()
        + monitoringOptions.arguments()
        + (fault == null ? "" : " --fault " + fault)
        + (until == null ? "" : " --until " + until)
        + " --seed";
  }
}
