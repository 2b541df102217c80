package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.runbook.Checklist;
import dev.skew.rehearse.runbook.ChecklistJson;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.Tick;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Endpoints for runbooks and their checklist progress. */
public final class RunbookEndpoints {

  public List<Endpoint> all() {
    String runbooks = "/api/sandboxes/{id}/runbooks";
    return List.of(
        Access.ON_CALL.get(runbooks, this::runbooks),
        Access.ON_CALL.get(runbooks + "/{name}", this::runbook),
        Access.ON_CALL.post(runbooks + "/{name}/steps/{step}", this::tick));
  }

  private CompletionStage<HttpResponse> runbooks(Call call) {
    return call.respondFromRun((json, run) -> ChecklistJson.write(json, run.checklists()));
  }

  private CompletionStage<HttpResponse> runbook(Call call) {
    String name = call.variable("name");
    return call.query(run -> checklist(run, name))
        .thenApply(checklist -> Bodies.json(json -> ChecklistJson.write(json, checklist)));
  }

  private static Checklist checklist(SandboxRun run, String name) {
    List<String> known = run.checklists().runbooks().stream().map(Runbook::name).toList();
    return run.checklists().of(name).orElseThrow(() -> HttpProblem.unknown("runbook", name, known));
  }

  private CompletionStage<HttpResponse> tick(Call call) {
    String name = call.variable("name");
    String step = call.variable("step");
    return call.query(run -> tick(run, name, step))
        .thenCompose(
            tick ->
                call.<ResponderActivity>ask(replyTo -> new SandboxProtocol.TickStep(tick, replyTo))
                    .thenCompose(stored -> recordAsLine(call, tick)))
        .thenCompose(stored -> runbook(call));
  }

  /** The desk and the debrief show the equivalent command, with its author. */
  private CompletionStage<ResponderActivity> recordAsLine(Call call, Tick tick) {
    String action = tick.step() == 0 ? "again" : "done " + tick.step();
    return DrillTools.afterWrite(call, DrillEndpoints.responderName(call, null))
        .record("runbook %s %s".formatted(tick.runbook(), action));
  }

  private static Tick tick(SandboxRun run, String name, String step) {
    int steps = checklist(run, name).items().size();
    int number = step.matches("[0-9]{1,4}") ? Integer.parseInt(step) : -1;
    if (number < 0 || number > steps) {
      throw HttpProblem.notFound(
          "%s: step must be 1 to %d, or 0 to reset progress, got %s".formatted(name, steps, step));
    }
    return new Tick(name, number, run.nowNanos());
  }
}
