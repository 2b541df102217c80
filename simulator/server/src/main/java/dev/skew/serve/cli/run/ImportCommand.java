package dev.skew.serve.cli.run;

import dev.skew.alerts.coverage.PresumedPages;
import dev.skew.incidents.read.TimelineReader;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlText;
import dev.skew.rehearse.incident.ImpactRecorder;
import dev.skew.rehearse.incident.IncidentComparison;
import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.rehearse.incident.ReplayCheck;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.TimelineJson;
import dev.skew.rehearse.incident.draft.BuiltInIncidents;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.draft.DraftedScenario;
import dev.skew.rehearse.incident.draft.ReplayKind;
import dev.skew.rehearse.incident.fit.Fit;
import dev.skew.rehearse.incident.impact.FactSummary;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.RuleErrors;
import dev.skew.rehearse.scenario.Replayed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.report.AlertWarnings;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.console.Until;
import dev.skew.serve.cli.input.InputRun;
import dev.skew.serve.cli.input.MonitoringOptions;
import dev.skew.serve.cli.input.ProjectOption;
import dev.skew.serve.cli.input.RunSelection;
import dev.skew.serve.cli.input.RunSource;
import dev.skew.serve.incident.ActionItems;
import dev.skew.serve.incident.ActionItems.Outcome;
import dev.skew.serve.incident.IncidentException;
import dev.skew.serve.incident.UntestableItemException;
import dev.skew.setup.project.Project;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Imports an incident timeline, and drafts a scenario from it or compares it with a run. */
@Command(
    name = "import",
    description = {
      "Import an incident, and draft a scenario from it or compare it with a run.",
      "",
      "Reads and merges postmortems, spreadsheets, JSONL and the exports of Slack, Grafana, "
          + "PagerDuty and Prometheus (see docs/import.md). With --write, drafts a scenario from the "
          + "timeline and any metrics. With "
          + "--scenario or --recording, injects the timeline's faults and compares its "
          + "metrics with the run. Otherwise, validates and prints the timeline."
    })
public final class ImportCommand extends CliCommand {

  @Mixin private TimelineInput files = new TimelineInput();

  @Mixin private RunSource source = new RunSource();

  @Option(
      names = "--incident",
      paramLabel = "NAME",
      description = "Incident or Slack channel to select if the file contains several.")
  private @Nullable String incident;

  @Option(
      names = "--begins",
      paramLabel = "TIME",
      description =
          "Virtual time at which the incident starts, such as 30s (default: 0s; a drafted or built-in incident is aligned with its scenario).")
  private @Nullable Until start;

  @Mixin private DraftOptions output = new DraftOptions();

  @Mixin private ImpactOptions impact = new ImpactOptions();

  @Mixin private MetricsOptions metrics = new MetricsOptions();

  @Mixin private MonitoringOptions options = new MonitoringOptions();

  @Mixin private ProjectOption project = new ProjectOption();

  @Mixin private TextOrJson format = new TextOrJson();

  @Override
  public Integer call() throws BadFileException {
    boolean writes = output.isGiven();
    metrics.addFiles(files.takeSheets());
    if (writes) {
      metrics.addFiles(files.takeQueryResults(console));
    }
    boolean hasMetrics = metrics.isGiven();
    if (!writes) {
      impact.requireAbsent(source.isSpecified(), hasMetrics);
    }
    if (files.isEmpty() && !hasMetrics) {
      throw new BadInputException(
          "missing FILE; name a timeline, or metrics with --metrics or --prometheus");
    }
    if ((writes || hasMetrics) && (source.isSpecified() || start != null)) {
      throw new BadInputException(
          "--scenario, --recording and --begins compare a timeline with an existing run, and cannot be combined with --write or metrics");
    }
    if (output.testsItems() && source.scenario() == null) {
      throw new BadInputException("--what-if and --save-check require --scenario FILE");
    }

    List<Timeline> timelines = files.isEmpty() ? List.of(new Timeline("", List.of())) : read();
    if (source.isSpecified()) {
      return compare(requireSingle(timelines)) ? ExitCode.FAILED : ExitCode.MET;
    }
    source.requireNoModel();
    options.requireAbsent("there is no run to monitor without --scenario or --recording");
    if (writes || hasMetrics) {
      draft(requireSingle(timelines), writes, hasMetrics);
    } else {
      timelines.forEach(this::show);
    }
    return ExitCode.MET;
  }

  private List<Timeline> read() throws BadFileException {
    TimelineReader.Result found = files.read(metrics.isGiven(), incident);
    found.warnings().forEach(console.err()::println);
    return selectIncident(found.incidents());
  }

  private void draft(Timeline timeline, boolean writes, boolean hasMetrics) {
    Optional<Draft> onProject = impact.hasSystem() ? Optional.empty() : draftOnProject(timeline);
    try {
      Draft read = onProject.orElseGet(() -> impact.applyTo(Draft.of(timeline)));
      boolean mayAsk = !format.isJson() && !output.isDrill();
      Draft draft = hasMetrics ? read : impact.complete(read, mayAsk, services.runner(), console);
      Fitted fitted = hasMetrics ? fit(timeline, draft) : null;
      Draft merged =
          fitted == null ? draft : draft.withMetrics(fitted.analysis(), fitted.fit().findings());
      report(timeline, writes ? output.write(merged) : null, fitted);
    } catch (IllegalArgumentException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    }
  }

