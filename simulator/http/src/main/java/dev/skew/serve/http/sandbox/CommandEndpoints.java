package dev.skew.serve.http.sandbox;

import dev.skew.kernel.TraceJson;
import dev.skew.kernel.text.JsonNumbers;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.run.CommandChecks;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.sandbox.CommandResult;
import dev.skew.serve.sandbox.SandboxCommands;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.StoredCommand;
import dev.skew.world.fault.EndFault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Endpoints that run, schedule and list commands, and that end their faults. */
public record CommandEndpoints(CommandRateLimiter rate) {

  public List<Endpoint> all(DrillPacer pacer) {
    return List.of(
        Access.TRAINER.get("/api/sandboxes/{id}/commands", CommandEndpoints::list),
        Access.ON_CALL.post("/api/sandboxes/{id}/commands", pacer.withStepCost(this::command)),
        Access.TRAINER.delete("/api/sandboxes/{id}/faults/{fault}", this::endFault));
  }

  private static CompletionStage<HttpResponse> list(Call call) {
    return Responses.json(
        json ->
            json.putObjects(
                "commands", call.sandbox().commands(), (out, each) -> each.writeTo(out)));
  }

  /**
   * @param id the idempotency key, and the name of the command's faults
   * @param at the virtual time at which to run it, such as 5m; now by default
   */
  record CommandRequest(@Nullable String command, @Nullable String id, @Nullable String at) {}

  private CompletionStage<HttpResponse> command(Call call) {
    return call.json(CommandRequest.class).thenCompose(request -> command(call, request));
  }

  private CompletionStage<HttpResponse> command(Call call, CommandRequest request) {
    String line =
        HttpProblem.required(
                request.command(),
                "command",
                "a fault command or operator action, such as chaos network heal")
            .strip();
    call.role().authorize(line);
    rate.acquire(call.id());
    String id = idempotencyKey(call, request.id()).orElseGet(() -> UUID.randomUUID().toString());
    OptionalLong atNanos = scheduledTime(call, request.at());
    return check(call, id, line, atNanos)
        .thenCompose(checked -> execute(call, id, line, atNanos))
        .thenApply(result -> response(id, result));
  }

  /** The key in a request's body, or else in its header. */
  static Optional<String> idempotencyKey(Call call, @Nullable String field) {
    return Optional.ofNullable(field).or(() -> call.header("Idempotency-Key"));
  }

  private static OptionalLong scheduledTime(Call call, @Nullable String at) {
    if (at == null) {
      return OptionalLong.empty();
    }
    if (!call.isTrainer()) {
      throw HttpProblem.forbidden("only the trainer can schedule a command; remove at");
    }
    return OptionalLong.of(SandboxEndpoints.nanos("at", at));
  }

  /**
   * A repetition is not checked again, because the fault that it ends may have been canceled since.
   * A responder's ID names no fault, and a conflict would reveal the IDs of a drill's timeline.
   */
  private CompletionStage<Done> check(Call call, String id, String line, OptionalLong atNanos) {
    CommandIds ids = CommandIds.of(call);
    if (!call.isTrainer() || ids.isKnown(id)) {
      return CompletableFuture.completedStage(Done.done());
    }
    return call.query(
        run -> {
          ids.requireUnused(List.of(id), run.plannedRequest());
          atNanos.ifPresent(nanos -> requireSchedulable(run, new TimedCommand(nanos, line)));
          return Done.done();
        });
  }

  private static void requireSchedulable(SandboxRun run, TimedCommand command) {
    if (command.atNanos() >= run.endNanos()) {
      throw HttpProblem.badRequest(
          "at must be before the end of the run (%s s), got %s s"
              .formatted(
                  JsonNumbers.seconds(run.endNanos()), JsonNumbers.seconds(command.atNanos())));
    }
    List<String> problems =
        new CommandChecks(run.plannedRequest()).problemsOf(command, run.nowNanos());
    if (!problems.isEmpty()) {
      throw HttpProblem.badRequest("command: " + String.join("; ", problems));
    }
  }

  private CompletionStage<CommandResult> execute(
      Call call, String id, String line, OptionalLong atNanos) {
    return call.ask(
        replyTo ->
            new SandboxProtocol.Execute(
                id, line, call.isTrainer(), !call.isTrainer(), call.name(), "", atNanos, replyTo));
  }

  private static HttpResponse response(String id, CommandResult result) {
    Optional<String> refusal =
        result.outcome().stream().flatMap(event -> refusalIn(event).stream()).findFirst();
    return Bodies.json(
        json -> {
          json.put("id", id)
              .put("command", result.line())
              .putSeconds("at", result.atNanos())
              .put("scheduled", result.status() == CommandResult.Status.SCHEDULED)
              .put("canceled", result.status() == CommandResult.Status.CANCELED)
              .put("refused", refusal.isPresent())
              .putIfPresent("reason", refusal);
          json.put(
              "outcome",
              result.outcome().stream()
                  .map(event -> new JsonObject.Raw(new TraceJson().fieldsOf(event).toString())));
        });
  }

  /** Why the simulation refused a command, or the simulated system an operator action. */
  private static Optional<String> refusalIn(FaultEvent event) {
    if (event instanceof FaultEvent.Refused refused) {
      return Optional.of(refused.reason());
    }
    return event instanceof FaultEvent.Answered answered && !answered.done()
        ? Optional.of(answered.answer())
        : Optional.empty();
  }

  /** Cancels the command with an ID if it is scheduled, and otherwise ends what it has started. */
  private CompletionStage<HttpResponse> endFault(Call call) {
    rate.acquire(call.id());
    String fault = call.variable("fault");
    return cancel(call, CommandIds.of(call).storedIdOf(fault))
        .thenCompose(isCanceled -> isCanceled ? cancelEnds(call, fault) : endStarted(call, fault));
  }

  private CompletionStage<Boolean> cancel(Call call, String storedId) {
    return call.ask(replyTo -> new SandboxProtocol.Cancel(storedId, replyTo));
  }

  /** The scheduled ends of a canceled fault would name something that never existed. */
  private CompletionStage<HttpResponse> cancelEnds(Call call, String fault) {
    List<StoredCommand> ends =
        call.sandbox().commands().stream().filter(each -> each.command().onlyEnds(fault)).toList();
    return Sandboxes.atOnce(ends, each -> cancel(call, each.id()))
        .thenApply(canceled -> Responses.noContent());
  }

  private CompletionStage<HttpResponse> endStarted(Call call, String fault) {
    CommandIds ids = CommandIds.of(call);
    return call.query(
            run -> startedFault(run.commands(), ids.nameInRun(fault, run.plannedRequest())))
        .thenCompose(
            started ->
                execute(
                    call,
                    ids.ofEnd(started.entry()),
                    ChaosLine.chaos(new EndFault(started.id())).toString(),
                    OptionalLong.empty()))
        .thenApply(result -> Responses.noContent());
  }

  /** The two names of a fault: that in the trace, and its ID, which stays valid in a fork. */
  private record StartedFault(String entry, String id) {}

  private static StartedFault startedFault(SandboxCommands commands, String name) {
    if (commands.canEnd(name)) {
      String entry = commands.entryOf(name);
      return new StartedFault(entry, commands.idOf(entry));
    }
    List<String> problems =
        commands.problemsOf(FaultScript.of(FaultCommand.of(new EndFault(name), NodeSelector.ALL)));
    if (!problems.isEmpty()) {
      throw HttpProblem.notFound(problems.get(0));
    }
    throw HttpProblem.conflict(
        name
            + " has no fault to end: it has not started, was refused, or acts only once. To undo a one-time action, send another command");
  }
}
