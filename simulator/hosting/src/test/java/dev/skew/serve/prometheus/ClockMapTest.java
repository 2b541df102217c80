package dev.skew.serve.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ClockMapTest {

  private static final long WALL = 1_800_000_000_000L;
  private static final long VIRTUAL = 1_767_225_600_000L;

  private final ClockMap clock = new ClockMap(WALL, VIRTUAL, 10);

  @Test
  void virtualTimeAdvancesAtItsSpeed() {
    assertThat(clock.toVirtual(WALL + 1_500)).isEqualTo(VIRTUAL + 15_000);
    assertThat(clock.toWall(VIRTUAL + 15_000)).isEqualTo(WALL + 1_500);
    assertThat(clock.toVirtual(WALL - 1_500)).isEqualTo(VIRTUAL - 1_500);
    assertThat(clock.toWall(VIRTUAL - 1_500)).isEqualTo(WALL - 1_500);
  }

  @Test
  void pauseMapsToOneVirtualTime() {
    clock.anchor(WALL + 1_000, VIRTUAL + 10_000, 0);
    assertThat(clock.toVirtual(WALL + 60_000)).isEqualTo(VIRTUAL + 10_000);
    assertThat(clock.toWall(VIRTUAL + 10_000)).isEqualTo(WALL + 1_000);

    clock.anchor(WALL + 60_000, VIRTUAL + 10_000, 2);

    assertThat(clock.toWall(VIRTUAL + 10_000)).isEqualTo(WALL + 1_000);
    assertThat(clock.toWall(VIRTUAL + 12_000)).isEqualTo(WALL + 61_000);
    assertThat(clock.toVirtual(WALL + 61_000)).isEqualTo(VIRTUAL + 12_000);
  }

  @Test
  void skippedTimeKeepsItsLengthAndEndsAtTheJump() {
    clock.anchor(WALL + 1_000, VIRTUAL + 10_000, 0);
    clock.anchor(WALL + 4_000, VIRTUAL + 30_000, 0);
    clock.anchor(WALL + 5_000, VIRTUAL + 70_000, 0);

    assertThat(clock.toWall(VIRTUAL + 40_000)).isEqualTo(WALL - 25_000);
    assertThat(clock.toWall(VIRTUAL)).isEqualTo(WALL - 56_000);
    assertThat(clock.toVirtual(WALL + 9_000)).isEqualTo(VIRTUAL + 70_000);
    assertThat(clock.toVirtual(WALL + 4_999)).isEqualTo(VIRTUAL + 69_999);
    assertThat(clock.toVirtual(WALL + 5_000)).isEqualTo(VIRTUAL + 70_000);
  }

  /** A machine that cannot sustain the speed falls behind at every anchor. */
  @Test
  void timeIsMonotonicWhenASandboxFallsBehind() {
    for (int second = 1; second <= 60; second++) {
      clock.anchor(WALL + second * 1_000L, VIRTUAL + second * 7_300L, 10);
    }

    long[] virtual =
        LongStream.range(-2_000, 70_000).map(ms -> clock.toVirtual(WALL + ms)).toArray();

    assertThat(virtual).isSorted().contains(VIRTUAL + 7_300, VIRTUAL + 73_000);
    assertThatThrownBy(() -> clock.anchor(WALL + 61_000, VIRTUAL, 1))
        .hasMessageContaining("does not go back");
  }

  @Test
  void wallClockThatIsSetBackIsClamped() {
    clock.anchor(WALL + 10_000, VIRTUAL + 100_000, 10);
    clock.anchor(WALL + 4_000, VIRTUAL + 110_000, 1);

    assertThat(clock.toVirtual(WALL + 9_000)).isEqualTo(VIRTUAL + 90_000);
    assertThat(clock.toVirtual(WALL + 11_000)).isEqualTo(VIRTUAL + 111_000);
  }

  @Test
  void absoluteTimesAreTheSameOnBothClocks() {
    assertThat(ClockMap.absolute().toVirtual(VIRTUAL)).isEqualTo(VIRTUAL);
    assertThat(ClockMap.absolute().toWall(-VIRTUAL)).isEqualTo(-VIRTUAL);
  }
}
