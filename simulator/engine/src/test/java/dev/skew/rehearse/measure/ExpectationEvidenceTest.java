package dev.skew.rehearse.measure;

import static dev.skew.rehearse.measure.Evaluators.AT_MOST_5;
import static dev.skew.rehearse.measure.Evaluators.SECOND;
import static dev.skew.rehearse.measure.Evaluators.evaluator;
import static dev.skew.rehearse.measure.Evaluators.run;
import static dev.skew.rehearse.measure.Evaluators.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.monitor.Caveat;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.CheckResult;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bound that holds only because nothing was measured is not met. */
class ExpectationEvidenceTest {
  private static final int MODEL = Model.DEFAULT.number();
  private static final NodeId CLIENT = new NodeId(0, "client-0");

  /** Counts the events of the operations that it is given. */
  private static final class OperationEvents implements Meter {
    private int count;

    @Override
    public boolean followsCompletions() {
      return true;
    }

    @Override
    public void onInvoked(Invocation invocation) {
      count++;
    }

    @Override
    public void onCompleted(Invocation invocation, Completion completion) {
      count++;
    }

    @Override
    public double value(long atNanos) {
      return count;
    }
  }

  private record Growing(double last) implements Meter {
    @Override
    public double value(long atNanos) {
      return last;
    }

    @Override
    public boolean isStillGrowing() {
      return true;
    }
  }

  private final Scenario onOperations = scenario(MODEL, "measure: stale-reads" + AT_MOST_5);
  private final ExpectationEvaluator ofOperations = evaluator(onOperations, new OperationEvents());

  @Test
  void aMeasureOfOperationsNeedsOne() {
    ofOperations.begin();
    assertThat(ofOperations.isMetSoFar(SECOND)).isEmpty();

    ExpectationResult result = run(onOperations, ofOperations, 3, false);

    assertThat(result.met()).isFalse();
    assertThat(result.reason()).isEqualTo("no operation completed in its window");
  }

  @Test
  void anOperationInTheWindowIsEvidence() {
    ofOperations.begin();
    operateAt(SECOND);
    assertThat(ofOperations.isMetSoFar(SECOND)).contains(true);

    ExpectationResult result = run(onOperations, ofOperations, 3, false);

    assertThat(result.met()).isTrue();
    assertThat(result.detail()).isEqualTo("was 2");
  }

  @ParameterizedTest
  @CsvSource({", false, true", "nothing calls it, false, false", "nothing calls it, true, true"})
  void anOperationMustBeAbleToMeetTheFaultOfItsWindow(
      String whyUnreached, boolean endsBeforeWindow, boolean met) {
    FaultCommand pause = FaultCommand.of(new NodeFault.Pause(), NodeSelector.named(CLIENT.name()));
    ofOperations.onFault(
        1, new FaultEvent.Injected("a", pause, List.of(CLIENT)), Optional.ofNullable(whyUnreached));
    if (endsBeforeWindow) {
      ofOperations.onFaultEnded(2, new FaultEvent.Cleared("a", pause, List.of(CLIENT)));
    }
    ofOperations.begin();
    operateAt(3);

    assertThat(run(onOperations, ofOperations, 3, false).met()).isEqualTo(met);
  }

  @ParameterizedTest
  @CsvSource({
    "comparator: at-most, false",
    "'comparator: at-most, end: 2s', true",
    "'comparator: at-most, edge: any', true",
    "comparator: at-least, true"
  })
  void aGrowingValueProvesNoUpperBoundAtTheEndOfTheRun(String keys, boolean met) {
    Scenario scenario = scenario(MODEL, "metric: up, value: 5, " + keys);

    assertThat(run(scenario, evaluator(scenario, new Growing(5)), 3, false).met()).isEqualTo(met);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, false", "0, 1, true", "1, 0, true", "1, 1, true"})
  void aDoubtedZeroNeedsAnEventAtSomeTime(double during, double outside, boolean met) {
    Scenario scenario = scenario(MODEL, "event: fault-refused" + AT_MOST_5);
    ExpectationEvaluator evaluator = evaluator(scenario, at -> during);
    evaluator.compareWith(at -> outside);
    evaluator.doubtZero(CheckResult.inconclusive("it cannot occur", "choose another event"));

    assertThat(run(scenario, evaluator, 3, false).met()).isEqualTo(met);
  }

  @ParameterizedTest
  @CsvSource({"at-least, 0, was 0; nothing ran", "at-least, 1, was 1", "at-most, 0, was 0"})
  void onlyAZeroThatFailsIsExplained(String comparator, double value, String detail) {
    Scenario scenario = scenario(MODEL, "metric: up, value: 5, comparator: " + comparator);
    ExpectationEvaluator evaluator = evaluator(scenario, at -> value);
    evaluator.explainZero(() -> Optional.of("nothing ran"));

    assertThat(run(scenario, evaluator, 3, false).detail()).isEqualTo(detail);
  }

  @ParameterizedTest
  @CsvSource({"5, true", "6, false"})
  void anOmissionQualifiesOnlyAResultThatIsMet(double value, boolean isNoted) {
    Scenario scenario = scenario(MODEL, "metric: up" + AT_MOST_5);
    ExpectationEvaluator evaluator = evaluator(scenario, at -> value);
    evaluator.qualifyWith(() -> Optional.of(Caveat.note("one replica was down")));

    assertThat(run(scenario, evaluator, 3, false).detail().contains("one replica was down"))
        .isEqualTo(isNoted);
  }

  private void operateAt(long atNanos) {
    Invocation get =
        new Invocation(
            0, CLIENT, 0, 0, CLIENT, new Operation.Get("key", Consistency.QUORUM), true, atNanos);
    ofOperations.onInvoked(get);
    ofOperations.onCompleted(get, new Completion(atNanos, Outcome.OK, List.of(), 0, ""));
  }
}
