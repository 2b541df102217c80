package dev.skew.system.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Leases, as specified by etcd 3.4's {@code lease/lessor.go}. */
class LessorTest {

  private static final long TTL = 10 * SimTime.SECOND;
  private static final long EXTEND = SimTime.SECOND;

  private final Lessor lessor = new Lessor(10, 100 * SimTime.MILLISECOND);

  @Test
  void onlyTheLeaderLetsLeasesExpire() {
    lessor.grant(1, TTL, 0);

    assertThat(lessor.takeExpired(100 * TTL)).isEmpty();
  }

  @Test
  void leaseExpiresAfterItsTtl() {
    lessor.promote(0, EXTEND);
    lessor.grant(1, TTL, 0);

    assertThat(lessor.takeExpired(TTL - 1)).isEmpty();
    assertThat(lessor.takeExpired(TTL)).containsExactly(1L);
  }

  /** {@code Promote(extend)}: a new leader cannot know the remaining TTL. */
  @Test
  void newLeaderResetsTheTtlAndAddsTheElectionTimeout() {
    lessor.grant(1, TTL, 0);

    lessor.promote(5 * TTL, EXTEND);

    assertThat(lessor.takeExpired(6 * TTL + EXTEND - 1)).isEmpty();
    assertThat(lessor.takeExpired(6 * TTL + EXTEND)).containsExactly(1L);
  }

  @Test
  void demotedMemberExpiresNothing() {
    lessor.promote(0, EXTEND);
    lessor.grant(1, TTL, 0);

    lessor.demote();

    assertThat(lessor.takeExpired(100 * TTL)).isEmpty();
  }

  /** {@code expiredLeaseRetryInterval}: 3 s. */
  @Test
  void lostRevocationIsRetried() {
    lessor.promote(0, EXTEND);
    lessor.grant(1, TTL, 0);
    lessor.takeExpired(TTL);

    assertThat(lessor.takeExpired(TTL + 3 * SimTime.SECOND - 1)).isEmpty();
    assertThat(lessor.takeExpired(TTL + 3 * SimTime.SECOND)).containsExactly(1L);
  }

  /** {@code leaseRevokeRate}: 1000 per second, in two checks. */
  @Test
  void atMostFiveHundredAreRevokedPerCheck() {
    lessor.promote(0, EXTEND);
    for (long id = 1; id <= 1_200; id++) {
      lessor.grant(id, TTL, 0);
    }

    List<Integer> sizes = new ArrayList<>();
    for (int check = 0; check < 3; check++) {
      sizes.add(lessor.takeExpired(TTL + check * Lessor.CHECK_INTERVAL_NANOS).size());
    }

    assertThat(sizes).containsExactly(500, 500, 200);
  }

  /** {@code ErrLeaseExists}. */
  @Test
  void aLeaseIsNotGrantedTwice() {
    lessor.promote(0, EXTEND);
    lessor.grant(1, TTL, 0);

    boolean again = lessor.grant(1, 5 * TTL, 0);

    assertThat(again).isFalse();
    assertThat(lessor.takeExpired(TTL)).containsExactly(1L);
  }

  @Test
  void aRevokedLeaseIsGone() {
    lessor.grant(1, TTL, 0);

    assertThat(lessor.revoke(1)).isTrue();
    assertThat(lessor.revoke(1)).isFalse();
    assertThat(lessor.contains(1)).isFalse();
  }

  /** {@code minLeaseTTL}: with etcd's default of ten ticks of 100 ms, 1.5 s and so 2 s. */
  @Test
  void ttlIsRaisedToTheMinimum() {
    lessor.promote(0, EXTEND);
    lessor.grant(1, SimTime.SECOND, 0);
    lessor.grant(2, 3 * SimTime.SECOND, 0);

    assertThat(lessor.ttls()).isEqualTo(Map.of(1L, 2 * SimTime.SECOND, 2L, 3 * SimTime.SECOND));
    assertThat(lessor.takeExpired(2 * SimTime.SECOND - 1)).isEmpty();
    assertThat(lessor.takeExpired(2 * SimTime.SECOND)).containsExactly(1L);
  }

  @Test
  void longerElectionTimeoutRaisesTheMinimumTtl() {
    Lessor slow = new Lessor(10, 500 * SimTime.MILLISECOND);

    slow.grant(1, SimTime.SECOND, 0);

    assertThat(slow.ttls()).isEqualTo(Map.of(1L, 8 * SimTime.SECOND));
  }

  @Test
  void snapshotContainsTheFullTtls() {
    lessor.promote(0, EXTEND);
    lessor.grant(2, 2 * TTL, 0);
    lessor.grant(1, TTL, 0);
    Lessor follower = new Lessor(10, 100 * SimTime.MILLISECOND);

    follower.restore(lessor.ttls());

    assertThat(follower.ttls()).isEqualTo(Map.of(1L, TTL, 2L, 2 * TTL));
    assertThat(follower.takeExpired(100 * TTL)).isEmpty();
  }
}
