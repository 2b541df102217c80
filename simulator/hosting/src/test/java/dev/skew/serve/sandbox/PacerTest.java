package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.exposition.MetricsPage;
import dev.skew.observe.exposition.TextFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacerTest {

  private static final long SECOND = 1_000_000_000L;

  @ParameterizedTest
  @CsvSource({
    "1, 0, 6, 4",
    "0.5, 0, 3, 4",
    "1000, 0, 50, 0",
    "1000, 0, 6, 4",
    "1, 60, 6, 0",
    "1, 60, 66, 4"
  })
  void lagAfterTenSecondsIsMeasuredAgainstRealTime(double speed, int skipTo, int reached, int lag) {
    Pacer pacer = new Pacer(Pace.running(speed).skippingTo(skipTo * SECOND), 0, 0);

    assertThat(pacer.behindRealTimeNanos(reached * SECOND, 10 * SECOND)).isEqualTo(lag * SECOND);
  }

  @Test
  void exportsTheTimeThatARunGivesUp() {
    double before = exportedLag();

    assertThat(new Pacer(Pace.running(1), 0, 0).resetIfLagging(0, 1000 * SECOND)).isTrue();

    // The servers of other tests add to the same sum.
    assertThat(exportedLag() - before).isGreaterThan(999);
  }

  private static double exportedLag() {
    String page = MetricsPage.of(Pacer::collectLag, TextFormat.PROMETHEUS);
    return Double.parseDouble(page.substring(page.lastIndexOf(' ')));
  }
}
