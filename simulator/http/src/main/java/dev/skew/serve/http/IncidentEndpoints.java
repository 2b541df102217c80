package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.StatusCodes.CREATED;
import static org.apache.pekko.http.javadsl.model.StatusCodes.OK;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import dev.skew.incidents.IncidentRequest;
import dev.skew.incidents.RunOrigin;
import dev.skew.incidents.analysis.ItemQuestions;
import dev.skew.incidents.analysis.PageReference;
import dev.skew.incidents.analysis.Questions;
import dev.skew.incidents.analysis.Shift;
import dev.skew.incidents.analysis.TeamMonitoring;
import dev.skew.incidents.change.ItemFiles;
import dev.skew.incidents.document.Incident;
import dev.skew.incidents.source.NamedFile;
import dev.skew.rehearse.recording.Recording;
import dev.skew.rehearse.scenario.AwaitedRules;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.history.HistorySources;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.RuleField;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.incident.AnalysisKind;
import dev.skew.serve.incident.IncidentException;
import dev.skew.serve.incident.IncidentSource;
import dev.skew.serve.incident.Incidents;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.journal.Database;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.HistoryMemory;
import dev.skew.serve.sandbox.MonitoringSetup;
import dev.skew.world.fault.Quantities;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Location;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/** Incidents: their timelines, analyses and reports. */
final class IncidentEndpoints {

  private static final String INCIDENTS = "/api/incidents";
  private static final String INCIDENT = INCIDENTS + "/{incident}";
  private static final MonitoringRequest BUILT_IN = new MonitoringRequest(null, null, null);

  private final Incidents incidents;
  private final SandboxFactory factory;
  private final ScenarioDirectory scenarios;
  private final HistorySources sources;
  private final Executor blocking;

  record DecisionsRequest(@Nullable List<Incidents.@Nullable Decision> decisions) {}

  record AnswersRequest(@Nullable Map<String, @Nullable String> answers) {}

  record ScenarioRequest(@Nullable NamedFile scenario) {}

  record WrittenRequest(@Nullable JsonNode scenario, @Nullable Integer revision) {}

  record SeedRequest(@Nullable Long seed) {}

  record WhatIfRequest(
      @Nullable String sooner,
      @Nullable List<String> changes,
      @Nullable List<String> items,
      @Nullable List<@Nullable NamedFile> files,
      @Nullable Boolean whatHelps,
      @Nullable String firstPage,
      @Nullable JsonNode rules,
      @Nullable String routing,
      @Nullable String profile,
      @Nullable Long seed) {}

  record CauseRequest(@Nullable String cause, @Nullable Long seed) {}

  record RulesRequest(
      @Nullable JsonNode rules,
      @Nullable String routing,
      @Nullable String profile,
      @Nullable Integer firstPage,
      @Nullable Long seed) {}

  IncidentEndpoints(
      ActorSystem<?> system,
      Jobs jobs,
      Database database,
      ScenarioDirectory scenarios,
      SandboxFactory factory,
      Executor blocking) {
    Config limits = system.settings().config().getConfig("skew.limits");
    this.incidents =
        new Incidents(
            jobs,
            database,
            new BudgetedRunner(factory.budget()),
            limits,
            text ->
                factory.read(new ScenarioDirectory.ScenarioSource(ScenarioDirectory.INLINE, text)),
            factory::exceededLimit);
    this.factory = factory;
    this.scenarios = scenarios;
    this.sources = HistorySources.of(system.settings().config().getConfig("skew"));
    this.blocking = blocking;
  }

