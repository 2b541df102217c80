package dev.skew.system.pekko.standin;

import dev.skew.system.pekko.process.Hazard;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Allows the calls that can block, as long as they return at once. */
public final class BlockingCalls {

  private BlockingCalls() {}

  @Replaces({Future.class, CompletableFuture.class})
  public static <T> T get(Future<T> future) throws ExecutionException, InterruptedException {
    require(future.isDone(), "Future.get");
    return future.get();
  }

  @Replaces({Future.class, CompletableFuture.class})
  public static <T> T get(Future<T> future, long timeout, TimeUnit unit)
      throws ExecutionException, InterruptedException {
    return get(future);
  }

  @Replaces(CompletableFuture.class)
  public static <T> T join(CompletableFuture<T> future) {
    require(future.isDone(), "CompletableFuture.join");
    return future.join();
  }

  @Replaces(CountDownLatch.class)
  public static void await(CountDownLatch latch) {
    require(latch.getCount() == 0, "CountDownLatch.await");
  }

  @Replaces(CountDownLatch.class)
  public static boolean await(CountDownLatch latch, long timeout, TimeUnit unit) {
    await(latch);
    return true;
  }

  @Replaces(Semaphore.class)
  public static void acquire(Semaphore semaphore) {
    acquire(semaphore, 1);
  }

  @Replaces(Semaphore.class)
  public static void acquire(Semaphore semaphore, int permits) {
    require(semaphore.tryAcquire(permits), "Semaphore.acquire");
  }

  @Replaces(Semaphore.class)
  public static boolean tryAcquire(Semaphore semaphore, long timeout, TimeUnit unit) {
    boolean isAcquired = semaphore.tryAcquire();
    require(isAcquired || timeout <= 0, "Semaphore.tryAcquire");
    return isAcquired;
  }

  @Replaces({BlockingQueue.class, ArrayBlockingQueue.class, LinkedBlockingQueue.class})
  public static <E> E take(BlockingQueue<E> queue) {
    require(!queue.isEmpty(), "BlockingQueue.take");
    return queue.remove();
  }

  @Replaces({BlockingQueue.class, ArrayBlockingQueue.class, LinkedBlockingQueue.class})
  public static <E> @Nullable E poll(BlockingQueue<E> queue, long timeout, TimeUnit unit) {
    require(!queue.isEmpty() || timeout <= 0, "BlockingQueue.poll");
    return queue.poll();
  }

  @Replaces({BlockingQueue.class, ArrayBlockingQueue.class, LinkedBlockingQueue.class})
  public static <E> void put(BlockingQueue<E> queue, E element) {
    require(queue.offer(element), "BlockingQueue.put");
  }

  @Replaces({BlockingQueue.class, ArrayBlockingQueue.class, LinkedBlockingQueue.class})
  public static <E> boolean offer(BlockingQueue<E> queue, E element, long timeout, TimeUnit unit) {
    boolean isAdded = queue.offer(element);
    require(isAdded || timeout <= 0, "BlockingQueue.offer");
    return isAdded;
  }

  private static void require(boolean returnsAtOnce, String call) {
    if (!returnsAtOnce) {
      RefusedCalls.refuse(Hazard.BLOCKING, call);
    }
  }
}
