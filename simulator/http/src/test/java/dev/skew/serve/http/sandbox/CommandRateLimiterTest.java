package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CommandRateLimiterTest {

  @Test
  void eachSandboxHasItsOwnLimit() {
    AtomicLong nanos = new AtomicLong();
    CommandRateLimiter limiter = new CommandRateLimiter(2, nanos::get);
    for (int i = 0; i < 20; i++) {
      limiter.acquire("one");
    }

    assertThatThrownBy(() -> limiter.acquire("one"))
        .hasMessageContaining("20 commands per 10 seconds");
    limiter.acquire("another");
    nanos.set(10_000_000_000L);
    limiter.acquire("one");
  }
}
