package dev.skew.system.pekko.cluster;

import static dev.skew.kernel.SimTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.meter.Meter;
import java.util.List;
import org.junit.jupiter.api.Test;

class SingletonMeterTest {

  private final SingletonHistory history = new SingletonHistory();
  private final Meter overlap = SingletonMeter.ofOverlap(history);
  private final Meter gap = SingletonMeter.ofLongestGap(history);

  @Test
  void withoutASingletonThereIsNoValue() {
    from(5);

    assertThat(overlap.value(60 * SECOND)).isNaN();
    assertThat(gap.value(60 * SECOND)).isNaN();
  }

  @Test
  void theTimeBeforeTheFirstStartIsNoGap() {
    from(10, "a");
    from(20, "a", "b");

    assertThat(gap.value(60 * SECOND)).isZero();
    assertThat(overlap.value(60 * SECOND)).isZero();
  }

  @Test
  void overlapsAddUpButSimultaneousOnesCountOnce() {
    from(0, "a", "b");
    from(10, "a", "a", "b", "b");
    from(13, "a", "b");
    from(20, "a", "b", "b");

    assertThat(overlap.value(24 * SECOND)).isEqualTo(7);
    assertThat(overlap.isStillGrowing()).isTrue();
  }

  @Test
  void gapsOfDifferentSingletonsDoNotJoin() {
    from(0, "a", "b");
    from(10, "b");
    from(14);
    from(15, "a");
    from(21, "a", "b");
    from(30, "a");
    from(32, "a", "b");

    assertThat(gap.value(60 * SECOND)).isEqualTo(7);
    assertThat(gap.isStillGrowing()).isFalse();
  }

  @Test
  void aWindowInsideAGapHasThatGapButNoEvidenceAgainstAnOverlap() {
    from(0, "a");
    from(10);
    gap.begin(20 * SECOND);
    overlap.begin(20 * SECOND);

    assertThat(gap.value(25 * SECOND)).isEqualTo(5);
    assertThat(gap.isStillGrowing()).isTrue();
    assertThat(overlap.value(25 * SECOND)).isNaN();
  }

  private void from(int second, String... running) {
    history.record(second * SECOND, List.of(running));
  }
}
