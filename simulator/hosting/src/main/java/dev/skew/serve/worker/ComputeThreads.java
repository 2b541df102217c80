package dev.skew.serve.worker;

import com.typesafe.config.Config;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.dispatch.ThreadPoolConfig;

/**
 * Limits how many tasks of a server's jobs compute at a time. Each holds a permit, which it gives
 * up while it waits for another server.
 */
public final class ComputeThreads implements Executor {
  private static final String DISPATCHER = "skew.compute-dispatcher";

  private final Executor pool;
  private final int count;
  private final Semaphore permits;

  ComputeThreads(Executor pool, int count) {
    this.pool = pool;
    this.count = count;
    this.permits = new Semaphore(count, true);
  }

  /** Has one permit for each thread of the compute dispatcher. */
  public static ComputeThreads of(ActorSystem<?> system) {
    Config size = system.settings().config().getConfig(DISPATCHER + ".thread-pool-executor");
    int count =
        size.getString("fixed-pool-size").equals("off")
            ? ThreadPoolConfig.scaledPoolSize(
                size.getInt("core-pool-size-min"),
                size.getDouble("core-pool-size-factor"),
                size.getInt("core-pool-size-max"))
            : size.getInt("fixed-pool-size");
    return new ComputeThreads(
        system.dispatchers().lookup(DispatcherSelector.fromConfig(DISPATCHER)), count);
  }

  int count() {
    return count;
  }

  @Override
  public void execute(Runnable task) {
    pool.execute(() -> withPermit(task));
  }

  void withPermit(Runnable task) {
    permits.acquireUninterruptibly();
    try {
      task.run();
    } finally {
      permits.release();
    }
  }

  /** Lets another task compute while the calling one, which holds a permit, waits. */
  <T> T withoutPermit(Supplier<T> wait) {
    permits.release();
    try {
      return wait.get();
    } finally {
      permits.acquireUninterruptibly();
    }
  }
}
