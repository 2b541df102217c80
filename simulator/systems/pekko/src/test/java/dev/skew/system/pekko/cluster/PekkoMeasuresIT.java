package dev.skew.system.pekko.cluster;

import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import org.junit.jupiter.api.Test;

class PekkoMeasuresIT {

  private static final String CLUSTER =
      """
      name: measures
      topology: { nodes: [{ role: pekko, count: 3 }, { role: client }] }
      """;

  private static final String WRITES =
      """
      duration: 30s
      workloads:
        - { name: w, target: pekko, open: { rate: 4/s }, keys: { count: 3 }, mix: { write: 1 }, stop: 20s }
      expect: [{ invariant: acknowledged-writes }]
      """;

  @Test
  void aClusterThatNeverFormsLeavesEveryMeasureUndecided() {
    Report report =
        simulate(
            CLUSTER
                + """
                duration: 10s
                timeline: [{ at: 0s, fault: chaos network partition --nodes pekko-0 }]
                expect:
                  - { measure: singleton-overlap-time, comparator: equal, value: 0s }
                  - { measure: longest-singleton-gap, comparator: at-most, value: 30s }
                  - { measure: pekko-clusters, comparator: at-most, value: 1, continuous: true }
                  - { measure: pekko-members-up, comparator: equal, value: 0 }
                """);

    assertThat(report.verdict()).isEqualTo(Report.Verdict.UNDECIDED);
    assertThat(report.expectations()).hasSize(4).allMatch(Report.ExpectationResult::undecided);
    assertThat(report.measures().keySet())
        .noneMatch(name -> name.matches(".*(singleton-|pekko-).*(time|gap|clusters|up)"));
  }

  @Test
  void aHandoverThatIsNotOverAtTheEndProvesNoUpperBound() {
    Report report =
        simulate(
            CLUSTER
                + """
                duration: 30s
                timeline: [{ at: 20s, fault: chaos node pause --nodes pekko-0 }]
                expect: [{ measure: longest-singleton-gap, comparator: at-most, value: 60s }]
                """);

    assertThat(report.verdict()).isEqualTo(Report.Verdict.UNDECIDED);
    assertThat(measured(report, "longest-singleton-gap")).isEqualTo(10);
    assertThat(measured(report, "pekko-members-up")).isEqualTo(2);
  }

  @Test
  void writesThatWereReadBackCountAsNotLost() {
    Report report = simulate(CLUSTER + WRITES);

    assertThat(measured(report, "acknowledged-writes-lost")).isZero();
    assertThat(report.criteria().get(0).judgement()).isEqualTo(Criterion.Judgement.MET);
  }

  @Test
  void writesThatCouldNotBeReadBackAreNotShownAsNoLoss() {
    Report report =
        simulate(
            CLUSTER + WRITES + "timeline: [{ at: 22s, fault: chaos node pause --nodes pekko-1 }]");

    assertThat(report.measures()).doesNotContainKeys("acknowledged-writes-lost", "data-loss");
    assertThat(report.criteria().get(0).judgement()).isNotEqualTo(Criterion.Judgement.MET);
    assertThat(report.expectations().get(0).undecided()).isTrue();
    assertThat(report.expectations().get(0).detail()).startsWith("cannot determine");
  }
}
