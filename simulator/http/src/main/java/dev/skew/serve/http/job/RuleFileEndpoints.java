package dev.skew.serve.http.job;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.CheckJob;
import dev.skew.alerts.CheckReport;
import dev.skew.alerts.CheckRequest;
import dev.skew.observe.alert.RuleSource;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.job.OptionStyle;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.sandbox.MonitoringSetup;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** The built-in rule files, and the analysis of {@code skew check}. */
public record RuleFileEndpoints(
    ScenarioDirectory scenarios, SandboxFactory factory, AuditGuard audits, Executor blocking) {

  /** The body of {@code POST /api/rules/check}; openapi.yaml describes the fields. */
  record CheckBody(
      @Nullable JsonNode rules,
      @Nullable String routing,
      @Nullable String profile,
      @Nullable List<SourceText> runbooks,
      @Nullable List<SourceText> dashboards,
      @Nullable JsonNode system,
      @Nullable String scrape,
      @Nullable Integer model) {}

  public List<Endpoint> all() {
    return List.of(
        Access.SERVER.get("/api/rules", call -> Responses.completed(builtIn())),
        Access.SERVER.post(
            "/api/rules/check",
            call -> {
              boolean adopts = call.parameter("adopt").isEmpty() || call.flag("adopt");
              return call.json(CheckBody.class)
                  .thenApplyAsync(body -> check(call, body, adopts), blocking);
            }));
  }

  private static HttpResponse builtIn() {
    List<RuleSource> files =
        Catalog.bundled().list(EntryKind.RULES).stream()
            .map(entry -> new RuleSource(entry.fileName(), entry.text()))
            .toList();
    return Bodies.json(
        json -> json.put("files", files).put("profiles", MonitoringProfile.BUILT_IN));
  }

  private HttpResponse check(Call call, CheckBody body, boolean adopts) {
    Optional<ScenarioDirectory.ScenarioSource> source =
        Optional.ofNullable(body.system())
            .filter(given -> !given.isNull())
            .map(given -> scenarios.resolve(given).withModel(body.model()));
    MonitoringRequest sent =
        new MonitoringRequest(
            body.rules(), body.routing(), body.profile(), body.runbooks(), body.dashboards());
    MonitoringRequest files = source.map(each -> scenarios.monitoring(each, sent)).orElse(sent);
    files.requireRules();
    Optional<Scenario> system = source.map(each -> each.asFile(factory.read(each)).asSystem());
    Scenario reference =
        system
            .map(own -> files.readProfile().map(own::withMonitoring).orElse(own))
            .orElseGet(files::referenceScenario);
    MonitoringSetup setup = files.read(reference);

    CheckRequest request =
        new CheckRequest(
            List.of(setup.rules()),
            reference.monitoring(),
            Objects.requireNonNullElse(
                ScenarioDirectory.selectedModel(body.model()), Model.DEFAULT),
            system.map(own -> new CheckRequest.OwnSystem(own, true)),
            adopts,
            CheckRequest.parseScrape(body.scrape(), OptionStyle.FIELDS),
            files.audited(setup));
    CheckReport report = audits.afterTrial(call, request.monitoring(), () -> CheckJob.run(request));
    return Bodies.json(
        json -> {
          // An invalid file is refused, so there are never problems here.
          json.put("file", setup.rules().name())
              .put("problems", List.of())
              .put("notes", setup.notes().notes());
          report.writeTo(json, Optional.of(setup.rules()), setup.routing(), Instant.now());
          report.wiring().ifPresent(each -> each.writeTo(json));
        });
  }
}
