package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.DELETE;
import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;
import static org.apache.pekko.http.javadsl.model.HttpMethods.POST;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.search.PromiseKind;
import dev.skew.rehearse.search.SearchRequest;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.sandbox.MonitoringFiles;
import dev.skew.serve.sandbox.MonitoringSetup;
import dev.skew.serve.sweep.Searches;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Searches for faults that break a promise. */
record SearchEndpoints(Searches searches, ScenarioFolder scenarios, Founder founder) {

  private static final int MOST_RUNS = 10_000;
  private static final int USUAL_RUNS = 200;

  List<Endpoint> all() {
    return List.of(
        new Endpoint(POST, "/api/searches", Access.SERVER, this::begin),
        JobResponses.route(GET, "/api/searches/{search}", searches::progress),
        JobResponses.route(DELETE, "/api/searches/{search}", searches::cancel));
  }

  /**
   * What shall be searched.
   *
   * @param scenario a name, or the text of a scenario file
   * @param rules see {@link RuleField}; the built-in rules unless given
   * @param promises labels; alert where there are rules, else invariant and service-level
   * @param grace how long users may be served badly before somebody is paged; 2m unless given
   * @param runs 200 unless given
   * @param seed 1 unless given
   * @param model overrides the scenario's model version
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record SearchOrder(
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
    SearchOrder stored(MonitoringFiles files, Model effective) {
      return new SearchOrder(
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

  private CompletionStage<HttpResponse> begin(Call call) {
    return call.json(SearchOrder.class).thenCompose(this::begin);
  }

  private CompletionStage<HttpResponse> begin(SearchOrder order) {
    ScenarioFolder.Named named = scenarios.resolve(order.scenario()).under(order.model());
    MonitoringRequest given =
        new MonitoringRequest(order.rules(), order.routing(), order.profile());
    Scenario scenario = founder.read(named, given);
    MonitoringSetup setup = founder.monitoring(given, scenario);
    SearchRequest request = request(order, named, scenario.duration(), setup);
    String stored = Bodies.text(order.stored(setup.files(), scenario.model()));
    return Answers.begun(
        "/api/searches",
        setup.notes(),
        id -> searches.begin(id, stored, request, scenario, setup.notes()));
  }

  private static SearchRequest request(
      SearchOrder order, ScenarioFolder.Named scenario, Duration duration, MonitoringSetup setup) {
    int runs = order.runs() == null ? USUAL_RUNS : order.runs();
    if (runs < 1 || runs > MOST_RUNS) {
      throw Problem.badRequest("runs must be between 1 and %d, got %d".formatted(MOST_RUNS, runs))
          .with("limit", MOST_RUNS);
    }
    Set<PromiseKind> promises = promises(order);
    boolean isWatched = promises.stream().anyMatch(PromiseKind::needsPager);
    return new SearchRequest(
        scenario.file(),
        scenario.text(),
        promises,
        isWatched ? setup.rules().groups() : List.of(),
        RuleField.isAbsent(order.rules()) ? "the built-in rules" : "the rules",
        isWatched ? grace(order.grace(), duration) : duration,
        runs,
        order.seed() == null ? 1 : order.seed(),
        setup.routing());
  }

  private static Set<PromiseKind> promises(SearchOrder order) {
    if (order.promises() == null || order.promises().isEmpty()) {
      return PromiseKind.usual(!RuleField.isAbsent(order.rules()) || order.routing() != null);
    }
    Set<PromiseKind> promises = EnumSet.noneOf(PromiseKind.class);
    for (String label : order.promises()) {
      promises.add(
          PromiseKind.of(label)
              .orElseThrow(
                  () ->
                      Problem.badRequest(
                          "promises: unknown property '%s'; expected one of %s"
                              .formatted(label, PromiseKind.LABELS))));
    }
    return promises;
  }

  private static Duration grace(@Nullable String text, Duration duration) {
    Duration grace = Problem.parse("grace", () -> Quantities.duration(text == null ? "2m" : text));
    if (grace.toSeconds() < 1 || grace.compareTo(duration) > 0) {
      throw Problem.badRequest(
          "grace must be between 1s and the scenario's duration (%s), got %s"
              .formatted(Quantities.duration(duration), Quantities.duration(grace)));
    }
    return grace;
  }
}
