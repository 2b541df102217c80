package dev.skew.world.sampling;

import static dev.skew.kernel.SimTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.topology.NodeId;
import org.junit.jupiter.api.Test;

class SamplingTest {

  private static final long GAP_NANOS = SECOND / 50;
  private static final NodeId CLIENT = new NodeId(0, "client-0");

  private long nowNanos;
  private final Sampling sampling =
      new Sampling(() -> nowNanos, new Sampling.Traffic(20, GAP_NANOS, 0.01));
  private final LoadGauge disk = sampling.gauge("the disk");

  @Test
  void aSafeLoadKeepsTheSample() {
    load(0.6, 600);

    assertThat(sampling.currentWeight()).isEqualTo(20);
  }

  @Test
  void aSaturatedResourceSuspendsTheSampleUntilItHasBeenCalm() {
    load(1, 1);
    assertThat(sampling.isSuspended()).isTrue();

    load(0.1, 14);
    assertThat(sampling.isSuspended()).isTrue();

    load(0.1, 2);
    assertThat(sampling.isSuspended()).isFalse();
    assertThat(sampling.unresolved()).isEmpty();
  }

  @Test
  void aLimitThatReturnsAtOnceDoublesTheCalmPeriod() {
    load(1, 1);
    load(0.1, 16);
    load(1, 1);

    load(0.1, 29);
    assertThat(sampling.isSuspended()).isTrue();

    load(0.1, 2);
    assertThat(sampling.isSuspended()).isFalse();
  }

  @Test
  void aSampleMayBrieflyHoldMoreThanTheLimit() {
    disk.setHeld(20, 4);
    nowNanos += SECOND / 100;
    disk.setHeld(4, 4);
    assertThat(sampling.isSuspended()).isFalse();

    nowNanos += SECOND;
    disk.setHeld(4, 4);
    assertThat(sampling.isSuspended()).isTrue();
  }

  @Test
  void connectionsCountOnlyWhenFewAreFreeForTheBusyOnes() {
    disk.checkConnections(3, 10);
    assertThat(sampling.isSuspended()).isFalse();

    disk.checkConnections(3, 1);
    assertThat(sampling.isSuspended()).isTrue();
  }

  @Test
  void aRestrictedClientLeavesALastingLimitUnresolved() {
    sampling.restrict(CLIENT, true);
    load(2, 1);
    load(0, 59);
    assertThat(sampling.unresolved()).isEmpty();

    load(2, 10);

    assertThat(sampling.isSuspended()).isFalse();
    assertThat(sampling.unresolved())
        .singleElement()
        .satisfies(
            limit -> {
              assertThat(limit.resource()).isEqualTo("the disk");
              assertThat(limit.firstNanos()).isBetween(60 * SECOND, 61 * SECOND);
              assertThat(limit.lastNanos()).isEqualTo(70 * SECOND);
            });
  }

  private void load(double utilization, int seconds) {
    long endNanos = nowNanos + seconds * SECOND;
    while (nowNanos < endNanos) {
      nowNanos += GAP_NANOS;
      disk.addWork(utilization * GAP_NANOS);
    }
  }
}
