package dev.skew.system.service;

import static dev.skew.world.meter.Signal.INGRESS_DURATION;
import static dev.skew.world.meter.Signal.INGRESS_SERVERS_UP;
import static dev.skew.world.meter.Signal.POOL_ACTIVE;
import static dev.skew.world.meter.Signal.POOL_IDLE;
import static dev.skew.world.meter.Signal.POOL_PENDING;
import static dev.skew.world.meter.Signal.POOL_TIMEOUTS;
import static dev.skew.world.meter.Signal.REQUEST_DURATION;
import static dev.skew.world.meter.Signal.WORKER_BUSY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import dev.skew.world.topology.NodeId;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The behavior behind the settings that runtimes have. */
class RuntimeBehaviorTest {

  private static final String KILL_DATABASE =
      "chaos node crash --kind kill --nodes mysql-0 --duration 40s";
  private static final String FREEZE_DATABASE = "chaos node pause --nodes mysql-0 --duration 40s";

  @Test
  void aPoolThatAwaitsItsServerHasNoConnectionsAndLetsCallsWait() {
    try (ApplicationRun run = run("", "pool: { wait: 10s, awaitsServer: true }")) {
      run.advanceTo(10).perform(KILL_DATABASE).advanceTo(12);

      assertThat(run.increase(19, "web", REQUEST_DURATION)).isZero();
      assertThat(run.value("web", POOL_ACTIVE) + run.value("web", POOL_IDLE)).isZero();
      assertThat(run.value("web", POOL_PENDING)).isGreaterThan(20);
      assertThat(run.advanceTo(30).value("web", REQUEST_DURATION, "500", "pool"))
          .isPositive()
          .isEqualTo(run.value("web", POOL_TIMEOUTS));

      assertThat(run.advanceTo(62).increase(70, "web", REQUEST_DURATION, "500")).isZero();
      assertThat(run.value("web", POOL_ACTIVE) + run.value("web", POOL_IDLE)).isEqualTo(10);
    }
  }

  @Test
  void otherPoolsFailAtOnce() {
    try (ApplicationRun run = run("", "pool: { wait: 10s, idle: 2 }")) {
      assertThat(run.advanceTo(10).value("web", POOL_IDLE)).isEqualTo(2);
      run.perform(KILL_DATABASE);

      assertThat(run.increase(19, "web", REQUEST_DURATION, "500", "query")).isGreaterThan(20);
      assertThat(run.value("web", POOL_TIMEOUTS)).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"'[mysql]', 0", "'[]', 1"})
  void aHealthCheckThatCallsTheDatabaseTakesTheInstanceOutOfRotation(String calls, int up) {
    try (ApplicationRun run = run("health: { calls: %s }".formatted(calls), "")) {
      run.advanceTo(10).perform(KILL_DATABASE);

      assertThat(run.advanceTo(20).value("edge", INGRESS_SERVERS_UP)).isEqualTo(up);
      assertThat(run.increase(30, "web", REQUEST_DURATION, "500") > 0).isEqualTo(up > 0);
      assertThat(run.advanceTo(65).value("edge", INGRESS_SERVERS_UP)).isEqualTo(1);
    }
  }

  @Test
  void aCheckThatTimesOutIsFollowedByAWholeInterval() {
    try (ApplicationRun run = run("health: { calls: [mysql] }", "timeout: none")) {
      run.advanceTo(10).perform(FREEZE_DATABASE);

      // Three timeouts of 2 s and two pauses of 2 s, after up to 2 s until the first check.
      assertThat(run.advanceTo(19).value("edge", INGRESS_SERVERS_UP)).isEqualTo(1);
      assertThat(run.advanceTo(23).value("edge", INGRESS_SERVERS_UP)).isZero();
    }
  }

