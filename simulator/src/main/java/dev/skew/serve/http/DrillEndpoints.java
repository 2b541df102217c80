package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;
import static org.apache.pekko.http.javadsl.model.HttpMethods.POST;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.course.Course;
import dev.skew.rehearse.course.CourseDrill;
import dev.skew.rehearse.course.Responder;
import dev.skew.rehearse.drill.Claim;
import dev.skew.rehearse.drill.ClaimReader;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillLog.HintTaken;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.DrillSyntaxException;
import dev.skew.rehearse.drill.DrillWatch;
import dev.skew.rehearse.drill.Hints;
import dev.skew.rehearse.drill.Hints.Hint;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.rehearse.drill.ScoreReader;
import dev.skew.rehearse.review.Review;
import dev.skew.rehearse.review.ReviewJson;
import dev.skew.rehearse.review.ReviewMarkdown;
import dev.skew.rehearse.review.ReviewPage;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.result.JsonNumbers;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.Handling;
import dev.skew.serve.sandbox.Plan;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.Saying;
import dev.skew.serve.sandbox.Training;
import dev.skew.serve.sandbox.World;
import dev.skew.serve.training.Attempt;
import dev.skew.serve.training.Briefing;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;

/** What people on call say in a drill, and what they have earned. */
final class DrillEndpoints {

  private static final String NOBODY = "on-call";

  private final Sandboxes sandboxes;
  private final FinalScores scores;
  private final BudgetedRunner runner;
  private final Executor blocking;

  /**
   * @param blocking for runs that are lived through again
   */
  DrillEndpoints(RunKeeper keeper, BudgetedRunner runner, Executor blocking) {
    this.sandboxes = keeper.sandboxes();
    this.scores = new FinalScores(keeper);
    this.runner = runner;
    this.blocking = blocking;
  }

  List<Endpoint> all(Skipper skipper) {
    String drill = "/api/sandboxes/{id}/drill";
    return List.of(
        new Endpoint(GET, drill, Access.ON_CALL, this::said),
        new Endpoint(GET, drill + "/classes", Access.ON_CALL, call -> Answers.now(classes())),
        new Endpoint(POST, drill + "/claim", Access.ON_CALL, skipper.charging(this::claim)),
        new Endpoint(POST, drill + "/hint", Access.ON_CALL, skipper.charging(this::hint)),
        new Endpoint(GET, drill + "/score", Access.ON_CALL, this::score),
        new Endpoint(GET, drill + "/reference", Access.ON_CALL, this::reference),
        new Endpoint(GET, drill + "/report", Access.ON_CALL, this::report));
  }

  /** Lists all registered classes, whatever the scenario, so that the list reveals no fault. */
  private static HttpResponse classes() {
    return Bodies.json(
        json -> {
          json.writeArrayFieldStart("classes");
          for (FaultClass each : FaultTypes.classes()) {
            json.writeStartObject();
            json.writeStringField("name", each.label());
            json.writeObjectField("aliases", each.aliases());
            json.writeEndObject();
          }
          json.writeEndArray();
        });
  }

  /** What was said so far, for all who are on call; whether it is right is not for them. */
  private CompletionStage<HttpResponse> said(Call call) {
    Handling handling = call.sandbox().handling();
    return sandboxes.look(
        call.id(),
        world -> {
          DrillLog log = log(Lived.of(world), handling, levels(call));
          List<Hint> hints = new Hints(world.drill().faults(), log).given();
          return Bodies.json(
              json -> {
                course(json, call.sandbox().plan(), log, world);
                json.writeArrayFieldStart("claims");
                for (Claim each : log.claims()) {
                  json.writeStartObject();
                  json.writeNumberField("at", JsonNumbers.seconds(each.atNanos()));
                  json.writeStringField("who", each.who());
                  json.writeStringField("claim", each.line().replaceFirst("^claim ", ""));
                  json.writeEndObject();
                }
                json.writeEndArray();
                json.writeArrayFieldStart("hints");
                for (Hint each : hints) {
                  json.writeStartObject();
                  json.writeNumberField("at", JsonNumbers.seconds(each.asked().atNanos()));
                  json.writeStringField("who", each.asked().who());
                  json.writeNumberField("level", each.level());
                  json.writeStringField("hint", each.text());
                  json.writeEndObject();
                }
                json.writeEndArray();
              });
        });
  }

