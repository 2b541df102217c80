package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.drill.Claim;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillLog.HintRequest;
import dev.skew.rehearse.drill.Hints.Hint;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Submission;
import dev.skew.rehearse.drill.Submission.RefusedException;
import dev.skew.rehearse.drill.UpdateRequest;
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

/**
 * Stores the claims, hint requests and status updates from the API and the shell, if their {@link
 * Submission} accepts them.
 */
record DrillActions(Sandboxes sandboxes) {

  CompletionStage<Claim> claim(Call call, String who, String words, boolean isInteractive) {
    return sandboxes
        .query(call.id(), run -> claim(call, run, who, words, isInteractive))
        .thenCompose(stored -> stored);
  }

  /** Runs on the sandbox's thread, so that the drill cannot end before it learns of the claim. */
  private CompletionStage<Claim> claim(
      Call call, SandboxRun run, String who, String words, boolean isInteractive) {
    Submission submission = submissionOf(run, who);
    try {
      Claim claim = submission.claim(words, isInteractive);
      run.drill().onClaim(claim);
      return storeClaim(call, claim);
    } catch (RefusedException e) {
      // The caller gets the refusal, whether or not it can be stored for the debrief.
      return store(call, submission.refusedClaim(words, e))
          .handle((stored, failure) -> problem(submission, e))
          .thenCompose(CompletableFuture::failedStage);
    }
  }

  private CompletionStage<Claim> storeClaim(Call call, Claim claim) {
    return storeSaying(call, new ClaimOrHint(claim.who(), claim.atNanos(), claim.words()))
        .thenApply(
            stored ->
                new Claim(
                    claim.who(),
                    storedNanos(stored),
                    claim.faultClass(),
                    claim.nodes(),
                    claim.named()));
  }

  CompletionStage<Hint> hint(Call call, String who) {
    return submit(call, who, Submission::hintRequest)
        .thenCompose(request -> storeSaying(call, new ClaimOrHint(who, request.atNanos(), "")))
        .thenCompose(stored -> answerHint(call, who, stored));
  }

  private CompletionStage<Hint> answerHint(Call call, String who, ResponderActivity stored) {
    HintRequest request = new HintRequest(who, storedNanos(stored));
    return sandboxes.query(
        call.id(),
        run -> {
          DrillLog log = SandboxDrill.logOf(run, call.sandbox().plan(), stored);
          return run.drill().hints(log).answerTo(request);
        });
  }

  /** The time of the entry that was just stored. The sandbox delays it if another overtook it. */
  private static long storedNanos(ResponderActivity stored) {
    return stored.sayings().get(stored.sayings().size() - 1).atNanos();
  }

  CompletionStage<Remark> postUpdate(Call call, String who, UpdateRequest request) {
    return submit(call, who, submission -> submission.statusUpdate(request))
        .thenCompose(update -> store(call, update));
  }

  CompletionStage<Remark> postUpdate(Call call, String who, List<String> shellWords) {
    return submit(call, who, submission -> submission.statusUpdate(shellWords))
        .thenCompose(update -> store(call, update));
  }

  /** One of the methods of a submission. */
  @FunctionalInterface
  private interface Action<T> {
    T apply(Submission submission) throws RefusedException;
  }

  private <T> CompletionStage<T> submit(Call call, String who, Action<T> action) {
    return sandboxes
        .query(call.id(), run -> submissionOf(run, who))
        .thenApply(
            submission -> {
              try {
                return action.apply(submission);
              } catch (RefusedException e) {
                throw problem(submission, e);
              }
            });
  }

  private static Submission submissionOf(SandboxRun run, String who) {
    return new Submission(run.request().scenario(), who, run.nowNanos(), run.isOver());
  }

  private static HttpProblem problem(Submission submission, RefusedException refusal) {
    return submission.isLate()
        ? new HttpProblem(StatusCodes.CONFLICT, refusal.getMessage() + " and its score is final")
        : HttpProblem.badRequest(refusal);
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
