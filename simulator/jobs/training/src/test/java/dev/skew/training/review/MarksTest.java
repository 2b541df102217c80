package dev.skew.training.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.measure.ResponseLog;
import dev.skew.training.room.Room;
import dev.skew.world.fault.spi.FaultType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MarksTest {

  private static final int ADA = 0;
  private static final int BO = 1;
  private static final int UNKNOWN = 2;
  private static final Team TEAM = new Team(Room.EMPTY, Map.of(ADA, "ada", BO, "bo"));
  private static final Change.Target WEB = new Change.Target("web", "web");
  private static final Change.Target WEB_0 = new Change.Target("web-0", "web");
  private static final Change.Target WEB_1 = new Change.Target("web-1", "web");

  @Test
  void aSeriesOfChangesToOneTargetIsOneConflict() {
    assertThat(conflicts(change(1, ADA, WEB), change(2, BO, WEB), change(4, ADA, WEB)))
        .containsExactly("More than one person changed web between 1:00 and 4:00.");
  }

  @Test
  void aServiceIncludesItsNodes() {
    assertThat(conflicts(change(1, ADA, WEB), change(1, BO, WEB_0)))
        .containsExactly("More than one person changed web-0 at 1:00.");
  }

  @Test
  void aConflictNeedsTwoKnownRespondersOneTargetAndAShortTime() {
    Change byTrainer =
        new Change(
            minutes(1), BO, true, FaultType.Effect.CHANGE, "", List.of(WEB_0), Optional.empty());

    assertThat(
            List.of(
                change(1, ADA, WEB_0),
                change(1, UNKNOWN, WEB_0),
                change(1, BO, WEB_1),
                change(1, BO),
                change(4, BO, WEB_0),
                change(1, BO, WEB_0).failed("refused"),
                byTrainer))
        .allSatisfy(second -> assertThat(conflicts(change(1, ADA, WEB_0), second)).isEmpty());
  }

  @Test
  void onlySilenceDuringTheResponseCounts() {
    assertThat(
            Marks.channelSilences(
                List.of(minutes(1), minutes(15), minutes(40)), minutes(10), minutes(21)))
        .extracting(Mark::text)
        .containsExactly("No responder wrote in the channel between 15:00 and 21:00.");
  }

  @Test
  void theFirstUpdateIsDueSoonerThanLaterOnes() {
    assertThat(
            Marks.userSilences(
                List.of(minutes(6), minutes(26)), impactUntil(47), Optional.of(0L), Long.MAX_VALUE))
        .extracting(Mark::fromNanos)
        .containsExactly(0L, minutes(26));
  }

  @Test
  void silenceBeforeALatePageIsAQuestionAboutAlerts() {
    assertThat(
            Marks.userSilences(List.of(), impactUntil(16), Optional.of(minutes(15)), Long.MAX_VALUE)
                .get(0)
                .question())
        .contains("alerted");
    assertThat(
            Marks.userSilences(List.of(), impactUntil(16), Optional.of(minutes(1)), Long.MAX_VALUE)
                .get(0)
                .question())
        .contains("tell users");
  }

  private static ImpactPeriod impactUntil(int minute) {
    return new ImpactPeriod(
        0, minutes(minute), true, new ResponseLog.Count("etcd", 10, 10), List.of());
  }

  private static List<String> conflicts(Change... changes) {
    return Marks.conflicts(List.of(changes), TEAM).stream().map(Mark::text).toList();
  }

  private static Change change(int minute, int command, Change.Target... targets) {
    return new Change(
        minutes(minute),
        command,
        false,
        FaultType.Effect.CHANGE,
        "",
        List.of(targets),
        Optional.empty());
  }

  private static long minutes(int count) {
    return count * SimTime.MINUTE;
  }
}
