package dev.skew.rehearse.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;

/** The evidence of an invariant that is checked for one workload states its scope. */
class InvariantScopeIT {

  /** Sessions move to a partitioned etcd member and read stale data; the store is healthy. */
  private static final Report REPORT =
      TestScenarios.simulate(
          """
          name: scope
          duration: 8s
          topology:
            nodes:
              - { role: etcd, count: 3 }
              - { role: store, count: 3 }
              - { role: client, count: 1 }
          workloads:
            - name: config
              target: consensus
              open: { rate: 60/s, sessions: 6 }
              keys: { count: 2 }
              mix: { serializable: 80, write: 20 }
              requests: { timeout: 200ms }
            - name: carts
              target: store
              open: { rate: 20/s, sessions: 2 }
              keys: { count: 20 }
              mix: { quorum: 50, write: 50 }
          timeline:
            - { at: 2s, fault: chaos network partition --nodes etcd-2 }
            - { at: 6s, fault: "chaos node cordon --nodes etcd-0,etcd-1" }
          expect:
            - { invariant: read-your-writes, workload: carts }
            - { invariant: phantom-writes, workload: carts }
            - { invariant: phantom-writes }
            - { invariant: read-your-writes, workload: config }
          """);

  @Test
  void violationsOnOtherTargetsAreCountedAndLocated() {
    long violations = (long) TestScenarios.measured(REPORT, "read-your-writes-violations");

    assertThat(violations).isGreaterThan(1);
    assertThat(REPORT.expectations().get(0).met()).isTrue();
    assertThat(evidence(0))
        .startsWith("holds for carts (")
        .endsWith(
            " checked); %d violations in etcd (workload config) are outside this expectation"
                .formatted(violations));
  }

  @Test
  void withoutViolationsElsewhereOnlyTheScopeIsStated() {
    assertThat(evidence(1)).matches("holds for carts \\(\\d+ checked\\)");
  }

  @Test
  void anExpectationWithoutWorkloadHasNoScope() {
    assertThat(evidence(2)).matches("holds \\(\\d+ checked\\)");
  }

  @Test
  void violationsInScopeFailTheExpectation() {
    assertThat(REPORT.expectations().get(3).met()).isFalse();
    assertThat(evidence(3)).contains("violations, first at").doesNotContain("outside");
  }

  private static String evidence(int index) {
    return REPORT.expectations().get(index).detail();
  }
}
