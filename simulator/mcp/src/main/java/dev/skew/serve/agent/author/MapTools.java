package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.alerts.TuneJob;
import dev.skew.alerts.TuneListener;
import dev.skew.alerts.TuneOptions;
import dev.skew.alerts.TuneRequest;
import dev.skew.alerts.TuneTarget;
import dev.skew.alerts.report.TuneReport;
import dev.skew.map.coverage.MapStage;
import dev.skew.map.trial.Seeds;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.project.FilesUsed;
import dev.skew.project.NamedFiles;
import dev.skew.project.Project;
import dev.skew.project.TeamFiles;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import dev.skew.serve.agent.Tool;
import dev.skew.serve.agent.ToolText;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.draft.MonitoringQuestions;
import dev.skew.setup.project.ProjectWriter;
import dev.skew.setup.project.StoredCorrections;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The tool {@code map}, which asks what {@code skew tune} asks in the project's directory. */
record MapTools(TeamSystem system) {

  List<Tool> tools() {
    return List.of(Tool.of(MapTools.class, "map", this::map));
  }

  private String map(JsonNode arguments) {
    TeamFiles files = TeamFiles.completedBy(project(), NamedFiles.NONE);
    TuneOptions options = options(arguments);
    MapStage until = options.until();
    List<String> warnings = new ArrayList<>();
    ScenarioFile file = ScenarioFile.read(files.inUse().system().orElseThrow(), null);
    var target =
        new TuneTarget.OwnSystem(
            files.asSystem(file, warnings::add), options.faults(), true, Optional.empty());
    RuleFiles rules = RuleFiles.onSystem(files.inUse().rules(), target.system().scenario());
    TuneRequest request = request(files, target, rules, options);

    TuneReport report =
        new TuneJob(request, system.cache())
            .run(system.jobs(), system.cache(), TuneListener.NONE)
            .with(rules.templates(), Optional.empty(), FilesUsed.NONE);

    MapReply.View view =
        arguments.path("show").isTextual()
            ? MapReply.View.valueOf(arguments.get("show").asText().toUpperCase(Locale.ROOT))
            : MapReply.View.usual(until, options.faults());
    request.notes().forEach(each -> warnings.add(String.valueOf(each)));
    request.rules().skipped().forEach(each -> warnings.add(String.valueOf(each)));
    Document content = new MapReply(report, until, questions(report, request)).document(view);
    String reply = TerminalWriter.text(files.used().addTo(content)) + Workspace.warnings(warnings);
    return ToolText.page(reply, arguments.get("page").asInt());
  }

  /** Every argument is an option of the tuning, except those that shape the reply. */
  private static TuneOptions options(JsonNode arguments) {
    ObjectNode properties = arguments.deepCopy();
    properties.put("timeBudget", arguments.get("seconds").asLong() + "s");
    return TuneOptions.of(properties.remove(List.of("seconds", "show", "page")));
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

  private static TuneRequest request(
      TeamFiles files, TuneTarget target, RuleFiles rules, TuneOptions options) {
    Optional<SourceText> routing = files.routingFile();
    return new TuneRequest(
        rules.merged(),
        Optional.empty(),
        routing.map(RuleFiles::routing),
        files.toAudit(rules.sources()),
        target,
        Seeds.of(1, target.defaultSeedCount()),
        new TuneRequest.NoiseSources(Optional.empty(), Optional.empty(), options.policy()),
        options,
        OptionStyle.FIELDS);
  }
}
