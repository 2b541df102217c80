package dev.skew.serve.http.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.RoutineEvent;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultScript.Step;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Lists what a trainer can inject into a sandbox's system. The list depends on neither the timeline
 * nor the seed.
 *
 * @param blocking finds the targets of all faults, which takes a while in a large system
 */
public record ApplicableFaultEndpoints(Executor blocking) {
  /** How long a fault lasts if it repeats, or if its command needs a duration. */
  private static final long PERIOD_MILLIS = 10 * 60_000;

  public List<Endpoint> all() {
    return List.of(Access.TRAINER.get("/api/sandboxes/{id}/applicable-faults", this::list));
  }

  private CompletionStage<HttpResponse> list(Call call) {
    return call.query(run -> run.request().scenario())
        .thenApplyAsync(scenario -> Bodies.json(json -> write(json, scenario)), blocking);
  }

  private static void write(JsonObject json, Scenario scenario) {
    ApplicableFaults applicable = ApplicableFaults.forMap(scenario);
    json.putObjects("faults", applicable.faults(), ApplicableFaultEndpoints::writeFault);
    json.putObjects(
        "events",
        applicable.events().stream().filter(each -> !entries(each, scenario).isEmpty()).toList(),
        (out, each) ->
            out.put("name", each.label()).put("command", chain(entries(each, scenario))));
  }

  private static void writeFault(JsonObject json, ApplicableFault each) {
    json.put("name", each.name())
        .put("component", each.component())
        .put("kind", each.kind())
        .put("description", each.fault().description())
        .put("mapped", each.isMapped())
        .put("command", command(each.fault()));
  }

  private static String command(PlannedFault fault) {
    String once = PlannedFault.lasting(fault.command(), PERIOD_MILLIS);
    if (fault.every().isEmpty()) {
      return once;
    }
    String every = fault.every().get();
    int times = Math.toIntExact(1 + (PERIOD_MILLIS - 1) / Durations.parse(every));
    return String.join(" && sleep " + every + " && ", Collections.nCopies(times, once));
  }

  /** The commands of a routine event. A missed scrape has none, and so is not listed. */
  private static List<TimelineEntry> entries(RoutineEvent event, Scenario scenario) {
    return event.draw(scenario, 0, 0).entries();
  }

  /** One line that runs each entry at its time. */
  private static String chain(List<TimelineEntry> entries) {
    List<Step> steps = new ArrayList<>();
    for (TimelineEntry entry : entries) {
      for (Step step : entry.script().steps()) {
        steps.add(new Step(entry.window().from().plus(step.after()), step.command()));
      }
    }
    steps.sort(Comparator.comparing(Step::after));
    return FaultGrammar.render(new FaultScript(steps));
  }
}
