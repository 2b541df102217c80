package dev.skew.serve.sandbox;

import dev.skew.serve.sandbox.SandboxProtocol.Command;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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

/** Every sandbox by its id, wherever it runs. */
public final class Sandboxes {

  /** Longer than a database is given to come back. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /**
   * A server that has just died answers nothing; a question is put so often, and each waits so
   * long.
   */
  private static final int ATTEMPTS = 18;

  private static final Duration ATTEMPT = Duration.ofSeconds(1);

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

  /** Begins a sandbox, and gives its id. */
  public CompletionStage<String> create(Plan plan, Pace pace, Past past, int most) {
    StringBuilder id = new StringBuilder();
    while (id.length() < ID_LENGTH) {
      id.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    Directory.Entry entry =
        new Directory.Entry(id.toString(), plan.scenarioFile(), plan.isDrill(), plan.created());
    return this.<Directory.Entry>askDirectory(replyTo -> new Directory.Enter(entry, most, replyTo))
        .thenCompose(
            entered ->
                this.<Plan>ask(
                    entered.id(), replyTo -> new SandboxProtocol.Create(plan, pace, past, replyTo)))
        .thenApply(created -> entry.id());
  }

  /** Has every sandbox go on that was going when its server ended, however it ended. */
  public void wake() {
    list().thenAccept(entries -> entries.forEach(this::wake));
  }

  /** A crash between the two writes of a creation or deletion leaves an entry without a sandbox. */
  private void wake(Directory.Entry entry) {
    boolean isSettled = entry.created().isBefore(Instant.now().minus(PATIENCE.multipliedBy(3)));
    where(entry.id())
        .exceptionallyCompose(
            failure ->
                isSettled && SandboxException.caused(failure, SandboxException.Kind.UNKNOWN)
                    ? askDirectory(replyTo -> new Directory.Remove(entry.id(), replyTo))
                    : CompletableFuture.failedFuture(failure));
  }

  /** Why a sandbox cannot be opened; empty if it can, or if it does not reply in time. */
  public CompletionStage<String> problem(String id) {
    return this.<String>ask(id, SandboxProtocol.Inspect::new, ATTEMPT.multipliedBy(3))
        .exceptionally(failure -> "");
  }

  /** The URL of the server that runs a sandbox; empty where there is but one server. */
  public CompletionStage<String> where(String id) {
    return insist(() -> ask(id, SandboxProtocol.Where::new, ATTEMPT), ATTEMPTS);
  }

  /** Ends a sandbox for good. */
  public CompletionStage<String> delete(String id) {
    return this.<String>ask(id, SandboxProtocol.Delete::new)
        .thenCompose(deleted -> askDirectory(replyTo -> new Directory.Remove(id, replyTo)));
  }

  public CompletionStage<List<Directory.Entry>> list() {
    return insist(
            () -> AskPattern.askWithStatus(directory, Directory.Show::new, ATTEMPT, scheduler),
            ATTEMPTS)
        .thenApply(Directory.Listing::entries);
  }

  private static <T> CompletionStage<T> insist(
      Supplier<CompletionStage<T>> question, int attempts) {
    return question
        .get()
        .exceptionallyCompose(
            failure ->
                failure instanceof TimeoutException && attempts > 1
                    ? insist(question, attempts - 1)
                    : CompletableFuture.failedFuture(failure));
  }

  /**
   * Asks a sandbox. What it refuses comes as a {@link SandboxException}; no answer in time means
   * that nobody knows.
   */
  public <T> CompletionStage<T> ask(
      String id, Function<ActorRef<StatusReply<T>>, Command> question) {
    return ask(id, question, PATIENCE);
  }

  private <T> CompletionStage<T> ask(
      String id, Function<ActorRef<StatusReply<T>>, Command> question, Duration patience) {
    if (!IS_ID.test(id)) {
      return CompletableFuture.failedFuture(
          new SandboxException(SandboxException.Kind.UNKNOWN, "unknown sandbox " + id));
    }
    return AskPattern.askWithStatus(
        region,
        replyTo -> new ShardingEnvelope<>(id, question.apply(replyTo)),
        patience,
        scheduler);
  }

  /** Looks at what runs in a sandbox. */
  public <T> CompletionStage<T> look(String id, Function<World, T> question) {
    return ask(id, replyTo -> new SandboxProtocol.Look<>(question, replyTo));
  }

  private <T> CompletionStage<T> askDirectory(
      Function<ActorRef<StatusReply<T>>, Directory.Command> question) {
    return AskPattern.askWithStatus(directory, question::apply, PATIENCE, scheduler);
  }
}
