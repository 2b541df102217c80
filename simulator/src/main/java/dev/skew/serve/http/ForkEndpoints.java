package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;
import static org.apache.pekko.http.javadsl.model.HttpMethods.POST;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.rehearse.drill.Drills;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.rehearse.whatif.Act;
import dev.skew.rehearse.whatif.Fork;
import dev.skew.rehearse.whatif.ForkException;
import dev.skew.rehearse.whatif.ForkRunner;
import dev.skew.rehearse.whatif.RunComparison;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.result.JsonNumbers;
import dev.skew.serve.result.RunJson;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.Pace;
import dev.skew.serve.sandbox.Past;
import dev.skew.serve.sandbox.Plan;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.World;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;

/** What if: another sandbox with the same past, and what tells the two futures apart. */
final class ForkEndpoints {

  private final Sandboxes sandboxes;
  private final Founder founder;
  private final BudgetedRunner runner;
  private final Executor blocking;

  /** By sandbox, what is compared on this server; of several comparisons the latest. */
  private final Map<String, Headway> comparing = new ConcurrentHashMap<>();

  /** How far two futures have been lived through. */
  private static final class Headway {

    private final long endNanos;
    private final AtomicLong livedNanos = new AtomicLong();

    Headway(long endNanos) {
      this.endNanos = endNanos;
    }

    /** For one of the two. */
    Consumer<Checkpoint> watcher() {
      AtomicLong before = new AtomicLong();
      return checkpoint ->
          livedNanos.addAndGet(checkpoint.atNanos() - before.getAndSet(checkpoint.atNanos()));
    }

    double share() {
      return Math.min(1, livedNanos.get() / (2.0 * endNanos));
    }
  }

  ForkEndpoints(Sandboxes sandboxes, Founder founder, BudgetedRunner runner, Executor blocking) {
    this.sandboxes = sandboxes;
    this.founder = founder;
    this.runner = runner;
    this.blocking = blocking;
  }

  List<Endpoint> all() {
    return List.of(
        new Endpoint(GET, "/api/sandboxes/{id}/forks", Access.TRAINER, this::acts),
        new Endpoint(POST, "/api/sandboxes/{id}/forks", Access.TRAINER, this::fork));
  }

  /**
   * Where another future begins, and what is different in it.
   *
   * @param at a time since the start, as 5m; now unless given
   * @param with commands, each with its time or at the fork
   * @param without what is not done: the name of an act, or a part of its line
   * @param speed of the new sandbox, which begins paused unless given
   * @param compare whether both futures are lived through to their end and compared
   */
  record ForkOrder(
      @Nullable String at,
      @Nullable List<Addition> with,
      @Nullable List<String> without,
      @Nullable Double speed,
      @Nullable Boolean compare) {}

  /** A command that is given in the other future. */
  record Addition(@Nullable String at, @Nullable String command) {}

  /** What another future can do without; what is still to come is among it. */
  private CompletionStage<HttpResponse> acts(Call call) {
    return sandboxes
        .look(call.id(), World::request)
        .thenApply(
            request ->
                Bodies.json(
                    json -> {
                      json.writeArrayFieldStart("acts");
                      for (Act act : Act.from(0, whole(request, call.sandbox().plan()))) {
                        json.writeStartObject();
                        json.writeStringField("name", act.name());
                        json.writeNumberField("at", JsonNumbers.seconds(act.atNanos()));
                        json.writeStringField("command", act.line());
                        json.writeEndObject();
                      }
                      json.writeEndArray();
                      Headway headway = comparing.get(call.id());
                      if (headway == null) {
                        json.writeNullField("compared");
                      } else {
                        json.writeNumberField("compared", headway.share());
                      }
                    }));
  }

  /** What the sandbox has lived through, and where it stands. */
  private record Base(RunRequest request, long nowNanos, AlertingConfig alerting) {}

