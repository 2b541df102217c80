package dev.skew.serve.incident;

import com.fasterxml.jackson.databind.util.RawValue;
import com.typesafe.config.Config;
import dev.skew.incidents.Dialog;
import dev.skew.incidents.Fitting;
import dev.skew.incidents.IncidentJob;
import dev.skew.incidents.IncidentReport;
import dev.skew.incidents.IncidentRequest;
import dev.skew.incidents.Subject;
import dev.skew.incidents.analysis.Answers;
import dev.skew.incidents.analysis.Check;
import dev.skew.incidents.analysis.IncidentReplay;
import dev.skew.incidents.analysis.Questions;
import dev.skew.incidents.analysis.RuleCheck;
import dev.skew.incidents.analysis.TeamMonitoring;
import dev.skew.incidents.analysis.WhatIf;
import dev.skew.incidents.analysis.Work;
import dev.skew.incidents.document.Documents;
import dev.skew.incidents.document.DrillScenarios;
import dev.skew.incidents.document.Edits;
import dev.skew.incidents.document.FitResult;
import dev.skew.incidents.document.Incident;
import dev.skew.incidents.document.IncidentBuilder;
import dev.skew.incidents.document.IncidentDocument;
import dev.skew.incidents.document.Redraft;
import dev.skew.incidents.document.Revision;
import dev.skew.incidents.report.DraftReport;
import dev.skew.incidents.source.IncidentContent;
import dev.skew.incidents.source.NamedFile;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.TimelineJson;
import dev.skew.rehearse.incident.draft.BuiltInIncident;
import dev.skew.rehearse.incident.draft.BuiltInIncidents;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.incident.IncidentException.Kind;
import dev.skew.serve.incident.IncidentStore.Input;
import dev.skew.serve.incident.Revisions.Revised;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalUnavailableException;
import dev.skew.serve.sandbox.BudgetedRunner;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The stored and the built-in incidents of a server. Methods block, return JSON and throw {@link
 * IncidentException}, {@link BadInputException} or {@link JournalUnavailableException}.
 */
public final class Incidents {

  private final IncidentStore store;
  private final AnalysisQueue queue;
  private final IncidentBuilder builder;
  private final IncidentJob job;
  private final Revisions revisions;
  private final int maxIncidents;

  /** The command of a row: empty for none, or null to return to the suggestion. */
  public record Decision(@Nullable Integer row, @Nullable String command) {}

  /** A new incident. */
  public record Created(String id, String document) {}

  /** The records of an incident as they are read now, and the edits in their numbering. */
  public record Records(IncidentContent content, Edits edits, Optional<BuiltInIncident> builtIn) {}

  private record Listing(List<IncidentStore.Summary> incidents, List<BuiltIn> builtIn) {}

  private record BuiltIn(String id, String summary) {}

  private record Status(
      String state, int percent, boolean outdated, String error, @Nullable RawValue result) {}

  /** The limits are {@code skew.limits}, which the parser of scenarios enforces too. */
  public Incidents(
      Jobs jobs,
      Database database,
      BudgetedRunner runner,
      Config limits,
      Function<String, Scenario> parser,
      Function<Scenario, Optional<String>> exceededLimit) {
    this.store = new IncidentStore(database, Clock.systemUTC());
    this.queue = new AnalysisQueue(jobs, store, runner, limits.getDuration("incident-time"));
    this.builder = new IncidentBuilder(parser);
    this.job = new IncidentJob(parser, exceededLimit, Dialog.NONE);
    this.revisions = new Revisions(builder, job);
    this.maxIncidents = limits.getInt("incidents");
  }

  public String list() {
    List<BuiltIn> builtIn = new ArrayList<>();
    for (BuiltInIncident each : BuiltInIncidents.all()) {
      String description = builder.parser().apply(each.scenarioText()).description();
      builtIn.add(new BuiltIn(each.name(), description.split("\\.\\s", 2)[0]));
    }
    return JsonText.of(new Listing(store.list(), builtIn));
  }

