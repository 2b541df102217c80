package dev.skew.rehearse.drill;

import static dev.skew.kernel.SimTime.SECOND;
import static dev.skew.rehearse.drill.SmallDrill.COURSE;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.spi.FaultClass;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The medals for claims and hints. */
class ScorerTest {

  private static final Scenario CLUSTER =
      scenario(COURSE + "topology: { nodes: [{ role: etcd, count: 5 }] }", "");
  private static final HiddenFault FIRST = pause("etcd-0", 100, 2000);
  private static final HiddenFault LATER = pause("etcd-1", 200, 300);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          100s claim pause etcd-0                                   | GOLD   | 0        | 0s after the fault started
          110s hint; 200s claim pause etcd-0                        | SILVER | 130      | plus 30s for hints
          110s claim disk etcd-4; 111s claim disk etcd-4; 120s claim pause etcd-0 | GOLD   | 80       | plus 1m for incorrect claims
          110s hint; 700s claim pause etcd-0                        | BRONZE | 630      | hints never lower it below bronze
          110s hint; 701s claim pause etcd-0                        | FAIL   | 631      | plus 30s for hints
          99s claim pause etcd-0                                    | FAIL   | Infinity | not detected
          """)
  void hintsAndWrongClaimsAddToTheTimeToDetect(
      String script, Medal medal, double seconds, String evidence) throws Exception {
    Scorer scorer = scorer(script, FIRST);

    assertGrade(scorer.detection(FIRST, scorer.wrongClaims(FIRST)), medal, seconds, evidence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          150s claim pause etcd-0                          | GOLD   | 0        | before the page
          200s claim pause etcd-0                          | GOLD   | 0        | 0s after the page
          410s claim pause etcd-0                          | GOLD   | 205      | (the 10s after mitigation count half)
          602s claim pause etcd-0                          | SILVER | 301      | count half)
          205s hint; 210s claim pause etcd-0               | GOLD   | 40       | plus 30s for a hint
          205s hint; 206s hint; 210s claim pause etcd-0    | SILVER | 40       | lowered for 1 further hint
          205s claim disk etcd-4; 210s claim pause etcd-0         | SILVER | 10       | lowered for 1 incorrect claim
          210s claim crash etcd-0                          | BRONZE | 10       | diagnosis was "claim pause etcd-0"
          210s claim crash etcd-0; 220s claim pause etcd-0 | GOLD   | 20       | 20s after the page
          205s hint; 206s hint; 210s claim crash etcd-0    | FAIL   | 40       | lowered for 1 further hint
          210s claim disk etcd-4                                  | FAIL   | Infinity | not detected
          """)
  void inACourseEachMistakeCostsALevel(String script, Medal medal, double seconds, String evidence)
      throws Exception {
    ResponseClock clock = new ResponseClock(200 * SECOND, 400 * SECOND, ResponseClock.Start.PAGE);

    assertGrade(
        scorer(script, FIRST).diagnosis(FIRST, clock, Medal::forDiagnosis),
        medal,
        seconds,
        evidence);
  }

  @ParameterizedTest
  @CsvSource({
    "50, 1, 0, 0",
    "100, 1, 0, 1",
    "200, 1, 1, 1",
    "210, 1, 1, 1",
    "211, 0, 1, 0",
    "230, 0, 1, 0"
  })
  void aWrongClaimIsChargedToTheUndetectedFaultsOrElseToTheLatest(
      int second, int toFirst, int toSecond, int whileFirstUndetected) throws Exception {
    Scorer scorer =
        scorer(
            second + "s claim disk etcd-4; 210s claim pause etcd-0; 220s claim pause etcd-1",
            FIRST,
            LATER);

    assertThat(scorer.wrongClaims(FIRST)).isEqualTo(toFirst);
    assertThat(scorer.wrongClaims(LATER)).isEqualTo(toSecond);
    assertThat(scorer.wrongClaimsWhileUndetected(FIRST)).isEqualTo(whileFirstUndetected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1s claim nothing                         | false | GOLD   | 0 | that no fault occurred
          1s claim nothing                         | true  | SILVER | 1 | operator actions caused an outage
          1s hint; 2s claim nothing                | false | SILVER | 1 | after 1 false positive or hint
          1s hint; 2s claim disk etcd-4; 3s claim nothing | false | BRONZE | 2 | after 2 false positives or hints
          1s claim nothing; 2s claim disk etcd-4          | false | FAIL   | 1 | the last claim was a false positive
          ''                                       | false | FAIL   | 0 | was not submitted
          """)
  void withoutAFaultTheLastClaimMustSaySo(
      String script, boolean hadOutage, Medal medal, int mistakes, String evidence)
      throws Exception {
    Score score = scorer(script).score(List.of(), Optional.empty(), Optional.empty(), hadOutage);

    assertThat(score.medal()).isEqualTo(medal);
    assertThat(score.earned()).extracting(Score.CategoryGrade::label).containsExactly("diagnosis");
    assertGrade(score.noFaultDiagnosis().orElseThrow(), medal, mistakes, evidence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          199s claim nothing      | true  | ''
          200s claim nothing      | false | The system was not healthy. The answer was "claim pause etcd-1".*
          300s claim nothing      | true  | ''
          420s claim pause etcd-1 | true  | ''
          421s claim pause etcd-1 | false | The fault of that class had ended too long before.
          421s claim disk etcd-1  | false | No fault was present at that time.
          """)
  void aFaultCanBeClaimedUntilTwoMinutesAfterItsEnd(
      String script, boolean isCorrect, String explanation) throws Exception {
    Score.CheckedClaim claim = check(script, LATER);

    assertThat(claim.isCorrect()).isEqualTo(isCorrect);
    assertThat(claim.explanation()).matches(explanation);
  }

  @Test
  void aWrongClassIsExplainedByTheFaultInTheClaimedPlace() throws Exception {
    assertThat(check("210s claim disk etcd-1", FIRST, LATER).explanation())
        .contains("claim pause etcd-1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcd-0 etcd-2        | 150s claim pause etcd-0               | true
          etcd-0 etcd-2 etcd-3 | 150s claim pause etcd-0               | false
          etcd-0 db-0 db-1     | 150s claim pause etcd-0               | true
          etcd-0 etcd-2        | 150s claim pause etcd-0,etcd-2,etcd-3 | true
          etcd-0               | 150s claim pause etcd-0,etcd-1        | false
          etcd-0               | 250s claim pause etcd-0,etcd-1        | true
          """)
  void aClaimNeedsHalfOfTheFaultyNodesAndMoreFaultyThanHealthyOnes(
      String nodes, String script, boolean isCorrect) throws Exception {
    assertThat(check(script, pause(nodes, 100, 300), LATER).isCorrect()).isEqualTo(isCorrect);
  }

  @ParameterizedTest
  @CsvSource({"pause, 130", "crash, 120"})
  void aFaultCountsAsClaimedWithItsCauseOrElseItsFirstSymptom(String last, int second)
      throws Exception {
    DrillLog log =
        log("110s claim disk etcd-4; 120s claim crash etcd-0; 130s claim " + last + " etcd-0");

    assertThat(FIRST.claimedNanos(log.claims(), List.of(FIRST))).hasValue(second * SECOND);
  }

  private static void assertGrade(Grade grade, Medal medal, double value, String evidence) {
    assertThat(grade.medal()).isEqualTo(medal);
    assertThat(grade.value()).isEqualTo(value);
    assertThat(grade.evidence()).endsWith(evidence);
  }

  private static Score.CheckedClaim check(String script, HiddenFault... faults) throws Exception {
    return scorer(script, faults)
        .score(List.of(), Optional.empty(), Optional.empty(), false)
        .claims()
        .get(0);
  }

  private static Scorer scorer(String script, HiddenFault... faults) throws Exception {
    return new Scorer(List.of(faults), log(script), Model.DEFAULT, claim -> false);
  }

  private static DrillLog log(String script) throws Exception {
    return DrillScript.read("script", script.replace(';', '\n'), CLUSTER).log();
  }

  /** A pause, for which a crash is accepted as a symptom. */
  private static HiddenFault pause(String nodes, int fromSecond, int toSecond) {
    return new HiddenFault(
        nodes,
        "pause",
        List.of(FaultClass.PAUSE, FaultClass.CRASH),
        List.of(FaultClass.PAUSE),
        "look",
        "hint",
        List.of(Set.of(nodes.split(" "))),
        false,
        fromSecond * SECOND,
        toSecond * SECOND,
        toSecond * SECOND,
        HiddenFault.LOOKBACK_NANOS);
  }
}
