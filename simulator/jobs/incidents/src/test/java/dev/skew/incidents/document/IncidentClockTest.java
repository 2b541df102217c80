package dev.skew.incidents.document;

import static dev.skew.kernel.SimTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class IncidentClockTest {

  @Test
  void interpolatesCompressedTimeAndExtrapolatesInRealTime() {
    IncidentClock clock = new IncidentClock(Map.of(0L, 30 * SECOND, 1000 * SECOND, 40 * SECOND));

    assertThat(clock.isCompressed()).isTrue();
    assertThat(clock.virtualNanos(500 * SECOND)).isEqualTo(35 * SECOND);
    assertThat(clock.offsetNanos(35 * SECOND)).isEqualTo(500 * SECOND);
    assertThat(clock.virtualNanos(-10 * SECOND)).isEqualTo(20 * SECOND);
    assertThat(clock.offsetNanos(45 * SECOND)).isEqualTo(1005 * SECOND);
  }

  @Test
  void aConstantOffsetIsNotCompression() {
    assertThat(new IncidentClock(Map.of(0L, SECOND, 90 * SECOND, 91 * SECOND)).isCompressed())
        .isFalse();
  }
}
