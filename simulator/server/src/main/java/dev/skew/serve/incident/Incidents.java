package dev.skew.serve.incident;

import com.fasterxml.jackson.databind.util.RawValue;
import com.typesafe.config.Config;
import dev.skew.rehearse.incident.draft.BuiltInIncident;
import dev.skew.rehearse.incident.draft.BuiltInIncidents;
import dev.skew.rehearse.incident.draft.Draft;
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
import dev.skew.serve.incident.IncidentSource.Content;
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
  private final Function<Scenario, Optional<String>> exceededLimit;
  private final int maxIncidents;

  /** The command of a row: empty for none, or null to return to the suggestion. */
  public record Decision(@Nullable Integer row, @Nullable String command) {}

  /** A new incident. */
  public record Created(String id, String document) {}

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
    this.exceededLimit = exceededLimit;
    this.maxIncidents = limits.getInt("incidents");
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
    Stored stored = stored(id);
    Edits edits = stored.edits;
    for (Decision each : decisions) {
      if (each == null || each.row() == null) {
        throw IncidentException.invalid("decisions: each entry requires a row");
      }
      edits = edits.withCommand(each.row(), each.command());
    }
    return edit(stored, edits);
  }

  /** Applies all answers or none, by topic, and returns the incident. Null resets a fact. */
  public String answer(String id, Map<String, @Nullable String> answers) {
    Stored stored = stored(id);
    return edit(stored, stored.edits.withAnswers(answers));
  }

  /** Replays the incident on the team's scenario, or if that is null, on a drafted one. */
  public String replayOn(String id, IncidentSource.@Nullable File scenario) {
    Stored stored = stored(id);
    return edit(stored, stored.edits.withScenario(scenario));
  }

  /** The edits refer to the stored rows. Fails unless those are still the latest revision. */
  private String edit(Stored stored, Edits after) {
    String id = stored.id;
    Content content = builder.read(stored.source, after);
    Redraft redraft = redraft(id, content, stored.edits.withScenario(after.scenario()));
    int revision = stored.revision + 1;
    Drafted drafted = builder.drafted(id, revision, content, redraft.apply(after), redraft);
    String json = Documents.write(drafted.document());
    if (!store.revise(id, revision, Documents.write(drafted.edits()), json)) {
      throw new IncidentException(Kind.CONFLICT, "the incident changed meanwhile; try again");
    }
    return json;
  }

  private Redraft redraft(String id, Content content, Edits edits) {
    return new Redraft(document(id), content.timeline().rows(), edits.findings(content.metrics()));
  }

  /** Fits the faults in the metrics, and then changes the incident to use their times and sizes. */
  public String fit(String id, long seed) {
    Stored stored = stored(id);
    Content content = builder.read(stored.source, stored.edits);
    Analysis metrics = content.metrics();
    if (metrics == null || metrics.findings().isEmpty()) {
      throw IncidentException.invalid(
          "there is nothing to fit; import the incident with a metrics dump that shows a fault");
    }
    Edits before = redraft(id, content, stored.edits).apply(stored.edits);
    Function<List<Finding>, Scenario> scenario =
        findings -> {
          Scenario trial = builder.scenario(content, before, findings);
          if (revision(id) != stored.revision) {
            throw new IncidentException(
                Kind.CONFLICT, "the incident changed during the fit; run it again");
          }
          return trial;
        };
    Function<SimulationRunner, Object> compute =
        runner -> {
          FitResult result =
              FitResult.of(Fitter.fit(metrics, scenario, seed, Fitter.DEFAULT_RUNS, runner));

          edit(stored, stored.edits.withFit(result));
          return result;
        };
    return submit(id, stored.revision, AnalysisKind.FIT, new Work(Fitter.DEFAULT_RUNS, compute));
  }

  /** Tries the likeliest causes, or fits the given one and then changes the incident to use it. */
  public String tryCauses(String id, @Nullable String cause, long seed) {
    Stored stored = stored(id);
    Content content = builder.read(stored.source, stored.edits);
    Edits before = redraft(id, content, stored.edits).apply(stored.edits);
    Edits trial = cause == null ? before : withCause(before, cause);
    Draft draft = builder.draft(content, trial, before.findings(content.metrics()));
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
            edit(stored, withCause(stored.edits, tried.get(0).cause()));
          }
          return Map.of("trials", tried);
        };
    int runs = cause == null ? CauseTrials.TRIED : CauseTrials.MAX_RUNS;
    return submit(id, stored.revision, AnalysisKind.CAUSES, new Work(runs, compute));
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
        incident.document().recorded(),
        Optional.of(incident.replayed()),
        exceededLimit);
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
    return start(id, AnalysisKind.RULES, it -> RuleCheck.prepare(it, rules, pageRow, seed));
  }

  private String start(String id, AnalysisKind kind, Function<Incident, Work> work) {
    Incident incident = incident(id);
    return submit(id, incident.document().revision(), kind, work.apply(incident));
  }

  private String submit(String id, int revision, AnalysisKind kind, Work work) {
    queue.submit(id, revision, kind, work);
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
          document.hasNoFault()
              ? "the replay has no fault, so it does not reproduce the incident"
              : "the drill would have no fault, or reward a response that the record calls ineffective; see the assumptions, and name another cause");
    }
    String text = document.drill();
    if (!document.builtIn()) {
      var replay = Optional.ofNullable(result(document, AnalysisKind.REPLAY, IncidentReplay.class));
      String check = replay.map(IncidentReplay::check).map(Check::summary).orElse(UNCHECKED);
      text =
          DrillScenarios.withDebrief(
              stored(id).edits.withModel(text), check, document.assumptions());
    }
    return Documents.write(Map.of("scenario", text));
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
    Stored stored = stored(id);
    return builder.stored(document(id), builder.read(stored.source, stored.edits), stored.edits);
  }

  private int revision(String id) {
    return BuiltInIncidents.find(id)
        .map(IncidentBuilder::revision)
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

  private static void requireStored(String id) {
    if (BuiltInIncidents.find(id).isPresent()) {
      throw new IncidentException(Kind.CONFLICT, "a built-in incident cannot be changed");
    }
  }

  private static IncidentException unknown(String id) {
    return new IncidentException(Kind.UNKNOWN, "unknown incident '" + id + "'");
  }
}
