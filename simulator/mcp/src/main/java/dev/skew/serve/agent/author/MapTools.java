package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.TuneJob;
import dev.skew.alerts.TuneListener;
import dev.skew.alerts.TuneRequest;
import dev.skew.alerts.TuneTarget;
import dev.skew.alerts.report.TuneReport;
import dev.skew.history.threshold.SearchPolicy;
import dev.skew.judge.gate.Gate;
import dev.skew.map.coverage.MapStage;
import dev.skew.map.trial.Seeds;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.project.NamedFiles;
import dev.skew.project.Project;
import dev.skew.project.TeamFiles;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import dev.skew.serve.agent.ToolText;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.draft.MonitoringQuestions;
import dev.skew.setup.project.ProjectWriter;
import dev.skew.setup.project.StoredCorrections;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The tool {@code map}, which asks what {@code skew tune} asks in the project's directory. */
record MapTools(TeamSystem system) implements ToolGroup {

  @Override
  public List<Tool> tools() {
    return List.of(Tool.of("MapTools.json", "map", this::map));
  }

  private String map(JsonNode arguments) {
    TeamFiles files = TeamFiles.completedBy(project(), NamedFiles.NONE);
    List<String> faults = arguments.path("faults").valueStream().map(JsonNode::asText).toList();
    MapStage until = MapStage.valueOf(constant(arguments.get("until")));
    Duration limit = Duration.ofSeconds(arguments.get("seconds").asLong());
    var target = new TuneTarget.OwnSystem(read(files.inUse()), faults, true, Optional.empty());
    RuleFiles rules = RuleFiles.onSystem(files.inUse().rules(), target.system().scenario());
    TuneRequest request =
        request(files, target, rules, new TuneRequest.Effort(false, Optional.of(limit), until));

    TuneReport report =
        new TuneJob(request, system.cache())
            .run(system.jobs(), system.cache(), TuneListener.NONE)
            .withTemplates(rules.templates());

    MapReply.View view =
        arguments.path("show").isTextual()
            ? MapReply.View.valueOf(constant(arguments.get("show")))
            : MapReply.View.usual(until, faults);
    String reply =
        TerminalWriter.text(new MapReply(report, until, questions(report, request)).document(view))
            + Workspace.warnings(warnings(request));
    return ToolText.page(reply, arguments.get("page").asInt());
  }

  /** The questions that the draft asks, but of the project's files as they are now. */
  private List<Notes.Question> questions(TuneReport report, TuneRequest request) {
    Corrections stored = StoredCorrections.update(new ProjectWriter(system.project()), List.of());
    Notes notes = new Notes();
    new MonitoringQuestions(
            report.plan().orElseThrow().adoption(), request.routing(), name -> name, notes)
        .ask(stored);
    return notes.questions();
  }

  private static String constant(JsonNode label) {
    return label.asText().toUpperCase(Locale.ROOT);
  }

  private Project project() {
    Project project =
        Project.find(system.project())
            .orElseThrow(() -> new BadInputException("there is no draft yet; call draft first"));
    if (project.rules().isEmpty()) {
      throw new BadInputException(
          "the draft has no alert rules, so no failure pages; ask the user for them, and save them as "
              + system.project().resolve("rules.yml"));
    }
    return project;
  }

  private static ScenarioFile read(NamedFiles files) {
    ScenarioFile file = ScenarioFile.read(files.system().orElseThrow(), null);
    Scenario scenario = file.asSystem();
    return new ScenarioFile(
        file.file(),
        file.text(),
        files.profile().map(InputFiles::profile).map(scenario::withMonitoring).orElse(scenario));
  }

  private static TuneRequest request(
      TeamFiles files, TuneTarget target, RuleFiles rules, TuneRequest.Effort effort) {
    Optional<SourceText> routing = files.routingFile();
    return new TuneRequest(
        rules.merged(),
        Optional.empty(),
        routing.map(RuleFiles::routing),
        files.toAudit(rules.sources()),
        target,
        Seeds.of(1, target.defaultSeedCount()),
        effort,
        new TuneRequest.NoiseSources(
            Map.of(), Optional.empty(), Optional.empty(), SearchPolicy.DEFAULT),
        new Gate(List.of(), routing.isPresent(), false, false, false),
        OptionStyle.FIELDS);
  }

  private static List<String> warnings(TuneRequest request) {
    return Stream.concat(request.notes().stream(), request.rules().skipped().stream())
        .map(String::valueOf)
        .toList();
  }
}
