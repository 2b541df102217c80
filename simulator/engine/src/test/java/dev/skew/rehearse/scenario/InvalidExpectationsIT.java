package dev.skew.rehearse.scenario;

import static dev.skew.rehearse.simulation.TestScenarios.problems;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** An expectation that could never fail, or never hold, is rejected. */
class InvalidExpectationsIT {

  private static final String HEAD =
      """
      name: test
      duration: 1m
      topology:
        regions: [west, east]
        nodes:
          - { role: etcd, count: 5 }
          - { role: store, count: 3 }
          - { role: client }
      """;

  @Test
  void unknownEventOrFieldIsRejected() {
    assertThat(
            problems(
                """
                name: test
                duration: 1m
                topology:
                  nodes: [{ role: etcd, count: 3 }]
                expect:
                  - { event: fault-refusd, comparator: equal, value: 0 }
                  - { event: fault-refused, where: { reson: x }, comparator: equal, value: 0 }
                """))
        .containsExactly(
            "test.yaml:6:14: expect[0].event: unknown event \"fault-refusd\"; did you mean"
                + " fault-refused?",
            "test.yaml:7:36: expect[1].where.reson: unknown field \"reson\"; did you mean reason?");
  }

  @Test
  void unknownNodeInAnEventFilterIsRejected() {
    assertThat(
            problems(
                HEAD
                    + """
                    expect:
                      - { event: term-changed, where: { node: etcd-5 }, comparator: equal, value: 0 }
                    """))
        .containsExactly(
            "test.yaml:10:35: expect[0].where.node: unknown node \"etcd-5\"; did you mean etcd-0?");
  }

  @Test
  void invalidAlertExpectationsAreRejected() {
    assertThat(
            problems(
                HEAD
                    + """
                    expect:
                      - { alert: RetryStorm, comparator: equal, value: 5m }
                      - { alert: RetryStorm, workload: w }
                      - { alert: RetryStorm, event: accused }
                    """))
        .containsExactly(
            "test.yaml:10:52: expect[0].value: must be a count such as 3, got 5m",
            "test.yaml:11:36: expect[1].workload: cannot be used with alert or metric, which cover"
                + " the whole cluster",
            "test.yaml:12:5: expect[2]: requires exactly one of measure, event, alert, metric,"
                + " invariant, got event and alert");
  }

  @Test
  void metricMustReturnAComparableValue() {
    assertThat(
            problems(
                HEAD
                    + """
                    expect:
                      - { metric: "up[5m]", comparator: equal, value: 5 }
                      - { metric: up, comparator: equal, value: 5d }
                      - { metric: up, comparator: equal }
                      - metric: sum(rate(requests_total))
                        comparator: equal
                        value: 5
                    """))
        .containsExactly(
            "test.yaml:10:15: expect[0].metric: must return an instant vector or a scalar, got a"
                + " range vector",
            "test.yaml:11:45: expect[1].value: must be a factor such as 1.5, got 5d",
            "test.yaml:12:5: expect[2]: metric requires value",
            "test.yaml:12:5: expect[2]: comparator requires value",
            "test.yaml:13:22: expect[3].metric: invalid PromQL: expected type range vector in call"
                + " to function \"rate\", got instant vector");
  }
}
