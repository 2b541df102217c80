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

/** One life of an actor system, with notebooks that are opened when they are first asked for. */
final class Library implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int ATTEMPTS_MAX = 20;

  private final ActorSystem<Void> system;
  private final Map<String, ActorRef<Notebook.Command>> notebooks = new ConcurrentHashMap<>();
  private final CompletableFuture<Done> eventsDeleted = new CompletableFuture<>();

  private Library(Config config) {
    system = ActorSystem.create(Behaviors.empty(), "library", config);
  }

  static Library open(JournalSettings settings) throws JournalException {
    return open(settings, ConfigFactory.empty());
  }

  /**
   * @param changes go before what the settings say
   */
  static Library open(JournalSettings settings, Config changes) throws JournalException {
    JournalSchema.prepare(settings);
    return new Library(
        changes
            .withFallback(
                ConfigFactory.parseMap(
                    Map.of(
                        "skew-journal-types.noted",
                        Notebook.Noted.class.getName(),
                        "skew-journal-types.notes",
                        Notebook.Notes.class.getName())))
            .withFallback(settings.pekkoConfig())
            .withFallback(ConfigFactory.load())
            .resolve());
  }

  CompletableFuture<Done> write(String notebook, Integer... numbers) {
    return AskPattern.<Notebook.Command, Done>ask(
            notebook(notebook),
            replyTo -> new Notebook.Write(List.of(numbers), replyTo),
            PATIENCE,
            system.scheduler())
        .toCompletableFuture();
  }

  /** Whether it was acknowledged within a second; if not, it may still be written. */
  boolean tryWrite(String notebook, Integer... numbers) {
    return answer(write(notebook, numbers), 1).isPresent();
  }

  /** Tries until it is acknowledged. */
  void insist(String notebook, Integer... numbers) {
    retry(() -> write(notebook, numbers));
  }

  /** Retries, because a notebook drops the requests that wait behind a write that fails. */
  Set<Integer> read(String notebook) {
    return retry(
            () ->
                AskPattern.<Notebook.Command, Notebook.Notes>ask(
                        notebook(notebook), Notebook.Read::new, PATIENCE, system.scheduler())
                    .toCompletableFuture())
        .numbers();
  }

  /** Each attempt waits a second longer, so that requests do not pile up on a slow machine. */
  private static <T> T retry(Supplier<CompletableFuture<T>> request) {
    for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      Optional<T> answer = answer(request.get(), attempt);
      if (answer.isPresent()) {
        return answer.get();
      }
    }
    throw new AssertionError("no answer in " + ATTEMPTS_MAX + " attempts");
  }

  private static <T> Optional<T> answer(CompletableFuture<T> request, int seconds) {
    try {
      return Optional.of(request.orTimeout(seconds, TimeUnit.SECONDS).join());
    } catch (CompletionException e) {
      return Optional.empty();
    }
  }

  /** All events of all notebooks that no snapshot has replaced. */
  List<Object> events() {
    return PersistenceQuery.get(system)
        .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier())
        .currentEventsByTag(Notebook.TAG, Offset.noOffset())
        .map(EventEnvelope::event)
        .runWith(Sink.seq(), system)
        .toCompletableFuture()
        .join();
  }

  /** Waits until a snapshot has replaced events. */
  void awaitEventsDeleted() {
    eventsDeleted.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  private ActorRef<Notebook.Command> notebook(String name) {
    return notebooks.computeIfAbsent(
        name,
        unopened ->
            system.systemActorOf(
                new Notebook(name, () -> eventsDeleted.complete(Done.getInstance())),
                name,
                Props.empty()));
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }
}
