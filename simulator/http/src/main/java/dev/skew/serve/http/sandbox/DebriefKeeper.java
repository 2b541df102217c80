package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.ScoreReader;
import dev.skew.serve.sandbox.AttemptSettings;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.StoredCommand;
import dev.skew.serve.sandbox.StoredRoom;
import dev.skew.serve.team.DebriefStore;
import dev.skew.serve.team.DebriefStore.Member;
import dev.skew.training.debrief.StoredDebrief;
import dev.skew.training.progress.Attempt;
import dev.skew.training.review.Postmortem;
import dev.skew.training.review.Review;
import dev.skew.training.review.Team;
import dev.skew.training.room.Message;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the debrief of a result in two steps. The first needs no replay and precedes the result,
 * so no result is without a debrief. The second adds the timeline and the reference response in the
 * background, so that they do not delay the score.
 *
 * @param isStopping whether the server is shutting down
 */
public record DebriefKeeper(
    Sandboxes sandboxes, DebriefStore store, DrillReplays replays, BooleanSupplier isStopping) {

  private static final Logger LOG = LoggerFactory.getLogger(DebriefKeeper.class);
  private static final CompletionStage<Boolean> NOTHING = CompletableFuture.completedStage(false);

  /** The replays of a drill, which no longer need its sandbox. */
  private record Started(
      Description sandbox,
      StoredDebrief scored,
      CompletionStage<Review> review,
      CompletionStage<List<ShellLine>> reference) {

    StoredDebrief finish(Review replayed, List<ShellLine> commands) {
      Team team = SandboxDrill.teamOf(sandbox.activity(), sandbox.commands());
      String score = Objects.requireNonNull(sandbox.score());
      Postmortem postmortem = replayed.withScore(ScoreReader.read(score)).postmortem(team);
      return safeToKeep(
          scored.withReference(commands).withPostmortem(postmortem, team.room().messages()),
          sandbox);
    }
  }

  /** Stores the first version for the trainees who are about to get the result. Idempotent. */
  CompletionStage<Boolean> add(
      String id, Description sandbox, String score, List<Attempt> attempts) {
    if (attempts.isEmpty()) {
      return NOTHING;
    }
    List<Member> members = members(sandbox, attempts.stream().map(Attempt::trainee).toList());
    return sandboxes
        .query(id, run -> scored(run, sandbox, score))
        .thenCompose(debrief -> store.add(id, safeToKeep(debrief, sandbox), members));
  }

  /**
   * Starts the second step for a sandbox of this server, if it has a score and still needs it. The
   * sandbox can be deleted once the returned stage completes, which it does normally in any case.
   */
  CompletionStage<Boolean> startReplays(String id) {
    return store
        .incompleteRevision(id)
        .thenCompose(revision -> revision.map(it -> startReplays(id, it)).orElse(NOTHING))
        .exceptionally(failure -> logFailure(id, failure));
  }

  /** Reads the sandbox after the revision, because an erasure changes them in the other order. */
  private CompletionStage<Boolean> startReplays(String id, int revision) {
    return sandboxes
        .ask(id, SandboxProtocol.Describe::new)
        .thenCompose(
            sandbox -> {
              String score = sandbox.score();
              return score == null
                  ? NOTHING
                  : sandboxes
                      .query(id, run -> start(run, sandbox, score))
                      .thenApply(started -> completeLater(id, revision, started));
            });
  }

  private Started start(SandboxRun run, Description sandbox, String score) {
    SandboxDrill drill = SandboxDrill.of(run, sandbox);
    return new Started(
        sandbox,
        scored(run, sandbox, score),
        replays.timeline(run, drill, DrillReplays.Admission.FREE),
        replays.reference(run, drill, DrillReplays.Admission.FREE));
  }

  private boolean completeLater(String id, int revision, Started started) {
    List<Member> members = members(started.sandbox(), List.of());
    started
        .review()
        .thenCombineAsync(started.reference(), started::finish, replays.blocking())
        .thenCompose(
            debrief ->
                isStopping.getAsBoolean()
                    ? NOTHING
                    : store
                        .complete(id, revision, debrief, members)
                        .thenCompose(isStored -> isStored ? NOTHING : startReplays(id)))
        .exceptionally(failure -> logFailure(id, failure));
    return true;
  }

  /**
   * Repeats the second step where a crash or a memory limit has interrupted it.
   *
   * @param url the address of this server; empty if it is standalone
   */
  public void resumeInterrupted(String url) {
    store
        .interrupted()
        .thenCompose(ids -> Sandboxes.inTurn(ids, id -> resumeIfLocal(id, url)))
        .exceptionally(
            failure -> {
              LOG.debug("cannot resume debriefs, retrying later: {}", failure.getMessage());
              return List.of();
            });
  }

  private CompletionStage<Boolean> resumeIfLocal(String id, String url) {
    return sandboxes
        .locate(id)
        .thenCompose(
            host ->
                host.equals(url)
                    ? store.countRetry(id).thenCompose(counted -> startReplays(id))
                    : NOTHING);
  }

  /** Closes the debrief to the participants whose links are withdrawn, as the sandbox is. */
  CompletionStage<Integer> followWithdrawals(String id) {
    return sandboxes
        .ask(id, SandboxProtocol.Describe::new)
        .thenApply(sandbox -> sandbox.activity().team().withdrawals().participants())
        .thenCompose(participants -> store.setWithdrawn(id, participants));
  }

  private boolean logFailure(String id, Throwable failure) {
    if (!isStopping.getAsBoolean()) {
      LOG.warn("failed to add the timeline to the debrief of {}: {}", id, failure.getMessage());
    }
    return false;
  }

  private static StoredDebrief scored(SandboxRun run, Description sandbox, String score) {
    AttemptSettings training = Objects.requireNonNull(sandbox.plan().training());
    return StoredDebrief.of(
        DrillStatus.briefing(training, run, /* revealsSurprise= */ true),
        sandbox.plan().seed(),
        score,
        DrillStatus.debrief(run),
        SandboxDrill.logOf(run, sandbox.plan(), sandbox.activity()).typed());
  }

  /** A sandbox keeps more of an erased person's words than a debrief may. */
  private static StoredDebrief safeToKeep(StoredDebrief debrief, Description sandbox) {
    return debrief.without(List.of(Attempt.DELETED)).withTexts(PastedTokens.of(sandbox)::hideIn);
  }

  private static List<Member> members(Description sandbox, List<String> trainees) {
    StoredRoom team = sandbox.activity().team();
    return Stream.of(
            trainees.stream(),
            team.room().names().stream(),
            team.room().messages().stream().map(Message::who),
            sandbox.activity().authors().stream(),
            sandbox.commands().stream().map(StoredCommand::by))
        .flatMap(names -> names)
        .filter(name -> !name.isEmpty() && !name.equals(Attempt.DELETED))
        .distinct()
        .map(name -> new Member(name, trainees.contains(name), team.isWithdrawn(name)))
        .toList();
  }
}