  @Test
  void countedChecksAreRequestsWithoutAnException() {
    try (ApplicationRun run = run("health: { path: /up, calls: [mysql], counted: true }", "")) {
      assertThat(run.advanceTo(10).increase(20, "web", REQUEST_DURATION, "/up", "200"))
          .isEqualTo(5);
      run.perform(KILL_DATABASE).advanceTo(22);

      assertThat(run.increase(32, "web", REQUEST_DURATION, "/up", "503", "")).isEqualTo(5);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 10", "false, 0"})
  void aScrapeWaitsAsLongAsTheRequestsBeforeIt(boolean needsWorker, int seconds) {
    try (ApplicationRun run =
        run("concurrency: 2, scrapesNeedWorker: " + needsWorker, "timeout: none")) {
      assertThat(scrapeWaitSeconds(run.advanceTo(10))).isZero();
      run.perform(FREEZE_DATABASE);

      assertThat(scrapeWaitSeconds(run.advanceTo(21))).isBetween(seconds - 1L, (long) seconds);
    }
  }

  @Test
  void aWorkerThatTimesOutIsReplacedAndCountsNothing() {
    try (ApplicationRun run = run("workerTimeout: 3s", "timeout: none")) {
      run.advanceTo(10).perform(FREEZE_DATABASE).advanceTo(11);
      double answered = run.value("web", REQUEST_DURATION);

      assertThat(run.increase(30, "edge", INGRESS_DURATION, "502")).isGreaterThan(50);
      assertThat(run.value("web", REQUEST_DURATION)).isEqualTo(answered);
      assertThat(run.value("web", WORKER_BUSY)).isBetween(5.0, 30.0);
      assertThat(run.advanceTo(60).value("web", WORKER_BUSY)).isLessThan(3);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 900, 60000", "false, 500, 500"})
  void theWaitForAWorkerIsTimedOnlyIfTheSettingSaysSo(boolean timesQueue, double min, double max) {
    String services =
        "graph: [{ name: web, concurrency: 1, work: 500ms, timesQueue: %s }]".formatted(timesQueue);
    try (ApplicationRun run =
        new ApplicationRun("web", services, "open: { rate: 4/s }, requests: { timeout: 60s }")) {
      assertThat(run.advanceTo(20).meanMillis("web", REQUEST_DURATION)).isBetween(min - 1, max + 1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWaitForAConnectionCanEndWithTheTimeoutOfTheIngress(boolean cancels) {
    String service = "concurrency: 1000, cancelsWaits: " + cancels;
    try (ApplicationRun run = run(service, "timeout: none, pool: { size: 1, wait: none }")) {
      run.advanceTo(10).perform("chaos node pause --nodes mysql-0").advanceTo(20);
      double waiting = run.value("web", POOL_PENDING);

      // The ingress waits for 60 s, during which about 300 requests arrive.
      assertThat(run.advanceTo(69).value("web", REQUEST_DURATION, "500")).isZero();
      assertThat(run.advanceTo(80).value("web", REQUEST_DURATION, "500", "pool"))
          .isCloseTo(cancels ? waiting : 0, within(1.0));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCheckThatIsCanceledInTheQueueNeverRuns(boolean cancels) {
    String service =
        "concurrency: 1, health: { path: /up, counted: true }, cancelsWaits: " + cancels;
    try (ApplicationRun run = run(service, "timeout: none")) {
      run.advanceTo(10).perform(FREEZE_DATABASE).advanceTo(49);

      // A check is sent every 4 s while they time out, and the only worker is free again at 50 s.
      // Only the last check and the next one are still wanted.
      assertThat(run.increase(51, "web", REQUEST_DURATION, "/up"))
          .isBetween(cancels ? 0.0 : 9.0, cancels ? 2.0 : 11.0);
    }
  }

  @Test
  void aRequestThatIsCanceledDuringItsWorkDoesNotWaitForAConnection() {
    String services =
        """
        defaultEdge: { retry: { attempts: 0 } }
        graph: [{ name: web }, { name: api, work: 2s, cancelsWaits: true }]
        edges:
          - { from: web, to: api, timeout: 1s }
          - { from: api, to: mysql, timeout: none, pool: { size: 1, wait: none } }
        """;
    try (ApplicationRun run =
        ApplicationRun.onLargeMachines("web api mysql", services, "open: { rate: 5/s }")) {
      run.advanceTo(10).perform(FREEZE_DATABASE).advanceTo(20);

      assertThat(run.value("api", POOL_PENDING)).isZero();
      assertThat(run.value("api", POOL_TIMEOUTS)).isGreaterThan(30);
    }
  }

  @Test
  void aFailedRequestNamesTheOriginOfItsException() {
    String services = "graph: [{ name: web }, { name: api }]\nedges: [{ from: web, to: api }]";
    try (ApplicationRun run = new ApplicationRun("web api", services, "open: { rate: 5/s }")) {
      run.perform("chaos service fail --service api --duration 5s").advanceTo(6);
      assertThat(run.value("api", REQUEST_DURATION, "500", "handler")).isPositive();
      assertThat(run.value("web", REQUEST_DURATION, "500", "response")).isPositive();
      assertThat(run.value("web", REQUEST_DURATION, "call")).isZero();

      run.perform("chaos node crash --kind kill --nodes api-0").advanceTo(12);
      assertThat(run.value("web", REQUEST_DURATION, "500", "call")).isPositive();
    }
  }

  private static ApplicationRun run(String service, String edge) {
    return new ApplicationRun(
        "edge web mysql",
        """
        defaultEdge: { retry: { attempts: 0 } }
        graph:
          - { name: edge, ingress: { routes: [{ to: web }] } }
          - { name: web, endpoints: [{ name: /, calls: [mysql] }], %s }
        edges: [{ from: web, to: mysql, %s }]
        """
            .formatted(service, edge),
        "start: 2s, open: { rate: 5/s }, requests: { timeout: 60s }");
  }

  private static long scrapeWaitSeconds(ApplicationRun run) {
    NodeId web = run.cluster().withRole("service").get(1);
    ServiceServer server = (ServiceServer) Objects.requireNonNull(run.cluster().process(web));
    return server.node().scrapeWaitNanos(run.cluster().queue().nowNanos()) / SimTime.SECOND;
  }
}
