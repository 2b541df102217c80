package dev.skew.serve.worker;

import dev.skew.map.trial.RemoteRuns;
import dev.skew.runs.parallel.Workers;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.util.ByteString;

/** The runs of one tuning on a cluster. Only tasks of its {@link #workers} may request them. */
public final class SharedRuns implements RemoteRuns, AutoCloseable {
  /** Enough to keep a consumer busy while the tuning waits for the oldest run. */
  private static final int RUNS_PER_THREAD = 3;

  /** Each run in flight has a waiting thread, and then its answer in memory. */
  private static final int MAX_RUNS_IN_FLIGHT = 128;

  private static final long CHECK_INTERVAL_MILLIS = 100;

  private final ActorRef<RunProducer.Command> producer;
  private final ComputeThreads threads;
  private final BooleanSupplier isOver;
  private final ExecutorService waiters = Executors.newCachedThreadPool(SharedRuns::daemon);

  SharedRuns(
      ActorRef<RunProducer.Command> producer, ComputeThreads threads, BooleanSupplier isOver) {
    this.producer = producer;
    this.threads = threads;
    this.isOver = isOver;
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "shared-run");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Threads that can wait for this many servers, but compute only within the limit of this one.
   *
   * @param parallelRuns a limit of the request
   */
  public Workers workers(int servers, OptionalInt parallelRuns) {
    int window = Math.min(RUNS_PER_THREAD * threads.count() * servers, MAX_RUNS_IN_FLIGHT);
    return new Workers(
        task -> waiters.execute(() -> threads.withPermit(task)),
        Math.min(window, parallelRuns.orElse(window)));
  }

  @Override
  public Optional<byte[]> run(byte[] order) {
    CompletableFuture<ByteString> answer = new CompletableFuture<>();
    producer.tell(new RunProducer.Submit(ByteString.fromArray(order), answer));
    ByteString bytes = threads.withoutPermit(() -> await(answer));
    return bytes.isEmpty() ? Optional.empty() : Optional.of(bytes.toArrayUnsafe());
  }

  private ByteString await(CompletableFuture<ByteString> answer) {
    while (!isOver.getAsBoolean()) {
      Optional<ByteString> received =
          answer
              .thenApply(Optional::of)
              .completeOnTimeout(Optional.empty(), CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)
              .join();
      if (received.isPresent()) {
        return received.get();
      }
    }
    // The workers must release their threads before the tuning can write its report.
    producer.tell(RunProducer.Stop.INSTANCE);
    return ByteString.emptyByteString();
  }

  @Override
  public void close() {
    producer.tell(RunProducer.Stop.INSTANCE);
    waiters.shutdown();
  }
}
