package dev.skew.rehearse.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Scope;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.FaultSyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a run that is stepped and commanded interactively with the same run in one pass. */
class RunIT {

  private static final String SCENARIO =
      """
      name: live
      duration: 20s
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: store, count: 4 }
          - { role: client, count: 1 }
      workloads:
        - { name: config, target: consensus, open: { rate: 50/s }, keys: { count: 5 }, mix: { write: 100 } }
        - { name: carts, target: store, open: { rate: 50/s }, keys: { count: 5 }, mix: { write: 50, quorum: 50 } }
      timeline:
        - { at: 4s, for: 3s, fault: chaos network partition --nodes 1 }
      """;

  private static final List<String> LINES =
      List.of(
          "chaos network delay --latency 40ms --duration 2s",
          "chaos node crash --nodes 1 --role store --duration 3s",
          "chaos node pause --nodes leader --duration 1500ms");

  private static final RunRequest REQUEST =
      new RunRequest(TestScenarios.read(SCENARIO), 9, List.of(), OptionalLong.empty());

  /** Several commands share one time, and some fall on a whole-second stop. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void stepsAndLateCommandsChangeNothing(int seed) throws FaultSyntaxException {
    Random steps = new Random(seed);
    List<TimedCommand> typed = new ArrayList<>();
    Report live;
    try (Run run = Run.begin(REQUEST, RunListener.NONE)) {
      while (!run.isFinished()) {
        run.advanceTo(
            steps.nextInt(4) == 0
                ? (run.nowNanos() / SimTime.SECOND + 1) * SimTime.SECOND
                : run.nowNanos() + steps.nextInt(700_000_000));
        if (!run.isFinished() && steps.nextInt(5) == 0) {
          for (String line : LINES.subList(steps.nextInt(2), 3)) {
            run.perform(line);
            typed.add(new TimedCommand(run.nowNanos(), line));
          }
        }
      }
      live = run.report();
    }

    RunRequest replayed =
        new RunRequest(REQUEST.scenario(), REQUEST.seed(), typed, OptionalLong.empty());

    assertThat(typed).hasSizeGreaterThan(3);
    assertThat(new Simulation().run(replayed, RunListener.NONE)).isEqualTo(live);
  }

  /**
   * An expectation that is not yet decided does not fail the run, regardless of its current value.
   */
  @Test
  void truncatedRunFailsOnlyOnDecidedExpectations() {
    String expectations =
        """
        expect:
          - { measure: leader-changes, comparator: at-least, value: 100, end: 2s }
          - { measure: leaders, comparator: equal, value: 5 }
          - { measure: leaders, comparator: equal, value: 1, start: 10s }
          - { invariant: acknowledged-writes }
        """;
    RunRequest truncated =
        new RunRequest(
            TestScenarios.read(SCENARIO + expectations),
            9,
            List.of(),
            OptionalLong.of(3 * SimTime.SECOND));

    Report report = new Simulation().run(truncated, RunListener.NONE);

    assertThat(report.expectations())
        .extracting(ExpectationResult::scope)
        .containsExactly(
            Scope.EVERY_SEED, Scope.NO_SEED, Scope.NO_SEED, Scope.NO_SEED, Scope.NO_SEED);
    assertThat(report.expectations())
        .extracting(ExpectationResult::detail)
        .contains("so far 1", "not evaluated: its time window had not started");
    assertThat(report.expectations())
        .extracting(ExpectationResult::failsTheRun)
        .containsExactly(true, false, false, false, false);
  }

  @Test
  void invalidCommandIsRejectedWithoutAdvancing() {
    try (Run run = Run.begin(REQUEST, RunListener.NONE)) {
      run.advanceTo(2 * SimTime.SECOND);

      assertThatThrownBy(() -> run.perform("chaos node puase --nodes etcd-1"))
          .isInstanceOf(FaultSyntaxException.class);
      assertThat(run.nowNanos()).isEqualTo(2 * SimTime.SECOND);
    }
  }
}
