package dev.skew.map.gate;

import static dev.skew.map.coverage.Maps.NEVER;
import static dev.skew.map.coverage.Maps.NONE;
import static dev.skew.map.coverage.Maps.OUTAGE;
import static dev.skew.map.coverage.Maps.failure;
import static dev.skew.map.coverage.Maps.fault;
import static dev.skew.map.coverage.Maps.map;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.gate.Gate;
import dev.skew.judge.gate.Requirement;
import dev.skew.judge.gate.Requirement.RequirementResult;
import dev.skew.judge.gate.Requirement.Status;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.FaultResult.Reason;
import dev.skew.map.coverage.Harm;
import dev.skew.map.coverage.Maps;
import dev.skew.map.coverage.Variation;
import dev.skew.rehearse.assume.Alternative;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.CatalogEntry;
import dev.skew.rehearse.tune.IncidentTarget;
import dev.skew.rehearse.tune.PlannedFault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MapGateTest {
  private static Status status(String requirement, CoverageMap map, boolean allowsUntested) {
    return result(requirement, map, map, allowsUntested, false).status();
  }

  private static RequirementResult result(
      String requirement,
      CoverageMap map,
      CoverageMap baseline,
      boolean allowsUntested,
      boolean allowsAssumed) {
    Gate gate =
        new Gate(Requirement.parse(requirement), false, allowsUntested, false, allowsAssumed);
    return new MapGate(gate, map, Optional.of(baseline)).evaluate(gate.requirements().get(0));
  }

  @Test
  void boundsTheWorstGap() {
    CoverageMap small = map(failure(new Harm(Harm.Level.LASTING, 0.03, false), NEVER));

    assertThat(status("silent-harm<=5%", small, false)).isEqualTo(Status.MET);
    assertThat(status("silent-harm<=2%", small, false)).isEqualTo(Status.NOT_MET);
    assertThat(status("coverage>=50%", small, false)).isEqualTo(Status.NOT_MET);
  }

  @Test
  void isNotMetByASystemThatNothingHurts() {
    assertThat(status("coverage>=90%", map(failure(NONE, NEVER)), true))
        .isEqualTo(Status.NOT_TESTED);
  }

  @Test
  void anUntestedRuleLeavesAGapOpen() {
    CoverageMap map = map(map(failure(OUTAGE, NEVER)).results(), List.of("Heap"));

    assertThat(status("coverage>=90%", map, false)).isEqualTo(Status.NOT_TESTED);
    assertThat(status("coverage>=90%", map, true)).isEqualTo(Status.NOT_MET);
  }

  @ParameterizedTest
  @EnumSource(names = {"ABORTED", "RARE_JOB", "SAMPLED"})
  void aFaultWithoutAResultDoesNotPass(Reason reason) {
    CoverageMap map = map(failure(OUTAGE, 60), FaultResult.unmeasured(fault("b"), reason));

    for (String each : List.of("coverage>=100%", "silent-harm<=1%", "new-gaps<=0")) {
      assertThat(status(each, map, false)).isEqualTo(Status.NOT_TESTED);
      assertThat(result(each, map, map, true, false).verdict())
          .startsWith("met")
          .endsWith("without 1 untested fault");
    }
  }

  @Test
  void aGapIsNewIfTheBaselineSkippedItAndOpenIfItWasNotTested() {
    CoverageMap now = map(failure(OUTAGE, NEVER));

    assertThat(result("new-gaps<=0", now, map(Reason.REFUSED), false, false).status())
        .isEqualTo(Status.NOT_MET);
    assertThat(result("new-gaps<=0", now, map(Reason.ABORTED), false, false).failure())
        .startsWith("not tested")
        .endsWith("down-a has no result in the baseline");
  }

  @Test
  void theFaultOfAnEquivalentComponentIsNotTestedIfItsStandInIsNot() {
    FaultResult alike = FaultResult.unmeasured(fault("b"), Reason.ABORTED).standingFor(fault("c"));

    assertThat(status("coverage>=100%", map(failure(OUTAGE, 60), alike), false))
        .isEqualTo(Status.NOT_TESTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"coverage>=100%", "silent-harm<=1%", "new-gaps<=0"})
  void aConditionalResultCountsAsAssumedOnlyIfAllowed(String requirement) {
    Failure paged = failure(OUTAGE, 60);
    Failure silent = failure(OUTAGE, NEVER);
    List<Alternative> changes = List.of(Maps.alternative("a:b.timeout", "3s", "none"));
    CoverageMap lucky = map(Maps.varied(paged, new Variation(changes, silent)));
    CoverageMap unlucky = map(Maps.varied(silent, new Variation(changes, paged)));

    assertThat(result(requirement, lucky, map(paged), true, false).failure())
        .startsWith("not tested")
        .contains("down-a pages only if a's calls to b time out");
    assertThat(result(requirement, unlucky, map(paged), true, false).status())
        .isEqualTo(Status.NOT_TESTED);
    assertThat(result(requirement, lucky, map(paged), false, true).status()).isEqualTo(Status.MET);
    assertThat(result(requirement, unlucky, map(paged), false, true).status())
        .isEqualTo(Status.NOT_MET);
  }

  @Test
  void aPageOnAnAssumedBindingCountsOnlyIfAllowed() {
    Failure.Alert page =
        new Failure.Alert(
            "Down",
            Failure.Response.PAGES,
            60_000,
            true,
            OptionalLong.empty(),
            true,
            new Failure.Firings(1, false));
    CoverageMap map =
        map(
            Failure.observed(
                fault("a"),
                new Failure.Impact(OUTAGE, false, 600_000, 600_000),
                new Failure.Alerting(1, 1, List.of(page), 0)));

    RequirementResult strict = result("coverage>=100%", map, map, true, false);

    assertThat(strict.status()).isEqualTo(Status.NOT_TESTED);
    assertThat(strict.failure())
        .contains("down-a pages only if the metrics of Down behave as Skew assumes");
    assertThat(result("coverage>=100%", map, map, false, true).status()).isEqualTo(Status.MET);
  }

  @ParameterizedTest
  @ValueSource(strings = {"coverage>=100%", "silent-harm<=5%", "new-gaps<=0"})
  void stoppedWorkMustNotifySomeone(String requirement) {
    FaultResult unnoticed = FaultResult.measured(Maps.stoppedWork(NEVER));
    CoverageMap silent = map(failure(OUTAGE, 60), unnoticed);
    CoverageMap noticed = map(failure(OUTAGE, 60), FaultResult.measured(Maps.stoppedWork(60)));
    CoverageMap without = map(failure(OUTAGE, 60));

    assertThat(unnoticed.outcome()).isEqualTo(FaultResult.Outcome.STOPS_WORK);
    assertThat(result(requirement, silent, without, true, true).failure())
        .contains("down-worker stops work, and notifies nobody");
    assertThat(result(requirement, silent, noticed, false, false).status())
        .isEqualTo(Status.NOT_MET);
    assertThat(result(requirement, noticed, without, false, false).status()).isEqualTo(Status.MET);
    assertThat(status("new-gaps<=0", silent, false)).isEqualTo(Status.MET);
  }

  @Test
  void stoppedWorkThatWarnsInsteadOfPagingIsNoNewGap() {
    CoverageMap paged = map(failure(OUTAGE, 60), FaultResult.measured(Maps.stoppedWork(60)));
    CoverageMap warned =
        map(failure(OUTAGE, 60), FaultResult.measured(Maps.stoppedWorkWithWarning()));

    assertThat(result("new-gaps<=0", warned, paged, false, false).status()).isEqualTo(Status.MET);
  }

  @Test
  void aPartialMapCanBreakABoundButCannotMeetOne() {
    CoverageMap silent = map(failure(OUTAGE, NEVER));

    assertThat(partial("silent-harm<=5%", silent)).isEqualTo(Status.NOT_MET);
    assertThat(partial("silent-harm<=5%", map(failure(OUTAGE, 60)))).isEqualTo(Status.NOT_TESTED);
    // Further faults can still raise the share that is covered.
    assertThat(partial("coverage>=50%", silent)).isEqualTo(Status.NOT_TESTED);
  }

  @Test
  void coverageIsTheShareOfHarmfulFaultsThatPage() {
    CoverageMap half = map(failure(OUTAGE, 60), FaultResult.measured(Maps.stoppedWork(NEVER)));

    assertThat(status("coverage>=50%", half, false)).isEqualTo(Status.MET);
    assertThat(result("coverage>=51%", half, half, false, false).measured()).startsWith("50");
    assertThat(status("coverage>=51%", half, false)).isEqualTo(Status.NOT_MET);
  }

  @Test
  void aHarmlessFaultIsJudgedOnlyIfItIsTheLargestOfItsFamily() {
    MapGate gate =
        gateOn(
            "recall>=1",
            map(
                List.of(
                    sized("slow", 1, NONE),
                    sized("slow", 2, OUTAGE),
                    sized("slow", 3, NONE),
                    sized("lossy", 1, NONE)),
                List.of()),
            false);

    assertThat(Stream.of("slow-1", "slow-2", "slow-3", "lossy-1", "unknown").filter(gate::judges))
        .containsExactly("slow-2", "slow-3", "lossy-1");
  }

  @ParameterizedTest
  @CsvSource({"false, NOT_TESTED", "true, MET"})
  void theResultForOneFaultIsOpenIfAnAssumptionDecidesIt(boolean allowsAssumed, Status status) {
    List<Alternative> changes = List.of(Maps.alternative("a:b.timeout", "3s", "none"));
    Failure lucky =
        Maps.varied(failure(OUTAGE, 60), new Variation(changes, failure(OUTAGE, NEVER)));
    MapGate gate = gateOn("recall>=1", map(lucky), allowsAssumed);
    Requirement recall = gate.gate().requirements().get(0);
    RequirementResult met = recall.result("down-a", 1, "1 of 1");

    assertThat(gate.unlessConditional(recall, "down-a", met).status()).isEqualTo(status);
    assertThat(gate.unlessConditional(recall, "down-b", met)).isEqualTo(met);
  }

  private static Status partial(String requirement, CoverageMap map) {
    MapGate gate = gateOn(requirement, map, false);
    return gate.evaluatePartial(gate.gate().requirements().get(0)).status();
  }

  private static MapGate gateOn(String requirement, CoverageMap map, boolean allowsAssumed) {
    Gate gate = new Gate(Requirement.parse(requirement), false, false, false, allowsAssumed);
    return new MapGate(gate, map, Optional.empty());
  }

  /** The result of a fault that is named after its family and its size, and raises no alert. */
  private static FaultResult sized(String family, int size, Harm harm) {
    PlannedFault planned =
        new PlannedFault(
            family + "-" + size,
            "",
            "",
            true,
            Optional.empty(),
            family,
            size,
            false,
            Optional.empty(),
            Optional.empty());
    return FaultResult.measured(
        Failure.observed(
            new ApplicableFault(
                planned, CatalogEntry.of(planned), new IncidentTarget("service", family, Map.of())),
            new Failure.Impact(harm, false, 600_000, 600_000),
            new Failure.Alerting(1, 0, List.of(), 0)));
  }
}
