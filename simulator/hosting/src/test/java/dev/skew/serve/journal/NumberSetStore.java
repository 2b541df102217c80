package dev.skew.serve.journal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;

/** An actor system that spawns {@link NumberSetEntity} entities on first use. */
final class NumberSetStore implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int MAX_ATTEMPTS = 20;

  private final ActorSystem<Void> system;
  private final Map<String, ActorRef<NumberSetEntity.Command>> entities = new ConcurrentHashMap<>();
  private final CompletableFuture<Done> eventsDeleted = new CompletableFuture<>();

  private NumberSetStore(Config config) {
    system = ActorSystem.create(Behaviors.empty(), "library", config);
  }

  static NumberSetStore open(JournalSettings settings) throws JournalException {
    return open(settings, ConfigFactory.empty());
  }

  /**
   * @param overrides take precedence over the settings
   */
  static NumberSetStore open(JournalSettings settings, Config overrides) throws JournalException {
    JournalSchema.prepare(settings);
    return new NumberSetStore(
        overrides
            .withFallback(
                ConfigFactory.parseMap(
                    Map.of(
                        "skew-journal-types.noted",
                        NumberSetEntity.Added.class.getName(),
                        "skew-journal-types.notes",
                        NumberSetEntity.State.class.getName())))
            .withFallback(settings.pekkoConfig())
            .withFallback(ConfigFactory.load())
            .resolve());
  }

  CompletableFuture<Done> write(String id, Integer... numbers) {
    return AskPattern.<NumberSetEntity.Command, Done>ask(
            entity(id),
            replyTo -> new NumberSetEntity.Write(List.of(numbers), replyTo),
            TIMEOUT,
            system.scheduler())
        .toCompletableFuture();
  }

  /** Whether it was acknowledged within a second; if not, it may still be written. */
  boolean tryWrite(String id, Integer... numbers) {
    return await(write(id, numbers), 1).isPresent();
  }

  void writeWithRetry(String id, Integer... numbers) {
    retry(() -> write(id, numbers));
  }

  /** Retries, because an entity drops the requests that are stashed behind a failed write. */
  Set<Integer> read(String id) {
    return retry(
            () ->
                AskPattern.<NumberSetEntity.Command, NumberSetEntity.State>ask(
                        entity(id), NumberSetEntity.Read::new, TIMEOUT, system.scheduler())
                    .toCompletableFuture())
        .numbers();
  }

  /** Each attempt waits a second longer, so that requests do not pile up on a slow machine. */
  private static <T> T retry(Supplier<CompletableFuture<T>> request) {
    for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      Optional<T> reply = await(request.get(), attempt);
      if (reply.isPresent()) {
        return reply.get();
      }
    }
    throw new AssertionError("no reply in " + MAX_ATTEMPTS + " attempts");
  }

  private static <T> Optional<T> await(CompletableFuture<T> request, int seconds) {
    try {
      return Optional.of(request.orTimeout(seconds, TimeUnit.SECONDS).join());
    } catch (CompletionException e) {
      return Optional.empty();
    }
  }

  /** The events of all entities that no snapshot has replaced. */
  List<Object> events() {
    return PersistenceQuery.get(system)
        .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier())
        .currentEventsByTag(NumberSetEntity.TAG, Offset.noOffset())
        .map(EventEnvelope::event)
        .runWith(Sink.seq(), system)
        .toCompletableFuture()
        .join();
  }

  /** Waits until a snapshot has replaced events. */
  void awaitEventsDeleted() {
    eventsDeleted.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  private ActorRef<NumberSetEntity.Command> entity(String name) {
    return entities.computeIfAbsent(
        name,
        unopened ->
            system.systemActorOf(
                new NumberSetEntity(name, () -> eventsDeleted.complete(Done.getInstance())),
                name,
                Props.empty()));
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }
}
