package dev.skew.system.service;

import static dev.skew.world.meter.Signal.CALL_DURATION;
import static dev.skew.world.meter.Signal.JOB_LAST_SUCCESS;
import static dev.skew.world.meter.Signal.JOB_RUNS;
import static dev.skew.world.meter.Signal.POOL_ACTIVE;
import static dev.skew.world.meter.Signal.POOL_PENDING;
import static dev.skew.world.meter.Signal.POOL_TIMEOUTS;
import static dev.skew.world.meter.Signal.QUERY_DURATION;
import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.skew.world.meter.Signal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Endpoints, their calls, pools, scheduled jobs and rate limits. */
class EndpointIT {
  private static final String SAMPLED = "start: 1s, open: { rate: 1000/s, sample: 20/s }";
  private static final String FEW = "start: 1s, open: { rate: 10/s }";

  private static ApplicationRun calling(String calls, String workload) {
    String services =
        """
        default: { cpuShare: 0%% }
        defaultEdge: { retry: { attempts: 0 } }
        graph:
          - { name: web, work: 1ms, endpoints: [{ name: /, calls: [%s] }] }
          - { name: fast, work: 20ms, endpoints: [{ name: /found }, { name: /gone, statuses: { 404: 100%% } }] }
          - { name: slow, work: 50ms }
          - { name: broken, errors: 100%% }
        """
            .formatted(calls);
    return new ApplicationRun("web fast slow broken", services, workload).advanceTo(6);
  }

