package dev.skew.serve.http.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.run.StepState;
import dev.skew.rehearse.scenario.StepRole;
import dev.skew.rehearse.scenario.StoryStep;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.StepResult;
import dev.skew.rehearse.whatif.Takeover;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Quotas;
import dev.skew.serve.http.scenario.ScenarioTitle;
import dev.skew.serve.sandbox.AlertHandling;
import dev.skew.serve.sandbox.InheritedHistory;
import dev.skew.serve.sandbox.Pace;
import dev.skew.serve.sandbox.SandboxDefinition;
import dev.skew.serve.sandbox.SandboxRun;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Endpoints that follow the steps of an incident in a sandbox, and take over from one. */
public record StoryEndpoints(SandboxFactory factory, Executor blocking) {

  public List<Endpoint> all() {
    String story = "/api/sandboxes/{id}/story";
    return List.of(
        Access.TRAINER.get(story, this::list),
        Quotas.Kind.REPLAYS.limit(
            Access.TRAINER.post(story + "/takeover", TakeoverRequest.class, this::takeOver)));
  }

  /**
   * @param step its name
   * @param speed of the new sandbox, which is paused by default
   */
  record TakeoverRequest(@Nullable String step, @Nullable Double speed) {}

  /** What a step has come to, and its time if that is known. */
  private record Outcome(String status, String detail, OptionalLong atNanos) {}

  /** The past that a takeover shares with its sandbox, and the steps that it leaves out. */
  private record Branch(InheritedHistory past, List<String> omitted) {}

  private CompletionStage<HttpResponse> list(Call call) {
    List<String> left = call.sandbox().plan().omission().steps();
    return call.respondFromRun(
        (json, run) ->
            json.put("title", ScenarioTitle.of(run.monitoring().scenario()))
                .putObjects(
                    "steps",
                    steps(run),
                    (out, step) -> write(out, step, outcome(step, run, left))));
  }

  private static List<StepState> steps(SandboxRun run) {
    return run.steps().stream().filter(each -> each.step().role() != StepRole.ROUTINE).toList();
  }

  private static void write(JsonObject json, StepState state, Outcome outcome) {
    OptionalLong at = outcome.atNanos();
    json.put("name", state.name())
        .put("role", state.step().role().label())
        .put("text", state.step().title())
        .put("command", state.step().commandLine())
        .put("recorded", state.recorded().map(Instant::toString).orElse(null))
        .put("recordedIsStated", state.step().recorded().isPresent())
        .put("at", at.isPresent() ? Double.valueOf(at.getAsLong() / 1e9) : null)
        .put("status", outcome.status())
        .put("detail", outcome.detail());
  }

  private static Outcome outcome(StepState state, SandboxRun run, List<String> left) {
    if (left.contains(state.name())) {
      return new Outcome("omitted", "", OptionalLong.empty());
    }
    return run.report().stream()
        .flatMap(report -> report.steps().stream())
        .filter(result -> result.name().equals(state.name()))
        .findFirst()
        .map(result -> decided(state, result))
        .orElseGet(() -> inProgress(state, run.nowNanos()));
  }

  private static Outcome decided(StepState state, StepResult result) {
    boolean isNote = state.hasHappened() && !state.step().isChecked();
    OptionalLong at =
        result.simulated().isPresent() || isNote ? state.atNanos() : OptionalLong.empty();
    return new Outcome(result.status().label(), result.detail(), at);
  }

  private static Outcome inProgress(StepState state, long nowNanos) {
    StoryStep step = state.step();
    String status;
    if (!state.hasHappened() || state.atNanos().orElse(nowNanos) > nowNanos) {
      status = "waiting";
    } else if (state.failure().isPresent()) {
      status = StepResult.Status.MISSED.label();
    } else if (!step.expect().isEmpty()) {
      status = "checking";
    } else if (step.command().isPresent()) {
      status = StepResult.Status.SCRIPTED.label();
    } else {
      status =
          (step.isChecked() ? StepResult.Status.EMERGED : StepResult.Status.NOT_CHECKED).label();
    }
    return new Outcome(status, state.failure().orElse("").strip(), state.atNanos());
  }

  private CompletionStage<HttpResponse> takeOver(Call call, TakeoverRequest request) {
    SandboxDefinition plan = call.sandbox().plan();
    if (plan.isDrill() || plan.lesson() != null) {
      throw HttpProblem.conflict("a drill or a lesson cannot be taken over");
    }
    String name = HttpProblem.required(request.step(), "step", "the name of a step");
    Pace pace = SandboxEndpoints.pace(request.speed() == null ? 0 : request.speed());
    return call.query(run -> new Moment(run.steps(), run.request(), run.nowNanos(), run.endNanos()))
        .thenComposeAsync(
            now -> {
              long atNanos = timeOf(name, now);
              Branch branch = branch(call, now, atNanos);
              AlertHandling inherited =
                  AlertHandling.of(call.sandbox().activity()).inheritedAt(atNanos, now.nowNanos());
              SandboxDefinition.Omission omission = plan.omission().andSteps(branch.omitted());
              return factory.createAndRespond(
                  call, ForkEndpoints.specOf(plan, omission, inherited), pace, branch.past());
            },
            blocking);
  }

  /** A sandbox's run at its current time. */
  private record Moment(List<StepState> steps, RunRequest request, long nowNanos, long endNanos) {}

  private static long timeOf(String name, Moment now) {
    StepState step =
        now.steps().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(() -> HttpProblem.badRequest("step: no step is called '" + name + "'"));
    long atNanos = step.atNanos().orElse(Long.MAX_VALUE);
    if (atNanos > now.nowNanos() || atNanos >= now.endNanos()) {
      throw HttpProblem.conflict(
          "the step has not happened; choose an earlier one, or let the run continue");
    }
    return atNanos;
  }

  private static Branch branch(Call call, Moment now, long atNanos) {
    List<String> omitted = Takeover.stepsFrom(atNanos, now.steps());
    long sameNanos = Takeover.sameTraceUntilNanos(now.request().scenario(), omitted, atNanos);
    return new Branch(
        new InheritedHistory(
            now.request().commands().stream().filter(each -> each.atNanos() < atNanos).toList(),
            atNanos,
            call.sandbox().checkpoints().stream()
                .filter(each -> each.atNanos() < sameNanos)
                .toList()),
        omitted);
  }
}
