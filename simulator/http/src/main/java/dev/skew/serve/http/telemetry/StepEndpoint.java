package dev.skew.serve.http.telemetry;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scene.SceneStep;
import dev.skew.rehearse.scene.ServerGroup;
import dev.skew.rehearse.scene.StepQuery;
import dev.skew.rehearse.scene.StepQuery.Follow;
import dev.skew.rehearse.scene.StepRecorder;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.SandboxRun;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Explains a run message by message. A replay finds the steps, including those that the sandbox
 * will take next unless it is given another command.
 *
 * @param blocking runs replays
 */
record StepEndpoint(BudgetedRunner runner, Executor blocking) {

  /** What a replay needs of the sandbox. */
  private record Origin(RunRequest request, long endNanos, List<String> roles) {

    static Origin of(SandboxRun run) {
      return new Origin(
          run.plannedRequest(),
          run.isOver() ? run.nowNanos() : run.endNanos(),
          ServerGroup.of(run.premises()).stream().map(ServerGroup::role).toList());
    }
  }

  CompletionStage<HttpResponse> steps(Call call) {
    return call.query(Origin::of)
        .thenApplyAsync(origin -> replay(origin, queryOf(call, origin)), blocking)
        .thenApply(
            steps ->
                Bodies.json(
                    json ->
                        json.putSeconds("windowSeconds", StepQuery.WINDOW_NANOS)
                            .putObjects("steps", steps, SceneJson::writeStep)));
  }

  /** By default, the latest steps of the first system. */
  private static StepQuery queryOf(Call call, Origin origin) {
    OptionalLong after = call.nanos("after");
    OptionalLong until = call.nanos("until");
    if (after.isPresent() && until.isPresent()) {
      throw HttpProblem.badRequest("specify either after or until, not both");
    }
    return new StepQuery(
        call.parameter("role").or(() -> origin.roles().stream().findFirst()).orElse(""),
        after.orElse(until.orElse(origin.request().endNanos())),
        after.isPresent(),
        HttpProblem.choice("follow", call.parameter("follow").orElse("auto"), Follow.values()),
        call.parameter("key").orElse(""));
  }

  private List<SceneStep> replay(Origin origin, StepQuery query) {
    if (!origin.roles().contains(query.role())) {
      throw HttpProblem.badRequest(
          "role must be one of %s, the replicated systems here with at most %d servers, got '%s'"
              .formatted(origin.roles(), ServerGroup.MAX_SERVERS, query.role()));
    }
    RunRequest request = origin.request();
    if (query.atNanos() > request.endNanos() + StepQuery.WINDOW_NANOS) {
      throw HttpProblem.badRequest(
          "the time must be at most %d seconds ahead of the sandbox; advance its clock first"
              .formatted(StepQuery.WINDOW_NANOS / SimTime.SECOND));
    }
    long untilNanos = Math.min(query.untilNanos(), origin.endNanos());
    StepRecorder recorder = new StepRecorder(request.scenario(), query);
    if (untilNanos > 0) {
      runner.replayUntil(request, untilNanos, recorder);
    }
    return recorder.steps();
  }
}
