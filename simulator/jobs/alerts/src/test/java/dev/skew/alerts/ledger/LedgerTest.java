package dev.skew.alerts.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.judge.statistics.Interval;
import dev.skew.runs.document.TerminalWriter;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LedgerTest {

  private static final LocalDate SINCE = LocalDate.of(2026, 11, 1);

  private static final Decision DECISION =
      new Decision(
          "Last-write-wins for shopping carts",
          "",
          "carts.yaml",
          List.of(),
          Duration.ofDays(2),
          SINCE,
          Duration.ofDays(30),
          new Prices(60, 6, 4, 1000));

  private static final ConflictCounts NO_REPAIRS = new ConflictCounts(50, 0, 0, 0, 0);

  @Test
  void aConflictCostsWorkAndRevenue() {
    assertThat(DECISION.prices().cost(10)).isEqualTo(10 * 0.1 * 60 + 10 * 4);
  }

  @Test
  void aWriteLostInAFailoverIsNoneOfTheLostUpdates() {
    assertThat(new ConflictCounts(9, 0, 5, 7, 4).manualRepairs()).isEqualTo(5 + 4);
  }

  @Test
  void runsAreScaledToDaysAndPriced() {
    Ledger ledger =
        Ledger.of(
            DECISION,
            Duration.ofMinutes(1),
            List.of(NO_REPAIRS, NO_REPAIRS),
            List.of(new ConflictCounts(9, 2, 3, 1, 0), new ConflictCounts(9, 2, 1, 3, 0)));

    assertThat(ledger.with().dailyCost()).isEqualTo(new Interval(25, 25, 25));
    assertThat(ledger.with().totalDebt().value()).isEqualTo(750);
    assertThat(ledger.with().budgetExhaustedOn(25)).contains(SINCE.plusDays(40));
    assertThat(ledger.without().dailyCost().value()).isZero();
    assertThat(ledger.without().budgetExhaustedOn(0)).isEmpty();
    assertThat(ledger.interest().value()).isEqualTo(25);
  }

  @ParameterizedTest
  @CsvSource({"5, 5, Keep the decision only if", "0, 9, Use more --seeds", "0, 0, Nothing to fix"})
  void theAdviceFollowsTheIntervalOfTheCost(int firstFixes, int secondFixes, String advice) {
    Ledger ledger =
        Ledger.of(
            DECISION,
            Duration.ofMinutes(1),
            List.of(NO_REPAIRS, NO_REPAIRS),
            List.of(
                new ConflictCounts(9, firstFixes, 0, 0, 0),
                new ConflictCounts(9, secondFixes, 0, 0, 0)));

    assertThat(TerminalWriter.text(DebtDocument.of(ledger))).contains("What to do\n  - " + advice);
  }

  @Test
  void intervalUsesStudentsT() {
    Interval estimate = Interval.ofMean(1, 2, 3, 4, 5);

    assertThat(estimate.value()).isEqualTo(3);
    assertThat(estimate.high() - 3).isCloseTo(2.776445 * Math.sqrt(0.5), within(1e-6));
    assertThat(3 - estimate.low()).isCloseTo(2.776445 * Math.sqrt(0.5), within(1e-6));
  }

  @Test
  void lowerBoundOfANonNegativeSampleIsAtLeastZero() {
    assertThat(Interval.ofMean(0, 0, 9).low()).isZero();
    assertThat(Interval.ofMean(-1, 0, 9).low()).isNegative();
  }
}
