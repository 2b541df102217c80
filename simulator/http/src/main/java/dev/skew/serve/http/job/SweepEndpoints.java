package dev.skew.serve.http.job;

import static org.apache.pekko.http.javadsl.model.HttpMethods.DELETE;
import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.monitoring.input.ScenarioRules;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.RunOptions;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.job.SweepSpec;
import dev.skew.serve.job.Sweeps;
import dev.skew.serve.job.Workload;
import dev.skew.serve.sandbox.MonitoringNotes;
import dev.skew.serve.sandbox.MonitoringSetup;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Endpoints that run a scenario over a range of seeds, on all servers. */
public record SweepEndpoints(Sweeps sweeps, ScenarioDirectory scenarios, SandboxFactory factory) {

  private static final long MAX_SEEDS = 100_000;
  private static final int RUNS_PER_PAGE = 100;

  public List<Endpoint> all() {
    return List.of(
        Access.SERVER.post("/api/sweeps", SweepRequest.class, this::start),
        JobResponses.route(GET, "/api/sweeps/{sweep}", sweeps::progress),
        Access.SERVER.get("/api/sweeps/{sweep}/scenario", this::scenario),
        Access.SERVER.get("/api/sweeps/{sweep}/runs", this::runs),
        JobResponses.route(DELETE, "/api/sweeps/{sweep}", sweeps::cancel));
  }

  /**
   * A request to start a sweep.
   *
   * @param scenario a name, the text of a scenario file, or the same as an object
   * @param firstSeed 1 by default
   * @param lastSeed inclusive
   * @param model overrides the scenario's model version
   */
  record SweepRequest(
      @Nullable JsonNode scenario,
      @Nullable Long firstSeed,
      @Nullable Long lastSeed,
      @Nullable Integer model,
      @Nullable JsonNode rules,
      @Nullable String routing,
      @Nullable String profile,
      @Nullable String until,
      @Nullable String fault,
      @Nullable String history,
      @Nullable List<String> ignoreAlerts) {

    @Nullable Long untilNanos() {
      String text = until;
      return text == null
          ? null
          : HttpProblem.parse("until", () -> Quantities.duration(text).toNanos());
    }

    Optional<Duration> historyLength() {
      return HttpProblem.parse(
          "history", () -> Optional.ofNullable(history).map(RunOptions::history));
    }

    List<String> ignored() {
      List<String> names = Objects.requireNonNullElse(ignoreAlerts, List.of());
      if (names.stream().anyMatch(Objects::isNull)) {
        throw HttpProblem.badRequest("ignoreAlerts must be a list of names, got null in it");
      }
      return names;
    }
  }

  private CompletionStage<HttpResponse> start(Call call, SweepRequest request) {
    ScenarioDirectory.ScenarioSource scenario =
        scenarios.resolve(request.scenario()).withModel(request.model());
    MonitoringRequest given =
        scenarios.monitoring(
            scenario, new MonitoringRequest(request.rules(), request.routing(), request.profile()));
    Scenario parsed = factory.read(scenario, given);
    MonitoringSetup setup = factory.monitoring(given, parsed);
    Workload workload =
        new Workload(
            scenario.displayName(parsed),
            scenario.text(),
            parsed.model().number(),
            setup.files().withSettings(request.ignored(), request.historyLength()),
            request.fault(),
            request.untilNanos());
    long first = request.firstSeed() == null ? 1 : request.firstSeed();
    long last = HttpProblem.required(request.lastSeed(), "lastSeed", "an integer such as 200");
    requireSeeds(first, last, 1, MAX_SEEDS);
    // Workers cannot reject a request, so the options and the memory they need are checked here.
    Scenario swept = workload.request(first).run().scenario();
    factory.monitoring(given, swept);
    MonitoringNotes notes = setup.notes().with(lookbackWarnings(setup, swept));
    return Responses.startJob(
        call,
        "/api/sweeps",
        notes,
        id -> sweeps.start(new SweepSpec(id, List.of(workload), first, last, null, notes)));
  }

  private static List<String> lookbackWarnings(MonitoringSetup setup, Scenario scenario) {
    return setup.files().rules().isEmpty()
        ? List.of()
        : ScenarioRules.lookbackWarning(setup.rules().groups(), scenario).stream().toList();
  }

  /** Rejects a range of seeds, both ends included, that is too small or too large. */
  static void requireSeeds(long first, long last, long minCount, long maxCount) {
    long count = last - first + 1;
    if (count < minCount || count > maxCount) {
      throw HttpProblem.badRequest(
              "seed range %d..%d has size %d; expected %d to %d seeds"
                  .formatted(first, last, count, minCount, maxCount))
          .with("limit", maxCount);
    }
  }

  /** The scenario as submitted, so that a run can be reproduced after the file has changed. */
  private CompletionStage<HttpResponse> scenario(Call call) {
    return JobResponses.of(
        "application/yaml; charset=UTF-8", sweeps.scenario(call.variable("sweep")));
  }

  /** One line per finished run, in the format of {@code skew run --format json}. */
  private CompletionStage<HttpResponse> runs(Call call) {
    int from;
    try {
      from = Integer.parseUnsignedInt(call.parameter("from").orElse("0"));
    } catch (NumberFormatException e) {
      throw HttpProblem.badRequest("from must be a number of results to skip, such as 100");
    }
    return JobResponses.of(
        "application/x-ndjson",
        sweeps.runs(
            call.variable("sweep"),
            call.flag("failed"),
            from < 0 ? Integer.MAX_VALUE : from,
            RUNS_PER_PAGE));
  }
}
