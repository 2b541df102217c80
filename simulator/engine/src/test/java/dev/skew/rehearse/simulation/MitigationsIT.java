package dev.skew.rehearse.simulation;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Operator mitigations, from the command to the effect on clients. */
class MitigationsIT {

  private static final String STORE =
      """
      name: carts
      duration: 40s
      topology:
        nodes:
          - { role: store, count: 3 }
          - { role: client }
      store:
        keyspaces:
          - { name: carts, versioning: vector-clock }
        writeTimeout: 100ms
        readTimeout: 100ms
      workloads:
        - name: carts
          target: store
          open: { rate: 30/s, sessions: 100 }
          keys: { keyspace: carts, count: 50 }
          mix: { quorum: 50, write: 50 }
          requests: { timeout: 500ms }
          start: 3s
          stop: 25s
      """;

  private static final String SHOP =
      """
      name: shop
      duration: 30s
      topology:
        nodes:
          - { role: service, service: web, count: 2 }
          - { role: service, service: cart, count: 2 }
          - { role: service, service: db }
          - { role: client }
      services:
        default: { concurrency: 500, queue: 500 }
        graph:
          - { name: web }
          - { name: cart }
          - { name: db, work: 40ms, stateful: true }
        edges:
          - { from: web, to: cart, timeout: 1s, retry: { attempts: 0 } }
          - { from: cart, to: db, timeout: 1s, retry: { attempts: 0 } }
      workloads:
        - name: users
          target: services
          open: { rate: 20/s, sessions: 50 }
          mix: { read: 50, write: 50 }
          requests: { timeout: 10s, retries: 0 }
          stop: 25s
      """;

  private static final String SLOW_LINKS = "chaos network delay --nodes role:store --latency 60ms";

  /** A write crosses the link twice, and the link is delayed at both ends. */
  @Test
  void longerTimeoutsLetSlowWritesSucceed() {
    Report extended =
        simulate(
            STORE,
            at(2, SLOW_LINKS),
            at(2, "chaos store timeout --factor 3"),
            at(2, "chaos client timeout --name carts --factor 3"));
    Report unchanged = simulate(STORE, at(2, SLOW_LINKS));

    assertThat(measured(unchanged, "write-availability")).isZero();
    assertThat(measured(extended, "write-availability")).isEqualTo(1);
  }

  @Test
  void longerServerTimeoutAloneDoesNotHelpClients() {
    Report report =
        simulate(
            STORE,
            at(2, "chaos network delay --nodes role:store --latency 200ms"),
            at(2, "chaos store timeout --factor 20"));

    assertThat(measured(report, "write-availability")).isZero();
  }

  @Test
  void expiredMitigationRestoresTheTimeouts() {
    Report report =
        simulate(
            STORE,
            at(2, "chaos store timeout --factor 3 --duration 8s"),
            at(2, "chaos client timeout --factor 3 --duration 8s"),
            at(12, SLOW_LINKS));

    assertThat(measured(report, "operations-unknown")).isGreaterThan(100);
    assertThat(measured(report, "write-p99")).isLessThan(0.1);
  }

  @Test
  void restartedNodeGetsTheLongerTimeout() {
    Report report =
        simulate(
            STORE,
            at(0, "chaos node crash --nodes store-0 --duration 1500ms"),
            at(1, "chaos store timeout --factor 3"),
            at(1, "chaos client timeout --factor 3"),
            at(2, SLOW_LINKS));

    assertThat(measured(report, "operations-unknown")).isZero();
  }

  @Test
  void cordonedNodeGetsNoRequests() {
    String stuck = "chaos node pause --nodes store-0 --duration 20s";
    Report uncordoned = simulate(STORE, at(5, stuck));
    Report cordoned = simulate(STORE, at(4, "chaos node cordon --nodes store-0"), at(5, stuck));

    assertThat(measured(uncordoned, "operations-unknown")).isGreaterThan(100);
    assertThat(measured(cordoned, "operations-unknown")).isZero();
  }

  @Test
  void uncordonedNodeGetsRequestsAgain() {
    Report report =
        simulate(
            STORE,
            at(4, "chaos node cordon --nodes store-0"),
            at(8, "chaos node uncordon --nodes store-0"),
            at(9, "chaos node pause --nodes store-0 --duration 15s"));

    assertThat(measured(report, "operations-unknown")).isGreaterThan(100);
  }

  @Test
  void cordonIsIgnoredWhenAllNodesAreCordoned() {
    Report report = simulate(STORE, at(4, "chaos node cordon --nodes role:store"));

    assertThat(measured(report, "write-availability")).isEqualTo(1);
  }

  @Test
  void callersOfAServiceChooseAnotherInstance() {
    String stuck = "chaos node pause --nodes cart-0 --duration 15s";
    Report uncordoned = simulate(SHOP, at(5, stuck));
    Report cordoned = simulate(SHOP, at(4, "chaos node cordon --nodes cart-0"), at(5, stuck));

    assertThat(measured(uncordoned, "request-success")).isLessThan(0.8);
    assertThat(measured(cordoned, "request-success")).isEqualTo(1);
  }

  @Test
  void longerTimeoutsTolerateASlowService() {
    String slow = "chaos service slow --service db --factor 35 --waiting";
    Report unchanged = simulate(SHOP, at(5, slow));
    Report extended = simulate(SHOP, at(4, "chaos service patience --factor 2"), at(5, slow));

    assertThat(measured(unchanged, "request-success")).isLessThan(0.4);
    assertThat(measured(extended, "request-success")).isEqualTo(1);
  }

  /** The gateway gets 1.5 s for a downstream call that may take 1 s. */
  @Test
  void timeoutBudgetIsTheDownstreamSumPlusAMargin() {
    String slow = "chaos service slow --service db --factor 22 --waiting";
    String tight = "chaos service timeout --edge web:cart --to 500ms";
    Report inverted = simulate(SHOP, at(4, tight), at(5, slow));
    Report budgeted =
        simulate(SHOP, at(4, tight), at(4, "chaos service timeout-budget"), at(5, slow));
    Report tooLate =
        simulate(
            SHOP,
            at(4, "chaos service timeout-budget"),
            at(5, "chaos service slow --service db --factor 30 --waiting"));

    assertThat(measured(inverted, "request-success")).isLessThan(0.4);
    assertThat(measured(budgeted, "request-success")).isEqualTo(1);
    assertThat(measured(tooLate, "request-success")).isLessThan(0.4);
  }
}
