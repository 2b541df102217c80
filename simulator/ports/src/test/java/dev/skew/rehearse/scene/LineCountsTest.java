package dev.skew.rehearse.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import org.junit.jupiter.api.Test;

class LineCountsTest {

  @Test
  void usesWiderBinsForLongRuns() {
    LineCounts counts = new LineCounts(2);
    counts.add(0, 0);
    counts.add(3 * SimTime.SECOND, 0);
    counts.add(3 * SimTime.SECOND, 1);
    assertThat(counts.until(4 * SimTime.SECOND, 0)).containsExactly(1, 0, 0, 1, 0);

    counts.add(40 * SimTime.MINUTE, 0);

    assertThat(counts.binNanos()).isEqualTo(4 * SimTime.SECOND);
    assertThat(counts.until(40 * SimTime.MINUTE, 0)).hasSize(601).startsWith(2, 0).endsWith(0, 1);
    assertThat(counts.until(0, 1)).containsExactly(1);
  }
}
