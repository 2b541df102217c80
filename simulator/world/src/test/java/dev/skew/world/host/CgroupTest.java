package dev.skew.world.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.Horizon;
import dev.skew.kernel.SimTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CgroupTest {
  private static final long MS = SimTime.MILLISECOND;

  @Test
  void workWithinTheQuotaOfAPeriodIsNotDelayed() {
    Cgroup cgroup = new Cgroup(0, 500, 0, 4, true);

    assertThat(cgroup.elapsedNanos(0, 40 * MS, 1)).isEqualTo(40 * MS);
    cgroup.account(SimTime.SECOND);
    assertThat(cgroup.throttledPeriods()).isZero();
    assertThat(cgroup.cpuSeconds()).isCloseTo(0.04, within(1e-9));
  }

  @Test
  void workBeyondItWaitsForTheNextPeriods() {
    Cgroup cgroup = new Cgroup(0, 400, 0, 4, true);

    assertThat(cgroup.elapsedNanos(0, 200 * MS, 1)).isEqualTo(440 * MS);
    assertThat(cgroup.elapsedNanos(0, 10 * MS, 1)).isEqualTo(510 * MS);
    cgroup.account(SimTime.SECOND);
    assertThat(List.of(cgroup.throttledPeriods(), cgroup.periods())).containsExactly(5L, 6L);
  }

  @Test
  void anExtremeSlowdownDelaysASampleToTheHorizon() {
    Cgroup cgroup = new Cgroup(0, 0, 0, 4, true);
    cgroup.slowDown(1e15);

    assertThat(cgroup.elapsedNanos(0, Horizon.NANOS, 10_000))
        .isBetween(Horizon.NANOS, 2 * Horizon.NANOS);
  }

  @Test
  void longWorkLeavesTheOtherCoresFree() {
    Cgroup cgroup = new Cgroup(0, 0, 0, 2, true);

    assertThat(cgroup.elapsedNanos(0, 5_000 * MS, 1)).isEqualTo(5_000 * MS);
    assertThat(cgroup.elapsedNanos(0, 10 * MS, 1)).isEqualTo(10 * MS);
  }

  @Test
  void slowCpusTakeLongerAndCountMoreTime() {
    Cgroup cgroup = new Cgroup(0, 0, 0, 4, true);
    cgroup.slowDown(20);

    assertThat(cgroup.elapsedNanos(0, 50 * MS, 1)).isEqualTo(1_000 * MS);
    cgroup.account(SimTime.SECOND);
    assertThat(cgroup.cpuSeconds()).isCloseTo(1, within(1e-9));
  }

  @ParameterizedTest
  @CsvSource({"true, 10", "false, 5010"})
  void aLargerShareServesNewWorkAtOnce(boolean isResponsive, long millis) {
    Cgroup cgroup = new Cgroup(0, 0, 0, 4, isResponsive);
    cgroup.allow(0.2);
    assertThat(cgroup.elapsedNanos(0, 1_000 * MS, 1)).isEqualTo(4_920 * MS);

    cgroup.allow(4);
    assertThat(cgroup.elapsedNanos(0, 10 * MS, 1)).isEqualTo(millis * MS);
  }

  @Test
  void aSampleTakesAsLongAsOneOfItsRequests() {
    assertThat(new Cgroup(0, 400, 0, 4, true).elapsedNanos(0, 200 * MS, 2)).isEqualTo(440 * MS);
  }

  @ParameterizedTest
  @CsvSource({"80, false", "120, true"})
  void samplesAreDelayedOnlyIfTheirRateExceedsTheLimit(int perSecond, boolean isDelayed) {
    Cgroup cgroup = new Cgroup(0, 1_000, 0, 4, true);
    long elapsedNanos = 0;
    for (int half = 0; half < 40; half++) {
      cgroup.account(half / 2 * SimTime.SECOND);
      elapsedNanos = cgroup.elapsedNanos(half * (500 * MS), 10 * MS, perSecond / 2);
    }

    assertThat(elapsedNanos > 10 * MS).isEqualTo(isDelayed);
    assertThat(cgroup.throttledPeriods() > 0).isEqualTo(isDelayed);
  }
}
