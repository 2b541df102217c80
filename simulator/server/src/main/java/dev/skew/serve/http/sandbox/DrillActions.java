package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.drill.Claim;
import dev.skew.rehearse.drill.ClaimReader;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillSyntaxException;
import dev.skew.rehearse.drill.Hints;
import dev.skew.rehearse.drill.Hints.Hint;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.ClaimOrHint;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.Sandboxes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** Checks and stores the claims, hint requests and status updates from the API and the shell. */
record DrillActions(Sandboxes sandboxes) {

  private record DrillState(Scenario scenario, long nanos, boolean isOver) {

    static DrillState of(SandboxRun run) {
      return new DrillState(run.request().scenario(), run.nowNanos(), run.isOver());
    }

    void requireRunning() {
      if (isOver) {
        throw new HttpProblem(StatusCodes.CONFLICT, "the drill has ended and its score is final");
      }
    }
  }

  CompletionStage<Claim> claim(Call call, String who, String words) {
    return sandboxes
        .query(
            call.id(),
            run -> {
              Claim claim = readClaim(DrillState.of(run), who, words);
              run.drill().onClaim(claim);
              return claim;
            })
        .thenCompose(claim -> storeClaim(call, claim))
        .exceptionallyCompose(failure -> noteRefusal(call, who, words, failure));
  }

  private static Claim readClaim(DrillState state, String who, String words) {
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
                      DrillLog log = SandboxDrill.logOf(run, call.sandbox().plan(), activity);
                      List<Hint> given = new Hints(run.drill().faults(), log).given();
                      return given.get(given.size() - 1);
                    }));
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

  private CompletionStage<ResponderActivity> storeSaying(Call call, ClaimOrHint entry) {
    return sandboxes.ask(call.id(), replyTo -> new SandboxProtocol.AddClaimOrHint(entry, replyTo));
  }
}
