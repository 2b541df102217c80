package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.world.meter.Signal;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random faults on every kind of component break no invariant, and leave nothing behind. */
class ApplicationChaosIT {
  private static final String SERVICES =
      """
      deadlines: %s
      cancellation: %s
      dns: { ttl: 1s }
      defaultEdge: { timeout: 300ms, breaker: { enabled: true, window: 10, open: 1s, trials: 2 } }
      graph:
        - { name: edge, ingress: { certificateExpiresIn: 1d, routes: [{ to: web }] } }
        - name: web
          concurrency: 20
          queue: 20
          shed: { by: codel }
          endpoints:
            - name: POST /
              calls:
                - { to: api, parallel: true, times: 2, access: read }
                - { to: mysql, parallel: true, cachedIn: cache }
                - { to: bank, parallel: true, share: 50%% }
                - tasks
          jobs: [{ name: export, every: 2s, work: 10ms, calls: [api] }]
        - { name: api, concurrency: 10, queue: 0, errors: 1%% }
        - { name: cache, cache: { keys: 50, ttl: 5s } }
        - { name: tasks, messageQueue: { consumer: api, partitions: 4, maxDeliveries: 5, redelivery: 100ms } }
        - { name: bank, external: { rateLimit: 500/s } }
        - { name: outside, probes: [{ url: "https://edge", interval: 1s }] }
      edges:
        - { from: edge, to: web, timeout: 400ms }
        - { from: web, to: api, pool: { size: 5, wait: 500ms }, concurrency: 8, cache: { mode: on, ttl: 50ms } }
        - { from: web, to: mysql, pool: 3, budget: { enabled: true, minPerSecond: 1 } }
      """;

  private static final List<String> FAULTS =
      List.of(
          "node pause --nodes %s-0",
          "node crash --kind kill --nodes %s-0",
          "network partition --nodes %s-0",
          "service slow --service %s --factor 100",
          "service fail --service %s --share 50%%",
          "service overload --service %s --rate 300/s",
          "service dns --name %s",
          "service dns --name %s --as timeout",
          "service release --service web --version v3.0.0 --wrong route",
          "service release --service web --version v3.0.0 --calls 5 --canary 1",
          "service pool-leak --service web --share 50%%",
          "service poison --service tasks",
          "service certificate --service edge --expires-in 0s",
          "node pause --nodes mysql-0",
          "workload --name users --factor 4");

  private static final List<String> TARGETS =
      List.of("edge", "web", "api", "cache", "tasks", "bank");

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("skew.seeds", 4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyWorkerAndConnectionIsReturned(int seed) {
    RandomSource random = new Seed(seed).random();
    String services = SERVICES.formatted(random.nextBoolean(0.5), random.nextBoolean(0.7));
    String open = seed % 2 == 0 ? "rate: 20/s" : "rate: 400/s, sample: 20/s";
    String workload = "stop: 20s, requests: { timeout: 350ms }, open: { %s }".formatted(open);
    try (ApplicationRun run =
        new ApplicationRun("edge web*2 api*2 cache tasks bank outside mysql", services, workload)) {
      for (int second = 2; second < 18; second++) {
        String fault = FAULTS.get(random.nextInt(FAULTS.size()));
        run.advanceTo(second)
            .perform(
                "chaos %s --duration %ds"
                    .formatted(
                        fault.formatted(TARGETS.get(random.nextInt(TARGETS.size()))),
                        1 + random.nextInt(4)));
      }
      run.advanceTo(95);

      assertThat(run.value("outside", Signal.PROBE_SUCCESS)).isEqualTo(1);
      assertThat(run.value("tasks", Signal.QUEUE_DEPTH)).isZero();
      assertThat(run.value("web", Signal.REQUEST_IN_FLIGHT)).isLessThanOrEqualTo(1);
      assertThat(run.value("web", Signal.POOL_ACTIVE)).isLessThanOrEqualTo(1);
    }
  }
}
