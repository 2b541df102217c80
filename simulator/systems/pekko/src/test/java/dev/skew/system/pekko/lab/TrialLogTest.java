package dev.skew.system.pekko.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.skew.system.pekko.lab.TrialLog.Line;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrialLogTest {

  private static final String INVOICER = "[pekko://app/system/singletonManagerinvoicer/invoicer]";
  private static final String STARTS = "Singleton manager starting singleton actor " + INVOICER;
  private static final String STOPS = "Singleton manager stopping singleton actor " + INVOICER;
  private static final String LATE = "Scheduled sending of heartbeat was delayed.";

  @Test
  void aPausedSingletonCountsOnlyOnceItResumes() {
    TrialLog log =
        logOf(
            LabFault.PAUSE_OLDEST,
            new Line(-30, 0, STARTS),
            new Line(0, 0, TrialLog.PAUSED),
            new Line(46, 1, STARTS),
            new Line(60, 0, TrialLog.RESUMED),
            new Line(61, 0, "SBR took decision DownAll and is downing"),
            new Line(61.5, 0, STOPS),
            new Line(63, 0, TrialLog.ENDED));

    assertThat(log.result()).isEqualTo(TrialResult.parse("pause-oldest 1,2,3,4 46 1.5 63 DownAll"));
  }

  @Test
  void twoSingletonsThatNeverStopCountUntilTheEnd() {
    TrialLog log = logOf(LabFault.SPLIT, new Line(-30, 0, STARTS), new Line(50, 2, STARTS));

    assertThat(log.result().twoSingletons()).isEqualTo(40);
  }

  @Test
  void aNodeWhoseShutdownHangsIsNoSurvivor() {
    String shutdown = "Running CoordinatedShutdown with reason [ClusterDowningReason]";
    TrialLog log =
        logOf(
            LabFault.SPLIT,
            new Line(-30, 0, STARTS),
            new Line(26, 0, shutdown),
            new Line(26, 1, shutdown),
            new Line(28, 1, TrialLog.ENDED));

    assertThat(log.result().survivors()).containsExactly(2, 3, 4);
    assertThat(log.result().hanging()).containsExactly(0);
  }

  @Test
  void aTrialWhoseSingletonWasNotOnTheOldestHasNoResult() {
    TrialLog log = logOf(LabFault.SPLIT, new Line(-30, 1, STARTS));

    assertThatIllegalStateException().isThrownBy(log::result);
  }

  @Test
  void onlyWhatTheFaultDoesNotExplainIsADisturbance() {
    Line early = suspicion(-1, 1, 0);
    Line unrelated = suspicion(5, 1, 2);
    Line late = new Line(7, 3, LATE);
    TrialLog log =
        logOf(
            LabFault.PAUSE_OLDEST,
            early,
            suspicion(4, 1, 0),
            unrelated,
            late,
            new Line(30, 4, TrialLog.ENDED),
            suspicion(35, 1, 4),
            new Line(60, 0, LATE));

    assertThat(log.disturbances()).containsExactly(early, unrelated, late);
  }

  private static Line suspicion(double seconds, int observer, int suspect) {
    String member = "Member(pekko://app@%s:17355, Up)".formatted(LabNetwork.addressOf(suspect));
    return new Line(seconds, observer, "Marking node as UNREACHABLE [" + member + "].");
  }

  private static TrialLog logOf(LabFault fault, Line... lines) {
    return new TrialLog(fault, List.of(lines));
  }
}
