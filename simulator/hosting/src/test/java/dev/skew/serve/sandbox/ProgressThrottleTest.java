package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import org.junit.jupiter.api.Test;

class ProgressThrottleTest {

  private final ProgressThrottle throttle = new ProgressThrottle(0);

  @Test
  void anAdvancingRunPublishesAtMostTenTimesASecond() {
    assertThat(throttle.tryPublish(100 * SimTime.MILLISECOND, false)).isFalse();
    assertThat(throttle.tryPublish(101 * SimTime.MILLISECOND, false)).isTrue();
    assertThat(throttle.tryPublish(200 * SimTime.MILLISECOND, false)).isFalse();
  }

  @Test
  void anAdvancingRunReportsAtMostOnceASecond() {
    assertThat(throttle.tryReport(1, SimTime.SECOND, false)).isFalse();
    assertThat(throttle.tryReport(2, SimTime.SECOND + 1, false)).isTrue();
    assertThat(throttle.tryReport(3, 2 * SimTime.SECOND, false)).isFalse();
  }

  @Test
  void aStoppedRunDoesNotWaitAndReportsEachTimeOnce() {
    assertThat(throttle.tryPublish(0, true)).isTrue();
    assertThat(throttle.tryReport(5, 0, true)).isTrue();
    assertThat(throttle.tryReport(5, 2 * SimTime.SECOND, true)).isFalse();
    assertThatThrownBy(() -> throttle.tryReport(4, 3 * SimTime.SECOND, true))
        .hasMessage("the run went back from 5 ns to 4 ns");
  }
}
