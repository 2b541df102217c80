package dev.skew.serve.http.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.drill.Claim;
import dev.skew.rehearse.drill.ClaimReader;
import dev.skew.rehearse.drill.Communication;
import dev.skew.rehearse.drill.Components;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillLog.HintRequest;
import dev.skew.rehearse.drill.DrillMonitor;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.DrillSyntaxException;
import dev.skew.rehearse.drill.Drills;
import dev.skew.rehearse.drill.Hints;
import dev.skew.rehearse.drill.Hints.Hint;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.rehearse.drill.ScoreReader;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Identity;
import dev.skew.serve.http.routing.Quotas;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.ClaimOrHint;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxDefinition;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.SelfPacedSettings;
import dev.skew.training.course.Responder;
import dev.skew.training.progress.Briefing;
import dev.skew.training.review.Review;
import dev.skew.training.review.ReviewJson;
import dev.skew.training.review.ReviewMarkdown;
import dev.skew.training.review.ReviewPage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints for the claims, hints, score and report of a drill.
 *
 * @param blocking runs replays
 */
public record DrillEndpoints(
    Sandboxes sandboxes, FinalScores scores, BudgetedRunner runner, Executor blocking) {

  private static final String DEFAULT_RESPONDER = "on-call";

  public List<Endpoint> all(DrillPacer pacer) {
    String drill = "/api/sandboxes/{id}/drill";
    return List.of(
        Access.ON_CALL.get(drill, this::listClaimsAndHints),
        Access.ON_CALL.get(drill + "/classes", this::classes),
        Access.ON_CALL.post(drill + "/claim", pacer.withStepCost(this::claim)),
        Access.ON_CALL.post(drill + "/hint", pacer.withStepCost(this::hint)),
        Access.ON_CALL.post(drill + "/status-update", this::postUpdate),
        Access.ON_CALL.get(drill + "/score", this::score),
        Quotas.Kind.REPLAYS.limit(Access.ON_CALL.get(drill + "/reference", this::reference)),
        Quotas.Kind.REPLAYS.limit(Access.ON_CALL.get(drill + "/report", this::report)));
  }

  /** Lists all registered classes and the components of the system, so it reveals no fault. */
  private CompletionStage<HttpResponse> classes(Call call) {
    return sandboxes
        .query(call.id(), run -> run.request().scenario())
        .thenApplyAsync(system -> Bodies.json(json -> Components.write(json, system)), blocking);
  }

  /** Lists the claims and hints so far, without revealing whether the claims are correct. */
  private CompletionStage<HttpResponse> listClaimsAndHints(Call call) {
    ResponderActivity activity = call.sandbox().activity();
    return sandboxes.query(
        call.id(),
        run -> {
          DrillLog log = log(RunInputs.of(run), activity, hintLevels(call));
          List<Hint> hints = new Hints(run.drill().faults(), log).given();
          return Bodies.json(
              json -> {
                writeCourse(json, call.sandbox().plan(), log, run);
                new Communication(OptionalLong.empty(), log.remarks()).writeRemarks(json);
                json.put("scoresJudgment", Drills.scoresJudgment(run.request().scenario()));
                json.put("workloads", Placed.workloads(Names.of(run.request().scenario())));
                json.putObjects(
                    "claims",
                    log.claims(),
                    (out, each) ->
                        out.putSeconds("at", each.atNanos())
                            .put("who", each.who())
                            .put("claim", each.line().replaceFirst("^claim ", "")));
                json.putObjects(
                    "hints",
                    hints,
                    (out, each) ->
                        out.putSeconds("at", each.request().atNanos())
                            .put("who", each.request().who())
                            .put("level", each.level())
                            .put("hint", each.text()));
              });
        });
  }

  /**
   * Describes a course drill, or another self-paced drill that has a title. What identifies the
   * cause is added only after the end.
   */
  private static void writeCourse(
      JsonObject json, SandboxDefinition plan, DrillLog log, SandboxRun run) {
    SelfPacedSettings training = plan.training();
    if (training == null) {
      return;
    }
    boolean isOver = run.isOver();
    Scenario scenario = run.request().scenario();
    Optional<Briefing> briefing = briefing(training, run, isOver);
    if (briefing.isEmpty()) {
      return;
    }
    JsonObject course = json.putObject("course");
    briefing.get().writeTo(course);
    course.put("trainee", training.trainee());
    if (isOver) {
      course
          .put("seed", plan.seed())
          .put("debrief", scenario.debrief(plan.seed()))
          .putObjects("path", log.typed(), DrillEndpoints::writeCommand);
    }
  }

  /** From the stored scenario, because the course may have changed since the drill began. */
  static Optional<Briefing> briefing(
      SelfPacedSettings training, SandboxRun run, boolean revealsSurprise) {
    Scenario scenario = run.request().scenario();
    if (training.drill().isEmpty()) {
      return scenario
          .drill()
          .filter(part -> !part.title().isEmpty())
          .map(part -> Briefing.unnamed(part.title(), part.briefing()));
    }
    return Optional.of(
        training.isSurprise() && !revealsSurprise
            ? Briefing.SURPRISE
            : Briefing.of(scenario, run.checklists().runbooks()));
  }

  private static void writeCommand(JsonObject json, DrillScript.ShellLine typed) {
    json.putSeconds("at", typed.atNanos()).put("who", typed.who()).put("line", typed.line());
  }

  /**
   * A responder's diagnosis.
   *
   * @param claim the fault and its location, such as {@code partition etcd-3,etcd-4}, or {@code
   *     nothing}
   */
  record ClaimBody(@Nullable String who, @Nullable String claim) {}

  private CompletionStage<HttpResponse> claim(Call call) {
    return call.json(ClaimBody.class)
        .thenCompose(
            request -> {
              String words =
                  HttpProblem.required(
                      request.claim(),
                      "claim",
                      "a fault type and location, such as partition etcd-3,etcd-4");
              return claim(call, responderName(call, request.who()), words)
                  .thenCompose(claim -> addToPath(call, claim.who(), claim.line(), claim));
            })
        .thenApply(
            claim ->
                Bodies.json(
                    json ->
                        json.put("who", claim.who())
                            .putSeconds("at", claim.atNanos())
                            .put("claim", claim.line())));
  }

  CompletionStage<Claim> claim(Call call, String who, String words) {
    return sandboxes
        .query(
            call.id(),
            run -> {
              Claim claim = claim(DrillState.of(run), who, words);
              run.drill().onClaim(claim);
              return claim;
            })
        .thenCompose(claim -> storeClaim(call, claim))
        .exceptionallyCompose(failure -> noteRefusal(call, who, words, failure));
  }

  /** The caller gets the refusal, whether or not it can be stored for the debrief. */
  private CompletionStage<Claim> noteRefusal(
      Call call, String who, String words, Throwable failure) {
    if (!(failure.getCause() instanceof HttpProblem)) {
      return CompletableFuture.failedStage(failure);
    }
    return sandboxes
        .query(call.id(), SandboxRun::nowNanos)
        .thenCompose(
            now -> store(call, Remark.refusedClaim(who, now, words, ShellSession.reason(failure))))
        .handle((stored, error) -> failure)
        .thenCompose(CompletableFuture::failedStage);
  }

  record UpdateBody(@Nullable String who, @Nullable String text) {}

  private CompletionStage<HttpResponse> postUpdate(Call call) {
    return call.json(UpdateBody.class)
        .thenCompose(
            body ->
                postUpdate(
                    call,
                    responderName(call, body.who()),
                    HttpProblem.required(body.text(), "text", "what to tell users")))
        .thenApply(
            update ->
                Bodies.json(
                    json ->
                        json.put("who", update.who())
                            .putSeconds("at", update.atNanos())
                            .put("text", update.text())));
  }

  CompletionStage<Remark> postUpdate(Call call, String who, String text) {
    return sandboxes
        .query(call.id(), DrillState::of)
        .thenCompose(
            state -> {
              state.requireRunning();
              try {
                return store(call, Remark.statusUpdate(who, state.nanos(), text));
              } catch (DrillSyntaxException e) {
                throw HttpProblem.badRequest(e);
              }
            });
  }

  private CompletionStage<Remark> store(Call call, Remark remark) {
    return sandboxes
        .<ResponderActivity>ask(
            call.id(), replyTo -> new SandboxProtocol.AddRemark(remark, replyTo))
        .thenApply(stored -> remark);
  }

  /** The debrief lists a claim or a hint from the API as if it had been typed. */
  private <T> CompletionStage<T> addToPath(Call call, String who, String line, T result) {
    return new DrillTools(sandboxes, ShellJournal.unprobed(sandboxes, call.id()), this, call, who)
        .record(line)
        .thenApply(stored -> result);
  }

  private record DrillState(Scenario scenario, long nanos, boolean isOver) {

    static DrillState of(SandboxRun run) {
      return new DrillState(run.request().scenario(), run.nowNanos(), run.isOver());
    }

    void requireRunning() {
      if (isOver) {
        throw new HttpProblem(StatusCodes.CONFLICT, "the drill has ended and its score is final");
      }
    }

    void requireEnded() {
      if (!isOver) {
        throw new HttpProblem(
            StatusCodes.FORBIDDEN, "the score is not available until the drill ends");
      }
    }
  }

  private static Claim claim(DrillState state, String who, String words) {
    state.requireRunning();
    try {
      return new ClaimReader(state.scenario()).read(who, state.nanos(), words);
    } catch (DrillSyntaxException e) {
      throw HttpProblem.badRequest(String.join("; ", e.problems()));
    }
  }

  private CompletionStage<Claim> storeClaim(Call call, Claim claim) {
    String words = claim.line().replaceFirst("^claim ", "");
    return storeSaying(call, new ClaimOrHint(claim.who(), claim.atNanos(), words))
        .thenApply(
            stored -> {
              long atNanos = stored.sayings().get(stored.sayings().size() - 1).atNanos();
              return new Claim(
                  claim.who(), atNanos, claim.faultClass(), claim.nodes(), claim.named());
            });
  }

  private CompletionStage<ResponderActivity> storeSaying(Call call, ClaimOrHint entry) {
    return sandboxes.ask(call.id(), replyTo -> new SandboxProtocol.AddClaimOrHint(entry, replyTo));
  }

  /** The authenticated person, or else the given name, or else that of the trainee. */
  static String responderName(Call call, @Nullable String who) {
    if (!call.name().isEmpty()) {
      return call.name();
    }
    if (who == null || who.isBlank()) {
      SelfPacedSettings training = call.sandbox().plan().training();
      return training == null || training.trainee().isEmpty()
          ? DEFAULT_RESPONDER
          : training.trainee();
    }
    return Identity.name("who", who);
  }

  record HintBody(@Nullable String who) {}

  private CompletionStage<HttpResponse> hint(Call call) {
    return call.json(HintBody.class)
        .thenCompose(request -> hint(call, responderName(call, request.who())))
        .thenCompose(hint -> addToPath(call, hint.request().who(), "hint", hint))
        .thenApply(
            hint -> Bodies.json(json -> json.put("level", hint.level()).put("hint", hint.text())));
  }

  CompletionStage<Hint> hint(Call call, String who) {
    return sandboxes
        .query(call.id(), DrillState::of)
        .thenCompose(
            state -> {
              state.requireRunning();
              return storeSaying(call, new ClaimOrHint(who, state.nanos(), ""));
            })
        .thenCompose(
            activity ->
                sandboxes.query(
                    call.id(),
                    run -> {
                      DrillLog log = log(RunInputs.of(run), activity, hintLevels(call));
                      List<Hint> given = new Hints(run.drill().faults(), log).given();
                      return given.get(given.size() - 1);
                    }));
  }

  /**
   * Builds the responders' log for scoring.
   *
   * @param hintLevels the number of hint levels that the trainer allows
   */
  static DrillLog log(RunInputs inputs, ResponderActivity activity, int hintLevels) {
    List<HintRequest> hints =
        activity.sayings().stream()
            .filter(each -> each.claim().isEmpty())
            .map(each -> new HintRequest(each.who(), each.atNanos()))
            .toList();
    List<DrillScript.ShellLine> typed =
        activity.lines().stream()
            .map(each -> new DrillScript.ShellLine(each.atNanos(), each.who(), each.text()))
            .sorted(Comparator.comparingLong(DrillScript.ShellLine::atNanos))
            .toList();
    return new DrillLog(
        activity.claims(inputs.request().scenario()),
        hints,
        inputs.injections(),
        hintLevels,
        typed,
        activity.remarks());
  }

  private CompletionStage<HttpResponse> score(Call call) {
    return scores
        .of(call.id())
        .thenCompose(
            stored ->
                stored.isPresent()
                    ? Responses.text("application/json", stored.get())
                    : scoreSoFar(call));
  }

  private CompletionStage<HttpResponse> scoreSoFar(Call call) {
    return runInputs(call).thenApplyAsync(inputs -> score(inputs, log(inputs, call)), blocking);
  }

  /**
   * The inputs for scoring. They reveal the faults, so only the trainer gets them before the end.
   */
  private CompletionStage<RunInputs> runInputs(Call call) {
    return sandboxes
        .query(call.id(), DrillState::of)
        .thenCompose(
            state -> {
              if (!call.isTrainer()) {
                state.requireEnded();
              }
              return sandboxes.query(call.id(), RunInputs::of);
            });
  }

  private static int hintLevels(Call call) {
    return call.sandbox().plan().hintLevels();
  }

  private static DrillLog log(RunInputs inputs, Call call) {
    return log(inputs, call.sandbox().activity(), hintLevels(call));
  }

  private HttpResponse score(RunInputs inputs, DrillLog log) {
    RunRequest request = inputs.request();
    DrillMonitor watch = new DrillMonitor(request, log);
    Monitoring monitoring = new Monitoring(request, inputs.alerting().rules());
    monitoring.restrictTo(List.of());
    watch.follow(monitoring, inputs.alerting());
    Score score =
        Score.of(watch, runner.run(request, new Listeners(List.of(watch, monitoring))), log);
    return Bodies.json(json -> ScoreJson.write(json, score));
  }

  private CompletionStage<HttpResponse> reference(Call call) {
    return runInputs(call)
        .thenApplyAsync(inputs -> reference(inputs, call), blocking)
        .thenApply(
            path ->
                Bodies.json(json -> json.putObjects("path", path, DrillEndpoints::writeCommand)));
  }

  private static List<DrillScript.ShellLine> reference(RunInputs inputs, Call call) {
    SelfPacedSettings training = call.sandbox().plan().training();
    RunRequest request = inputs.request();
    return training == null || training.responder().isEmpty()
        ? Responder.reference(request)
        : new Responder(training.responder(), Responder.HUMAN_PACE)
            .play(
                RunRequest.of(request.scenario(), request.seed()),
                inputs.alerting(),
                inputs.runbooks(),
                RunListener.NONE)
            .drill()
            .path();
  }

  /** Builds the debrief, which takes one run per action to measure the effect of omitting it. */
  private CompletionStage<HttpResponse> report(Call call) {
    String accepted = call.header("Accept").orElse("");
    String stored = call.sandbox().score();
    return runInputs(call)
        .thenApplyAsync(
            inputs ->
                Review.of(runner, inputs.request(), log(inputs, call), inputs.alerting(), true)
                    .withReference(reference(inputs, call)),
            blocking)
        .thenCompose(
            review ->
                render(
                    stored == null ? review : review.withScore(ScoreReader.read(stored)),
                    accepted));
  }

  private static CompletionStage<HttpResponse> render(Review review, String accepted) {
    if (accepted.contains("application/json")) {
      return Responses.json(json -> ReviewJson.write(json, review));
    }
    return accepted.contains("text/markdown")
        ? Responses.text("text/markdown; charset=UTF-8", ReviewMarkdown.of(review))
        : Responses.text("text/html; charset=UTF-8", ReviewPage.of(review));
  }

  /**
   * The inputs that reproduce a sandbox's run.
   *
   * @param injections the zero-based indexes of the trainer's commands
   */
  record RunInputs(
      RunRequest request,
      List<Integer> injections,
      AlertingConfig alerting,
      List<Runbook> runbooks) {

    static RunInputs of(SandboxRun run) {
      return new RunInputs(
          run.request(), run.injections(), run.setup().alerting(), run.checklists().runbooks());
    }
  }
}
