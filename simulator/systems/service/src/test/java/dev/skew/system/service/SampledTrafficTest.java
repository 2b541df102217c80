package dev.skew.system.service;

import static dev.skew.world.meter.Signal.POOL_ACTIVE;
import static dev.skew.world.meter.Signal.POOL_PENDING;
import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static dev.skew.world.meter.Signal.WORKER_BUSY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Even if only the sample is simulated, it gives the results of a full simulation. */
class SampledTrafficTest {
  private static final int SECONDS = 20;

  private record Outcome(
      double requests,
      double errorRatio,
      double meanMillis,
      double busy,
      double pooled,
      double pending) {}

  private static Outcome run(String web, String api, String edge, String open) {
    String services =
        """
        graph:
          - { name: web, %s }
          - { name: api, work: { mean: 20ms, jitter: 15ms, distribution: lognormal }, %s }
        edges: [{ from: web, to: api, %s }]
        """
            .formatted(web, api, edge);
    try (ApplicationRun run =
        ApplicationRun.onLargeMachines(
            "web api", services, "start: 1s, open: { %s }".formatted(open))) {
      double busy = 0;
      double pooled = 0;
      double pending = 0;
      for (int second = 2; second < 2 + SECONDS; second++) {
        run.advanceTo(second);
        busy += run.value("web", WORKER_BUSY) / SECONDS;
        pooled += run.value("web", POOL_ACTIVE) / SECONDS;
        pending += run.value("web", POOL_PENDING) / SECONDS;
      }
      double requests = run.value("web", REQUEST_DURATION);
      return new Outcome(
          requests,
          1 - run.value("web", REQUEST_DURATION, "200") / requests,
          run.meanMillis("web", REQUEST_DURATION),
          busy,
          pooled,
          pending);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retried errors   | queue: 1000                | errors: 30% | pool: 40, retry: { attempts: 1 }
          a full pool      | queue: 1000                | errors: 0%  | pool: { size: 6, wait: 200ms }
          a full queue     | concurrency: 6, queue: 100 | errors: 0%  | pool: 40
          a full bulkhead  | queue: 1000                | errors: 0%  | concurrency: 10
          timeouts         | queue: 1000                | errors: 0%  | timeout: 20ms, retry: { attempts: 0 }
          """)
  void errorRatioLatencyAndSaturationAgree(String name, String web, String api, String edge) {
    Outcome full = run(web, api, edge, "rate: 500/s");
    Outcome sampled = run(web, api, edge, "rate: 500/s, sample: 50/s, fullUpTo: 1/s");

    assertThat(sampled.requests()).isCloseTo(full.requests(), withinPercentage(4));
    assertThat(full.errorRatio()).isGreaterThan(0.05);
    assertThat(sampled.errorRatio()).isCloseTo(full.errorRatio(), withinPercentage(15));
    assertThat(sampled.meanMillis()).isCloseTo(full.meanMillis(), withinPercentage(15));
    assertThat(sampled.busy()).isCloseTo(full.busy(), withinPercentage(20));
    assertThat(sampled.pooled()).isCloseTo(full.pooled(), withinPercentage(20));
    assertThat(sampled.pending()).isCloseTo(full.pending(), within(1 + 0.2 * full.pending()));
  }

  /** Whole samples that fail together would have a hundred times this variance. */
  @Test
  void rareErrorsHaveTheCountingNoiseOfTheRealRate() {
    try (ApplicationRun run =
        ApplicationRun.onLargeMachines(
            "web",
            "graph: [{ name: web, errors: 0.1% }]",
            "open: { rate: 10000/s, sample: 20/s }")) {
      run.advanceTo(2);
      double[] errors =
          IntStream.range(3, 203)
              .mapToDouble(second -> run.increase(second, "web", REQUEST_DURATION, "500"))
              .toArray();

      assertThat(Arrays.stream(errors).average().orElseThrow()).isCloseTo(10, within(0.7));
      assertThat(Arrays.stream(errors).map(n -> (n - 10) * (n - 10)).average().orElseThrow())
          .isCloseTo(10, within(3.0));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void slowRequestsAreLimitedByTheirWorkers(int queue) {
    String services =
        "graph: [{ name: web, work: 2s, concurrency: 100, queue: %d }]".formatted(queue);
    try (ApplicationRun run =
        ApplicationRun.onLargeMachines(
            "web", services, "open: { rate: 150/s, sample: 30/s, fullUpTo: 1/s }")) {
      assertThat(run.advanceTo(10).increase(50, "web", REQUEST_DURATION, "200"))
          .isCloseTo(40 * 100 / 2.0, withinPercentage(10));
    }
  }

  @Test
  void stuckWorkersAdmitNoMoreThanTheirNumberAllows() {
    String services =
        """
        graph: [{ name: web }, { name: api, work: 1h, concurrency: 100000 }]
        edges: [{ from: web, to: api, timeout: 3s, retry: { attempts: 0 } }]
        """;
    try (ApplicationRun run =
        ApplicationRun.onLargeMachines(
            "web api", services, "open: { rate: 100/s, sample: 10/s, fullUpTo: 1/s }")) {
      assertThat(run.advanceTo(30).increase(120, "web", REQUEST_DURATION, "500"))
          .isCloseTo(90 * 200 / 3.0, withinPercentage(5));
    }
  }

  @Test
  void failuresThatArriveTogetherDoNotLookConsecutive() {
    String services =
        """
        graph: [{ name: web }, { name: api, errors: 5% }]
        edges:
          - from: web
            to: api
            retry: { attempts: 0 }
            breaker: { enabled: true, window: 20 }
            outlierDetection: { enabled: true, consecutiveErrors: 8 }
        """;
    try (ApplicationRun run =
        ApplicationRun.onLargeMachines(
            "web api*2", services, "open: { rate: 10000/s, sample: 20/s }")) {
      run.advanceTo(10);

      assertThat(run.value("web", REQUEST_DURATION, "500") / run.value("web", REQUEST_DURATION))
          .isCloseTo(0.05, within(0.005));
      assertThat(run.value("api-0", REQUEST_DURATION))
          .isCloseTo(run.value("api-1", REQUEST_DURATION), withinPercentage(2));
    }
  }

  @Test
  void aReadCacheMissesOncePerKey() {
    String services =
        """
        graph: [{ name: web }, { name: api }]
        edges: [{ from: web, to: api, cache: { mode: on } }]
        """;
    String workload =
        "start: 1s, open: { rate: 10000/s, sample: 50/s }, keys: { count: 10 }, mix: { read: 1 }";
    try (ApplicationRun run = ApplicationRun.onLargeMachines("web api", services, workload)) {
      assertThat(run.advanceTo(10).value("api", REQUEST_DURATION)).isEqualTo(10);
    }
  }
}
