package dev.skew.serve.http.scenario;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;
import static org.apache.pekko.http.javadsl.model.HttpMethods.POST;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.ScenarioSchema;
import dev.skew.rehearse.scene.SceneSource;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.Responses;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.plugin.Plugins;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Endpoints that list, return and validate scenario files. */
public final class ScenarioEndpoints {

  private final ScenarioDirectory scenarios;
  private final ScenarioSummaries summaries;

  public ScenarioEndpoints(ScenarioDirectory scenarios) {
    this.scenarios = scenarios;
    this.summaries = new ScenarioSummaries(scenarios);
  }

  public List<Endpoint> all() {
    return List.of(
        new Endpoint(GET, "/api/scenarios", Access.SERVER, this::list),
        new Endpoint(POST, "/api/scenarios", Access.SERVER, this::check),
        new Endpoint(GET, "/api/scenarios/{name...}", Access.SERVER, this::text),
        new Endpoint(GET, "/api/scenario-schema", Access.PUBLIC, this::schema),
        new Endpoint(GET, "/api/example-commands", Access.PUBLIC, this::exampleCommands));
  }

  private CompletionStage<HttpResponse> list(Call call) {
    return Responses.completed(Bodies.json(summaries::writeTo));
  }

  private CompletionStage<HttpResponse> text(Call call) {
    return Responses.text("application/yaml; charset=UTF-8", scenarios.text(call.variable("name")));
  }

  private CompletionStage<HttpResponse> schema(Call call) {
    return Responses.text("application/schema+json; charset=UTF-8", ScenarioSchema.json());
  }

  private CompletionStage<HttpResponse> exampleCommands(Call call) {
    return Responses.completed(
        Bodies.json(
            json -> {
              for (SceneSource each : Plugins.of(SceneSource.class)) {
                json.put(each.name(), each.exampleCommands("NODE"));
              }
            }));
  }

  record CheckRequest(String text) {}

  /** Validation errors are the result, so the status is 200 either way. */
  private CompletionStage<HttpResponse> check(Call call) {
    return call.json(CheckRequest.class)
        .thenApply(
            request -> {
              try {
                Scenario scenario = ScenarioReader.read(ScenarioDirectory.INLINE, request.text());
                return Bodies.json(
                    json -> {
                      writeProblems(List.of(), json);
                      writeOutline(scenario, json.putObject("outline"));
                    });
              } catch (ScenarioException e) {
                return Bodies.json(json -> writeProblems(e.problems(), json));
              }
            });
  }

  private static void writeProblems(List<Problem> problems, JsonObject json) {
    json.putObjects(
        "problems",
        problems,
        (out, each) ->
            out.put("line", each.line())
                .put("column", each.column())
                .put("field", each.path())
                .put("message", each.message()));
  }

  private static void writeOutline(Scenario scenario, JsonObject json) {
    json.put("name", scenario.name())
        .putSeconds("durationSeconds", scenario.duration().toNanos())
        .put("nodes", countByRole(scenario))
        .put("expectations", scenario.expect().size());
    List<JsonObject.Fields> faults = new ArrayList<>();
    for (TimelineEntry entry : scenario.timeline()) {
      for (FaultScript.Step step : entry.script().steps()) {
        faults.add(out -> writeFault(entry, step, scenario.duration(), out));
      }
    }
    json.put("faults", faults);
  }

  private static Map<String, Long> countByRole(Scenario scenario) {
    return scenario.topology().nodes().stream()
        .map(node -> node.roleName())
        .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
  }

  private static void writeFault(
      TimelineEntry entry, FaultScript.Step step, Duration end, JsonObject json) {
    json.put("command", FaultGrammar.render(step.command()))
        .putSeconds("atSeconds", entry.window().from().plus(step.after()).toNanos());
    if (!entry.window().from().equals(entry.window().to())) {
      json.putSeconds("latestSeconds", entry.window().to().plus(step.after()).toNanos());
    }
    step.command().duration().ifPresent(length -> json.putSeconds("forSeconds", length.toNanos()));
    TimelineEntry.Repeat repeat = entry.repeat();
    if (repeat != null) {
      Duration until = repeat.until().compareTo(end) < 0 ? repeat.until() : end;
      json.putSeconds("everySeconds", repeat.every().toNanos())
          .putSeconds("untilSeconds", until.toNanos());
    }
  }
}