  /**
   * Describes a course drill, or another self-paced drill that has a title. What identifies the
   * cause is added only after the end.
   */
  private static void course(JsonGenerator json, Plan plan, DrillLog log, World world)
      throws IOException {
    Training training = plan.training();
    if (training == null) {
      return;
    }
    boolean isOver = world.isOver();
    Scenario scenario = world.request().scenario();
    CourseDrill drill = Course.of(scenario.model()).find(training.drill()).orElse(null);
    Optional<Briefing> briefing =
        drill == null
            ? scenario
                .drill()
                .filter(part -> !part.title().isEmpty())
                .map(part -> new Briefing(part.title(), part.briefing(), null))
            : Optional.of(Briefing.of(drill, training.isSurprise() && !isOver));
    if (briefing.isEmpty()) {
      return;
    }
    json.writeObjectFieldStart("course");
    briefing.get().writeTo(json);
    json.writeStringField("trainee", training.trainee());
    if (isOver) {
      json.writeNumberField("seed", plan.seed());
      JsonText.strings(
          json,
          "debrief",
          drill == null ? scenario.debrief(plan.seed()) : drill.debrief(plan.seed()));
      JsonText.objects(json, "path", log.typed(), DrillEndpoints::typed);
    }
    json.writeEndObject();
  }

  private static void typed(JsonGenerator json, DrillScript.Typed typed) throws IOException {
    json.writeNumberField("at", JsonNumbers.seconds(typed.atNanos()));
    json.writeStringField("who", typed.who());
    json.writeStringField("line", typed.line());
  }

  /**
   * What somebody says.
   *
   * @param claim what is wrong and where, as partition etcd-3,etcd-4, or nothing
   */
  record ClaimOrder(@Nullable String who, @Nullable String claim) {}

  private CompletionStage<HttpResponse> claim(Call call) {
    return call.json(ClaimOrder.class)
        .thenCompose(
            order -> {
              String words =
                  Problem.required(
                      order.claim(),
                      "claim",
                      "a fault type and location, such as partition etcd-3,etcd-4");
              return claim(call, named(call, order.who()), words)
                  .thenCompose(claim -> addToPath(call, claim.who(), claim.line(), claim));
            })
        .thenApply(
            claim ->
                Bodies.json(
                    json -> {
                      json.writeStringField("who", claim.who());
                      json.writeNumberField("at", JsonNumbers.seconds(claim.atNanos()));
                      json.writeStringField("claim", claim.line());
                    }));
  }

  CompletionStage<Claim> claim(Call call, String who, String words) {
    return sandboxes
        .look(
            call.id(),
            world -> {
              Claim claim = claim(Now.of(world), who, words);
              world.drill().claimed(claim);
              return claim;
            })
        .thenCompose(claim -> say(call, claim));
  }

  /** The debrief lists a claim or a hint from the API as if it had been typed. */
  private <T> CompletionStage<T> addToPath(Call call, String who, String line, T result) {
    return new DrillTools(sandboxes, this, call, who).record(line).thenApply(stored -> result);
  }

  private record Now(Scenario scenario, long nanos, boolean isOver) {

    static Now of(World world) {
      return new Now(world.request().scenario(), world.nowNanos(), world.isOver());
    }

    void requireGoingOn() {
      if (isOver) {
        throw new Problem(StatusCodes.CONFLICT, "the drill has ended and its score is final");
      }
    }

    void requireOver() {
      if (!isOver) {
        throw new Problem(StatusCodes.FORBIDDEN, "the score is not available until the drill ends");
      }
    }
  }

  private static Claim claim(Now now, String who, String words) {
    now.requireGoingOn();
    try {
      return new ClaimReader(now.scenario()).read(who, now.nanos(), words);
    } catch (DrillSyntaxException e) {
      throw Problem.badRequest(String.join("; ", e.problems()));
    }
  }

  private CompletionStage<Claim> say(Call call, Claim claim) {
    String words = claim.line().replaceFirst("^claim ", "");
    return keep(call, new Saying(claim.who(), claim.atNanos(), words))
        .thenApply(
            kept -> {
              long atNanos = kept.sayings().get(kept.sayings().size() - 1).atNanos();
              return new Claim(claim.who(), atNanos, claim.what(), claim.nodes());
            });
  }

  private CompletionStage<Handling> keep(Call call, Saying saying) {
    return sandboxes.ask(call.id(), replyTo -> new SandboxProtocol.Say(saying, replyTo));
  }

  /** The given name, or else that of the trainee. */
  static String named(Call call, @Nullable String who) {
    if (who == null || who.isBlank()) {
      Training training = call.sandbox().plan().training();
      return training == null || training.trainee().isEmpty() ? NOBODY : training.trainee();
    }
    if (!Attempt.isName(who)) {
      throw Problem.badRequest("who must be " + Attempt.NAME_RULE);
    }
    return who;
  }

  /** Who asks for a hint. */
  record HintOrder(@Nullable String who) {}

