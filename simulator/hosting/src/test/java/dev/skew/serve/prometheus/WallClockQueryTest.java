package dev.skew.serve.prometheus;

import static dev.skew.serve.prometheus.PrometheusApiFixture.END;
import static dev.skew.serve.prometheus.PrometheusApiFixture.START;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WallClockQueryTest {

  private static final long WALL = 1_800_000_000;

  @Test
  void seriesAreListedAfterALongPause() {
    PrometheusApiFixture paused =
        new PrometheusApiFixture(new ClockMap(WALL * 1000, END * 1000, 0));
    String range = "&start=" + (WALL + 3300) + "&end=" + (WALL + 3600);

    for (String path : List.of("label/instance/values", "labels", "series")) {
      String request = "GET " + path + "?match[]=up";
      assertThat(paused.data(request + range)).isNotEmpty().isEqualTo(paused.data(request));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 1000})
  void aSecondAheadIsOneVirtualSecondAtAnySpeed(int speed) {
    PrometheusApiFixture fast =
        new PrometheusApiFixture(new ClockMap(WALL * 1000, END * 1000, speed));
    long ahead = WALL + 1;

    assertThat(fast.data("GET query?query=time()&time=" + ahead).at("/result/1").asLong())
        .isEqualTo(END + 1);
    assertThat(fast.data("GET query?query=rate(up[1m])&time=" + ahead).get("result")).isNotEmpty();
    assertThat(
            fast.data("GET query_range?query=rate(up[1m])&step=1&start=" + WALL + "&end=" + ahead)
                .at("/result/0/values"))
        .hasSize(2);
    assertThat(fast.data("GET query?query=up&time=" + (WALL + 3600)).get("result")).isEmpty();
  }

  @Test
  void aReloadedSandboxHasItsHistoryBeforeThePause() {
    ClockMap clock = new ClockMap((WALL + 3600) * 1000, START * 1000, 0);

    clock.rebase(WALL * 1000, END * 1000);

    assertThat(
            new PrometheusApiFixture(clock)
                .data("GET query?query=up&time=" + (WALL + 3599))
                .get("result"))
        .isNotEmpty();
    assertThat(clock.toVirtual((WALL - 60) * 1000)).isEqualTo((END - 60) * 1000);
  }
}
