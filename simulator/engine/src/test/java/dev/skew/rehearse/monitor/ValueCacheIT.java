package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Poll;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class ValueCacheIT {

  private final ValueCache<String, Object> cache = new ValueCache<>(1);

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
  void overlappingComputationsOfOneKeyReturnTheFirstResult() {
    Object first = new Object();

    Object second =
        cache.get(
            "key",
            key -> {
              assertThat(cache.get(key, same -> first)).isSameAs(first);
              return new Object();
            });

    assertThat(second).isSameAs(first);
  }
}
