package dev.skew.rehearse.run;

import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.read;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.Verdict;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpectedLinearizabilityIT {

  private static final String EXPECTED = "expect: [{ invariant: linearizability }]\n";
  private static final String VIOLATIONS = "linearizability-violations";

  private static final String WRONG_CLOCK =
      """
      name: store-linearizability
      duration: 60s
      topology: { nodes: [{ role: store, count: 3 }, { role: client, count: 2 }] }
      store: { like: cassandra, keyspaces: [{ name: users }] }
      workloads: [{ name: w, target: store, open: { rate: 40/s }, keys: { count: 20 }, mix: { quorum: 1, write: 1 } }]
      timeline: [{ at: 10s, for: 10s, fault: chaos time jump --by +10s --nodes client-0 }]
      """;

  /** A server is cut off from the others, but not from clients. */
  private static final String ISOLATED =
      """
      name: isolated
      duration: 20s
      topology: { nodes: [{ role: %1$s, count: 3 }, { role: etcd, count: 3 }] }
      store: { like: cassandra, keyspaces: [{ name: users }] }
      workloads:
        - { name: w, open: { rate: 20/s }, keys: { count: 10 }, %2$s }
        - { name: config, target: consensus, open: { rate: 5/s }, mix: { linearizable: 1, write: 1 } }
      timeline: [{ at: 5s, for: 10s, fault: chaos network partition --nodes %1$s-1 }]
      """;

  private static final String STALE_REPLICA =
      ISOLATED.formatted("mysql", "target: replicas, mix: { one: 1, write: 1 }");

  @Test
  void aWrongClockViolatesItInTheQuorumStore() {
    Report report = simulate(WRONG_CLOCK + EXPECTED);

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.violations())
        .extracting(ViolationReport::invariant)
        .contains("linearizability");
  }

  @Test
  void aFrozenModelHasNothingToCheck() {
    Report report = simulate(WRONG_CLOCK + EXPECTED + "model: 6\n");

    assertThat(report.expectations().get(0).detail()).isEqualTo("nothing to check");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          store    | target: store, mix: { quorum: 1, write: 1 }                | PASSED
          store    | target: store, mix: { one: 1, write: 1 }                   | FAILED
          mysql    | target: replicas, mix: { one: 1, write: 1 }, route: leader | PASSED
          mysql    | target: replicas, mix: { one: 1, write: 1 }                | FAILED
          mysql    | target: replicas, mix: { write: 1 }                        | UNDECIDED
          postgres | target: postgres, mix: { one: 1, write: 1 }, route: leader | PASSED
          postgres | target: postgres, mix: { one: 1, write: 1 }                | FAILED
          """)
  void theVerdictDependsOnWhereReadsGo(String role, String workload, Verdict verdict) {
    Report report =
        simulate(
            ISOLATED.formatted(role, workload)
                + "expect: [{ invariant: linearizability, workload: w }]");

    assertThat(report.verdict()).isEqualTo(verdict);
    assertThat(measured(report, VIOLATIONS) > 0).isEqualTo(verdict == Verdict.FAILED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"vector-clock", "crdt"})
  void keysThatMergeTheirWritesAreUndecided(String versioning) {
    Report report =
        simulate(
            WRONG_CLOCK.replace(
                    "like: cassandra, keyspaces: [{ name: users }]",
                    "clientTimestamps: true, keyspaces: [{ name: users, versioning: %s }]"
                        .formatted(versioning))
                + EXPECTED);

    assertThat(report.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(report.expectations().get(0).detail()).contains("can have siblings or merged");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "expect: [{ invariant: linearizability, workload: config }]",
        "expect: [{ invariant: linearizability, verdict: open }]"
      })
  void aStoreOfWhichNobodyExpectsItHasNoViolation(String expect) {
    Report report = simulate(STALE_REPLICA + expect);

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(measured(report, VIOLATIONS)).isZero();
  }

  @Test
  void withoutAWorkloadItMeansEtcdAndNamesTheOtherStores() {
    Report report = simulate(STALE_REPLICA + EXPECTED);

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.expectations().get(0).detail()).contains("to check MySQL (workload w) too");
  }

  @Test
  void aDrillDoesNotTurnTheCheckOn() {
    RunRequest drill = RunRequest.of(DrillTraffic.ofDrill(read(WRONG_CLOCK)), 1);

    Report report = new Simulation().run(drill, RunListener.NONE);

    assertThat(report.measures()).doesNotContainKey(VIOLATIONS);
  }

  @Test
  void theCheckChangesNeitherTheRunNorOtherResults() {
    String losses = "expect: [{ invariant: acknowledged-writes, verdict: open }%s]";
    Report plain = simulate(WRONG_CLOCK + losses.formatted(""));
    Report checked =
        simulate(WRONG_CLOCK + losses.formatted(", { invariant: linearizability, verdict: open }"));

    Map<String, Number> others = new HashMap<>(checked.measures());
    others.remove(VIOLATIONS);

    assertThat(measured(checked, VIOLATIONS)).isPositive();
    assertThat(others).isEqualTo(plain.measures());
    assertThat(checked.traceHash()).isEqualTo(plain.traceHash());
  }

  @Test
  void aStepCanExpectItOfTheStoreBehindAService() {
    Report report =
        simulate(
            """
            name: shop
            duration: 20s
            topology: { nodes: [{ role: service, service: web, count: 2 }, { role: store, count: 3 }] }
            store: { like: cassandra, keyspaces: [{ name: users }] }
            services: { graph: [{ name: web }], edges: [{ from: web, to: store }] }
            workloads:
              - { name: users, target: services, open: { rate: 20/s }, keys: { count: 10 }, mix: { read: 1, write: 1 } }
            timeline:
              - id: jump
                at: 5s
                fault: chaos time jump --by +10s --nodes web-0
                expect: [{ invariant: linearizability, workload: users, verdict: violated }]
            expect: [{ invariant: acknowledged-writes, verdict: open }]
            """);

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(measured(report, VIOLATIONS)).isPositive();
  }
}
