package dev.skew.system.service;

import static dev.skew.world.meter.Signal.CACHE_LOOKUPS;
import static dev.skew.world.meter.Signal.MESSAGE_DURATION;
import static dev.skew.world.meter.Signal.QUEUE_DEPTH;
import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.ScenarioReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One server with a cache and two queues. */
class SharedServerTest {

  private static final String NODES = "web redis origin worker";
  private static final String USERS = "start: 2s, open: { rate: 10/s }, requests: { timeout: 5m }";
  private static final String SERVICES =
      """
      graph:
        - name: web
          runtime: nodejs
          endpoints:
            - { name: GET /, calls: [{ to: origin, cachedIn: pages }] }
            - { name: POST /, calls: [redis, emails] }
        - { name: pages, partOf: redis, cache: { keys: 20, ttl: none } }
        - { name: redis, messageQueue: { consumer: worker }, maxMemory: 2MiB, evicts: false }
        - { name: emails, messageQueue: { consumer: worker }, partOf: redis }
        - { name: origin }
        - { name: worker }
      """;

  @Test
  void itsRolesWorkAndFreezeTogether() {
    try (ApplicationRun run = new ApplicationRun(NODES, SERVICES, USERS)) {
      assertThat(run.advanceTo(10).value("redis", CACHE_LOOKUPS, "pages", "hit")).isPositive();
      assertThat(run.value("worker", MESSAGE_DURATION, "emails")).isPositive();
      assertThat(run.value("worker", MESSAGE_DURATION, "redis")).isPositive();

      run.perform("chaos node pause --nodes redis-0").advanceTo(11);

      assertThat(run.increase(30, "web", REQUEST_DURATION)).isZero();
    }
  }

  @Test
  void aFaultOfOneRoleSparesTheOthers() {
    try (ApplicationRun run = new ApplicationRun(NODES, SERVICES, USERS)) {
      run.advanceTo(5).perform("chaos service poison --service emails --duration 10s");
      run.perform("chaos service fail --service pages").advanceTo(6);

      assertThat(run.increase(14, "redis", CACHE_LOOKUPS)).isZero();
      assertThat(run.value("redis", QUEUE_DEPTH, "emails")).isGreaterThan(20);
      assertThat(run.value("redis", QUEUE_DEPTH, "redis")).isLessThan(2);
      assertThat(run.advanceTo(20).value("redis", QUEUE_DEPTH)).isLessThan(3);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          partOf: redis, | partOf: redsi,                  | unknown service "redsi"
          partOf: redis, | partOf: web,                    | must name a cache or a queue
          partOf: redis, | partOf: pages,                  | that has no partOf itself
          partOf: redis, | partOf: redis, maxMemory: 1GiB, | move it to redis
          name: origin   | name: origin, partOf: redis     | applies only to caches and queues
          role: client   | role: service, service: pages   | pages runs on the nodes of redis
          name: origin   | name: origin, heap: 8MiB        | must be larger than idleHeap
          """)
  void aWrongSettingIsReported(String right, String wrong, String message) {
    String text = ApplicationRun.scenario(NODES, SERVICES, USERS).replace(right, wrong);

    assertThatThrownBy(() -> ScenarioReader.read("test.yaml", text)).hasMessageContaining(message);
  }
}