  @ParameterizedTest
  @ValueSource(strings = {SAMPLED, "start: 1s, open: { rate: 200/s }"})
  void endpointsHaveTheirOwnSharesWorkAndStatuses(String workload) {
    String services =
        """
        graph:
          - name: web
            endpoints:
              - { name: GET /items, work: 4ms, statuses: { 304: 30%, 404: 20% } }
              - { name: POST /items, share: 25%, work: 40ms }
        """;
    try (ApplicationRun run =
        ApplicationRun.onLargeMachines("web", services, workload).advanceTo(21)) {
      double reads = run.value("web", REQUEST_DURATION, "GET", "/items");

      assertThat(reads / run.value("web", REQUEST_DURATION)).isCloseTo(0.75, within(0.03));
      assertThat(run.value("web", REQUEST_DURATION, "304") / reads).isCloseTo(0.3, within(0.03));
      assertThat(run.value("web", REQUEST_DURATION, "404") / reads).isCloseTo(0.2, within(0.03));
      assertThat(run.meanMillis("web", REQUEST_DURATION, "POST")).isCloseTo(40, within(0.1));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { to: fast, endpoint: /found }, slow                                           | 200 | 71
          { to: fast, endpoint: /found, parallel: true }, { to: slow, parallel: true }   | 200 | 51
          { to: slow, times: 3 }                                                         | 200 | 151
          { to: broken, optional: true }, slow                                           | 200 | 53
          broken, slow                                                                   | 500 | 3
          { to: broken, parallel: true }, { to: slow, parallel: true }                   | 500 | 51
          { to: fast, endpoint: /gone }, slow                                            | 404 | 21
          """)
  void callsDetermineTheStatusAndTheDuration(String calls, String status, double millis) {
    for (String workload : List.of(FEW, SAMPLED)) {
      try (ApplicationRun run = calling(calls, workload)) {
        assertThat(run.value("web", REQUEST_DURATION, status))
            .isPositive()
            .isEqualTo(run.value("web", REQUEST_DURATION));
        assertThat(run.meanMillis("web", REQUEST_DURATION)).isBetween(millis, millis + 4);
      }
    }
  }

  @Test
  void aCallIsMadeForItsShare() {
    try (ApplicationRun run = calling("{ to: slow, share: 10% }", SAMPLED)) {
      assertThat(run.value("slow", REQUEST_DURATION) / run.value("web", REQUEST_DURATION))
          .isCloseTo(0.1, within(0.015));
    }
  }

  @Test
  void theMethodDecidesWhetherAQueryWrites() {
    String services =
        """
        graph:
          - name: web
            endpoints:
              - { name: GET /items, calls: [mysql] }
              - { name: POST /items, calls: [{ to: mysql, access: read }, mysql] }
        """;
    try (ApplicationRun run =
        new ApplicationRun("web mysql", services, FEW + ", stop: 8s").advanceTo(10)) {
      assertThat(run.value("web", QUERY_DURATION, "write"))
          .isPositive()
          .isEqualTo(run.value("web", REQUEST_DURATION, "POST"));
      assertThat(run.value("web", QUERY_DURATION, "read"))
          .isEqualTo(run.value("web", REQUEST_DURATION));
    }
  }

  @Test
  void aSlowDependencyExhaustsThePoolUntilItRecovers() {
    String services =
        """
        graph: [{ name: web }, { name: api, work: 10ms }]
        edges: [{ from: web, to: api, pool: { size: 2, wait: 500ms } }]
        """;
    try (ApplicationRun run =
        new ApplicationRun("web api", services, "start: 1s, open: { rate: 20/s }")) {
      assertThat(run.increase(10, "web", POOL_TIMEOUTS)).isZero();

      run.perform("chaos service slow --service api --factor 50 --duration 10s");
      // Two connections serve 4 of the 20 requests per second.
      assertThat(run.increase(19, "web", POOL_TIMEOUTS)).isCloseTo(16 * 8.5, withinPercentage(20));
      assertThat(run.value("web", POOL_ACTIVE)).isEqualTo(2);
      assertThat(run.value("web", POOL_PENDING)).isPositive();

      assertThat(run.advanceTo(22).increase(30, "web", POOL_TIMEOUTS)).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rate: 100/s", "rate: 100/s, sample: 2/s"})
  void anExternalServiceAnswers429AboveItsLimit(String open) {
    String services =
        """
        graph: [{ name: web }, { name: bank, external: { rateLimit: 30/s } }]
        edges: [{ from: web, to: bank, retry: { attempts: 0 } }]
        """;
    try (ApplicationRun run =
        new ApplicationRun("web bank*2", services, "open: { " + open + " }")) {
      assertThat(run.advanceTo(5).increase(15, "web", CALL_DURATION, "200"))
          .isCloseTo(300, within(20.0));
      assertThat(run.value("web", REQUEST_DURATION, "500"))
          .isPositive()
          .isEqualTo(run.value("web", CALL_DURATION, "429"));
    }
  }

  @Test
  void aJobRunsOnOneInstanceAndItsLastSuccessAgesWhileItFails() {
    String services =
        """
        graph:
          - { name: web, endpoints: [{ name: / }], jobs: [{ name: export, every: 1m, work: 5s, calls: [api] }] }
          - { name: api }
        """;
    try (ApplicationRun run = new ApplicationRun("web*2 api", services, "open: { rate: 0.1/s }")) {
      double start = run.cluster().scenario().start().getEpochSecond();
      assertThat(run.advanceTo(4).value("web", JOB_LAST_SUCCESS))
          .isCloseTo(start - 55, within(0.1));
      assertThat(run.increase(130, "web", JOB_RUNS, "success")).isEqualTo(3);
      assertThat(run.value("web", JOB_LAST_SUCCESS)).isCloseTo(start + 125, within(0.1));

      run.perform("chaos service fail --service api");
      assertThat(run.increase(250, "web", JOB_RUNS, "failure")).isEqualTo(2);
      run.perform("chaos node crash --nodes web-0 --duration 5s").advanceTo(290);
      assertThat(run.value("web", JOB_LAST_SUCCESS)).isCloseTo(start + 125, within(0.1));
    }
  }

  @Test
  void callsThatWaitForAConnectionCountInTheBulkhead() {
    String services =
        """
        graph: [{ name: web }, { name: api, work: 10s }]
        edges: [{ from: web, to: api, pool: 2, concurrency: 5, timeout: 1m }]
        """;
    try (ApplicationRun run = new ApplicationRun("web api", services, FEW)) {
      assertThat(run.advanceTo(5).value("web", POOL_PENDING)).isEqualTo(3);
    }
  }

  @Test
  void aRollbackOfOneVariableKeepsOnlyTheOthers() {
    String services =
        "graph: [{ name: web }, { name: api }]\nedges: [{ from: web, to: api, pool: 10 }]";
    try (ApplicationRun run = new ApplicationRun("web api", services, FEW).advanceTo(1)) {
      run.perform("chaos service configure --service web --set API_POOL_SIZE=1").advanceTo(2);
      run.perform("chaos service configure --service web --set API_POOL_WAIT=5s").advanceTo(3);
      assertThat(run.value("web", Signal.POOL_MAX)).isEqualTo(1);

      run.perform("chaos service rollback --service web --variable API_POOL_SIZE").advanceTo(4);
      assertThat(run.value("web", Signal.POOL_MAX)).isEqualTo(10);
    }
  }

  @Test
  void aWorkloadStartsAfterAProbeHasReadFromEtcd() {
    String services =
        "graph: [{ name: web }, { name: outside, probes: [{ url: 'http://web' }] }]\nedges: [{ from: web, to: etcd }]";
    try (ApplicationRun run =
        new ApplicationRun("web outside etcd", services, "start: 5s, open: { rate: 20/s }")) {
      assertThat(run.advanceTo(5).value("web", QUERY_DURATION)).isEqualTo(1);
      assertThat(run.advanceTo(10).value("web", QUERY_DURATION)).isGreaterThan(50);
    }
  }

  @Test
  void manyCacheHitsInARowDoNotOverflowTheStack() {
    String services =
        """
        graph: [{ name: web, endpoints: [{ name: /, calls: [%s] }] }, { name: api }]
        edges: [{ from: web, to: api, cache: { mode: on } }]
        """
            .formatted("{ to: api, times: 100 },".repeat(100));
    try (ApplicationRun run = new ApplicationRun("web api", services, FEW)) {
      assertThat(run.advanceTo(2).value("web", REQUEST_DURATION, "200")).isPositive();
    }
  }

  @Test
  void aRunIsSkippedWhileThePreviousOneLasts() {
    String services = "graph: [{ name: web, jobs: [{ name: export, every: 10s, work: 15s }] }]";
    try (ApplicationRun run = new ApplicationRun("web", services, "open: { rate: 0.1/s }")) {
      assertThat(run.increase(118, "web", JOB_RUNS, "success")).isEqualTo(6);
    }
  }
}
