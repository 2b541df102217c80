package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CommandRateTest {

  @Test
  void eachSandboxHasARateOfItsOwn() {
    AtomicLong nanos = new AtomicLong();
    CommandRate rate = new CommandRate(2, nanos::get);
    for (int i = 0; i < 20; i++) {
      rate.count("one");
    }

    assertThatThrownBy(() -> rate.count("one")).hasMessageContaining("20 commands per 10 seconds");
    rate.count("another");
    nanos.set(10_000_000_000L);
    rate.count("one");
  }
}