  public Created create(IncidentSource source) {
    String id = UUID.randomUUID().toString().replace("-", "").substring(0, 10);
    Revised first = revisions.first(id, source);
    IncidentDocument document = first.document();
    Input input = new Input(1, JsonText.of(source), JsonText.of(first.edits()));
    String json = JsonText.of(document);
    if (!store.create(id, document.name(), input, json, maxIncidents)) {
      throw new IncidentException(
          Kind.CONFLICT,
          "the server has reached skew.limits.incidents (%d); delete one".formatted(maxIncidents));
    }
    return new Created(id, json);
  }

  public String get(String id) {
    return JsonText.of(document(id));
  }

  private IncidentDocument document(String id) {
    return BuiltInIncidents.find(id)
        .map(given -> builder.builtIn(given).document())
        .or(() -> store.document(id).map(json -> Documents.read(json, IncidentDocument.class)))
        .orElseThrow(() -> unknown(id));
  }

  public void delete(String id) {
    requireStored(id);
    if (!store.delete(id)) {
      throw unknown(id);
    }
  }

  /** Applies all decisions or none, and returns the incident. */
  public String decide(String id, List<@Nullable Decision> decisions) {
    Stored stored = draftable(id);
    Edits edits = stored.edits;
    for (Decision each : decisions) {
      if (each == null || each.row() == null) {
        throw new BadInputException("decisions: each entry requires a row");
      }
      edits = edits.withCommand(each.row(), each.command());
    }
    return edit(stored, edits);
  }

  /** Applies all answers or none, by topic, and returns the incident. Null resets a fact. */
  public String answer(String id, Map<String, @Nullable String> answers) {
    Stored stored = draftable(id);
    return edit(stored, stored.edits.withAnswers(answers));
  }

  /** Replays the incident on the team's scenario, or if that is null, on a drafted one. */
  public String replayOn(String id, @Nullable NamedFile scenario) {
    Stored stored = draftable(id);
    return edit(stored, stored.edits.withScenario(scenario));
  }

  /**
   * Replaces the scenario with a written one, or if that is null, returns to the draft.
   *
   * @param revision the one that the user edited; null to replace any
   */
  public String write(String id, @Nullable String scenario, @Nullable Integer revision) {
    Stored stored = scenario == null ? draftable(id) : stored(id);
    if (revision != null && revision != stored.revision) {
      throw new IncidentException(
          Kind.CONFLICT, "the incident has changed since revision " + revision + "; load it again");
    }
    boolean isUnchanged = Objects.equals(scenario, stored.edits.written());
    return isUnchanged ? get(id) : edit(stored, stored.edits.withWritten(scenario));
  }

  /**
   * The scenario for a sandbox that plays the replay. It states the role of each step, which a
   * sandbox cannot infer without the record.
   */
  public String playback(String id) {
    return JsonText.of(Map.of("scenario", DrillScenarios.ofPlayback(incident(id))));
  }

  /** The edits refer to the stored rows. Fails unless those are still the latest revision. */
  private String edit(Stored stored, Edits after) {
    Revised next = revisions.next(stored.source, document(stored.id), stored.edits, after);
    String json = JsonText.of(next.document());
    if (!store.revise(stored.id, stored.revision + 1, JsonText.of(next.edits()), json)) {
      throw new IncidentException(Kind.CONFLICT, "the incident changed meanwhile; try again");
    }
    return json;
  }

  private Records records(String id) {
    Optional<BuiltInIncident> builtIn = BuiltInIncidents.find(id);
    return builtIn.isPresent()
        ? new Records(IncidentContent.of(builtIn.get()), Edits.NONE, builtIn)
        : records(stored(id));
  }

  private Records records(Stored stored) {
    IncidentContent content = revisions.read(stored.source, stored.edits);
    Edits edits = Redraft.of(document(stored.id), content, stored.edits).apply(stored.edits);
    return new Records(content, edits, Optional.empty());
  }

  /** All rows, in the form that {@code skew import} prints and reads. */
  public String timeline(String id) {
    List<Row> rows = records(id).content.timeline().rows();
    return JsonText.object(json -> json.putObjects("rows", rows, TimelineJson::write));
  }

