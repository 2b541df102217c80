package dev.skew.rehearse.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.measure.Criteria.Recovery;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.rehearse.simulation.DataLoss;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CriteriaTest {

  @Test
  void oneLostWriteIsDataLoss() {
    Criterion none = dataLoss(true, 10_000, 0, 0, false);
    Criterion one = dataLoss(true, 10_000, 1, 0, false);

    assertThat(none.judgement()).isEqualTo(Judgement.MET);
    assertThat(one.judgement()).isEqualTo(Judgement.NOT_MET);
    assertThat(one.figures()).containsEntry("lost", 1L).containsEntry("share", 0.0001);
  }

  @Test
  void dataLossIsNotApplicableWithoutEvidence() {
    assertThat(dataLoss(true, 0, 0, 0, false).judgement()).isEqualTo(Judgement.NOT_APPLICABLE);
    assertThat(dataLoss(false, 10, 0, 0, false).judgement()).isEqualTo(Judgement.NOT_APPLICABLE);
    assertThat(dataLoss(true, 10, 0, 10, false).judgement()).isEqualTo(Judgement.NOT_APPLICABLE);
  }

  @Test
  void aFewUncheckedWritesLeaveDataLossOpen() {
    Criterion criterion = dataLoss(true, 10_000, 0, 3, false);

    assertThat(criterion.judgement()).isEqualTo(Judgement.NOT_APPLICABLE);
    assertThat(criterion.figures()).containsEntry("unjudged", 3L);
  }

  @Test
  void aCountFromFinalValuesIsShownAsALowerBound() {
    Criterion none = Criteria.dataLoss(new DataLoss(10_000, 0, 3, 0, Map.of(), true), true, false);
    Criterion some = Criteria.dataLoss(new DataLoss(100, 2, 0, 0, Map.of(), true), true, false);

    assertThat(none.judgement()).isEqualTo(Judgement.MET);
    assertThat(none.figures()).containsEntry("unjudged", 3L).containsEntry("lower-bound", 1);
    assertThat(some.detail()).startsWith("at least 2 of 100");
  }

  @Test
  void writesOnStoppedNodesLeaveDataLossOpen() {
    Criterion criterion =
        Criteria.dataLoss(new DataLoss(100, 0, 0, 7, Map.of(), false), true, false);

    assertThat(criterion.judgement()).isEqualTo(Judgement.NOT_APPLICABLE);
    assertThat(criterion.detail()).endsWith("7 out of reach on stopped nodes");
  }

  @Test
  void discardingAnAcknowledgedWriteResolvesNoConflict() {
    Criterion criterion = Criteria.conflicts(100, 1, 2);

    assertThat(criterion.judgement()).isEqualTo(Judgement.NOT_MET);
    assertThat(criterion.detail()).startsWith("98 % of 100").endsWith("2 ended in a lost write");
  }

  @Test
  void ninetyNinePercentOfConflictsMustResolveAutomatically() {
    assertThat(Criteria.conflicts(100, 0.99, 0).judgement()).isEqualTo(Judgement.MET);
    assertThat(Criteria.conflicts(100, 0.98, 0).judgement()).isEqualTo(Judgement.NOT_MET);
    assertThat(Criteria.conflicts(0, 1, 0).judgement()).isEqualTo(Judgement.NOT_APPLICABLE);
  }

  @Test
  void oneSecondOfFailureIsFailure() {
    assertThat(Criteria.degradation(60, 59, 0).judgement()).isEqualTo(Judgement.MET);
    assertThat(Criteria.degradation(60, 59, 1).judgement()).isEqualTo(Judgement.NOT_MET);
    assertThat(Criteria.degradation(0, 0, 0).judgement()).isEqualTo(Judgement.NOT_APPLICABLE);
  }

  @Test
  void recoveryMustBeAutomaticAndWithinFiveMinutes() {
    assertThat(recovery(299, 400, false, false)).isEqualTo(Judgement.MET);
    assertThat(recovery(300, 400, false, false)).isEqualTo(Judgement.NOT_MET);
    assertThat(recovery(10, 400, false, true)).isEqualTo(Judgement.NOT_MET);
    assertThat(recovery(Double.POSITIVE_INFINITY, 300, false, false)).isEqualTo(Judgement.NOT_MET);
  }

  @Test
  void recoveryIsNotEvaluatedBeforeItsDeadline() {
    assertThat(recovery(Double.POSITIVE_INFINITY, 299, false, false))
        .isEqualTo(Judgement.NOT_APPLICABLE);
    assertThat(recovery(Double.POSITIVE_INFINITY, 400, true, false))
        .isEqualTo(Judgement.NOT_APPLICABLE);
    assertThat(Criteria.recovery(new Recovery(false, false, 0, 0, false)).judgement())
        .isEqualTo(Judgement.NOT_APPLICABLE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | 2000 | 1 | 0 | true  | NOT_MET        | 1 of 2,000 acknowledged writes lost (0.05 %)
          false | 10   | 1 | 2 | false | NOT_MET        | 1 of 10 acknowledged writes lost (10 %), 2 could not be checked, by the time the run was stopped
          true  | 10   | 0 | 0 | true  | NOT_APPLICABLE | 0 of 10 acknowledged writes lost (0 %)
          """)
  void incompleteEvidenceCanProveALossButNotItsAbsence(
      boolean isFinal,
      long writes,
      long lost,
      long unchecked,
      boolean isBeyondRetention,
      Judgement judgement,
      String detail) {
    Criterion loss = dataLoss(isFinal, writes, lost, unchecked, isBeyondRetention);

    assertThat(loss.judgement()).isEqualTo(judgement);
    assertThat(loss.detail()).isEqualTo(detail);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | 0 | 0 | 0 | 0 | NOT_APPLICABLE | no faults or operator actions
          1 | 1 | 0 | 0 | 0 | MET            | 1 started, 1 ended, 0 refused
          1 | 0 | 1 | 0 | 0 | MET            | 1 started, 0 ended, 1 refused
          1 | 0 | 0 | 1 | 0 | NOT_MET        | 1 missing from the trace, 0 spurious
          """)
  void theAuditTrailIsJudgedIfAnythingHappened(
      int started,
      int ended,
      int refused,
      int missing,
      int spurious,
      Judgement judgement,
      String detail) {
    Criterion audit =
        Criteria.audit(new AuditTrail.Findings(started, ended, refused, missing, spurious));

    assertThat(audit.judgement()).isEqualTo(judgement);
    assertThat(audit.detail()).contains(detail);
  }

  @ParameterizedTest
  @CsvSource({"false, 299, NOT_APPLICABLE", "false, 300, NOT_MET", "true, 20, NOT_MET"})
  void lostWritesWithdrawARecovery(
      boolean neededOperator, double losingSeconds, Judgement judgement) {
    Recovery apparent = new Recovery(true, true, 1, 0, neededOperator);

    assertThat(Criteria.recovery(apparent, OptionalDouble.of(losingSeconds)).judgement())
        .isEqualTo(judgement);
  }

  @Test
  void eachCriterionStatesItsEvidence() {
    Criterion helped = Criteria.recovery(new Recovery(true, true, 12, 0, true));

    assertThat(helped.figures()).containsEntry("recovery-seconds", 12.0);
    assertThat(helped.detail())
        .endsWith("with a fault still active, but only after an operator action");
    assertThat(
            Criteria.recovery(new Recovery(true, false, Double.POSITIVE_INFINITY, 9, false))
                .detail())
        .endsWith("the run ended too early to evaluate");
    assertThat(Criteria.conflicts(4, 0.75, 0).detail()).startsWith("75 % of 4 conflicts");
    assertThat(Criteria.degradation(60, 9, 1).detail())
        .isEqualTo("degraded for 9 s of 60 s, failed for 1 s");
  }

  private static Judgement recovery(
      double seconds, double unhealthySeconds, boolean isFaultActive, boolean neededOperator) {
    return Criteria.recovery(
            new Recovery(true, isFaultActive, seconds, unhealthySeconds, neededOperator))
        .judgement();
  }

  private static Criterion dataLoss(
      boolean isFinal, long acknowledged, long lost, long unjudged, boolean isBeyondRetention) {
    DataLoss loss = new DataLoss(acknowledged, lost, unjudged, 0, Map.of(), false);
    return Criteria.dataLoss(loss, isFinal, isBeyondRetention);
  }
}
