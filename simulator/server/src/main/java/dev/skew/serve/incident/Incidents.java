package dev.skew.serve.incident;

import com.fasterxml.jackson.databind.util.RawValue;
import dev.skew.rehearse.incident.draft.BuiltInIncident;
import dev.skew.rehearse.incident.draft.BuiltInIncidents;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.draft.ReplayKind;
import dev.skew.rehearse.incident.fit.CauseTrials;
import dev.skew.rehearse.incident.fit.Fitter;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.incident.AnalysisQueue.Work;
import dev.skew.serve.incident.IncidentBuilder.Drafted;
import dev.skew.serve.incident.IncidentException.Kind;
import dev.skew.serve.incident.IncidentStore.Input;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalUnavailableException;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.MonitoringSetup;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The stored and the built-in incidents of a server. Methods block, return JSON and throw {@link
 * IncidentException} or {@link JournalUnavailableException}.
 */
public final class Incidents {

  private static final String UNCHECKED =
      "The replay behind this drill had not been checked against the record.";

  private final IncidentStore store;
  private final AnalysisQueue queue;
  private final IncidentBuilder builder;
  private final int maxIncidents;

  /** The settings {@code skew.limits.incidents} and {@code skew.limits.incident-time}. */
  public record Limits(int incidents, Duration time) {}

  /** The command of a row: empty for none, or null to return to the suggestion. */
  public record Decision(@Nullable Integer row, @Nullable String command) {}

  /** A new incident. */
  public record Created(String id, String document) {}

  private record Listing(List<IncidentStore.Summary> incidents, List<BuiltIn> builtIn) {}

  private record BuiltIn(String id, String summary) {}

  private record Status(
      String state, int percent, boolean outdated, String error, @Nullable RawValue result) {}

  /** The parser reads the text of a scenario, and enforces the server's limits on it. */
  public Incidents(
      Jobs jobs,
      Database database,
      BudgetedRunner runner,
      Limits limits,
      Function<String, Scenario> parser) {
    this.store = new IncidentStore(database, Clock.systemUTC());
    this.queue = new AnalysisQueue(jobs, store, runner, limits.time());
    this.builder = new IncidentBuilder(parser);
    this.maxIncidents = limits.incidents();
  }

  public String list() {
    List<BuiltIn> builtIn = new ArrayList<>();
    for (BuiltInIncident each : BuiltInIncidents.all()) {
      String description = builder.parser().apply(each.scenarioText()).description();
      builtIn.add(new BuiltIn(each.name(), description.split("\\.\\s", 2)[0]));
    }
    return Documents.write(new Listing(store.list(), builtIn));
  }

  public Created create(IncidentSource source) {
    String id = UUID.randomUUID().toString().replace("-", "").substring(0, 10);
    Edits edits = source.edits();
    Drafted drafted = builder.drafted(id, 1, builder.read(source, edits), edits, null);
    IncidentDocument document = drafted.document();
    Input input = new Input(1, Documents.write(source), Documents.write(drafted.edits()));
    String json = Documents.write(document);
    if (!store.create(id, document.name(), input, json, maxIncidents)) {
      throw new IncidentException(
          Kind.CONFLICT,
          "the server has reached skew.limits.incidents (%d); delete one".formatted(maxIncidents));
    }
    return new Created(id, json);
  }

  public String get(String id) {
    return Documents.write(document(id));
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
    Input input = stored(id);
    Edits edits = edits(input);
    for (Decision each : decisions) {
      if (each == null || each.row() == null) {
        throw IncidentException.invalid("decisions: each entry requires a row");
      }
      edits = edits.withCommand(each.row(), each.command());
    }
    return edit(id, input, edits);
  }

  /** Applies all answers or none, by topic, and returns the incident. Null resets a fact. */
  public String answer(String id, Map<String, @Nullable String> answers) {
    Input input = stored(id);
    return edit(id, input, edits(input).withAnswers(answers));
  }

  /** Replays the incident on the team's scenario, or if that is null, on a drafted one. */
  public String replayOn(String id, IncidentSource.@Nullable File scenario) {
    Input input = stored(id);
    return edit(id, input, edits(input).withScenario(scenario));
  }

  /** The edits refer to the rows of the input. Fails unless that is still the latest revision. */
  private String edit(String id, Input input, Edits after) {
    IncidentSource.Content content = content(input, after);
    Redraft redraft = redraft(id, content, edits(input).withScenario(after.scenario()));
    int revision = input.revision() + 1;
    Drafted drafted = builder.drafted(id, revision, content, redraft.apply(after), redraft);
    String json = Documents.write(drafted.document());
    if (!store.revise(id, revision, Documents.write(drafted.edits()), json)) {
      throw new IncidentException(Kind.CONFLICT, "the incident changed meanwhile; try again");
    }
    return json;
  }

