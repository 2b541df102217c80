package dev.skew.system.service;

import static dev.skew.world.meter.Signal.CACHE_ENTRIES;
import static dev.skew.world.meter.Signal.CACHE_LOOKUPS;
import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedCacheIT {
  private static ApplicationRun run(String cache, String origin, String open) {
    String services =
        """
        graph:
          - { name: web, concurrency: 5000 }
          - { name: origin, work: 20ms, %s }
          - { name: cache, cache: { hitRatio: 90%%, %s } }
        edges: [{ from: web, to: origin, cachedIn: cache, timeout: 200ms, retry: { attempts: 0 } }]
        """
            .formatted(origin, cache);
    return ApplicationRun.onLargeMachines(
            "web origin cache",
            services,
            "start: 1s, mix: { read: 1 }, open: { %s }".formatted(open))
        .advanceTo(5);
  }

  private static double hitRatio(ApplicationRun run, int untilSecond) {
    double before = run.value("cache", CACHE_LOOKUPS);
    return run.increase(untilSecond, "cache", CACHE_LOOKUPS, "hit")
        / (run.value("cache", CACHE_LOOKUPS) - before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rate: 200/s", "rate: 200/s, sample: 20/s"})
  void aFlushedCacheWarmsUpAsItsMissesAreFilled(String open) {
    try (ApplicationRun run = run("keys: 900", "queue: 1000", open)) {
      assertThat(hitRatio(run, 10)).isCloseTo(0.9, within(0.03));
      assertThat(run.value("origin", REQUEST_DURATION))
          .isCloseTo(run.value("cache", CACHE_LOOKUPS, "miss"), within(3.0));

      // 180 lookups per second go to 900 keys, so the time constant is 5 s.
      run.perform("chaos service flush --service cache").advanceTo(15);
      assertThat(run.value("cache", CACHE_ENTRIES) / 900).isCloseTo(1 - Math.exp(-1), within(0.05));
    }
  }

  @Test
  void aStampedeKeepsTheCacheColdWhenTheOriginCannotKeepUp() {
    try (ApplicationRun run = run("keys: 10000", "concurrency: 5", "rate: 1000/s, sample: 50/s")) {
      assertThat(run.increase(15, "web", REQUEST_DURATION, "500")).isZero();

      run.perform("chaos service flush --service cache").advanceTo(45);
      assertThat(hitRatio(run, 50)).isLessThan(0.1);
      assertThat(run.increase(55, "web", REQUEST_DURATION, "500")).isGreaterThan(4_000);
    }
  }

  @Test
  void theOriginServesWhileTheCacheIsDownAndARestartEmptiesIt() {
    try (ApplicationRun run = run("keys: 100000", "queue: 1000", "rate: 20/s")) {
      run.perform("chaos node crash --nodes cache-0 --kind kill --duration 5s");

      assertThat(run.increase(30, "web", REQUEST_DURATION, "500")).isZero();
      assertThat(hitRatio(run, 35)).isLessThan(0.05);
    }
  }

  @Test
  void entriesExpireWhileTheOriginFails() {
    try (ApplicationRun run = run("keys: 1000, ttl: 20s", "errors: 100%", "rate: 10/s")) {
      assertThat(run.advanceTo(10).value("cache", CACHE_ENTRIES)).isCloseTo(500, within(20.0));
      assertThat(run.advanceTo(21).value("cache", CACHE_ENTRIES)).isZero();
    }
  }

  @Test
  void aCacheTakesTheLoadOfItsOrigins() {
    Names names = Names.of(TestScenarios.read(SmallShop.SCENARIO));

    assertThat(new ServiceSystem().origins("cache", names)).containsExactly("mysql");
    assertThat(new ServiceSystem().origins("web", names)).isEmpty();
  }
}
