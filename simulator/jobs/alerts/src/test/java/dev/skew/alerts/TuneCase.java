package dev.skew.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.alerts.report.PlanSections;
import dev.skew.alerts.report.TuneDocument;
import dev.skew.alerts.report.TuneFormat;
import dev.skew.alerts.report.TuneReport;
import dev.skew.history.PressHistory;
import dev.skew.history.load.HistoryRequest;
import dev.skew.history.threshold.SearchPolicy;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.WrappedText;
import dev.skew.map.coverage.MapStage;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.trial.Seeds;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.document.Printer;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import dev.skew.runs.job.RunCache;
import dev.skew.runs.job.TestCaller;
import dev.skew.runs.parallel.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds and runs a {@link TuneRequest}. To be quick, it starts with two seeds and no routine
 * events.
 */
final class TuneCase {

  private final CaseFiles files;
  private final List<String> ruleFiles;
  private Optional<Path> system = Optional.empty();
  private Optional<Path> earlier = Optional.empty();
  private Optional<Path> scenario = Optional.empty();
  private Optional<Path> against = Optional.empty();
  private Optional<MonitoringProfile> profile = Optional.empty();
  private Optional<Routing> routing = Optional.empty();
  private List<RepositoryFile> monitoring = List.of();
  private @Nullable Model model;
  private List<String> faults = List.of();
  private List<String> answers = List.of();
  private int seeds = 2;
  private final ObjectNode options = JsonText.mapper().createObjectNode();
  private boolean adopts = true;
  private boolean requestsRuns;
  private boolean isDetailed;
  private SearchPolicy policy = SearchPolicy.DEFAULT;
  private Optional<HistoryRequest> history = Optional.empty();

  /** A report in one format, and whether its gate passes. */
  record Printed(String text, boolean isMet) {}

  TuneCase(CaseFiles files, List<String> ruleFiles) {
    this.files = files;
    this.ruleFiles = ruleFiles;
  }

  TuneCase onSystem(String file) throws IOException {
    system = Optional.of(files.file(file));
    return this;
  }

  TuneCase againstSystem(String file) throws IOException {
    earlier = Optional.of(files.file(file));
    return this;
  }

  TuneCase onScenario(String file) throws IOException {
    scenario = Optional.of(files.file(file));
    return this;
  }

  TuneCase against(String file) throws IOException {
    against = Optional.of(files.file(file));
    return this;
  }

  TuneCase profile(String file) throws IOException {
    profile = Optional.of(InputFiles.profile(files.file(file)));
    return this;
  }

  TuneCase routing(String file) throws IOException {
    routing = Optional.of(RuleFiles.routing(files.file(file)));
    return this;
  }

  TuneCase model(int number) {
    model = Model.of(number);
    return this;
  }

  TuneCase faults(String... names) {
    faults = List.of(names);
    return this;
  }

  TuneCase set(String... texts) {
    answers = List.of(texts);
    return this;
  }

  TuneCase seeds(int count) {
    seeds = count;
    return this;
  }

  TuneCase exhaustive() {
    options.put("exhaustive", true);
    return this;
  }

  TuneCase timeBudget(String budget) {
    options.put("timeBudget", budget);
    return this;
  }

  TuneCase until(MapStage stage) {
    options.put("until", stage.label());
    return this;
  }

  TuneCase routine(String rates) {
    options.put("baseline", rates);
    return this;
  }

  TuneCase withDefaultRoutine() {
    options.putObject("baseline");
    return this;
  }

  TuneCase require(String list) {
    options.put("require", list);
    return this;
  }

  TuneCase allowUntested() {
    options.put("allowUntested", true);
    return this;
  }

  TuneCase allowUndelivered() {
    options.put("allowUndelivered", true);
    return this;
  }

  TuneCase allowAssumed() {
    options.put("allowAssumed", true);
    return this;
  }

  TuneCase withoutAdoption() {
    adopts = false;
    return this;
  }

