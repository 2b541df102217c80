package dev.skew.serve.http.draft;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.coverage.PresumedPages;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Quotas;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.MonitoringSetup;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.draft.Starter;
import dev.skew.setup.metrics.Measurements;
import dev.skew.setup.read.Inputs;
import dev.skew.training.generate.GeneratedIncident;
import dev.skew.training.generate.IncidentGenerator;
import dev.skew.training.generate.NoIncidentException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Drafts a system from uploads, and generates an incident on a system. Neither is stored. */
public record DraftEndpoints(
    ScenarioDirectory scenarios, SandboxFactory factory, Executor blocking) {

  record DraftRequest(
      @Nullable List<@Nullable SourceText> files,
      @Nullable List<@Nullable String> corrections,
      @Nullable String environment) {}

  record DrillRequest(
      @Nullable JsonNode scenario,
      @Nullable JsonNode rules,
      @Nullable String routing,
      @Nullable String profile,
      @Nullable Long seed) {}

  /** Both routes simulate, so they count as replays. A repository has the limit of a recording. */
  public List<Endpoint> all() {
    return List.of(
        Quotas.Kind.REPLAYS.limit(
            Access.SERVER.post(
                "/api/drafts", call -> call.recording().thenApplyAsync(this::draft, blocking))),
        Quotas.Kind.REPLAYS.limit(
            Access.SERVER.post(
                "/api/drafts/drill",
                call -> call.json(DrillRequest.class).thenApplyAsync(this::drill, blocking))));
  }

  private HttpResponse draft(String body) {
    DraftRequest request = Bodies.read(body.getBytes(StandardCharsets.UTF_8), DraftRequest.class);
    Uploads uploads = new Uploads(request.files());
    Notes notes = new Notes();
    Inputs inputs = new Inputs(notes, Objects.requireNonNullElse(request.environment(), ""), null);
    Measurements measurements = new Measurements(List.of());
    try {
      Corrections corrections = Corrections.parse(lines(request.corrections()));
      uploads.addTo(inputs, measurements, notes);
      String routing = routing(inputs, uploads, notes);
      DraftProject project =
          new DraftProject(
              Starter.draft(
                  inputs, measurements, corrections, new BudgetedRunner(factory.budget()), notes),
              inputs.ruleFiles().stream()
                  .map(name -> new SourceText(name, inputs.ruleText(name)))
                  .toList(),
              routing,
              corrections.lines());
      return Bodies.json(json -> write(json.put("read", inputs.summary()), project, notes));
    } catch (InitException e) {
      throw HttpProblem.badRequest("cannot draft a system").with("problems", e.problems());
    } catch (BadFileException e) {
      throw MonitoringRequest.invalid("files", e);
    }
  }

  private static List<String> lines(@Nullable List<@Nullable String> given) {
    return given == null ? List.of() : given.stream().map(String::valueOf).toList();
  }

  private static String routing(Inputs inputs, Uploads uploads, Notes notes)
      throws BadFileException {
    List<String> names = inputs.routingFiles();
    names.stream()
        .skip(1)
        .forEach(each -> notes.omit("Alertmanager configurations after the first", each));
    return names.isEmpty()
        ? PresumedPages.routingFile(inputs.rules())
        : Routing.withoutCredentials(names.get(0), uploads.text(names.get(0)));
  }

  private static void write(JsonObject json, DraftProject project, Notes notes) {
    Starter starter = project.starter();
    json.put("parts", starter.graph().parts())
        .putObjects(
            "edges",
            starter.graph().edges(),
            (edge, each) ->
                edge.put("from", each.from())
                    .put("to", each.to())
                    .put("optional", each.isOptional())
                    .put("share", each.share())
                    .put("evidence", each.evidence()))
        .put("findings", notes.findings())
        .put("questions", notes.questions())
        .put("notes", notes.sections())
        .put("kinds", Corrections.kinds())
        .put("corrections", project.corrections())
        .put("scenario", starter.scenario())
        .put("profile", starter.profile())
        .put("rules", project.rules())
        .put("builtInRules", Model.DEFAULT.ruleFiles().stream().map(RuleSource::name).toList())
        .put("routing", project.routing())
        .put("project", Base64.getEncoder().encodeToString(project.zip()));
  }

  private HttpResponse drill(DrillRequest request) {
    ScenarioDirectory.ScenarioSource source = scenarios.resolve(request.scenario());
    MonitoringRequest files =
        scenarios.monitoring(
            source, new MonitoringRequest(request.rules(), request.routing(), request.profile()));
    Scenario system = factory.read(source, files);
    MonitoringSetup setup = factory.monitoring(files, system);
    long seed = Objects.requireNonNullElse(request.seed(), 1L);
    GeneratedIncident incident =
        new BudgetedRunner(factory.budget())
            .withRoomFor(system, () -> generate(source, system, setup, seed));
    return Bodies.json(json -> json.put("scenario", incident.text()).put("seed", incident.seed()));
  }

  private static GeneratedIncident generate(
      ScenarioDirectory.ScenarioSource source, Scenario system, MonitoringSetup setup, long seed) {
    try {
      return new IncidentGenerator(source.file(), source.text(), system)
          .generate(seed, Set.of(), setup.alerting());
    } catch (NoIncidentException e) {
      throw HttpProblem.badRequest("cannot generate an incident: " + e.getMessage());
    } catch (BadFileException e) {
      throw MonitoringRequest.invalid("scenario", e);
    } catch (ScenarioException e) {
      throw HttpProblem.invalid("scenario", e.problems());
    }
  }
}
