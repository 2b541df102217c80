package dev.skew.serve.http.sandbox;

import dev.skew.serve.http.routing.HttpSettings;
import dev.skew.serve.sandbox.AttemptSettings;
import dev.skew.serve.sandbox.Directory.Entry;
import dev.skew.serve.sandbox.LessonSettings;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxProtocol.Summary;
import dev.skew.serve.sandbox.Sandboxes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the sandboxes of lessons and course attempts, always after recording a result. */
public final class Attempts {

  private static final Logger LOG = LoggerFactory.getLogger(Attempts.class);

  private final RunArchiver archiver;
  private final Sandboxes sandboxes;
  private final HttpSettings.Limits limits;

  public Attempts(RunArchiver archiver, HttpSettings.Limits limits) {
    this.archiver = archiver;
    this.sandboxes = archiver.sandboxes();
    this.limits = limits;
  }

  /** Deletes any sandbox of this server. An attempt gets its score, or is recorded as abandoned. */
  CompletionStage<String> delete(String id) {
    return sandboxes
        .summary(id)
        .thenCompose(
            summary -> {
              if (summary.isScored() && summary.training() != null) {
                return archiver
                    .debriefs()
                    .startReplays(id)
                    .thenCompose(any -> sandboxes.delete(id));
              }
              if (summary.abandonment(id).isEmpty()) {
                return sandboxes.delete(id);
              }
              // The first result of an attempt counts, so a score takes precedence.
              return unlessBroken(new FinalScores(archiver).of(id).thenApply(Optional::isPresent))
                  .thenCompose(isScored -> abandon(id, summary));
            });
  }

  /** Abandons the unfinished attempts of a person, except among the {@code kept} newest ones. */
  CompletionStage<?> abandonEarlier(String person, int kept) {
    return entries(entry -> entry.isAttempt() && entry.isOwnedBy(person))
        .thenApply(own -> own.subList(0, Math.max(0, own.size() - kept)))
        .thenCompose(earlier -> Sandboxes.inTurn(earlier, this::abandonIfUnfinished));
  }

  /**
   * Abandons attempts that would otherwise never end, such as stepped ones. Those without an owner
   * are kept, as in the releases that had no people.
   */
  public void abandonExpired() {
    Instant cutoff = Instant.now().minus(limits.attemptTime());
    entries(
            entry ->
                entry.isDrill() && !entry.owner().isEmpty() && entry.created().isBefore(cutoff))
        .thenCompose(old -> Sandboxes.inTurn(old, this::abandonIfUnfinished))
        .exceptionally(
            failure -> {
              LOG.warn("cannot close expired attempts, retrying later: {}", failure.getMessage());
              return List.of();
            });
  }

  /** A run that has ended is left alone, because it is being scored. So is any other drill. */
  private CompletionStage<String> abandonIfUnfinished(Entry entry) {
    String id = entry.id();
    CompletionStage<String> kept = CompletableFuture.completedStage(id);
    return sandboxes
        .summary(id)
        .thenCompose(
            summary ->
                summary.isScored() || (!entry.isAttempt() && summary.abandonment(id).isEmpty())
                    ? kept
                    : unlessBroken(sandboxes.isOver(id))
                        .thenCompose(isOver -> isOver ? kept : abandon(id, summary)));
  }

  /** False if the run can never be loaded. A temporary failure remains one. */
  private static CompletionStage<Boolean> unlessBroken(CompletionStage<Boolean> answer) {
    return answer.exceptionallyCompose(
        failure ->
            SandboxException.isCauseOf(failure, Kind.UNREADABLE)
                    || SandboxException.isCauseOf(failure, Kind.BROKEN)
                ? CompletableFuture.completedStage(false)
                : CompletableFuture.failedStage(failure));
  }

  private CompletionStage<String> abandon(String id, Summary summary) {
    return summary
        .abandonment(id)
        .map(archiver.team()::add)
        .orElse(CompletableFuture.completedStage(id))
        .thenCompose(sandboxes::delete);
  }

  /** Deletes the other lessons of a trainee, and returns the sandbox of this one if it has one. */
  CompletionStage<Optional<String>> keepOnlyLesson(SandboxProtocol.LessonSummary wanted) {
    if (wanted.trainee().isEmpty()) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return entries(entry -> entry.scenario().startsWith(LessonSettings.NAME_PREFIX))
        .thenCompose(all -> Sandboxes.inTurn(all, entry -> keepIfWanted(entry, wanted)))
        .thenApply(kept -> kept.stream().flatMap(Optional::stream).findFirst());
  }

  /** A slow sandbox that someone else owns must not keep a learner from starting. */
  private CompletionStage<Optional<String>> keepIfWanted(
      Entry entry, SandboxProtocol.LessonSummary wanted) {
    String id = entry.id();
    CompletionStage<Optional<Summary>> inspected =
        entry.isOwnedBy(wanted.trainee())
            ? sandboxes.summary(id).thenApply(Optional::of)
            : sandboxes.summaryIfPrompt(id);
    return inspected.thenCompose(
        found -> {
          Summary summary = found.orElse(null);
          if (summary == null || !summary.isLessonOf(wanted.trainee())) {
            return CompletableFuture.completedStage(Optional.empty());
          }
          return wanted.equals(summary.lesson()) && summary.problem().isEmpty()
              ? CompletableFuture.completedStage(Optional.of(id))
              : sandboxes.delete(id).thenApply(deleted -> Optional.empty());
        });
  }

  /**
   * At the limit of the person or the server, deletes the oldest finished course drill, or lesson
   * that is finished or has expired.
   */
  CompletionStage<?> makeRoomFor(String person) {
    return evictIfFull(entry -> entry.isOwnedBy(person), limits.sandboxesPerPerson())
        .thenCompose(evicted -> evictIfFull(entry -> true, limits.sandboxes()));
  }

  private CompletionStage<Boolean> evictIfFull(Predicate<Entry> counts, int limit) {
    return entries(counts).thenCompose(all -> deleteFinished(all, all.size() - limit + 1));
  }

  private CompletionStage<Boolean> deleteFinished(List<Entry> candidates, int count) {
    if (count <= 0 || candidates.isEmpty()) {
      return CompletableFuture.completedStage(count <= 0);
    }
    String id = candidates.get(0).id();
    return sandboxes
        .summaryIfPrompt(id)
        .thenCompose(
            summary ->
                summary
                        .filter(
                            each ->
                                isFinishedCourseDrill(each)
                                    || isSpentLesson(each, candidates.get(0)))
                        .isPresent()
                    ? sandboxes
                        .delete(id)
                        .handle((deleted, failure) -> failure == null ? count - 1 : count)
                    : CompletableFuture.completedStage(count))
        .thenCompose(
            remaining -> deleteFinished(candidates.subList(1, candidates.size()), remaining));
  }

  private boolean isSpentLesson(Summary sandbox, Entry entry) {
    SandboxProtocol.LessonSummary lesson = sandbox.lesson();
    return lesson != null
        && (lesson.isFinished()
            || entry.created().isBefore(Instant.now().minus(limits.attemptTime())));
  }

  private static boolean isFinishedCourseDrill(Summary sandbox) {
    AttemptSettings training = sandbox.training();
    return training != null
        && !training.isHosted()
        && !training.drill().isEmpty()
        && sandbox.isScored();
  }

  private CompletionStage<List<Entry>> entries(Predicate<Entry> test) {
    return sandboxes.list().thenApply(all -> all.stream().filter(test).toList());
  }
}
