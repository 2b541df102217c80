package dev.skew.serve.job;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.serve.job.JobStore.Entry;
import dev.skew.serve.job.JobStore.Query;
import dev.skew.serve.job.JobStore.Resource;
import dev.skew.serve.job.JobStore.Row;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalUnavailableException;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxException.Kind;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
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
 * Runs jobs and stores their results. A finished job is read only from the database, so a client
 * never sees a final result that a crash could lose. A job has a name such as {@code sweep
 * 1f6a03c9}, and was interrupted if its owner has stopped before storing a result. Only {@link
 * Tunings} resume.
 */
public final class Jobs {

  private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);

  private static final Duration WRITE_RETRY = Duration.ofSeconds(1);
  private static final Duration READ_RETRY = Duration.ofMillis(50);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  /** How long an actor outlives the storing of its result, to serve requests in flight. */
  private static final Duration LINGER = Duration.ofSeconds(10);

  private final ActorSystem<?> system;
  private final JobActors actors;
  private final JobStore store;
  private final OrderStore orders;
  private final JobOwners owners;
  private final JobMetrics metrics = new JobMetrics();
  private final ExecutionContextExecutor blocking;

  public Jobs(ActorSystem<?> system, Database database) {
    this.system = system;
    this.actors = new JobActors(system);
    this.store = new JobStore(database, Clock.systemUTC());
    this.orders = new OrderStore(database);
    this.owners = new JobOwners(system);
    // Not skew.blocking-dispatcher: reports can occupy all of its threads.
    this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
  }

  public JobOwners owners() {
    return owners;
  }

  OrderStore orders() {
    return orders;
  }

  void countSharedRun() {
    metrics.onSharedRun();
  }

  public Exporter metrics() {
    return metrics;
  }

  /** A job whose status can be read. Its result completes when it ends. */
  public record Started(CompletionStage<?> result) {}

  /** Records a task and queues it. Completes once its status can be read. */
  public CompletionStage<Started> start(ComputeTask task) {
    return start(task, () -> {});
  }

  /** The same for a task that stores more than its name. */
  CompletionStage<Started> start(ComputeTask task, Runnable writeOrder) {
    return CompletableFuture.runAsync(() -> create(task.name, writeOrder), blocking)
        .thenCompose(created -> run(task));
  }

  /** Queues a task that is recorded with this server as its owner. */
  CompletionStage<Started> run(ComputeTask task) {
    return serve(
            task.name,
            task.result.thenApply(status -> List.of(Row.of(Resource.STATUS, status))),
            task.behavior())
        .thenRun(() -> queue(task))
        .thenApply(queued -> new Started(task.result));
  }

  /**
   * Queues a task that the caller has recorded in a table of its own.
   *
   * @param writeResult is repeated while the journal is unavailable
   */
  public <R> void start(Task<R> task, Consumer<R> writeResult) {
    metrics.onStarted();
    var unused =
        task.result.thenAcceptAsync(
            result -> persist(task.name, () -> writeResult.accept(result)), blocking);
    queue(task);
  }

  /** Records a job and starts the actor that serves it until the result is stored. */
  CompletionStage<ActorRef<JobCommand>> start(
      String job, CompletionStage<List<Row>> result, Behavior<JobCommand> behavior) {
    return CompletableFuture.runAsync(() -> create(job, () -> {}), blocking)
        .thenCompose(created -> serve(job, result, behavior));
  }

  private CompletionStage<ActorRef<JobCommand>> serve(
      String job, CompletionStage<List<Row>> result, Behavior<JobCommand> behavior) {
    metrics.onStarted();
    CompletionStage<ActorRef<JobCommand>> started = actors.start(key(job), behavior);
    started.thenAcceptBothAsync(
        result, (actor, rows) -> persist(job, () -> finish(job, actor, rows)), blocking);
    return started;
  }

  private void queue(Task<?> task) {
    task.runOn(system.dispatchers().lookup(DispatcherSelector.fromConfig(task.dispatcher)));
  }

  private void create(String job, Runnable writeOrder) {
    try {
      store.create(job, owners.self());
      writeOrder.run();
    } catch (JournalUnavailableException e) {
      throw unavailable("the job was not started because the journal is unavailable");
    }
  }

  private void finish(String job, ActorRef<?> actor, List<Row> rows) {
    store.deleteExpired();
    store.finish(job, rows);
    schedule(LINGER, () -> Adapter.toClassic(system).stop(Adapter.toClassic(actor)));
  }

  private void persist(String job, Runnable write) {
    try {
      write.run();
      metrics.onFinished();
    } catch (JournalUnavailableException e) {
      LOG.warn("cannot store the result of {}, retrying", job);
      schedule(WRITE_RETRY, () -> persist(job, write));
    }
  }

  /** Runs an action, which may block, after a delay. Does nothing once the server stops. */
  public void schedule(Duration delay, Runnable action) {
    try {
      system.scheduler().scheduleOnce(delay, action, blocking);
    } catch (IllegalStateException schedulerHasStopped) {
      LOG.debug("the server is stopping, so an action is not scheduled", schedulerHasStopped);
    }
  }

  /** Runs an action, which may block, when the server stops. */
  public void onShutdown(String name, Runnable action) {
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceStop(),
            name,
            () -> CompletableFuture.runAsync(action, blocking).thenApply(x -> Done.done()));
  }

  /** The status document of a job, wherever the job runs or ran. */
  public CompletionStage<String> status(String job) {
    return read(job, Query.of(Resource.STATUS));
  }

  /** Starts no more runs of a job, and returns its status. */
  public CompletionStage<String> cancel(String job) {
    return new Read(job, Query.of(Resource.STATUS), JobCommand.Cancel::new).attempt();
  }

  /** Asks a job for an early result, and returns its status. */
  public CompletionStage<String> interrupt(String job) {
    return new Read(job, Query.of(Resource.STATUS), JobCommand.Interrupt::new).attempt();
  }

  CompletionStage<String> read(String job, Query query) {
    return new Read(job, query, replyTo -> new JobCommand.Read(query, replyTo)).attempt();
  }

  private static ServiceKey<JobCommand> key(String job) {
    return ServiceKey.create(JobCommand.class, job);
  }

  private static SandboxException unavailable(String reason) {
    return new SandboxException(Kind.UNSTORED, reason + "; try again later");
  }

  /**
   * One request. It retries while a result is being stored, or a job is being announced or resumed.
   */
  private final class Read {

    private final String job;
    private final Query query;
    private final Function<ActorRef<JobReply>, JobCommand> request;
    private final long startNanos = System.nanoTime();

    /**
     * @param query selects the resource of a finished job
     * @param request requests it from a running job; may be sent more than once
     */
    Read(String job, Query query, Function<ActorRef<JobReply>, JobCommand> request) {
      this.job = job;
      this.query = query;
      this.request = request;
    }

    CompletionStage<String> attempt() {
      return CompletableFuture.supplyAsync(this::lookUp, blocking).thenCompose(body -> body);
    }

    private CompletionStage<String> lookUp() {
      Entry entry;
      try {
        entry =
            store
                .find(job, query)
                .orElseThrow(() -> new SandboxException(Kind.UNKNOWN, "unknown " + job));
        if (entry.body().isEmpty() && owners.hasStopped(entry.owner())) {
          requireResumable();
        }
      } catch (JournalUnavailableException e) {
        return askRunning()
            .thenApply(body -> body.orElseThrow(() -> unavailable("the journal is unavailable")));
      }
      if (entry.body().isPresent()) {
        return CompletableFuture.completedStage(entry.body().get());
      }

      return askRunning()
          .thenCompose(body -> body.map(CompletableFuture::completedStage).orElseGet(this::retry));
    }

    private void requireResumable() {
      Optional<String> obstacle = orders.obstacle(job);
      if (obstacle.isPresent()) {
        throw new JobInterruptedException(obstacle.get());
      }
      if (!orders.hasOrder(job)) {
        throw new JobInterruptedException();
      }
    }

    /** Empty if the job has finished or does not reply. */
    private CompletionStage<Optional<String>> askRunning() {
      return actors
          .ask(key(job), request)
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
