package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.drill.Claim;
import dev.skew.rehearse.drill.DrillInputException;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillLog.HintRequest;
import dev.skew.rehearse.drill.Hints.Hint;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Submission;
import dev.skew.rehearse.drill.UpdateRequest;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.ClaimOrHint;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxEvent;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Stores the claims, hint requests and status updates from the API and the shell, if their {@link
 * Submission} accepts them.
 */
record DrillActions(Call call) {

  CompletionStage<Claim> claim(String who, String words, boolean isInteractive) {
    return call.query(run -> claim(run, who, words, isInteractive)).thenCompose(stored -> stored);
  }

  /** Runs on the sandbox's thread, so that the drill cannot end before it learns of the claim. */
  private CompletionStage<Claim> claim(
      SandboxRun run, String who, String words, boolean isInteractive) {
    Submission submission = submissionOf(run, who);
    try {
      Claim claim = submission.claim(words, isInteractive);
      run.drill().onClaim(claim);
      return storeClaim(claim);
    } catch (DrillInputException e) {
      // The caller gets the refusal, whether or not it can be stored for the debrief.
      return store(submission.refusedClaim(words, e))
          .handle((stored, failure) -> problem(submission, e))
          .thenCompose(CompletableFuture::failedStage);
    }
  }

  private CompletionStage<Claim> storeClaim(Claim claim) {
    return storeSaying(new ClaimOrHint(claim.who(), claim.atNanos(), claim.words()))
        .thenApply(
            stored ->
                new Claim(
                    claim.who(),
                    storedNanos(stored),
                    claim.faultClass(),
                    claim.nodes(),
                    claim.named()));
  }

  CompletionStage<Hint> hint(String who) {
    return submit(who, Submission::hintRequest)
        .thenCompose(request -> storeSaying(new ClaimOrHint(who, request.atNanos(), "")))
        .thenCompose(stored -> answerHint(who, stored));
  }

  private CompletionStage<Hint> answerHint(String who, ResponderActivity stored) {
    HintRequest request = new HintRequest(who, storedNanos(stored));
    return call.query(
        run -> {
          DrillLog log = SandboxDrill.logOf(run, call.sandbox().plan(), stored);
          return run.drill().hints(log).answerTo(request);
        });
  }

  /** The time of the entry that was just stored. The sandbox delays it if another overtook it. */
  private static long storedNanos(ResponderActivity stored) {
    return stored.sayings().get(stored.sayings().size() - 1).atNanos();
  }

  CompletionStage<Remark> postUpdate(String who, UpdateRequest request) {
    return submit(who, submission -> submission.statusUpdate(request))
        .thenCompose(update -> store(update));
  }

  CompletionStage<Remark> postUpdate(String who, List<String> shellWords) {
    return submit(who, submission -> submission.statusUpdate(shellWords))
        .thenCompose(update -> store(update));
  }

  /** One of the methods of a submission. */
  @FunctionalInterface
  private interface Action<T> {
    T apply(Submission submission) throws DrillInputException;
  }

  private <T> CompletionStage<T> submit(String who, Action<T> action) {
    return call.query(run -> submissionOf(run, who))
        .thenApply(
            submission -> {
              try {
                return action.apply(submission);
              } catch (DrillInputException e) {
                throw problem(submission, e);
              }
            });
  }

  private static Submission submissionOf(SandboxRun run, String who) {
    return new Submission(run.request().scenario(), who, run.nowNanos(), run.isOver());
  }

  private static HttpProblem problem(Submission submission, DrillInputException refusal) {
    return submission.isLate()
        ? HttpProblem.conflict(refusal.getMessage() + " and its score is final")
        : HttpProblem.badRequest(refusal);
  }

  private CompletionStage<Remark> store(Remark remark) {
    return call.store(new SandboxEvent.Remarked(remark)).thenApply(stored -> remark);
  }

  private CompletionStage<ResponderActivity> storeSaying(ClaimOrHint entry) {
    return call.ask(replyTo -> new SandboxProtocol.AddClaimOrHint(entry, replyTo));
  }
}
