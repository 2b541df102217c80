package dev.skew.world.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import org.junit.jupiter.api.Test;

class ReachabilityTest {

  private final Reachability peer = new Reachability();

  @Test
  void onlyAMissingResponseMakesAPeerUnreachable() {
    peer.onResult(Result.ERROR, 1);
    assertThat(peer.isUp(1)).isTrue();

    peer.onResult(Result.UNREACHABLE, 2);
    peer.onSent(3);
    assertThat(peer.isUp(3)).isFalse();

    peer.onResult(Result.OK, 4);
    assertThat(peer.isUp(60 * SimTime.SECOND)).isTrue();
  }

  @Test
  void callsThatHangMakeItUnreachableWithoutATimeout() {
    peer.onSent(0);
    peer.onSent(8 * SimTime.SECOND);

    assertThat(peer.isUp(9 * SimTime.SECOND)).isTrue();
    assertThat(peer.isUp(10 * SimTime.SECOND)).isFalse();
  }
}
