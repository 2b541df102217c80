package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.measure.ResponseLog;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.world.fault.spi.FaultClass;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One crash lasts from 1:00 to 5:00 and is claimed at 3:00, in a drill that ends at 10:00. */
class UpdateFeedbackTest {

  private static final long MINUTE = SimTime.MINUTE;
  private static final List<FaultClass> CRASH = List.of(FaultClass.CRASH);
  private static final HiddenFault FAULT =
      new HiddenFault(
          "crash",
          "",
          CRASH,
          CRASH,
          "",
          "",
          List.of(),
          false,
          MINUTE,
          5 * MINUTE,
          5 * MINUTE,
          MINUTE);

  private static Remark update(int model, int minute, String words) throws Exception {
    Scenario scenario =
        ScenarioReader.read(
            "a.yaml",
            "{name: a, model: %d, duration: 1m, topology: {nodes: [{role: etcd}]}}"
                .formatted(model));
    return new Submission(scenario, "ann", minute * MINUTE, false)
        .statusUpdate(List.of(words.split(" ")));
  }

  /** Requests fail at the given rate until the recovery. */
  private static String feedback(long failed, long total, Remark update, Remark... later) {
    UpdateFeedback truth =
        new UpdateFeedback(
            List.of(FAULT),
            nanos ->
                UserImpact.of(
                    List.of(new ResponseLog.Count("etcd", total, nanos <= 5 * MINUTE ? failed : 0)),
                    30),
            List.of(new Claim("ann", 3 * MINUTE, FaultClass.CRASH, List.of())),
            10 * MINUTE,
            /* mayHarmUnseen= */ true);
    List<Remark> updates = Stream.concat(Stream.of(update), Stream.of(later)).toList();
    return String.join(" ", truth.onAll(updates).getOrDefault(update, List.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, 100, No fault had begun",
    "2, 49, 100, Measured: partial (49% of the requests",
    "2, 50, 100, Measured: major (50% of the requests",
    "2, 0, 100, Users may still have met stale answers",
    "2, 4, 6, Too few requests",
    "2, 0, 0, Too few requests",
    "5, 90, 100, The impact was ending: 90% of the requests",
    "6, 90, 100, Measured: none (0% of the requests"
  })
  void theImpactIsMeasuredOrNotKnown(int minute, long failed, long total, String expected)
      throws Exception {
    assertThat(feedback(failed, total, update(5, minute, "--impact major Down")))
        .contains(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "2, --status identified, No claim had named",
    "4, --status identified, A claim had named",
    "4, --status resolved, recovered 1m later",
    "6, --status monitoring, had recovered at 5:00",
    "6, --next 5m, ended before it was due",
    "6, --next=1m, ended 3m after it was due"
  })
  void theStatusAndThePromiseStandBesideTheTruth(int minute, String options, String expected)
      throws Exception {
    assertThat(feedback(0, 0, update(5, minute, "Down " + options))).contains(expected);
  }

  @Test
  void onlyACompleteUpdateKeepsAPromise() throws Exception {
    Remark promise = update(5, 2, "--next 2m Down");
    String over = "--impact none --status resolved Over";

    assertThat(feedback(0, 0, promise, update(5, 4, over))).contains("4:00, in time");
    assertThat(feedback(0, 0, promise, update(5, 3, "banana"), update(5, 6, over)))
        .contains("6:00, 2m late");
  }

  @Test
  void textAloneCountsOnlyBeforeModelFive() throws Exception {
    assertThat(update(4, 1, "banana").tellsUsers()).isTrue();
    assertThat(update(4, 1, "banana").receipt()).isEqualTo("status update posted");
    assertThat(update(5, 1, "banana").tellsUsers()).isFalse();
    assertThat(update(5, 1, "banana").receipt()).contains("without --impact, --status, --next");
  }

  @Test
  void otherWordsWithDashesAreText() throws Exception {
    assertThat(update(5, 1, "--force failed -- sorry").text()).isEqualTo("--force failed -- sorry");
    assertThat(update(5, 1, "-- --next").text()).isEqualTo("--next");
  }

  @ParameterizedTest
  @CsvSource({
    "--impact huge, one of none",
    "--status=, one of investigating",
    "--next 10, such as 10m",
    "--next 0s, from 1s",
    "--next 99999999999999999999h, to 24h",
    "--next, needs a value"
  })
  void anInvalidValueIsRefused(String options, String remedy) {
    assertThatThrownBy(() -> update(5, 1, "Down " + options))
        .isInstanceOf(DrillInputException.class)
        .hasMessageContaining(remedy);
  }
}
