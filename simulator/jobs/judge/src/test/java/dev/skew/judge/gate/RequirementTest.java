package dev.skew.judge.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.judge.gate.Requirement.RequirementResult;
import dev.skew.judge.gate.Requirement.Status;
import dev.skew.judge.score.Detection;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequirementTest {

  private static Requirement parse(String text) {
    return Requirement.parse(text).get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "recall>=0.95, 0.95",
    "page-recall >= 100%, 1",
    "precision>=50%, 0.5",
    "coverage>=1, 1",
    "silent-harm<=5%, 0.05",
    "new-gaps<=3, 3",
    "p95-delay<=2m, 120",
    "false-pages<=3/week, 3",
    "false-pages<=2/day, 14",
    "false-pages<=0.5/hour, 84"
  })
  void aBoundHasTheUnitOfItsMeasure(String text, double bound) {
    assertThat(parse(text).bound()).isEqualTo(bound);
  }

  @ParameterizedTest
  @CsvSource({
    "recall>=95, a ratio such as",
    "recall>=most, a ratio such as",
    "new-gaps<=1%, a number such as",
    "p50-delay<=soon, a duration such as",
    "false-pages<=3, a rate such as",
    "recal>=1, expected one of recall",
    "recall>0.5, expected a comparison",
    "'recall>=1,', expected a comparison"
  })
  void anInvalidRequirementSaysWhatIsExpected(String text, String message) {
    assertThatThrownBy(() -> parse(text)).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({
    "recall>=0.98, MET",
    "recall>=0.99, NOT_MET",
    "page-recall>=0.99, NOT_MET",
    "p50-delay<=50s, MET",
    "p50-delay<=49s, NOT_MET",
    "p95-delay<=95s, MET",
    "p95-delay<=94s, NOT_MET",
    "p99-delay<=1h, NOT_MET"
  })
  void aBoundIsInclusive(String text, Status status) {
    Detection detection =
        Detection.of(IntStream.rangeClosed(1, 98).asDoubleStream().boxed().toList(), 100);

    assertThat(parse(text).evaluate("crash", detection).status()).isEqualTo(status);
  }

  @Test
  void whatWasNotMeasuredMeetsNoRequirement() {
    assertThat(parse("p50-delay<=1h").evaluate("crash", Detection.of(List.of(), 0)).failure())
        .isEqualTo("not tested, no data");
    assertThat(parse("recall>=0").notTested("no runs").verdict()).isEqualTo("not tested, no runs");
  }

  @Test
  void onlyAFailureHasReasons() {
    RequirementResult met = parse("new-gaps<=1").result("", 1, "1").explainedBy(List.of("a gap"));
    RequirementResult failed =
        parse("new-gaps<=0").result("", 1, "1").explainedBy(List.of("a gap"));

    assertThat(met.reasons()).isEmpty();
    assertThat(List.of(met.verdict(), met.failure())).containsExactly("met, measured 1", "");
    assertThat(List.of(failed.verdict(), failed.failure()))
        .containsExactly("not met, measured 1", "measured 1; a gap");
    assertThat(failed.inDoubt("it may page").failure()).isEqualTo("not tested, 1; it may page");
    assertThat(failed.in("shop").subject()).isEqualTo("new-gaps<=0 in shop");
  }

  @Test
  void aMeasureOfTheMapNamesTheInputThatItLacks() {
    assertThat(parse("false-pages<=1/day").missingInput(false, false, "--")).isEmpty();
    assertThat(parse("coverage>=1").missingInput(false, false, "--").orElseThrow())
        .endsWith("add --system");
    assertThat(parse("coverage>=1").missingInput(true, false, "--")).isEmpty();
    assertThat(parse("new-gaps<=0").missingInput(true, false, "").orElseThrow())
        .endsWith("add against");
    assertThat(parse("new-gaps<=0").missingInput(true, true, "")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "recall>=1, false",
    "false-alerts<=1/week, false",
    "false-pages<=1/week, false",
    "page-recall>=1, true"
  })
  void aMeasureOfPagesCountsNoWarning(String text, boolean countsOnlyPages) {
    assertThat(parse(text).countsOnlyPages()).isEqualTo(countsOnlyPages);
  }
}
