package dev.skew.system.pekko.node;

import com.typesafe.config.Config;
import dev.skew.system.pekko.process.Hazard;
import dev.skew.system.pekko.process.SimulatedProcess;
import dev.skew.system.pekko.standin.RefusedCalls;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import scala.concurrent.Await$;
import scala.concurrent.Awaitable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.ExecutionContext$;
import scala.concurrent.ExecutionContextExecutor;
import scala.concurrent.Future;
import scala.concurrent.duration.Duration;
import scala.concurrent.impl.CompletionLatch;

/** Stands in for the calls with which Pekko and Scala get threads, wait, or read their defaults. */
public final class PekkoCalls {

  private static final ExecutionContextExecutor GLOBAL =
      ExecutionContext.fromExecutor(task -> SimulatedProcess.current().execute(task));

  private PekkoCalls() {}

  /** Every dispatcher, of any kind, runs its tasks in the process. */
  public static ExecutorService createExecutorService(ExecutorServiceFactory factory) {
    return new ProcessExecutor(SimulatedProcess.current());
  }

  public static ExecutionContextExecutor global(ExecutionContext$ module) {
    return GLOBAL;
  }

  /** Pekko waits for its own actors while it starts a cluster, a stream or a shard region. */
  public static Object result(Await$ module, Awaitable<?> awaited, Duration timeout) {
    Future<?> future = (Future<?>) awaited;
    SimulatedProcess process = SimulatedProcess.current();
    if (!process.runUntil(future::isCompleted)) {
      throw process.stop(Hazard.BLOCKING.at("Await.result"));
    }
    return future.value().get().get();
  }

  /** Any other Await gets to its latch only if the future is not complete. */
  public static void acquireSharedInterruptibly(CompletionLatch<?> latch, int unused) {
    RefusedCalls.refuse(Hazard.BLOCKING, "Await");
  }

  public static boolean tryAcquireSharedNanos(CompletionLatch<?> latch, int unused, long nanos) {
    acquireSharedInterruptibly(latch, unused);
    return false;
  }

  public static Config defaultReference() {
    return NodeConfig.reference();
  }

  public static Config defaultReference(ClassLoader loader) {
    return NodeConfig.reference();
  }

  private static final class ProcessExecutor extends AbstractExecutorService {

    private final SimulatedProcess process;
    private boolean isShutDown;

    ProcessExecutor(SimulatedProcess process) {
      this.process = process;
    }

    @Override
    public void execute(Runnable task) {
      process.execute(task);
    }

    @Override
    public void shutdown() {
      isShutDown = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
      shutdown();
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return isShutDown;
    }

    @Override
    public boolean isTerminated() {
      return isShutDown;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return isShutDown;
    }
  }
}