  private Redraft redraft(String id, IncidentSource.Content content, Edits edits) {
    return new Redraft(document(id), content.timeline().rows(), edits.findings(content.metrics()));
  }

  /** Fits the faults in the metrics, and then changes the incident to use their times and sizes. */
  public String fit(String id, long seed) {
    Input input = stored(id);
    IncidentSource.Content content = content(input, edits(input));
    Analysis metrics = content.metrics();
    if (metrics == null || metrics.findings().isEmpty()) {
      throw IncidentException.invalid(
          "there is nothing to fit; import the incident with a metrics dump that shows a fault");
    }
    Edits before = redraft(id, content, edits(input)).apply(edits(input));
    Function<List<Finding>, Scenario> scenario =
        findings -> {
          Scenario trial = builder.scenario(content, before, findings);
          if (revision(id) != input.revision()) {
            throw new IncidentException(
                Kind.CONFLICT, "the incident changed during the fit; run it again");
          }
          return trial;
        };
    Function<SimulationRunner, Object> compute =
        runner -> {
          FitResult result =
              FitResult.of(Fitter.fit(metrics, scenario, seed, Fitter.DEFAULT_RUNS, runner));

          edit(id, input, edits(input).withFit(result));
          return result;
        };
    queue.submit(id, input.revision(), AnalysisKind.FIT, new Work(Fitter.DEFAULT_RUNS, compute));
    return status(id, AnalysisKind.FIT);
  }

  /** Tries the likeliest causes, or fits the given one and then changes the incident to use it. */
  public String tryCauses(String id, @Nullable String cause, long seed) {
    Input input = stored(id);
    IncidentSource.Content content = content(input, edits(input));
    Edits before = redraft(id, content, edits(input)).apply(edits(input));
    Draft draft =
        builder.draft(
            content,
            cause == null ? before : withCause(before, cause),
            before.findings(content.metrics()));
    if (draft.impact().start().isEmpty() || draft.causes().isEmpty()) {
      throw IncidentException.invalid(
          "causes are tried on an incident that has a start and an application, and no metrics");
    }
    if (cause != null && draft.impact().chain().isEmpty()) {
      throw IncidentException.invalid("cause: only a fault of the catalog can be fitted");
    }
    Function<SimulationRunner, Object> compute =
        runner -> {
          CauseTrials trials = new CauseTrials(draft, seed, runner);
          List<CauseTrials.Trial> tried = cause == null ? trials.rank() : List.of(trials.fit());
          if (cause != null) {
            edit(id, input, withCause(edits(input), tried.get(0).cause()));
          }
          return Map.of("trials", tried);
        };
    int runs = cause == null ? CauseTrials.TRIED : CauseTrials.MAX_RUNS;
    queue.submit(id, input.revision(), AnalysisKind.CAUSES, new AnalysisQueue.Work(runs, compute));
    return status(id, AnalysisKind.CAUSES);
  }

  private static Edits withCause(Edits edits, String cause) {
    return edits.withAnswers(Map.of(Topic.CAUSE.label(), cause));
  }

  public String replay(String id, long seed) {
    return start(
        id, AnalysisKind.REPLAY, it -> new Work(1, run -> IncidentReplay.run(it, seed, run)));
  }

  /** Moves the given changes, or if they are null, the response. */
  public String whatIf(String id, Duration sooner, @Nullable List<String> changes, long seed) {
    return start(id, AnalysisKind.WHAT_IF, it -> WhatIf.prepare(it, sooner, changes, seed));
  }

  /** Compares each action item with the replay. Without rules, the built-in ones page. */
  public String whatIf(String id, List<String> items, Rules rules, long seed) {
    return start(
        id, AnalysisKind.WHAT_IF, it -> WhatIf.prepare(it, actionItems(it, rules, seed), items));
  }

  public String suggestItems(String id, Rules rules) {
    return Documents.write(Map.of("items", actionItems(incident(id), rules, 1).suggestions()));
  }

