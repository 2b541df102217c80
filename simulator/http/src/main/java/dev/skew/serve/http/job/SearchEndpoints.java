package dev.skew.serve.http.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.search.PropertyKind;
import dev.skew.alerts.search.SearchRequest;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.RuleField;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.job.JobKind;
import dev.skew.serve.job.JobOrder;
import dev.skew.serve.job.JobResources;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.job.SearchTask;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.serve.sandbox.MonitoringSetup;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Endpoints that search for fault schedules that violate a property. */
public record SearchEndpoints(
    Jobs jobs, JobResources resources, ScenarioDirectory scenarios, SandboxFactory factory) {

  private static final int MAX_RUNS = 10_000;
  private static final int DEFAULT_RUNS = 200;

  public List<Endpoint> all() {
    return JobResponses.routes(
        jobs,
        JobKind.SEARCH,
        "/api/searches/{search}",
        Access.SERVER.post("/api/searches", SearchBody.class, this::start));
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
   * @param jobs the most runs at a time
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
      @Nullable Integer model,
      @Nullable Integer jobs) {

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
          model,
          jobs);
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
    SearchRequest request = request(body, source.asFile(scenario), setup);
    String stored = JsonText.of(body.stored(setup.files(), scenario.model()));
    JobOrder order = new JobOrder(stored, setup.notes(), JobResponses.parallelRuns(body.jobs()));
    return Responses.startJob(
        call,
        "/api/searches",
        setup.notes(),
        id -> jobs.start(new SearchTask(id, order, resources, request)));
  }

  private static SearchRequest request(
      SearchBody body, ScenarioFile scenario, MonitoringSetup setup) {
    int runs = body.runs() == null ? DEFAULT_RUNS : body.runs();
    if (runs < 1 || runs > MAX_RUNS) {
      throw HttpProblem.badRequest(
              "runs must be between 1 and %d, got %d".formatted(MAX_RUNS, runs))
          .with("limit", MAX_RUNS);
    }
    boolean hasRules = !RuleField.isAbsent(body.rules());
    Set<PropertyKind> properties =
        PropertyKind.orDefaults(promises(body), hasRules || body.routing() != null);
    SearchRequest.Alerting alerting =
        new SearchRequest.Alerting(
            setup.rules().groups(),
            hasRules ? Optional.of("the rules") : Optional.empty(),
            setup.routing(),
            grace(SearchRequest.concernsPaging(properties) ? body.grace() : null));
    long seed = Objects.requireNonNullElse(body.seed(), SearchRequest.DEFAULT_SEED);
    return new SearchRequest(scenario, properties, alerting, runs, seed, OptionStyle.FIELDS);
  }

  private static List<PropertyKind> promises(SearchBody body) {
    List<String> labels = Objects.requireNonNullElse(body.promises(), List.of());
    return HttpProblem.parse("promises", () -> labels.stream().map(PropertyKind::parse).toList());
  }

  private static Duration grace(@Nullable String text) {
    return text == null
        ? SearchRequest.DEFAULT_GRACE
        : HttpProblem.parse("grace", () -> Quantities.duration(text));
  }
}
