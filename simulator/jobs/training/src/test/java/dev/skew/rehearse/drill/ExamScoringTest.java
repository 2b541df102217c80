package dev.skew.rehearse.drill;

import static dev.skew.rehearse.drill.SmallDrill.ETCD;
import static dev.skew.rehearse.drill.SmallDrill.play;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.training.review.ScoreDocument;
import dev.skew.world.fault.spi.FaultClass;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of an exam, on a cluster with two faults. Nothing pages, so claims cost no time. */
class ExamScoringTest {

  private static final String EXAM = "drill: { exam: true, noise: false }\n";
  private static final String FAULTS = "3s node pause --nodes etcd-1; 4s node pause --nodes etcd-2";
  private static final String REPAIR = "7s chaos clear";

  private static final HiddenFault PAUSE = fault(FaultClass.PAUSE, "etcd-1");
  private static final HiddenFault CRASH = fault(FaultClass.CRASH, "etcd-2");

  private static final HiddenFault VERSIONS = fault(FaultClass.VERSIONS, "etcd-0");

  private static HiddenFault fault(FaultClass faultClass, String node) {
    List<FaultClass> classes = List.of(faultClass);
    return new HiddenFault(
        node,
        "",
        classes,
        classes,
        "",
        "",
        List.of(Set.of(node)),
        true,
        0,
        Long.MAX_VALUE,
        Long.MAX_VALUE,
        0);
  }

  private static Medal detectionOfCrash(String script) throws DrillInputException {
    DrillLog log =
        DrillScript.read("script", script.replace(';', '\n'), scenario(EXAM + ETCD, FAULTS)).log();
    Scorer scorer = new Scorer(List.of(PAUSE, CRASH, VERSIONS), log, Model.DEFAULT, claim -> false);
    return scorer.examDiagnosis(CRASH, ResponseClock.fromFault(0)).medal();
  }

  @ParameterizedTest
  @CsvSource({
    "2m claim pause etcd-1; 25m claim crash etcd-2, GOLD",
    "121s claim pause etcd-1; 25m claim crash etcd-2, SILVER",
    "10m claim crash etcd-2, BRONZE",
    "601s claim pause etcd-1; 602s claim crash etcd-2, FAIL",
    "1m claim pause etcd-1, FAIL",
    "1s claim mixed-versions etcd-0; 6m claim crash etcd-2, BRONZE",
    "1s claim mixed-versions etcd-0; 3m claim pause etcd-1; 25m claim crash etcd-2, SILVER",
    "1m claim disk etcd-0; 4m claim crash etcd-2, BRONZE"
  })
  void detectionEndsWithTheFirstRightDiagnosisIfThisFaultIsEverDiagnosed(String script, Medal medal)
      throws DrillInputException {
    assertThat(detectionOfCrash(script)).isEqualTo(medal);
  }

  @ParameterizedTest
  @CsvSource({
    "'drill: { exam: true, noise: false }', '', gold",
    "'drill: { exam: true, noise: false }', ; 6s hint, fail (assisted)",
    "'drill: { level: 1, noise: false }', ; 6s hint, gold (assisted)"
  })
  void aHintMarksTheResultAndFailsAnExam(String drill, String hint, String result)
      throws DrillInputException {
    String script = "5s claim pause etcd-1,etcd-2; " + REPAIR + hint;

    Score score = play(scenario(drill + "\n" + ETCD, FAULTS), script, 50).score();

    assertThat(score.result()).isEqualTo(result);
  }

  @ParameterizedTest
  @CsvSource({
    "'drill: { exam: true, noise: false }', fail (assisted), FAIL",
    "'drill: { level: 1, noise: false }', gold (assisted), GOLD"
  })
  void helpFromAnotherPersonMarksTheResultAndFailsOnlyAnExam(
      String drill, String result, Medal detection) throws DrillInputException {
    SmallDrill played =
        play(scenario(drill + "\n" + ETCD, FAULTS), "5s claim pause etcd-1,etcd-2; " + REPAIR, 50);

    Score score = Score.of(played.monitor(), played.report(), played.log().withHelper());

    assertThat(score.result()).isEqualTo(result);
    assertThat(score.faults()).map(each -> each.detection().medal()).containsOnly(detection);
  }

  @Test
  void theScoreListsClaimsAndHintsByTime() throws DrillInputException {
    String script = "5s claim pause etcd-1; 6s hint; 7s claim pause etcd-2";
    Score score = play(scenario(EXAM + ETCD, FAULTS), script, 10).score();

    assertThat(TerminalWriter.text(ScoreDocument.of(score)))
        .containsSubsequence("Claims and hints", "pause etcd-1", "hint", "pause etcd-2");
  }
}
