package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.PUT;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.dashboard.Dashboards;
import dev.skew.observe.dashboard.Trend;
import dev.skew.runs.result.DashboardJson;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.team.Team;
import dev.skew.serve.team.TeamAssessment;
import dev.skew.training.maturity.Answers;
import dev.skew.training.maturity.PastRun;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Endpoints for the team's maturity score and for trends across runs. */
record TeamEndpoints(Team team, ScenarioDirectory scenarios) {

  /** The number of columns that fit on a screen. */
  private static final int MAX_RUNS = 10;

  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  List<Endpoint> all() {
    return List.of(
        Access.SERVER.get(
            "/api/maturity", call -> team.assessment().thenApply(TeamEndpoints::json)),
        new Endpoint(PUT, "/api/maturity/answers", Access.SERVER, this::updateAnswers),
        Access.SERVER.get("/api/trends/{name}", this::trend));
  }

  private static HttpResponse json(TeamAssessment standing) {
    return Bodies.json(standing.report()::writeTo);
  }

  private CompletionStage<HttpResponse> updateAnswers(Call call) {
    return call.body()
        .thenApply(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .thenApply(text -> HttpProblem.parseFile("answers", () -> Answers.read("answers", text)))
        .thenCompose(team::setAnswers)
        .thenApply(TeamEndpoints::json);
  }

  private CompletionStage<HttpResponse> trend(Call call) {
    String name = call.variable("name");
    if (!Trend.DASHBOARDS.contains(name)) {
      throw HttpProblem.notFound(
          "no trend for dashboard '" + name + "'" + Suggestions.hint(name, Trend.DASHBOARDS));
    }
    String scenario =
        call.parameter("scenario")
            .orElseThrow(
                () -> HttpProblem.badRequest("scenario is required: a name such as truth-crisis"));
    // An inline scenario may be named like the last part of a built-in one: its runs come first.
    return team.runs(scenario, MAX_RUNS)
        .thenCompose(
            runs ->
                runs.isEmpty()
                    ? team.runs(scenarios.find(scenario).orElse(scenario), MAX_RUNS)
                    : CompletableFuture.completedFuture(runs))
        .thenApply(
            runs -> {
              if (runs.isEmpty() && scenarios.find(scenario).isEmpty()) {
                throw HttpProblem.notFound(
                    "no finished runs of scenario '%s'%s"
                        .formatted(scenario, scenarios.hint(scenario)));
              }
              return Bodies.json(json -> write(json, name, runs));
            });
  }

  private static void write(JsonObject json, String name, List<PastRun> runs) {
    json.putObjects(
        "runs",
        runs,
        (out, run) ->
            out.put("sandbox", run.id())
                .put("ended", run.ended().toString())
                .putLowerCase("verdict", run.verdict())
                .putLowerCase("medal", run.medal()));
    if (runs.isEmpty()) {
      json.put("dashboard", null);
      return;
    }
    DashboardJson.write(
        json.putObject("dashboard"),
        Trend.of(
            new Dashboards(),
            name,
            runs.stream()
                .map(run -> new Trend.Run(MINUTE.format(run.ended()), run.figures()))
                .toList(),
            runs.get(runs.size() - 1).ended().toEpochMilli()));
  }
}
