package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.DELETE;
import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;
import static org.apache.pekko.http.javadsl.model.HttpMethods.POST;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.sandbox.MonitoringSetup;
import dev.skew.serve.sweep.Sweeps;
import dev.skew.serve.sweep.Workload;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** One scenario over many seeds, by every server that there is. */
record SweepEndpoints(Sweeps sweeps, ScenarioFolder scenarios, Founder founder) {

  private static final long MOST_SEEDS = 100_000;
  private static final int RUNS_A_PAGE = 100;

  List<Endpoint> all() {
    return List.of(
        new Endpoint(POST, "/api/sweeps", Access.SERVER, this::begin),
        JobResponses.route(GET, "/api/sweeps/{sweep}", sweeps::progress),
        new Endpoint(GET, "/api/sweeps/{sweep}/scenario", Access.SERVER, this::scenario),
        new Endpoint(GET, "/api/sweeps/{sweep}/runs", Access.SERVER, this::runs),
        JobResponses.route(DELETE, "/api/sweeps/{sweep}", sweeps::cancel));
  }

  /**
   * What shall be swept.
   *
   * @param scenario a name, the text of a scenario file, or the same as an object
   * @param firstSeed 1 unless given
   * @param lastSeed included
   * @param model overrides the scenario's model version
   */
  record SweepOrder(
      @Nullable JsonNode scenario,
      @Nullable Long firstSeed,
      @Nullable Long lastSeed,
      @Nullable Integer model,
      @Nullable JsonNode rules,
      @Nullable String routing,
      @Nullable String profile) {}

  private CompletionStage<HttpResponse> begin(Call call) {
    return call.json(SweepOrder.class)
        .thenCompose(
            order -> {
              ScenarioFolder.Named scenario =
                  scenarios.resolve(order.scenario()).under(order.model());
              MonitoringRequest given =
                  new MonitoringRequest(order.rules(), order.routing(), order.profile());
              Scenario parsed = founder.read(scenario, given);
              MonitoringSetup setup = founder.monitoring(given, parsed);
              Workload workload =
                  new Workload(
                      scenario.displayName(parsed),
                      scenario.text(),
                      parsed.model().number(),
                      setup.files());
              long first = order.firstSeed() == null ? 1 : order.firstSeed();
              long last = Problem.required(order.lastSeed(), "lastSeed", "an integer such as 200");
              requireSeeds(first, last, 1, MOST_SEEDS);
              return Answers.begun(
                  "/api/sweeps",
                  setup.notes(),
                  id -> sweeps.begin(id, workload, first, last, setup.notes()));
            });
  }

  /** Rejects a range of seeds, both ends included, that is too small or too large. */
  static void requireSeeds(long first, long last, long least, long most) {
    long count = last - first + 1;
    if (count < least || count > most) {
      throw Problem.badRequest(
              "seed range %d..%d has size %d; expected %d to %d seeds"
                  .formatted(first, last, count, least, most))
          .with("limit", most);
    }
  }

  /** What is swept, to have one of its runs again whatever became of the file. */
  private CompletionStage<HttpResponse> scenario(Call call) {
    return JobResponses.of(
        "application/yaml; charset=UTF-8", sweeps.scenario(call.variable("sweep")));
  }

  /** One line for each run that is done, as {@code skew run --format json} writes them. */
  private CompletionStage<HttpResponse> runs(Call call) {
    int from;
    try {
      from = Integer.parseUnsignedInt(call.parameter("from").orElse("0"));
    } catch (NumberFormatException e) {
      throw Problem.badRequest("from must be a number of results to skip, such as 100");
    }
    return JobResponses.of(
        "application/x-ndjson",
        sweeps.runs(
            call.variable("sweep"),
            call.flag("failed"),
            from < 0 ? Integer.MAX_VALUE : from,
            RUNS_A_PAGE));
  }
}
