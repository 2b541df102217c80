package dev.skew.system.service;

import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The work that began under a slowdown does not occupy a service long after the repair. */
class SlowdownRepairTest {

  private static ApplicationRun web(int concurrency) {
    return new ApplicationRun(
        "web",
        "graph: [{ name: web, work: 10ms, concurrency: %d }]".formatted(concurrency),
        "start: 3s, open: { rate: 10/s }, requests: { timeout: 60s }");
  }

  /** With four workers on four CPUs, no work waits for a CPU. */
  @ParameterizedTest
  @CsvSource({"10000, 100", "100000, 100", "10000, 4", "100000, 4"})
  void everyRequestEndsSoonAfterTheRepair(int factor, int concurrency) {
    try (ApplicationRun healthy = web(concurrency);
        ApplicationRun slow = web(concurrency)) {
      slow.advanceTo(2).perform("chaos service slow --service web --factor " + factor);
      assertThat(slow.advanceTo(6).value("web", REQUEST_DURATION)).isZero();

      slow.perform("chaos clear").advanceTo(12);

      assertThat(slow.value("web", REQUEST_DURATION))
          .isGreaterThan(50)
          .isEqualTo(healthy.advanceTo(12).value("web", REQUEST_DURATION));
    }
  }
}