  List<Endpoint> all() {
    List<Endpoint> all = new ArrayList<>();
    Collections.addAll(
        all,
        Access.SERVER.get(INCIDENTS, call -> ok(incidents::list)),
        Access.SERVER.post(
            INCIDENTS, call -> withLargeBody(call, IncidentSource.class, this::create)),
        Access.SERVER.get(INCIDENT, call -> ok(() -> incidents.get(id(call)))),
        Access.SERVER.delete(INCIDENT, call -> empty(() -> incidents.delete(id(call)))),
        post("decisions", DecisionsRequest.class, OK, this::decide),
        post("answers", AnswersRequest.class, OK, this::answer),
        post(
            "scenario",
            ScenarioRequest.class,
            OK,
            (id, it) -> incidents.replayOn(id, it.scenario())),
        post("written", WrittenRequest.class, OK, this::write),
        Access.SERVER.get(INCIDENT + "/playback", call -> ok(() -> incidents.playback(id(call)))),
        Access.SERVER.get(INCIDENT + "/drill", call -> ok(() -> incidents.drill(id(call)))),
        post("replay", SeedRequest.class, CREATED, this::replay),
        post("fit", SeedRequest.class, CREATED, (id, it) -> incidents.fit(id, seed(it.seed()))),
        post(
            "causes",
            CauseRequest.class,
            CREATED,
            (id, it) -> incidents.tryCauses(id, it.cause(), seed(it.seed()))),
        post("what-if", WhatIfRequest.class, CREATED, this::whatIf),
        Access.SERVER.get(
            INCIDENT + "/action-items", call -> ok(() -> incidents.suggestItems(id(call)))),
        post("rules", RulesRequest.class, CREATED, this::checkRules),
        Access.SERVER.post(INCIDENT + "/import", this::startImport),
        Access.SERVER.get(INCIDENT + "/timeline", call -> ok(() -> incidents.timeline(id(call)))),
        Access.SERVER.get(INCIDENT + "/report", this::report));
    for (AnalysisKind kind : AnalysisKind.values()) {
      String path = INCIDENT + "/" + kind.label();
      all.add(Access.SERVER.get(path, call -> ok(() -> incidents.status(id(call), kind))));
      all.add(Access.SERVER.delete(path, call -> empty(() -> incidents.discard(id(call), kind))));
    }
    return all;
  }

  private <T> Endpoint post(
      String resource, Class<T> type, StatusCode status, BiFunction<String, T, String> action) {
    return Access.SERVER.post(
        INCIDENT + "/" + resource,
        call ->
            call.json(type)
                .thenCompose(
                    request -> respond(() -> json(status, action.apply(id(call), request)))));
  }

  /** Reads a body that can hold metrics or a recording, and so has the size limit of recordings. */
  private <T> CompletionStage<HttpResponse> withLargeBody(
      Call call, Class<T> type, Function<T, HttpResponse> action) {
    return call.recording()
        .thenApply(body -> (body.isEmpty() ? "{}" : body).getBytes(StandardCharsets.UTF_8))
        .thenCompose(bytes -> respond(() -> action.apply(Bodies.read(bytes, type))));
  }

  private HttpResponse create(IncidentSource source) {
    Incidents.Created created;
    try (HistoryMemory memory = new HistoryMemory(factory.budget())) {
      created = incidents.create(source.downloaded(sources, memory.limit()));
    }
    return json(CREATED, created.document())
        .addHeader(Location.create(INCIDENTS + "/" + created.id()));
  }

  private String decide(String id, DecisionsRequest request) {
    return incidents.decide(
        id,
        HttpProblem.required(
            request.decisions(), "decisions", "a list of rows and their commands"));
  }

  private String answer(String id, AnswersRequest request) {
    return incidents.answer(
        id, HttpProblem.required(request.answers(), "answers", "an object with a value by topic"));
  }

  /** Only an explicit null discards the text. */
  private String write(String id, WrittenRequest request) {
    JsonNode text = request.scenario();
    if (text == null || !(text.isTextual() || text.isNull())) {
      throw HttpProblem.badRequest("scenario: give its text, or null to return to the draft");
    }
    return incidents.write(id, text.textValue(), request.revision());
  }

  private String replay(String id, SeedRequest request) {
    return incidents.ask(
        id, AnalysisKind.REPLAY, Questions.REPLAY, TeamMonitoring::builtIn, seed(request.seed()));
  }

