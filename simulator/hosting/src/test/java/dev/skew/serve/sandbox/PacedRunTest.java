package dev.skew.serve.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.serve.sandbox.PacedRun.NextSlice;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacedRunTest {

  private static final String SCENARIO =
      """
      name: small
      duration: 5s
      topology:
        nodes:
          - { role: etcd, count: 1 }
      """;

  private static final StoredCommand COMMAND = command("heal", 1, "chaos network heal");
  private static final long AMPLE_BYTES = 1 << 30;

  private final SandboxStatus status = new SandboxStatus();
  private final List<String> reports = new ArrayList<>();
  private long wallNanos;

  @Test
  void thePaceCountsFromTheEndOfTheReplay() throws Exception {
    try (PacedRun run = load(2 * SimTime.SECOND, AMPLE_BYTES)) {
      assertThatThrownBy(run::hold).hasMessageContaining("would change the history");

      wallNanos += 60 * SimTime.SECOND;
      run.recover();

      assertThat(advanceAfterSeconds(run, 1)).isEqualTo(NextSlice.AFTER_DELAY);
      assertThat(reports).containsExactly("reached 3 s");
    }
  }

  @Test
  void timeStandsStillUntilEveryHoldIsReleased() throws Exception {
    try (PacedRun run = load(0, AMPLE_BYTES)) {
      advanceAfterSeconds(run, 1);
      run.hold();
      long heldAtNanos = run.hold();
      run.release();

      assertThat(advanceAfterSeconds(run, 1)).isEqualTo(NextSlice.NONE);
      assertThat(run.execute(COMMAND).orElseThrow().atNanos()).isEqualTo(heldAtNanos);

      run.release();

      assertThat(advanceAfterSeconds(run, 1)).isEqualTo(NextSlice.AFTER_DELAY);
      assertThatThrownBy(run::release).hasMessageContaining("without a hold");
      assertThatThrownBy(() -> run.execute(COMMAND)).hasMessageContaining("without a hold");
    }
  }

  @Test
  void aFastForwardReportsItsTargetAtOnceAndAnEndedRunRefusesCommands() throws Exception {
    try (PacedRun run = load(0, AMPLE_BYTES)) {
      assertThat(run.commandRefusal()).isEmpty();

      run.setPace(Pace.running(1).fastForwardTo(5 * SimTime.SECOND));

      assertThat(advanceAfterSeconds(run, 0)).isEqualTo(NextSlice.NONE);
      assertThat(reports).containsExactly("reached 5 s");
      assertThat(run.commandRefusal().orElseThrow()).hasMessageContaining("has ended");
    }
  }

  @Test
  void timeSkippedOnARunningClockKeepsItsLengthInWallTime() throws Exception {
    try (PacedRun run = load(0, AMPLE_BYTES)) {
      run.setPace(Pace.running(1).skippingTo(4 * SimTime.SECOND));
      advanceAfterSeconds(run, 0);
      run.setPace(Pace.running(1).paused());

      run.query(
          skipped -> {
            long startMillis = skipped.monitoring().millisAt(0);
            assertThat(skipped.wallMillisOf(startMillis + 3000))
                .isEqualTo(skipped.wallMillisOf(startMillis + 1000) + 2000);
          });
    }
  }

  @Test
  void progressIsReportedBeforeAMemoryLimitAndResumingChecksItAgain() throws Exception {
    try (PacedRun run = load(0, 1)) {
      advanceAfterSeconds(run, 1);
      run.setPace(Pace.running(1));

      assertThat(advanceAfterSeconds(run, 1)).isEqualTo(NextSlice.NONE);
      assertThat(reports).containsExactly("reached 1 s", "limit", "limit");
      assertThat(run.commandRefusal().orElseThrow()).hasMessage(status.limit().orElseThrow());
    }
  }

  @ParameterizedTest
  @CsvSource({"0", "1700", "2000"})
  void aMoveEndsAtTheSameTimeWhereverARestartInterruptsIt(long reachedMillis) throws Exception {
    SandboxState stored =
        SandboxState.NONE
            .with(new SandboxEvent.MoveStarted(untilSecond(1.5)))
            .with(new SandboxEvent.Reached(reachedMillis * SimTime.MILLISECOND, null));

    try (PacedRun run = load(stored, AMPLE_BYTES)) {
      if (run.isRecovering()) {
        run.recover();
      }

      assertThat(advanceAfterSeconds(run, 0)).isEqualTo(NextSlice.NONE);
      assertThat(reports).containsExactly("m: CONDITION at 2000 ms", "reached 2 s");
    }
  }

  @ParameterizedTest
  @CsvSource({"0, m: CONDITION at 0 ms", "3.2, m: CONDITION at 3500 ms", "3.6, m: TIME at 3500 ms"})
  void aConditionIsAlsoCheckedAtTheStartAndAtTheDeadline(double second, String result)
      throws Exception {
    try (PacedRun run = load(0, AMPLE_BYTES)) {
      run.startMove(untilSecond(second));
      advanceAfterSeconds(run, 0);

      assertThat(reports).startsWith(result);
    }
  }

  @Test
  void aScheduledFaultStaysTheTrainersWhenAResponderActsBeforeIt() throws Exception {
    try (PacedRun run = load(0, AMPLE_BYTES)) {
      run.hold();
      run.execute(command("later", 2, "chaos node crash --nodes etcd-0"));
      run.execute(
          new StoredCommand(
              "now", new TimedCommand(0, "chaos unit restart --nodes etcd-0"), false, ""));
      run.release();
      advanceAfterSeconds(run, 3);

      run.query(
          played -> {
            assertThat(played.injections()).containsExactly(1);
            assertThat(played.drill().faults()).hasSize(1);
          });
    }
  }

  /** A move whose condition holds from a second of the run on, with a deadline at 3.5 seconds. */
  private static ClockMove untilSecond(double second) {
    StopCondition condition =
        new StopCondition(StopCondition.Kind.QUERY, "vector(time() % 60) >= " + second);
    return new ClockMove(
        "m", new ClockMove.Goal(3500 * SimTime.MILLISECOND, false, condition), 0, null);
  }

  private static StoredCommand command(String id, int second, String line) {
    return new StoredCommand(id, new TimedCommand(second * SimTime.SECOND, line), true, "");
  }

  /** The wall clock stands still during a slice, so one slice simulates all that is due. */
  private NextSlice advanceAfterSeconds(PacedRun run, int seconds) {
    wallNanos += seconds * SimTime.SECOND;
    NextSlice next = run.advance();
    run.reportProgress();
    return next;
  }

  private PacedRun load(long reachedNanos, long budgetBytes) throws Exception {
    return load(SandboxState.NONE.with(new SandboxEvent.Reached(reachedNanos, null)), budgetBytes);
  }

  private PacedRun load(SandboxState stored, long budgetBytes) throws Exception {
    RunRequest request = RunRequest.of(ScenarioReader.read("s.yaml", SCENARIO, Model.DEFAULT), 1);
    RunSetup setup =
        new RunSetup(
            () -> request,
            (wanted, checkpoints) ->
                new SandboxRun(
                    wanted, List.of(), MonitoringSetup.of(List.of()), List.of(), 0, checkpoints),
            stored,
            TestInbox.<SandboxProtocol.Command>create().getRef(),
            status,
            run -> {});
    return new PacedRun(
        setup.build(request),
        setup,
        new MemoryBudget(budgetBytes, budgetBytes).lease(() -> {}),
        new PacedRun.WallClock(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC), () -> wallNanos),
        new Recorder());
  }

  private final class Recorder implements PacedRun.Listener {

    @Override
    public void onProgress(SandboxRun run, @Nullable Checkpoint checkpoint) {
      reports.add("reached " + run.nowNanos() / SimTime.SECOND + " s");
    }

    @Override
    public void onMoveEnded(String id, ClockMove.Result result) {
      reports.add(
          id + ": " + result.outcome() + " at " + result.atNanos() / SimTime.MILLISECOND + " ms");
    }

    @Override
    public void onLimitReached() {
      reports.add("limit");
    }
  }
}