  /** Fits the faults in the metrics, and then changes the incident to use their times and sizes. */
  public String fit(String id, long seed) {
    Stored stored = draftable(id);
    Records records = records(stored);
    Work<DraftReport> fit = prepare(records.content, records.edits, Fitting.Step.FIT_METRICS, seed);
    Function<SimulationRunner, FitResult> compute =
        runner -> {
          FitResult result =
              FitResult.of(fit.run(whileUnchanged(stored, runner)).fit().orElseThrow());
          edit(stored, stored.edits.withFit(result));
          return result;
        };
    return submit(id, stored.revision, AnalysisKind.FIT, new Work<>(fit.runs(), compute));
  }

  /** Stops a fit whose result could no longer be stored. */
  private SimulationRunner whileUnchanged(Stored stored, SimulationRunner runner) {
    return (run, listener) -> {
      if (revision(stored.id) != stored.revision) {
        throw new IncidentException(
            Kind.CONFLICT, "the incident changed during the fit; run it again");
      }
      return runner.run(run, listener);
    };
  }

  /** Tries the likeliest causes, or fits the given one and then changes the incident to use it. */
  public String tryCauses(String id, @Nullable String cause, long seed) {
    Stored stored = draftable(id);
    Records records = records(stored);
    Work<DraftReport> trials =
        cause == null
            ? prepare(records.content, records.edits, Fitting.Step.RANK_CAUSES, seed)
            : prepare(
                    records.content,
                    records.edits.withAnswer(Topic.CAUSE, cause),
                    Fitting.Step.FIT_CAUSE,
                    seed)
                .map(fitted -> storeCause(stored, fitted));
    return submit(
        id, stored.revision, AnalysisKind.CAUSES, trials.map(it -> Map.of("trials", it.trials())));
  }

  private DraftReport storeCause(Stored stored, DraftReport fitted) {
    edit(stored, stored.edits.withAnswer(Topic.CAUSE, fitted.trials().get(0).cause()));
    return fitted;
  }

  private Work<DraftReport> prepare(
      IncidentContent content, Edits edits, Fitting.Step step, long seed) {
    Subject subject = new Subject.ToDraft(content, edits, Fitting.only(step));
    return job.prepare(new IncidentRequest(subject, Questions.NONE, seed))
        .map(report -> report.draft().orElseThrow());
  }

  public String suggestItems(String id) {
    Answers answers =
        revisions.runAtOnce(new Subject.Existing(incident(id)), Questions.SUGGESTIONS).answers();
    return JsonText.of(
        new TreeMap<>(
            Map.of(
                "items",
                answers.suggestedItems().orElseThrow(),
                "settings",
                answers.suggestedSettings().orElseThrow())));
  }

  /** Queues the question of a kind about the scenario that the incident's document shows. */
  public String ask(
      String id,
      AnalysisKind kind,
      Questions question,
      Function<Scenario, TeamMonitoring> monitoring,
      long seed) {
    Incident incident = incident(id);
    var request = new IncidentRequest(new Subject.Existing(incident), question, monitoring, seed);
    return submit(
        id,
        incident.document().revision(),
        kind,
        job.prepare(request).map(report -> answerOf(kind, report.answers())));
  }

  private static Object answerOf(AnalysisKind kind, Answers answers) {
    return switch (kind) {
      case REPLAY -> answers.replay().orElseThrow();
      case WHAT_IF -> answers.whatIf().orElseThrow();
      case RULES -> answers.rules().orElseThrow();
      case FIT, CAUSES, IMPORT -> throw new IllegalArgumentException(kind + " is not a question");
    };
  }

  /** The incident on its written scenario; empty if it has none. */
  public Optional<Incident> written(String id) {
    return document(id).written() ? Optional.of(incident(id)) : Optional.empty();
  }

  /** Queues a request on the incident's records, whose result is the job's whole report. */
  public String runImport(String id, Function<Records, IncidentRequest> request) {
    int revision = revision(id);
    Work<IncidentReport> work = job.prepare(request.apply(records(id)));
    return submit(
        id,
        revision,
        AnalysisKind.IMPORT,
        work.map(report -> new RawValue(JsonText.object(report::writeJson))));
  }

