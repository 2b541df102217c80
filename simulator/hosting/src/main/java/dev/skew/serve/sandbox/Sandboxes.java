package dev.skew.serve.sandbox;

import dev.skew.serve.sandbox.SandboxProtocol.Command;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/** A client for all sandboxes by ID, on whichever server they run. */
public final class Sandboxes {

  /** Longer than the journal takes to reconnect after an outage. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** Less than the timeout of an HTTP request. */
  private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(4);

  /** Requests to a failed server get no reply, so they are retried with a short timeout. */
  private static final int MAX_ATTEMPTS = 18;

  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);

  private static final Predicate<String> IS_ID = Pattern.compile("[a-z0-9]{10}").asMatchPredicate();
  private static final String ALPHABET = "abcdefghijkmnpqrstuvwxyz23456789";
  private static final int ID_LENGTH = 10;

  private final ActorRef<ShardingEnvelope<Command>> region;
  private final ActorRef<Directory.Command> directory;
  private final Scheduler scheduler;
  private final SecureRandom random = new SecureRandom();

  public Sandboxes(
      ActorRef<ShardingEnvelope<Command>> region,
      ActorRef<Directory.Command> directory,
      Scheduler scheduler) {
    this.region = region;
    this.directory = directory;
    this.scheduler = scheduler;
  }

  /** Creates a sandbox and returns its ID. */
  public CompletionStage<String> create(
      SandboxDefinition plan,
      Pace pace,
      InheritedHistory past,
      AlertHandling handling,
      int maxSandboxes,
      int maxPerOwner) {
    StringBuilder id = new StringBuilder();
    while (id.length() < ID_LENGTH) {
      id.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    Directory.Entry entry =
        new Directory.Entry(
            id.toString(),
            plan.scenarioFile(),
            plan.isDrill(),
            plan.created(),
            plan.owner(),
            plan.ownerIsOnCall());
    return this.<Directory.Entry>askDirectory(
            replyTo -> new Directory.Add(entry, maxSandboxes, maxPerOwner, replyTo))
        .thenCompose(
            added ->
                this.<SandboxDefinition>ask(
                    added.id(),
                    replyTo -> new SandboxProtocol.Create(plan, pace, past, handling, replyTo)))
        .thenApply(created -> entry.id());
  }

  /**
   * Starts every sandbox's entity, so that those that were running resume after a restart or
   * failover.
   */
  public void resume() {
    list().thenAccept(entries -> entries.forEach(this::resume));
  }

  /** A crash between the two writes of a creation or deletion leaves an entry without a sandbox. */
  private void resume(Directory.Entry entry) {
    boolean isSettled = entry.created().isBefore(Instant.now().minus(TIMEOUT.multipliedBy(3)));
    locate(entry.id())
        .exceptionallyCompose(
            failure ->
                isSettled && SandboxException.isCauseOf(failure, SandboxException.Kind.UNKNOWN)
                    ? askDirectory(replyTo -> new Directory.Remove(entry.id(), replyTo))
                    : CompletableFuture.failedFuture(failure));
  }

  /** Inspects a sandbox without loading it. */
  public CompletionStage<SandboxProtocol.Summary> summary(String id) {
    return ask(id, SandboxProtocol.Inspect::new);
  }

  /** The summary, unless the sandbox is slow to reply or no longer exists. */
  public CompletionStage<Optional<SandboxProtocol.Summary>> summaryIfPrompt(String id) {
    return this.<SandboxProtocol.Summary>ask(
            id, SandboxProtocol.Inspect::new, ATTEMPT_TIMEOUT.multipliedBy(3))
        .handle((summary, failure) -> Optional.ofNullable(summary));
  }

  /** See {@link Directory.Rewrite}. */
  public CompletionStage<Directory.Listing> rewriteList() {
    return askDirectory(Directory.Rewrite::new);
  }

  /** The URL of the server that hosts a sandbox; empty for a standalone server. */
  public CompletionStage<String> locate(String id) {
    return retry(() -> ask(id, SandboxProtocol.Locate::new, ATTEMPT_TIMEOUT), MAX_ATTEMPTS);
  }

  public CompletionStage<String> delete(String id) {
    return this.<String>ask(id, SandboxProtocol.Delete::new)
        .thenCompose(deleted -> askDirectory(replyTo -> new Directory.Remove(id, replyTo)));
  }

  public CompletionStage<List<Directory.Entry>> list() {
    return retry(
            () ->
                AskPattern.askWithStatus(
                    directory, Directory.GetListing::new, ATTEMPT_TIMEOUT, scheduler),
            MAX_ATTEMPTS)
        .thenApply(Directory.Listing::entries);
  }

  /** Applies an action to one sandbox after another, and skips those that no longer exist. */
  public static <E, T> CompletionStage<List<T>> inTurn(
      List<E> entries, Function<E, CompletionStage<T>> action) {
    List<T> results = new ArrayList<>();
    CompletionStage<Boolean> last = CompletableFuture.completedStage(false);
    for (E entry : entries) {
      last =
          last.thenCompose(previous -> action.apply(entry))
              .thenApply(results::add)
              .exceptionallyCompose(
                  failure ->
                      SandboxException.isCauseOf(failure, SandboxException.Kind.UNKNOWN)
                          ? CompletableFuture.completedStage(false)
                          : CompletableFuture.failedStage(failure));
    }
    return last.thenApply(done -> results);
  }

  /** Applies an action to all entries at once, and completes with the results in their order. */
  public static <E, T> CompletionStage<List<T>> atOnce(
      List<E> entries, Function<E, CompletionStage<T>> action) {
    List<CompletableFuture<T>> all =
        entries.stream().map(action).map(CompletionStage::toCompletableFuture).toList();
    return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
  }

  private static <T> CompletionStage<T> retry(Supplier<CompletionStage<T>> request, int attempts) {
    return retry(request, attempts, TimeoutException.class::isInstance);
  }

  private static <T> CompletionStage<T> retry(
      Supplier<CompletionStage<T>> request, int attempts, Predicate<Throwable> isTransient) {
    return request
        .get()
        .exceptionallyCompose(
            failure ->
                isTransient.test(failure) && attempts > 1
                    ? retry(request, attempts - 1, isTransient)
                    : CompletableFuture.failedFuture(failure));
  }

  /**
   * Sends a request. A rejection is a {@link SandboxException}; after a timeout, the outcome is
   * unknown.
   */
  public <T> CompletionStage<T> ask(
      String id, Function<ActorRef<StatusReply<T>>, Command> request) {
    return ask(id, request, TIMEOUT);
  }

  private <T> CompletionStage<T> ask(
      String id, Function<ActorRef<StatusReply<T>>, Command> request, Duration timeout) {
    if (!IS_ID.test(id)) {
      return CompletableFuture.failedFuture(
          new SandboxException(SandboxException.Kind.UNKNOWN, "unknown sandbox " + id));
    }
    return AskPattern.askWithStatus(
        region, replyTo -> new ShardingEnvelope<>(id, request.apply(replyTo)), timeout, scheduler);
  }

  /** Applies a function to a sandbox's run, on the run's thread. Waits for its history. */
  public <T> CompletionStage<T> query(String id, Function<SandboxRun, T> function) {
    return askRun(id, replyTo -> new SandboxProtocol.Query<>(function, replyTo));
  }

  /** Moves a sandbox's clock, and completes when the move has ended. A timeout does not stop it. */
  public CompletionStage<ClockMove> moveClock(
      String id, @Nullable String moveId, ClockMove.Goal goal, long nowNanos) {
    return this.<ClockMove>ask(
            id,
            replyTo -> new SandboxProtocol.MoveClock(moveId, goal, nowNanos, replyTo),
            MOVE_TIMEOUT)
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedStage(
                    failure instanceof TimeoutException
                        ? new SandboxException(
                            SandboxException.Kind.UNAVAILABLE,
                            "the clock has not arrived yet; repeat the request to keep waiting")
                        : failure));
  }

  /** Whether a run has ended, on whichever server it is. Waits for its history. */
  public CompletionStage<Boolean> isOver(String id) {
    return askRun(id, SandboxProtocol.IsOver::new);
  }

  private <T> CompletionStage<T> askRun(
      String id, Function<ActorRef<StatusReply<T>>, Command> request) {
    return retry(
        () -> ask(id, request),
        HistoryPreparation.MAX_ATTEMPTS,
        failure -> HistoryPreparation.NOT_READY.equals(failure.getMessage()));
  }

  private <T> CompletionStage<T> askDirectory(
      Function<ActorRef<StatusReply<T>>, Directory.Command> request) {
    return AskPattern.askWithStatus(directory, request::apply, TIMEOUT, scheduler);
  }
}