  private CompletionStage<HttpResponse> hint(Call call) {
    return call.json(HintOrder.class)
        .thenCompose(order -> hint(call, named(call, order.who())))
        .thenCompose(hint -> addToPath(call, hint.asked().who(), "hint", hint))
        .thenApply(
            hint ->
                Bodies.json(
                    json -> {
                      json.writeNumberField("level", hint.level());
                      json.writeStringField("hint", hint.text());
                    }));
  }

  CompletionStage<Hint> hint(Call call, String who) {
    return sandboxes
        .look(call.id(), Now::of)
        .thenCompose(
            now -> {
              now.requireGoingOn();
              return keep(call, new Saying(who, now.nanos(), ""));
            })
        .thenCompose(
            handling ->
                sandboxes.look(
                    call.id(),
                    world -> {
                      DrillLog log = log(Lived.of(world), handling, levels(call));
                      List<Hint> given = new Hints(world.drill().faults(), log).given();
                      return given.get(given.size() - 1);
                    }));
  }

  /**
   * What was said, as a score takes it.
   *
   * @param hintLevels how far the trainer lets hints go
   */
  static DrillLog log(Lived lived, Handling handling, int hintLevels) {
    List<HintTaken> hints =
        handling.sayings().stream()
            .filter(each -> each.claim().isEmpty())
            .map(each -> new HintTaken(each.who(), each.atNanos()))
            .toList();
    List<DrillScript.Typed> typed =
        handling.lines().stream()
            .map(each -> new DrillScript.Typed(each.atNanos(), each.who(), each.text()))
            .sorted(Comparator.comparingLong(DrillScript.Typed::atNanos))
            .toList();
    return new DrillLog(
        handling.claims(lived.request().scenario()), hints, lived.injections(), hintLevels, typed);
  }

  private CompletionStage<HttpResponse> score(Call call) {
    return scores
        .of(call.id())
        .thenCompose(
            stored ->
                stored.isPresent()
                    ? ServerEndpoints.answer("application/json", stored.get())
                    : scoreSoFar(call));
  }

  private CompletionStage<HttpResponse> scoreSoFar(Call call) {
    return lived(call).thenApplyAsync(lived -> score(lived.request(), log(lived, call)), blocking);
  }

  /** What a score is made from. It says what was hidden, so others wait for it until the end. */
  private CompletionStage<Lived> lived(Call call) {
    return sandboxes
        .look(call.id(), Now::of)
        .thenCompose(
            now -> {
              if (!call.isTrainer()) {
                now.requireOver();
              }
              return sandboxes.look(call.id(), Lived::of);
            });
  }

  private static int levels(Call call) {
    return call.sandbox().plan().hintLevels();
  }

  private static DrillLog log(Lived lived, Call call) {
    return log(lived, call.sandbox().handling(), levels(call));
  }

  private HttpResponse score(RunRequest request, DrillLog log) {
    DrillWatch watch = new DrillWatch(request, log);
    Score score = Score.of(watch, runner.run(request, watch), log);
    return Bodies.json(json -> ScoreJson.write(json, score));
  }

  private CompletionStage<HttpResponse> reference(Call call) {
    return lived(call)
        .thenApplyAsync(lived -> Responder.reference(lived.request()), blocking)
        .thenApply(
            path ->
                Bodies.json(json -> JsonText.objects(json, "path", path, DrillEndpoints::typed)));
  }

  /** What is read afterwards: each act is left out once, which takes a run for each. */
  private CompletionStage<HttpResponse> report(Call call) {
    String accepted = call.header("Accept").orElse("");
    String stored = call.sandbox().score();
    return lived(call)
        .thenApplyAsync(
            lived ->
                Review.of(runner, lived.request(), log(lived, call), lived.alerting(), true)
                    .withReference(Responder.reference(lived.request())),
            blocking)
        .thenCompose(
            review ->
                answer(
                    stored == null ? review : review.withScore(ScoreReader.read(stored)),
                    accepted));
  }

  private static CompletionStage<HttpResponse> answer(Review review, String accepted) {
    if (accepted.contains("application/json")) {
      return CompletableFuture.completedFuture(Bodies.json(json -> ReviewJson.write(json, review)));
    }
    return accepted.contains("text/markdown")
        ? ServerEndpoints.answer("text/markdown; charset=UTF-8", ReviewMarkdown.of(review))
        : ServerEndpoints.answer("text/html; charset=UTF-8", ReviewPage.of(review));
  }

  /**
   * What a sandbox has been through.
   *
   * @param injections which commands the trainer gave, counted from 0
   */
  record Lived(RunRequest request, List<Integer> injections, AlertingConfig alerting) {

    static Lived of(World world) {
      return new Lived(world.request(), world.injections(), world.setup().alerting());
    }
  }
}