  private String whatIf(String id, WhatIfRequest request) {
    var given = new MonitoringRequest(request.rules(), request.routing(), request.profile());
    boolean findsHelp = Boolean.TRUE.equals(request.whatHelps());
    boolean hasItems = findsHelp || request.items() != null;
    long seed = seed(request.seed());
    if (hasItems
        ? request.sooner() != null || request.changes() != null
        : !given.equals(BUILT_IN) || request.files() != null || request.firstPage() != null) {
      throw HttpProblem.badRequest("give either sooner and changes, or items and their rules");
    }
    if (hasItems) {
      var items =
          new ItemQuestions(
              ItemQuestions.parse(request.items(), ItemFiles.of(request.files())),
              findsHelp,
              false,
              false,
              PageReference.parse(request.firstPage()));
      return incidents.ask(id, AnalysisKind.WHAT_IF, Questions.of(items), monitoring(given), seed);
    }
    String text = HttpProblem.required(request.sooner(), "sooner", "a duration such as 10m or -5m");
    Duration sooner = HttpProblem.parse("sooner", () -> Quantities.signedDuration(text));
    Shift shift = new Shift(sooner, Optional.ofNullable(request.changes()));
    return incidents.ask(
        id, AnalysisKind.WHAT_IF, Questions.of(shift), TeamMonitoring::builtIn, seed);
  }

  private String checkRules(String id, RulesRequest request) {
    var given = new MonitoringRequest(request.rules(), request.routing(), request.profile());
    given.requireRules();
    Integer row = request.firstPage();
    PageReference page =
        row == null ? new PageReference.BuiltInRules() : new PageReference.InRow(row);
    return incidents.ask(
        id, AnalysisKind.RULES, Questions.ofRules(page), monitoring(given), seed(request.seed()));
  }

  private CompletionStage<HttpResponse> startImport(Call call) {
    return withLargeBody(
        call,
        IncidentImportBody.class,
        body ->
            json(
                CREATED,
                incidents.runImport(id(call), records -> importRequest(id(call), records, body))));
  }

  private IncidentRequest importRequest(
      String id, Incidents.Records records, IncidentImportBody body) {
    Optional<Recording> recording = body.readRecording();
    if (recording.isPresent()) {
      return onRecording(records, body, recording.get());
    }
    if (body.hasScenario()) {
      return onScenario(records, body);
    }
    return incidents
        .written(id)
        .map(incident -> onWritten(incident, body))
        .orElseGet(() -> toDraft(records, body));
  }

  /** Without a question, it is replayed and checked, as a scenario in the request would be. */
  private IncidentRequest onWritten(Incident incident, IncidentImportBody body) {
    Questions questions = body.questions().isEmpty() ? Questions.REPLAY : body.questions();
    requireUseOfMonitoring(questions, body);
    return new IncidentRequest(
        body.onWritten(incident), questions, monitoring(body.monitoring()), seed(body.seed()));
  }

  private static void requireUseOfMonitoring(Questions questions, IncidentImportBody body) {
    if (!questions.usesMonitoring() && !body.monitoring().equals(BUILT_IN)) {
      throw HttpProblem.badRequest(
          "rules, routing and profile require scenario, recording, checkRules, items or saveCheck");
    }
  }

  private IncidentRequest toDraft(Incidents.Records records, IncidentImportBody body) {
    Questions questions = body.questions();
    requireUseOfMonitoring(questions, body);
    return new IncidentRequest(
        body.toDraft(records), questions, monitoringOfDraft(body.monitoring()), seed(body.seed()));
  }

  private IncidentRequest onScenario(Incidents.Records records, IncidentImportBody body) {
    var source = scenarios.resolve(body.scenario()).withModel(body.model());
    RunRequest run = RunRequest.of(factory.read(source), seed(body.seed()));
    return new IncidentRequest(
        body.onRun(records, run, new RunOrigin.OfScenario(source.text())), body.questions(),
        monitoring(scenarios.monitoring(source, body.monitoring())), run.seed());
  }

  private IncidentRequest onRecording(
      Incidents.Records records, IncidentImportBody body, Recording recording) {
    var source =
        new ScenarioDirectory.ScenarioSource(
            recording.scenarioFile(), recording.scenarioText(), recording.model());
    RunRequest run = recording.request(factory.read(source));
    return new IncidentRequest(
        body.onRun(records, run, new RunOrigin.OfRecording(recording)),
        body.questions(),
        scenario -> monitoringOfRecording(body, recording, scenario),
        run.seed());
  }

