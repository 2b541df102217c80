package dev.skew.rehearse.tune.report;

import static dev.skew.rehearse.tune.coverage.Maps.NEVER;
import static dev.skew.rehearse.tune.coverage.Maps.NONE;
import static dev.skew.rehearse.tune.coverage.Maps.OUTAGE;
import static dev.skew.rehearse.tune.coverage.Maps.failure;
import static dev.skew.rehearse.tune.coverage.Maps.fault;
import static dev.skew.rehearse.tune.coverage.Maps.map;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.coverage.CoverageMap;
import dev.skew.rehearse.tune.coverage.Failure;
import dev.skew.rehearse.tune.coverage.Harm;
import dev.skew.rehearse.tune.report.Requirement.RequirementResult;
import dev.skew.rehearse.tune.report.Requirement.Status;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class MapGateTest {
  private static Status status(String requirement, CoverageMap map, boolean allowsUntested) {
    return result(requirement, map, allowsUntested, false).status();
  }

  @SuppressWarnings("NullAway") // the gate reads only the map
  private static RequirementResult result(
      String requirement, CoverageMap map, boolean allowsUntested, boolean allowsAssumed) {
    Tuning tuning =
        new Tuning(
            "",
            null,
            0,
            0,
            0,
            null,
            null,
            null,
            null,
            null,
            null,
            Optional.empty(),
            null,
            null,
            null,
            null,
            null,
            null,
            Optional.of(map),
            Optional.empty());
    return new MapGate(tuning, allowsUntested, allowsAssumed)
        .evaluate(Requirement.parse(requirement).get(0));
  }

  private static CoverageMap with(
      CoverageMap map, List<CoverageMap.Skipped> skipped, List<String> untested) {
    return new CoverageMap(
        "s", map.components(), map.failures(), skipped, untested, map.healthy(), false);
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
    CoverageMap map = with(map(failure(OUTAGE, NEVER)), List.of(), List.of("Heap"));

    assertThat(status("coverage>=90%", map, false)).isEqualTo(Status.NOT_TESTED);
    assertThat(status("coverage>=90%", map, true)).isEqualTo(Status.NOT_MET);
  }

  @Test
  void aFaultWithoutAResultDoesNotPass() {
    CoverageMap map =
        with(
            map(failure(OUTAGE, 60)),
            List.of(new CoverageMap.Skipped(fault("b"), CoverageMap.Reason.ABORTED, "")),
            List.of());

    assertThat(status("coverage>=100%", map, false)).isEqualTo(Status.NOT_TESTED);
    assertThat(status("coverage>=100%", map, true)).isEqualTo(Status.MET);
  }

  @Test
  void aPageOnAnAssumedBindingCountsOnlyIfAllowed() {
    Failure.Alert page =
        new Failure.Alert("Down", Failure.Response.PAGES, 60_000, true, OptionalLong.empty(), true);
    CoverageMap map =
        map(
            new Failure(
                fault("a"), OUTAGE, 600_000, 1, 1, List.of(page), 0, List.of(), Optional.empty()));

    RequirementResult strict = result("coverage>=100%", map, true, false);

    assertThat(strict.status()).isEqualTo(Status.NOT_TESTED);
    assertThat(strict.failure()).contains("down-a pages only on assumed bindings");
    assertThat(result("coverage>=100%", map, false, true).status()).isEqualTo(Status.MET);
  }
}
