package dev.skew.system.service;

import static dev.skew.world.meter.Signal.INGRESS_DURATION;
import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a service counts the requests whose callers have given up. */
class AbandonedRequestsTest {

  @ParameterizedTest
  @CsvSource({
    "countsAbandoned: when-finished, false, true",
    "countsAbandoned: as-499, true, false",
    "countsAbandoned: never, false, false",
    "runtime: nodejs, true, false"
  })
  void aUserWhoGivesUpReachesTheServiceThroughAnIngress(
      String key, boolean has499, boolean has200) {
    String services =
        "graph: [{ name: edge, ingress: { routes: [{ to: web }] } }, { name: web, work: 5s, %s }]"
            .formatted(key);
    try (ApplicationRun run =
        new ApplicationRun(
            "edge web", services, "open: { rate: 5/s }, requests: { timeout: 2s }")) {
      run.advanceTo(20);

      assertThat(run.value("web", REQUEST_DURATION, "499") > 0).isEqualTo(has499);
      assertThat(run.value("web", REQUEST_DURATION, "200") > 0).isEqualTo(has200);
      assertThat(run.value("edge", INGRESS_DURATION, "499") > 0).isEqualTo(!has200);
    }
  }

  @Test
  void aCallThatTimesOutIsCountedOnceAtItsTimeout() {
    String services =
        """
        graph: [{ name: web }, { name: api, work: 5s, concurrency: 2, countsAbandoned: as-499 }]
        edges: [{ from: web, to: api, timeout: 500ms, retry: { attempts: 0 } }]
        """;
    try (ApplicationRun run =
        new ApplicationRun("web api", services, "start: 2s, open: { rate: 5/s }")) {
      run.advanceTo(20);

      assertThat(run.value("api", REQUEST_DURATION))
          .isEqualTo(run.value("web", REQUEST_DURATION, "500"));
      assertThat(run.meanMillis("api", REQUEST_DURATION, "499")).isBetween(490.0, 510.0);
    }
  }
}
