package dev.skew.system.service;

import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The factors of overlapping faults multiply, also beyond the range of a {@code long}. */
class OverlappingFaultsTest {

  private static final String SLOW = "chaos service slow --service web --factor 100000";

  private static ApplicationRun web(String fault, int copies) {
    ApplicationRun run =
        new ApplicationRun(
            "web",
            "graph: [{ name: web, work: 10ms, concurrency: 100 }]",
            "start: 3s, open: { rate: 10/s }, requests: { timeout: 60s }");
    run.advanceTo(2);
    for (int i = 0; i < copies; i++) {
      run.perform(fault);
    }
    return run;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SLOW,
        SLOW + " --waiting",
        "chaos service release --service web --version v2.3.0 --slow 100000 --waiting",
        "chaos node slow --nodes web-0 --factor 100000"
      })
  void noRequestEndsUnderAnExtremeSlowdown(String fault) {
    try (ApplicationRun run = web(fault, 4)) {
      run.advanceTo(6);

      assertThat(run.value("web", REQUEST_DURATION)).isZero();
    }
  }

  @Test
  void aBacklogWithExtremelySlowRequestsEndsAfterTheRepair() {
    try (ApplicationRun healthy = web(SLOW, 0);
        ApplicationRun slow = web("chaos service slow --service web --factor 100", 1)) {
      slow.advanceTo(6);
      for (int i = 0; i < 4; i++) {
        slow.perform(SLOW);
      }

      slow.advanceTo(8).perform("chaos clear").advanceTo(12);

      assertThat(slow.value("web", REQUEST_DURATION))
          .isGreaterThan(50)
          .isEqualTo(healthy.advanceTo(12).value("web", REQUEST_DURATION));
    }
  }
}