  private TeamMonitoring monitoringOfRecording(
      IncidentImportBody body, Recording recording, Scenario scenario) {
    TeamMonitoring files = monitoring(body.monitoringOver(recording)).apply(scenario);
    AlertingConfig alerting = files.alerting();
    Set<String> ignored = Set.copyOf(recording.ignoredAlerts());
    boolean isCustomized = files.origin() != TeamMonitoring.Origin.BUILT_IN || !ignored.isEmpty();
    return new TeamMonitoring(
        files.scenario(),
        new AlertingConfig(alerting.rules(), alerting.skipped(), alerting.routing(), ignored),
        TeamMonitoring.Origin.of(!RuleField.isAbsent(body.rules()), isCustomized),
        files.notes());
  }

  private Function<Scenario, TeamMonitoring> monitoring(MonitoringRequest given) {
    return incident -> {
      Scenario scenario = given.readProfile().map(incident::withMonitoring).orElse(incident);
      MonitoringSetup setup = factory.monitoring(given, scenario);
      var origin =
          TeamMonitoring.Origin.of(!RuleField.isAbsent(given.rules()), given.routing() != null);
      AlertingConfig alerting = setup.alerting();
      Scenario bound =
          RuleField.isAbsent(given.rules())
              ? scenario
              : AwaitedRules.bind(scenario, alerting.rules());
      return new TeamMonitoring(bound, alerting, origin, setup.notes().notes());
    };
  }

  /**
   * The files are read for a draft after its fit, when the response has been sent. Their syntax is
   * therefore checked now, and a later problem fails the analysis.
   */
  private Function<Scenario, TeamMonitoring> monitoringOfDraft(MonitoringRequest given) {
    given.read(given.referenceScenario());
    return draft -> {
      try {
        return monitoring(given).apply(draft);
      } catch (HttpProblem e) {
        throw new BadInputException(String.valueOf(e.getMessage()));
      }
    };
  }

  private CompletionStage<HttpResponse> report(Call call) {
    return respond(
        () ->
            HttpResponse.create()
                .withEntity(ContentTypes.TEXT_HTML_UTF8, incidents.report(id(call)))
                .addHeader(
                    RawHeader.create(
                        "Content-Security-Policy",
                        "default-src 'none'; style-src 'unsafe-inline'")));
  }

  private CompletionStage<HttpResponse> ok(Supplier<String> document) {
    return respond(() -> json(OK, document.get()));
  }

  private CompletionStage<HttpResponse> empty(Runnable action) {
    return respond(
        () -> {
          action.run();
          return Responses.noContent();
        });
  }

  private CompletionStage<HttpResponse> respond(Supplier<HttpResponse> work) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return work.get();
          } catch (IncidentException e) {
            throw problem(e);
          } catch (BadInputException e) {
            throw HttpProblem.badRequest(e);
          }
        },
        blocking);
  }

  private static HttpProblem problem(IncidentException e) {
    StatusCode status =
        switch (e.kind()) {
          case INVALID -> StatusCodes.BAD_REQUEST;
          case UNKNOWN -> StatusCodes.NOT_FOUND;
          case CONFLICT -> StatusCodes.CONFLICT;
          case BUSY -> StatusCodes.TOO_MANY_REQUESTS;
        };
    HttpProblem problem = new HttpProblem(status, String.valueOf(e.getMessage()));
    return e.problems().isEmpty() ? problem : problem.with("problems", e.problems());
  }

  private static HttpResponse json(StatusCode status, String document) {
    return HttpResponse.create()
        .withStatus(status)
        .withEntity(ContentTypes.APPLICATION_JSON, document);
  }

  private static String id(Call call) {
    return call.variable("incident");
  }

  private static long seed(@Nullable Long given) {
    return Objects.requireNonNullElse(given, IncidentRequest.DEFAULT_SEED);
  }
}
