package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import org.junit.jupiter.api.Test;

class PresenceTest {

  private long nowNanos;
  private final Presence presence = new Presence(() -> nowNanos);

  @Test
  void eachPersonHasTenMessagesInTenSeconds() {
    for (int i = 0; i < 10; i++) {
      assertThat(presence.tryPost("ada")).isTrue();
    }

    nowNanos = 9 * SimTime.SECOND;
    assertThat(presence.tryPost("ada")).isFalse();
    assertThat(presence.tryPost("bo")).isTrue();
    nowNanos = 10 * SimTime.SECOND;
    assertThat(presence.tryPost("ada")).isTrue();
  }

  @Test
  void aPersonIsOnlineForAWhileAfterARequest() {
    presence.onRequest("ada");

    nowNanos = 74 * SimTime.SECOND;
    assertThat(presence.isOnline("ada")).isTrue();
    assertThat(presence.isOnline("bo")).isFalse();
    nowNanos = 75 * SimTime.SECOND;
    assertThat(presence.isOnline("ada")).isFalse();
  }
}