  private CompletionStage<HttpResponse> fork(Call call) {
    return call.json(ForkOrder.class)
        .thenCompose(
            order ->
                sandboxes
                    .look(
                        call.id(),
                        world ->
                            new Base(world.request(), world.nowNanos(), world.setup().alerting()))
                    .thenApplyAsync(base -> found(call, order, base), blocking))
        .thenCompose(founded -> founded);
  }

  private CompletionStage<HttpResponse> found(Call call, ForkOrder order, Base base) {
    long at = order.at() == null ? base.nowNanos() : SandboxEndpoints.nanos(order.at());
    List<TimedCommand> with =
        Objects.requireNonNullElse(order.with(), List.<Addition>of()).stream()
            .map(each -> command(each, at))
            .toList();
    List<String> without = Objects.requireNonNullElse(order.without(), List.of());
    Plan plan = call.sandbox().plan();
    Pace pace = SandboxEndpoints.pace(order.speed() == null ? 0 : order.speed());
    long sharedNanos = Math.min(at, base.nowNanos());
    List<Checkpoint> shared =
        call.sandbox().checkpoints().stream().filter(each -> each.atNanos() < sharedNanos).toList();
    if (with.isEmpty() && without.isEmpty()) {
      List<TimedCommand> past =
          base.request().commands().stream().filter(each -> each.atNanos() <= at).toList();
      return founder.found(like(plan, plan.omission()), pace, new Past(past, at, shared));
    }
    try {
      Fork fork = Fork.of(whole(base.request(), plan), at, with, without);
      Founder.Order other = like(plan, omission(plan.omission(), fork));
      Past past = new Past(fork.request().commands(), at, shared);
      if (Boolean.FALSE.equals(order.compare())) {
        return founder.found(other, pace, past);
      }
      RunComparison comparison = compare(call.id(), fork, base.alerting());
      return founder.found(other, pace, past, json -> comparison(json, comparison));
    } catch (ForkException e) {
      throw Problem.invalid("fork", e.problems());
    }
  }

  private RunComparison compare(String sandbox, Fork fork, AlertingConfig alerting)
      throws ForkException {
    Headway headway = new Headway(fork.base().endNanos());
    comparing.put(sandbox, headway);
    try {
      return new ForkRunner(runner, alerting.rules(), blocking, alerting.routing())
          .compare(fork, headway::watcher);
    } finally {
      comparing.remove(sandbox, headway);
    }
  }

  private static Founder.Order like(Plan plan, Plan.Omission omission) {
    return new Founder.Order(
        plan.scenarioFile(),
        plan.scenarioText(),
        plan.seed(),
        plan.monitoring(),
        omission,
        plan.isDrill(),
        plan.hintLevels(),
        Model.of(plan.model()),
        plan.builtInRules(),
        null);
  }

  /** To its end, not only as far as the sandbox has come. */
  private static RunRequest whole(RunRequest request, Plan plan) {
    RunRequest whole =
        new RunRequest(
            request.scenario(), request.seed(), request.commands(), OptionalLong.empty());
    return plan.isDrill() ? Drills.request(whole) : whole;
  }

  private static TimedCommand command(Addition addition, long atNanos) {
    if (addition.command() == null) {
      throw Problem.badRequest("with: each entry requires a command");
    }
    return new TimedCommand(
        addition.at() == null ? atNanos : SandboxEndpoints.nanos(addition.at()),
        addition.command());
  }

  /** Commands that are left out are simply not given; faults of the timeline have to be named. */
  private static Plan.Omission omission(Plan.Omission before, Fork fork) {
    List<String> names =
        fork.without().stream().filter(act -> !act.isTyped()).map(Act::name).toList();
    if (names.isEmpty()) {
      return before;
    }
    if (!before.names().isEmpty()) {
      throw new Problem(
          StatusCodes.CONFLICT,
          "this sandbox is a branch that already omits faults; fork the original sandbox");
    }
    return new Plan.Omission(fork.atNanos(), names);
  }

  private static void comparison(JsonGenerator json, RunComparison comparison) throws IOException {
    json.writeObjectFieldStart("comparison");
    RunJson.comparison(json, comparison);
    json.writeEndObject();
  }
}
