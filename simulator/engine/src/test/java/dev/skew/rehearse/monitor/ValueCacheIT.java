package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.testkit.Poll;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ValueCacheIT {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final ValueCache<String, Object> cache = new ValueCache<>(1);
  private final FutureTask<Object> second =
      new FutureTask<>(() -> cache.get("key", key -> "second"));

  private Object get(String key) {
    return cache.get(key, missing -> new Object());
  }

  @Test
  void anOlderValueIsKeptOnlyWhileACallerHoldsIt() {
    Object held = get("held");
    Reference<Object> dropped = new WeakReference<>(get("dropped"));
    Reference<Object> newest = new WeakReference<>(get("newest"));

    Poll.until(
        () -> {
          System.gc();
          return dropped.refersTo(null);
        });

    assertThat(newest.get()).isNotNull();
    assertThat(get("held")).isSameAs(held);
    assertThat(get("dropped")).isNotNull();
  }

  @Test
  void aSecondCallerWaitsForTheFirstWhileOtherKeysProceed() {
    Object first =
        cache.get(
            "key",
            key -> {
              startWaiter();
              assertThat(CompletableFuture.supplyAsync(() -> get("other")))
                  .succeedsWithin(PATIENCE);
              return new Object();
            });

    assertThat(second).succeedsWithin(PATIENCE).isSameAs(first);
  }

  @Test
  void aWaitingCallerTakesOverAfterAFailure() {
    Function<String, Object> canceled =
        key -> {
          startWaiter();
          throw new CancellationException();
        };

    assertThatThrownBy(() -> cache.get("key", canceled)).isInstanceOf(CancellationException.class);

    assertThat(second).succeedsWithin(PATIENCE).isEqualTo("second");
  }

  @Test
  void anInterruptEndsTheWait() {
    cache.get(
        "key",
        key -> {
          startWaiter().interrupt();
          Poll.until(second::isDone);
          return "first";
        });

    assertThatThrownBy(second::get).hasCauseInstanceOf(CancellationException.class);
    assertThat(get("key")).isEqualTo("first");
  }

  private Thread startWaiter() {
    Thread thread = new Thread(second);
    thread.start();
    Poll.until(() -> thread.getState() == Thread.State.WAITING || second.isDone());
    return thread;
  }
}