  private ActionItems actionItems(Incident incident, Rules rules, long seed) {
    Scenario scenario = rules.profile().apply(incident.scenario());
    return new ActionItems(
        incident.document().scenario(),
        incident.request(seed).withScenario(scenario),
        rules.setup().apply(scenario).alerting(),
        Optional.ofNullable(incident.document().impact()).map(IncidentDocument.Impact::recorded),
        incident.document().replays(ReplayKind.SYMPTOM),
        builder.parser());
  }

  /**
   * The user's monitoring, which depends on the scenario.
   *
   * @param profile applies the monitoring profile
   * @param setup reads the rules and the routing
   */
  public record Rules(UnaryOperator<Scenario> profile, Function<Scenario, MonitoringSetup> setup) {}

  /** Compares with the page in the given row, or if it is null, with the built-in rules. */
  public String checkRules(String id, Rules rules, @Nullable Integer pageRow, long seed) {
    return start(
        id,
        AnalysisKind.RULES,
        incident -> {
          Scenario scenario = rules.profile().apply(incident.scenario());
          return RuleCheck.prepare(
              incident, scenario, rules.setup().apply(scenario), pageRow, seed);
        });
  }

  private String start(String id, AnalysisKind kind, Function<Incident, Work> work) {
    Incident incident = incident(id);
    queue.submit(id, incident.document().revision(), kind, work.apply(incident));
    return status(id, kind);
  }

  public String status(String id, AnalysisKind kind) {
    int revision = revision(id);
    IncidentStore.Analysis found = queue.find(id, kind).orElse(null);
    if (found == null) {
      return Documents.write(new Status("none", 0, false, "", null));
    }
    return Documents.write(
        new Status(
            found.state(),
            found.percent(),
            kind != AnalysisKind.FIT && found.revision() != revision,
            found.state().equals(IncidentStore.FAILED) ? found.body() : "",
            found.state().equals(IncidentStore.DONE) ? new RawValue(found.body()) : null));
  }

  /** Stops an analysis, or deletes its result. */
  public void discard(String id, AnalysisKind kind) {
    int unused = revision(id);
    store.discard(id, kind);
  }

  /** An HTML page with the timeline and every result that is up to date. */
  public String report(String id) {
    IncidentDocument document = document(id);
    return new IncidentReport(
            document,
            result(document, AnalysisKind.REPLAY, IncidentReplay.class),
            result(document, AnalysisKind.WHAT_IF, WhatIf.class),
            result(document, AnalysisKind.RULES, RuleCheck.class))
        .render();
  }

  /** The scenario of the drill, whose debrief gives the check of the latest replay. */
  public String drill(String id) {
    IncidentDocument document = document(id);
    if (document.drill().isEmpty()) {
      throw new IncidentException(
          Kind.CONFLICT,
          document.replays(ReplayKind.NONE)
              ? "the replay has no fault, so it does not reproduce the incident"
              : "the drill would have no fault, or reward a response that the record calls ineffective; see the assumptions, and name another cause");
    }
    if (document.builtIn()) {
      return Documents.write(Map.of("scenario", document.drill()));
    }
    String check =
        Optional.ofNullable(result(document, AnalysisKind.REPLAY, IncidentReplay.class))
            .map(IncidentReplay::check)
            .map(Check::summary)
            .orElse(UNCHECKED);
    String text = edits(stored(id)).withModel(document.drill());
    return Documents.write(
        Map.of("scenario", DrillScenarios.withDebrief(text, check, document.assumptions())));
  }

  private <T> @Nullable T result(IncidentDocument document, AnalysisKind kind, Class<T> type) {
    return store
        .analysis(document.id(), kind)
        .filter(found -> found.state().equals(IncidentStore.DONE))
        .filter(found -> found.revision() == document.revision())
        .map(found -> Documents.read(found.body(), type))
        .orElse(null);
  }

  private Incident incident(String id) {
    Optional<Incident> builtIn = BuiltInIncidents.find(id).map(builder::builtIn);
    if (builtIn.isPresent()) {
      return builtIn.get();
    }
    Input input = stored(id);
    return builder.stored(document(id), content(input, edits(input)), edits(input));
  }

  private int revision(String id) {
    return BuiltInIncidents.find(id)
        .map(IncidentBuilder::revision)
        .or(() -> store.revision(id))
        .orElseThrow(() -> unknown(id));
  }

  private Input stored(String id) {
    requireStored(id);
    return store.input(id).orElseThrow(() -> unknown(id));
  }

  private IncidentSource.Content content(Input input, Edits edits) {
    return builder.read(Documents.read(input.source(), IncidentSource.class), edits);
  }

  private static Edits edits(Input input) {
    return Documents.read(input.decisions(), Edits.class);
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