  /** An incident that does not fit the project's system is drafted as it is without a project. */
  private Optional<Draft> draftOnProject(Timeline timeline) {
    try {
      Path system = project.find(services).map(Project::system).orElse(null);
      if (system != null && !output.replaces(system)) {
        impact.replayOn(system);
        Draft draft = impact.applyTo(Draft.of(timeline)); // throws if it does not fit
        ProjectOption.announce(List.of(system), console);
        return Optional.of(draft);
      }
    } catch (BadInputException | IllegalArgumentException e) {
      impact.replayOn(null);
      warnOfProject(e);
    }
    return Optional.empty();
  }

  private void warnOfProject(RuntimeException e) {
    console.warn(
        "not using the project: " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
  }

  private record Fitted(Analysis analysis, Fit fit) {}

  private Fitted fit(Timeline timeline, Draft draft) {
    List<Row> rows = timeline.rows();
    Instant first = rows.isEmpty() ? null : rows.get(0).datetime();
    Instant last = rows.isEmpty() ? null : rows.get(rows.size() - 1).datetime();
    Analysis analysis =
        metrics.analyze(first, last, draft.ownScenario().orElse(null), files, console);
    return new Fitted(
        analysis,
        metrics.fit(analysis, found -> draft.withMetrics(analysis, found).scenario(), 1, console));
  }

  private void report(Timeline timeline, @Nullable Draft written, @Nullable Fitted fitted) {
    if (format.isJson()) {
      console.printJson(
          json -> {
            if (written != null) {
              DraftText.json(json, output.file(), timeline, written, impact.causes());
            }
            if (fitted != null) {
              MetricsText.json(json.putObject("metrics"), fitted.analysis(), fitted.fit());
            }
          });
    } else if (output.isDrill()) {
      new DraftText(console).drill(output.file());
    } else {
      if (fitted != null) {
        console.println(MetricsText.of(fitted.analysis(), fitted.fit(), written != null));
      }
      if (written != null) {
        new DraftText(console).scenario(output.file(), timeline, written, impact.causes());
      }
    }
  }

  private List<Timeline> selectIncident(List<Timeline> all) {
    String name = incident;
    if (name == null) {
      return all;
    }
    List<Timeline> chosen = all.stream().filter(each -> each.incident().equals(name)).toList();
    if (chosen.isEmpty()) {
      throw new BadInputException(
          files.name() + ": unknown incident " + name + Suggestions.hint(name, names(all)));
    }
    return chosen;
  }

  private Timeline requireSingle(List<Timeline> timelines) {
    if (timelines.size() > 1) {
      throw new BadInputException(
          "%s contains %d incidents; select one with --incident: %s"
              .formatted(files.name(), timelines.size(), String.join(", ", names(timelines))));
    }
    return timelines.get(0);
  }

  private static List<String> names(List<Timeline> timelines) {
    return timelines.stream().map(Timeline::incident).toList();
  }

  private void show(Timeline timeline) {
    if (!format.isJson()) {
      new ImportText(console).write(timeline);
      return;
    }
    for (Row each : timeline.rows()) {
      console.printJson(json -> TimelineJson.write(json, each));
    }
  }

  /** Prints the comparison, and returns whether the replay of a recording diverged. */
  private boolean compare(Timeline timeline) throws BadFileException {
    InputRun opened = source.open(services, console);
    if (source.isScenarioFile()) {
      monitorAsProject(opened.request().scenario());
    }
    InputRun input = options.apply(opened, console);
    AlertingConfig alerting = options.alerting(input, console);
    LongUnaryOperator clock = clock(timeline, input.request().scenario());
    RunRequest request = IncidentComparison.request(timeline, input.request(), clock);
    Monitoring monitoring = new Monitoring(request, alerting.rules());
    Optional<Draft> record = record(timeline);
    Optional<RecordedImpact> recorded = record.flatMap(draft -> draft.recorded(clock));
    Optional<Replayed> replayed = DraftedScenario.replayed(request.scenario(), record);
    List<Outcome> outcomes =
        output.testsItems() ? test(request, alerting, recorded, replayed) : List.of();
    ImpactRecorder recorder =
        new ImpactRecorder(recorded, Draft.routineEntries(request.scenario()));
    AlertWarnings warnings =
        new AlertWarnings(
            monitoring, alerting, new RuleErrors(monitoring), !options.rulePaths().isEmpty());
    RunListener listener =
        new Listeners(List.of(input.withComparison(request, monitoring), recorder, warnings));
    Report report = RunSelection.simulate(request, listener, services, console);
    if (options.customizesAlerting(input)) {
      warnings.messages(report.virtualNanos()).forEach(console::warn);
    }
    // A built-in scenario compresses time, so its times cannot agree with the record.
    Optional<ReplayCheck> check =
        record
            .filter(any -> !files.isBuiltIn(report.scenario()))
            .map(it -> check(it, request, recorder));
    IncidentComparison compared = IncidentComparison.of(timeline, report, monitoring, clock);
    IncidentComparison comparison =
        options.customizesAlerting(input)
            ? compared.withNotifications(monitoring.alerts(alerting, report.virtualNanos()))
            : compared;
    if (!format.isJson()) {
      new ImportText(console).write(report, comparison, check, outcomes);
    } else {
      console.printJson(
          json -> write(json.putUnlessEmpty("outcomes", outcomes), report, comparison, check));
    }
    return input.reportDivergence(services, console);
  }

  /** Compares the action items, and saves the regression check. */
  private List<Outcome> test(
      RunRequest request,
      AlertingConfig alerting,
      Optional<RecordedImpact> recorded,
      Optional<Replayed> replayed) {
    if (!request.commands().isEmpty()) {
      throw new BadInputException(
          "the scenario lacks the timeline's faults; draft it with --write");
    }
    String text = ScenarioFile.read(Objects.requireNonNull(source.scenario()), null).text();
    ActionItems replay =
        new ActionItems(text, request, alerting, recorded, replayed, any -> Optional.empty());
    SimulationRunner runner =
        (run, listener) -> RunSelection.simulate(run, listener, services, console);
    Path file = output.check;
    try {
      if (!output.items.isEmpty()) {
        ActionItems.validate(output.items);
      }
      PresumedPages.note(alerting, request.scenario()).ifPresent(console::note);
      if (file == null) {
        return replay.compare(output.items, runner);
      }
      String name = DisplayText.quoted(file.toString());
      String command = "skew run " + name + " --seed " + request.seed() + options.arguments();
      List<Outcome> outcomes =
          replay.compare(
              output.items,
              runner,
              check -> OutputFile.replace(file, YamlText.comment(command) + check));
      console.note("wrote the check; in CI, run: " + command);
      return outcomes;
    } catch (IncidentException | UntestableItemException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    }
  }

  /** A scenario on the project's system, such as a draft, gets the project's other files. */
  private void monitorAsProject(Scenario scenario) {
    try {
      Project found = project.find(services).orElse(null);
      Scenario system =
          found == null ? null : ScenarioFile.read(found.system(), scenario.model()).scenario();
      if (found != null
          && system != null
          && system.topology().equals(scenario.topology())
          && system.monitoring().equals(scenario.monitoring())) {
        ProjectOption.announce(options.defaultTo(found), console);
      }
    } catch (BadInputException e) {
      warnOfProject(e);
    }
  }

  /** The timeline as a draft reads it; empty if it cannot be drafted, which a comparison allows. */
  private Optional<Draft> record(Timeline timeline) {
    try {
      return Optional.of(impact.applyTo(Draft.of(timeline)));
    } catch (IllegalArgumentException e) {
      console.warn("the replay is not checked: " + e.getMessage());
      return Optional.empty();
    }
  }

  /** The entries of a draft without a fault are the actions of responders. */
  private static ReplayCheck check(Draft draft, RunRequest request, ImpactRecorder run) {
    boolean isDrafted = request.scenario().timeline().equals(draft.scenario().timeline());
    var open = draft.facts().stream().filter(FactSummary::isOpen).map(it -> it.topic().label());
    return ReplayCheck.of(
            run, draft.kind() != ReplayKind.NONE || !isDrafted, ImportText::shortClock)
        .given(open.toList());
  }

  /** Maps the offsets of rows to virtual time. */
  private LongUnaryOperator clock(Timeline timeline, Scenario scenario) {
    Until given = start;
    if (given == null && files.isBuiltIn(scenario.name())) {
      return BuiltInIncidents.clock(scenario.name()).orElse(LongUnaryOperator.identity());
    }
    long startNanos = given == null ? Draft.incidentStartNanos(timeline, scenario) : given.nanos();
    return offset -> startNanos + offset;
  }

  private static void write(
      JsonObject json, Report report, IncidentComparison comparison, Optional<ReplayCheck> check) {
    json.put("scenario", report.scenario())
        .put("seed", report.seed())
        .put("traceHash", report.traceHash())
        .putUnlessEmpty("assumptions", report.assumptions())
        .putUnlessEmpty("warnings", report.warnings());
    json.putObject("check", check, (out, each) -> each.write(out));
    json.putObjects(
        "moments",
        comparison.entries(),
        (out, each) -> {
          out.put("at", each.atNanos() / 1e9);
          Row row = each.row();
          if (row != null) {
            TimelineJson.write(out.putObject("incident"), row);
          }
          out.putUnlessEmpty("run", each.simulated());
          Double value = each.value();
          Double deviation = each.deviation();
          if (value != null && deviation != null) {
            out.put("value", value).put("deviation", deviation);
          }
        });
  }
}
