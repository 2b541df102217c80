package dev.skew.serve.http.scenario;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.ScenarioSchema;
import dev.skew.rehearse.scene.SceneSource;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.Responses;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Verb;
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
        Access.SERVER.get("/api/scenarios", call -> Responses.json(summaries::writeTo)),
        Access.SERVER.post("/api/scenarios", CheckRequest.class, this::check),
        Access.SERVER.get("/api/scenarios/{name...}", this::text),
        Access.PUBLIC.get("/api/scenario-schema", this::schema),
        Access.PUBLIC.get("/api/example-commands", this::exampleCommands),
        Access.PUBLIC.get("/api/command-syntax", this::commandSyntax));
  }

  private CompletionStage<HttpResponse> text(Call call) {
    return Responses.text("application/yaml; charset=UTF-8", scenarios.text(call.variable("name")));
  }

  private CompletionStage<HttpResponse> schema(Call call) {
    return Responses.text("application/schema+json; charset=UTF-8", ScenarioSchema.json());
  }

  private CompletionStage<HttpResponse> exampleCommands(Call call) {
    return Responses.json(
        json -> {
          for (SceneSource each : Plugins.of(SceneSource.class)) {
            json.put(each.name(), each.exampleCommands("NODE"));
          }
        });
  }

  private CompletionStage<HttpResponse> commandSyntax(Call call) {
    return Responses.json(
        json -> json.putObjects("commands", FaultTypes.verbs(), ScenarioEndpoints::writeVerb));
  }

  private static void writeVerb(JsonObject json, Verb<?> verb) {
    json.put("command", verb.call())
        .put("summary", verb.summary())
        .putObjects(
            "flags",
            FaultGrammar.flags(verb),
            (out, flag) ->
                out.put("name", flag.name()).put("value", flag.value()).put("help", flag.help()));
  }

  record CheckRequest(String text) {}

  /** Validation errors are the result, so the status is 200 either way. */
  private CompletionStage<HttpResponse> check(Call call, CheckRequest request) {
    try {
      Scenario scenario = ScenarioReader.read(ScenarioDirectory.INLINE, request.text());
      return Responses.json(
          json -> writeOutline(scenario, json.put("problems", List.of()).putObject("outline")));
    } catch (ScenarioException e) {
      return Responses.json(
          json -> json.putObjects("problems", e.problems(), ScenarioEndpoints::writeProblem));
    }
  }

  private static void writeProblem(JsonObject json, Problem problem) {
    json.put("line", problem.line())
        .put("column", problem.column())
        .put("field", problem.path())
        .put("message", problem.message());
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