  private String submit(String id, int revision, AnalysisKind kind, Work<?> work) {
    queue.submit(id, revision, kind, work);
    return status(id, kind);
  }

  public String status(String id, AnalysisKind kind) {
    int revision = revision(id);
    IncidentStore.Analysis found = queue.find(id, kind).orElse(null);
    if (found == null) {
      return JsonText.of(new Status("none", 0, false, "", null));
    }
    return JsonText.of(
        new Status(
            found.state(),
            found.percent(),
            kind != AnalysisKind.FIT && found.revision() != revision,
            found.state().equals(IncidentStore.FAILED) ? found.body() : "",
            found.state().equals(IncidentStore.DONE) ? new RawValue(found.body()) : null));
  }

  /** Stops an analysis, or deletes its result. */
  public void discard(String id, AnalysisKind kind) {
    int unused = revision(id); // throws if the incident is unknown
    store.discard(id, kind);
  }

  /** An HTML page with the timeline and every result that is up to date. */
  public String report(String id) {
    IncidentDocument document = document(id);
    Answers answers =
        new Answers(
            result(document, AnalysisKind.REPLAY, IncidentReplay.class),
            result(document, AnalysisKind.WHAT_IF, WhatIf.class),
            result(document, AnalysisKind.RULES, RuleCheck.class),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return IncidentReport.of(document, answers).html();
  }

  /** The scenario of the drill, whose debrief gives the check of the latest replay. */
  public String drill(String id) {
    IncidentDocument document = document(id);
    if (document.drill().isEmpty()) {
      throw new IncidentException(Kind.CONFLICT, whyNoDrill(document));
    }
    String text = document.drill();
    if (!document.builtIn()) {
      Optional<Check> check =
          result(document, AnalysisKind.REPLAY, IncidentReplay.class).map(IncidentReplay::check);
      text = DrillScenarios.of(document, stored(id).edits, check.map(Check::summary));
    }
    return JsonText.of(Map.of("scenario", text));
  }

  private static String whyNoDrill(IncidentDocument document) {
    if (document.written()) {
      return "a drill needs a fault; give a step a command and the role fault";
    }
    return document.hasNoFault()
        ? "the replay has no fault, so it does not reproduce the incident"
        : "the drill would have no fault, or reward a response that the record calls ineffective; see the assumptions, and name another cause";
  }

  private <T> Optional<T> result(IncidentDocument document, AnalysisKind kind, Class<T> type) {
    return store
        .analysis(document.id(), kind)
        .filter(found -> found.state().equals(IncidentStore.DONE))
        .filter(found -> found.revision() == document.revision())
        .map(found -> Documents.read(found.body(), type));
  }

  private Incident incident(String id) {
    Optional<Incident> builtIn = BuiltInIncidents.find(id).map(builder::builtIn);
    if (builtIn.isPresent()) {
      return builtIn.get();
    }
    Stored stored = stored(id);
    return builder.stored(document(id), revisions.read(stored.source, stored.edits), stored.edits);
  }

  private int revision(String id) {
    return BuiltInIncidents.find(id)
        .map(builtIn -> Revision.of(builtIn).number())
        .or(() -> store.revision(id))
        .orElseThrow(() -> unknown(id));
  }

  private record Stored(String id, int revision, IncidentSource source, Edits edits) {}

  private Stored stored(String id) {
    requireStored(id);
    Input input = store.input(id).orElseThrow(() -> unknown(id));
    IncidentSource source = Documents.read(input.source(), IncidentSource.class);
    return new Stored(id, input.revision(), source, Documents.read(input.decisions(), Edits.class));
  }

  private Stored draftable(String id) {
    Stored stored = stored(id);
    if (stored.source.hasOnlySteps()) {
      throw new IncidentException(
          Kind.CONFLICT, "the incident has no postmortem or metrics to draft from; edit its steps");
    }
    return stored;
  }

  private static void requireStored(String id) {
    if (BuiltInIncidents.find(id).isPresent()) {
      throw new IncidentException(Kind.CONFLICT, "a built-in incident cannot be changed");
    }
  }

  private static IncidentException unknown(String id) {
    return new IncidentException(Kind.UNKNOWN, "unknown incident '" + id + "'");
  }
}
