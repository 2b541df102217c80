package dev.skew.serve.http.draft;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.history.HistorySources;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Quotas;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.setup.DraftJob;
import dev.skew.setup.DraftReport;
import dev.skew.setup.DrillDraftJob;
import dev.skew.setup.DrillDraftRequest;
import dev.skew.training.generate.NoIncidentException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Drafts a system from uploads, and generates an incident on a system. Neither is stored. */
public record DraftEndpoints(
    ScenarioDirectory scenarios,
    SandboxFactory factory,
    HistorySources history,
    Executor blocking) {

  record DrillBody(
      @Nullable JsonNode scenario,
      @Nullable JsonNode rules,
      @Nullable String routing,
      @Nullable String profile,
      @Nullable Long seed,
      @Nullable String fault) {}

  /** Both routes simulate, so they count as replays. A repository has the limit of a recording. */
  public List<Endpoint> all() {
    return List.of(
        Quotas.Kind.REPLAYS.limit(
            Access.SERVER.post(
                "/api/drafts", call -> call.recording().thenApplyAsync(this::draft, blocking))),
        Quotas.Kind.REPLAYS.limit(
            Access.SERVER.post(
                "/api/drafts/drill",
                call -> call.json(DrillBody.class).thenApplyAsync(this::drill, blocking))));
  }

  private HttpResponse draft(String body) {
    DraftBody given = Bodies.read(body.getBytes(StandardCharsets.UTF_8), DraftBody.class);
    BudgetedRunner runner = new BudgetedRunner(factory.budget());
    try {
      DraftReport report =
          HttpProblem.parseFile("files", () -> DraftJob.run(given.toRequest(history), runner));
      return Bodies.json(report::writeJson);
    } catch (BadInputException e) {
      throw HttpProblem.badRequest("cannot draft a system").with("problems", e.problems());
    }
  }

  private HttpResponse drill(DrillBody body) {
    ScenarioDirectory.ScenarioSource source = scenarios.resolve(body.scenario());
    MonitoringRequest files =
        scenarios.monitoring(
            source, new MonitoringRequest(body.rules(), body.routing(), body.profile()));
    Scenario system = factory.read(source, files);
    DrillDraftRequest request =
        new DrillDraftRequest(
            new SourceText(source.file(), source.text()),
            system,
            factory.monitoring(files, system).alerting(),
            Optional.ofNullable(body.seed()),
            Optional.ofNullable(body.fault()));
    return new BudgetedRunner(factory.budget()).withRoomFor(system, () -> draftDrill(request));
  }

  private static HttpResponse draftDrill(DrillDraftRequest request) {
    try {
      return Bodies.json(DrillDraftJob.run(request)::writeJson);
    } catch (NoIncidentException e) {
      throw HttpProblem.badRequest("cannot generate an incident: " + e.getMessage());
    } catch (BadInputException e) {
      throw HttpProblem.invalid("scenario", e.problems());
    }
  }
}