  TuneCase simulate() {
    requestsRuns = true;
    return this;
  }

  /** The team accepts all guesses. */
  TuneCase history(PressHistory recorded, List<String> incidents) {
    return history(recorded.request(incidents), SearchPolicy.DEFAULT.acceptingGuesses());
  }

  TuneCase history(HistoryRequest request, SearchPolicy terms) {
    history = Optional.of(request);
    policy = terms;
    return this;
  }

  /** Includes the audit of a directory, as in a project. */
  TuneCase audited(Path directory) {
    monitoring = RepositoryFile.at(directory);
    return this;
  }

  TuneCase detailed() {
    isDetailed = true;
    return this;
  }

  TuneJob job() throws IOException {
    List<Path> paths = new ArrayList<>();
    for (String each : ruleFiles) {
      paths.add(files.file(each));
    }
    TuneTarget target = target();
    return new TuneJob(
        new TuneRequest(
            rules(paths, target),
            against.map(old -> rules(List.of(old), target)),
            routing,
            monitoring,
            target,
            Seeds.of(1, seeds),
            new TuneRequest.NoiseSources(Optional.empty(), history, policy),
            options(),
            OptionStyle.FIELDS),
        RunCache.NONE);
  }

  /** Rates would ask for runs, so a history gets none unless something else asks. */
  private TuneOptions options() {
    boolean hasRuns =
        history.isEmpty()
            || system.isPresent()
            || scenario.isPresent()
            || !faults.isEmpty()
            || requestsRuns;
    boolean turnsRoutineOff = hasRuns && !options.has("baseline");
    return TuneOptions.of(turnsRoutineOff ? options.deepCopy().put("baseline", "off") : options);
  }

  JsonNode json() throws IOException {
    return JsonText.parse(print(TuneFormat.JSON).text());
  }

  Printed print() throws IOException {
    return print(TuneFormat.TEXT);
  }

  TuneReport report() throws IOException {
    Workers workers =
        new Workers(task -> new Thread(task).start(), Runtime.getRuntime().availableProcessors());
    return job().run(new TestCaller().context(workers), RunCache.NONE, TuneListener.NONE);
  }

  Printed print(TuneFormat format) throws IOException {
    TuneReport report = report();
    TuneDocument content = new TuneDocument(report, isDetailed, false);
    String text = Printer.plainText(printer -> format.write(content, printer));
    return new Printed(format == TuneFormat.TEXT ? WrappedText.joined(text) : text, report.isMet());
  }

  /** The plan as text, without running it. */
  String plan() throws IOException {
    TuningPlan plan = job().plan().orElseThrow();
    return WrappedText.joined(
        Printer.plainText(printer -> TerminalWriter.write(PlanSections.faults(plan), printer)));
  }

  private TuneTarget target() {
    if (system.isPresent()) {
      return new TuneTarget.OwnSystem(
          Answers.parse(answers, OptionStyle.FIELDS)
              .applyTo(read(system.get(), ScenarioFile::asSystem)),
          faults,
          adopts,
          earlier.map(path -> read(path, ScenarioFile::asSystem)));
    }
    if (scenario.isPresent()) {
      return new TuneTarget.Timelines(List.of(read(scenario.get(), ScenarioFile::scenario)), false);
    }
    return new TuneTarget.Automatic(
        profile.orElse(MonitoringProfile.DEFAULT),
        Objects.requireNonNullElse(model, Model.DEFAULT),
        faults,
        adopts,
        requestsRuns);
  }

  private ScenarioFile read(Path path, Function<ScenarioFile, Scenario> view) {
    ScenarioFile file = ScenarioFile.read(path, model);
    Scenario own = view.apply(file);
    return new ScenarioFile(path, file.text(), profile.map(own::withMonitoring).orElse(own));
  }

  private static RuleFile rules(List<Path> paths, TuneTarget target) {
    return RuleFiles.read(paths, target.model(), target.profile().dialect()).merged();
  }
}
