package dev.skew.serve.http.job;

import static org.apache.pekko.http.javadsl.model.HttpMethods.DELETE;
import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.search.PropertyKind;
import dev.skew.alerts.search.SearchRequest;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.RuleField;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.job.SearchTask;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.serve.sandbox.MonitoringSetup;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Endpoints that search for fault schedules that violate a property. */
public record SearchEndpoints(Jobs jobs, ScenarioDirectory scenarios, SandboxFactory factory) {

  private static final int MAX_RUNS = 10_000;
  private static final int DEFAULT_RUNS = 200;

  public List<Endpoint> all() {
    return List.of(
        Access.SERVER.post("/api/searches", SearchBody.class, this::start),
        JobResponses.route(GET, "/api/searches/{search}", id -> jobs.status(SearchTask.name(id))),
        JobResponses.route(
            DELETE, "/api/searches/{search}", id -> jobs.cancel(SearchTask.name(id))));
  }

  /**
   * A request to start a search.
   *
   * @param scenario a name, or the text of a scenario file
   * @param rules see {@link RuleField}; the built-in rules by default
   * @param promises the properties to check; by default alert if there are rules, else invariant
   *     and service-level
   * @param grace the longest acceptable SLO violation without a page; 2m by default
   * @param runs 200 by default
   * @param seed 1 by default
   * @param model overrides the scenario's model version
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record SearchBody(
      @Nullable JsonNode scenario,
      @Nullable JsonNode rules,
      @Nullable String routing,
      @Nullable String profile,
      @Nullable List<String> promises,
      @Nullable String grace,
      @Nullable Integer runs,
      @Nullable Long seed,
      @Nullable Integer model) {

    /** The request as it is stored, without credentials. */
    SearchBody stored(MonitoringFiles files, Model effective) {
      return new SearchBody(
          scenario,
          RuleField.resolved("rules", rules, effective),
          routing == null ? null : files.routing(),
          profile,
          promises,
          grace,
          runs,
          seed,
          model);
    }
  }

  private CompletionStage<HttpResponse> start(Call call, SearchBody body) {
    ScenarioDirectory.ScenarioSource source =
        scenarios.resolve(body.scenario()).withModel(body.model());
    MonitoringRequest given =
        scenarios.monitoring(
            source, new MonitoringRequest(body.rules(), body.routing(), body.profile()));
    Scenario scenario = factory.read(source, given);
    MonitoringSetup setup = factory.monitoring(given, scenario);
    SearchRequest request = request(body, source, scenario.duration(), setup);
    String stored = JsonText.of(body.stored(setup.files(), scenario.model()));
    return Responses.startJob(
        call,
        "/api/searches",
        setup.notes(),
        id -> jobs.start(new SearchTask(id, stored, request, scenario, setup.notes())));
  }

  private static SearchRequest request(
      SearchBody body,
      ScenarioDirectory.ScenarioSource scenario,
      Duration duration,
      MonitoringSetup setup) {
    int runs = body.runs() == null ? DEFAULT_RUNS : body.runs();
    if (runs < 1 || runs > MAX_RUNS) {
      throw HttpProblem.badRequest(
              "runs must be between 1 and %d, got %d".formatted(MAX_RUNS, runs))
          .with("limit", MAX_RUNS);
    }
    Set<PropertyKind> properties = promises(body);
    boolean needsAlerts = properties.stream().anyMatch(PropertyKind::needsPager);
    return new SearchRequest(
        scenario.file(),
        scenario.text(),
        properties,
        needsAlerts ? setup.rules().groups() : List.of(),
        RuleField.isAbsent(body.rules()) ? "the built-in rules" : "the rules",
        needsAlerts ? grace(body.grace(), duration) : duration,
        runs,
        body.seed() == null ? 1 : body.seed(),
        setup.routing());
  }

  private static Set<PropertyKind> promises(SearchBody body) {
    if (body.promises() == null || body.promises().isEmpty()) {
      return PropertyKind.defaults(!RuleField.isAbsent(body.rules()) || body.routing() != null);
    }
    Set<PropertyKind> properties = EnumSet.noneOf(PropertyKind.class);
    for (String label : body.promises()) {
      properties.add(
          PropertyKind.of(label)
              .orElseThrow(
                  () ->
                      HttpProblem.badRequest(
                          "promises: unknown property '%s'; expected one of %s"
                              .formatted(label, PropertyKind.LABELS))));
    }
    return properties;
  }

  private static Duration grace(@Nullable String text, Duration duration) {
    Duration grace =
        HttpProblem.parse("grace", () -> Quantities.duration(text == null ? "2m" : text));
    if (grace.toSeconds() < 1 || grace.compareTo(duration) > 0) {
      throw HttpProblem.badRequest(
          "grace must be between 1s and the scenario's duration (%s), got %s"
              .formatted(Quantities.duration(duration), Quantities.duration(grace)));
    }
    return grace;
  }
}
