package dev.skew.runs.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.CheckResult;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verdicts of runs that stop early or refuse commands, alone and in a sweep. */
class UndecidedRunsTest {

  private static final String SCENARIO =
      """
      name: s
      duration: 10s
      topology: { nodes: [{ role: etcd, count: 1 }] }
      workloads: [{ name: users, target: consensus, mix: { write: 100 }, open: { rate: 5/s } }]
      timeline:
        - { at: 1s, every: 2s, id: delay, fault: chaos network delay --latency 1ms }
        - { at: 1s, fault: chaos writes resume }
      """;

  /** By the fourth second, two faults have been injected. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      event: fault-injected, comparator: at-least, value: 2                     | HOLDS
      event: fault-injected, comparator: at-least, value: 3                     | CUT_SHORT
      event: fault-injected, comparator: equal, value: 2                        | CUT_SHORT
      event: fault-injected, comparator: at-most, value: 1                      | FAILS
      measure: operations, comparator: at-most, value: 1000, end: 3s            | HOLDS
      measure: operations, comparator: at-most, value: 1000, start: 5s          | CUT_SHORT
      measure: operations, comparator: at-least, value: 1, edge: any            | HOLDS
      measure: operations, comparator: at-most, value: 1, continuous: true      | FAILS
      measure: operations, comparator: at-most, value: 99, continuous: true     | CUT_SHORT
      invariant: linearizability                                                | CUT_SHORT
      invariant: linearizability, verdict: violated                             | CUT_SHORT
      """)
  void anExpectationIsDecidedOnceTheRestOfTheRunCannotChangeIt(
      String expectation, CheckResult.Status status) throws Exception {
    assertThat(afterFourSeconds(expectation).expectations().get(0).result().status())
        .isEqualTo(status);
  }

  @Test
  void aSweepOfUndecidedRunsDoesNotPassAndGivesTheReasonsOfRefusals() throws Exception {
    SeedOutcome run =
        SeedOutcome.of(
            new FinishedRun(afterFourSeconds("invariant: linearizability"), 0), List.of());
    SweepSummary sweep = new SweepSummary(2);

    sweep.add(run);
    sweep.add(run);

    assertThat(sweep.isMet()).isFalse();
    assertThat(JsonText.object(sweep::writeJson))
        .contains(
            "\"passed\":0,\"failed\":0",
            "\"undecided\":2",
            "\"verdict\":\"undecided\"",
            "\"reason\":\"writes are not frozen\",\"invalid\":false,\"firstSeed\":1,\"runs\":2");
  }

  @Test
  void anEntryThatWasEndedDoesNotRepeat() throws Exception {
    try (Run run = begin(SCENARIO)) {
      run.advanceTo(4 * SimTime.SECOND);
      run.perform("chaos end --id delay");
      run.advanceTo(run.endNanos());

      assertThat(run.report().timeline())
          .filteredOn(each -> each.text().contains("network delay"))
          .extracting(each -> each.level() + " " + each.atNanos() / SimTime.SECOND)
          .containsExactly("FAULT 1", "FAULT 3", "HEAL 4", "HEAL 4");
    }
  }

  private static Report afterFourSeconds(String expectation) throws ScenarioException {
    try (Run run = begin(SCENARIO + "expect: [{" + expectation + "}]")) {
      run.advanceTo(4 * SimTime.SECOND);
      return run.report();
    }
  }

  private static Run begin(String scenario) throws ScenarioException {
    return Run.begin(
        RunRequest.of(ScenarioReader.read("s.yaml", scenario, Model.DEFAULT), 1),
        new RunListener() {});
  }
}
