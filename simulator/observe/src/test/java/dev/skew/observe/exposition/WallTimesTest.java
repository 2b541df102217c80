package dev.skew.observe.exposition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.TimeValue;
import org.junit.jupiter.api.Test;

class WallTimesTest {

  private static final Metric CLOCK = Metric.clock("clock", "");
  private static final Metric START = Metric.startTime("start", "");
  private static final Metric EVENT = Metric.eventTime("event", "");

  private final WallTimes times = new WallTimes();
  private long simulatedMillis = 1_000_000;
  private long wallMillis = 5_000_000;

  @Test
  void aClockKeepsItsSkewWhileTheRunLags() {
    assertThat(scrape(CLOCK, 1_030)).isEqualTo(5_030);

    wallMillis += 250;

    assertThat(scrape(CLOCK, 1_030)).isEqualTo(5_030.25);
  }

  @Test
  void aStartStaysThroughAPauseAndAFastForwardButARestartIsRecent() {
    assertThat(scrape(START, 900)).isEqualTo(4_900);

    wallMillis += 60_000;
    assertThat(scrape(START, 900)).isEqualTo(4_900);

    simulatedMillis += 600_000;
    assertThat(scrape(START, 900)).isEqualTo(4_900);
    assertThat(scrape(START, 1_595)).isEqualTo(5_055);
  }

  @Test
  void anEventIgnoresASmallLagAndKeepsItsAgeInAPause() {
    assertThat(scrape(EVENT, 900)).isEqualTo(4_900);

    wallMillis += 1_500;
    assertThat(scrape(EVENT, 900)).isEqualTo(4_900);

    wallMillis += 58_500;
    assertThat(scrape(EVENT, 900)).isEqualTo(4_960);
  }

  @Test
  void aTimeIsMovedInItsOwnUnit() {
    Metric millis = EVENT.withTime(new TimeValue(TimeValue.Kind.EVENT, 1_000));

    assertThat(scrape(millis, 900_000)).isEqualTo(4_900_000);
  }

  @Test
  void zeroAndUndeclaredMetricsStay() {
    assertThat(scrape(START, 0)).isZero();
    assertThat(scrape(EVENT, 0)).isZero();
    assertThat(scrape(Metric.gauge("oldest_timestamp_seconds", ""), 1_000)).isEqualTo(1_000);
  }

  private double scrape(Metric metric, double value) {
    Exporter exporter = sink -> sink.sample(metric, Labels.EMPTY, value);
    String page =
        MetricsPage.of(
            times.at(simulatedMillis, wallMillis).apply(exporter), TextFormat.PROMETHEUS);
    return Double.parseDouble(page.substring(page.lastIndexOf(' ')));
  }
}
