package dev.skew.serve.sweep;

import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxException.Kind;
import dev.skew.serve.sweep.JobStore.Entry;
import dev.skew.serve.sweep.JobStore.Query;
import dev.skew.serve.sweep.JobStore.Row;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.pattern.Patterns;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Runs jobs and stores their results. A running job is read from its actor, a finished one only
 * from the database, so a client never sees a final result that a crash could lose.
 */
public final class DurableJobs {

  private static final Logger LOG = LoggerFactory.getLogger(DurableJobs.class);

  private static final Duration WRITE_RETRY = Duration.ofSeconds(1);
  private static final Duration READ_RETRY = Duration.ofMillis(50);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  /** How long an actor outlives the storing of its result, to serve requests in flight. */
  private static final Duration LINGER = Duration.ofSeconds(10);

  private final ActorSystem<?> system;
  private final JobActors actors;
  private final JobStore store;
  private final JobOwners owners;
  private final ExecutionContextExecutor blocking;

  public DurableJobs(ActorSystem<?> system, JournalSettings journal) {
    this.system = system;
    this.actors = new JobActors(system);
    this.store = new JobStore(journal, Clock.systemUTC());
    this.owners = new JobOwners(system);
    // Not skew.blocking-dispatcher: tunings can occupy all of its threads.
    this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
  }

  /**
   * Records a job and starts it.
   *
   * @param behavior receives the callback for the final result; only its first call counts
   */
  <T> CompletionStage<ActorRef<T>> start(
      ServiceKey<T> key, Function<Consumer<List<Row>>, Behavior<T>> behavior) {
    CompletableFuture<List<Row>> result = new CompletableFuture<>();
    CompletionStage<ActorRef<T>> started =
        CompletableFuture.runAsync(() -> create(key.id()), blocking)
            .thenCompose(created -> actors.start(key, behavior.apply(result::complete)));
    started.thenAcceptBothAsync(result, (actor, rows) -> finish(key.id(), actor, rows), blocking);
    return started;
  }

  private void create(String job) {
    try {
      store.create(job, owners.self());
    } catch (SQLException e) {
      LOG.warn("cannot record {}: {}", job, e.getMessage());
      throw unavailable("the job was not started because the journal is unavailable");
    }
  }

  private void finish(String job, ActorRef<?> actor, List<Row> rows) {
    try {
      store.deleteExpired();
      store.finish(job, rows);
      schedule(LINGER, () -> Adapter.toClassic(system).stop(Adapter.toClassic(actor)));
    } catch (SQLException e) {
      LOG.warn("cannot store the result of {}, retrying: {}", job, e.getMessage());
      schedule(WRITE_RETRY, () -> finish(job, actor, rows));
    }
  }

  private void schedule(Duration delay, Runnable task) {
    system.scheduler().scheduleOnce(delay, task, blocking);
  }

  /**
   * Reads a resource of a job, wherever the job runs or ran.
   *
   * @param query selects the resource of a finished job
   * @param request requests it from a running job; may be sent more than once
   */
  <T> CompletionStage<String> read(
      ServiceKey<T> key, Query query, Function<ActorRef<JobReply>, T> request) {
    return new Read<>(key, query, request).attempt();
  }

  private static SandboxException unavailable(String reason) {
    return new SandboxException(Kind.UNSTORED, reason + "; try again later");
  }

  /** One request. It retries while a result is being stored or a new job is being announced. */
  private final class Read<T> {

    private final ServiceKey<T> key;
    private final Query query;
    private final Function<ActorRef<JobReply>, T> request;
    private final long startNanos = System.nanoTime();

    Read(ServiceKey<T> key, Query query, Function<ActorRef<JobReply>, T> request) {
      this.key = key;
      this.query = query;
      this.request = request;
    }

    CompletionStage<String> attempt() {
      return CompletableFuture.supplyAsync(this::lookUp, blocking).thenCompose(body -> body);
    }

    private CompletionStage<String> lookUp() {
      Entry entry;
      try {
        entry = store.find(key.id(), query).orElseThrow(this::unknown);
      } catch (SQLException e) {
        LOG.warn("cannot read {}: {}", key.id(), e.getMessage());
        return askRunning()
            .thenApply(body -> body.orElseThrow(() -> unavailable("the journal is unavailable")));
      }
      if (entry.body().isPresent()) {
        return CompletableFuture.completedStage(entry.body().get());
      }
      if (owners.hasStopped(entry.owner())) {
        throw new JobInterruptedException();
      }
      return askRunning()
          .thenCompose(body -> body.map(CompletableFuture::completedStage).orElseGet(this::retry));
    }

    private SandboxException unknown() {
      return new SandboxException(Kind.UNKNOWN, "unknown " + key.id());
    }

    /** Empty if the job has finished or does not reply. */
    private CompletionStage<Optional<String>> askRunning() {
      return actors
          .ask(key, request)
          .handle(
              (reply, failure) ->
                  failure != null || reply.finished()
                      ? Optional.empty()
                      : Optional.of(reply.body()));
    }

    private CompletionStage<String> retry() {
      if (System.nanoTime() - startNanos > READ_TIMEOUT.toNanos()) {
        throw unavailable("the job's server is unreachable or has not stored the result yet");
      }
      return Patterns.after(READ_RETRY, system, this::attempt);
    }
  }
}
