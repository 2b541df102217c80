package dev.skew.map.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.map.coverage.Components;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.Harm;
import dev.skew.map.coverage.Maps;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.runs.document.Printer;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.TerminalWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MapActionTest {
  private static final String SYSTEM =
      """
      name: own
      duration: 10m
      topology:
        nodes:
          - { role: service, service: web, count: 2 }
          - { role: service, service: db }
          - { role: service, service: lone }
      services:
        graph:
          - { name: web, endpoints: [{ name: GET /, calls: [db] }] }
          - { name: db }
          - { name: lone }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      """;

  private final Scenario system;
  private final List<ApplicableFault> faults;

  MapActionTest() throws ScenarioException {
    system = ScenarioReader.read("own", SYSTEM);
    faults = ApplicableFaults.of(system).faults();
  }

  @Test
  void theChangeThatRemovesTheMostHarmFollowsUnreachedComponents() {
    CoverageMap map =
        map(
            gap("app-outage-db", 1, null),
            gap("app-errors-web", 0.6, "Errors"),
            gap("app-backend-down-web", 0.5, "Errors"),
            FaultResult.unmeasured(fault("app-outage-lone"), FaultResult.Reason.UNREACHED));

    assertThat(MapAction.of(map))
        .map(each -> each.text() + " " + each.faults())
        .containsExactly(
            "Say what calls lone, to test 1 more fault. [app-outage-lone]",
            "Make your alert Errors page, to close 2 gaps. [app-errors-web, app-backend-down-web]",
            "Write your own alert for db, to close 1 gap. [app-outage-db]");
    assertThat(MapText.summary(map).get(1)).startsWith("No request or job reaches lone");
  }

  @Test
  void anAlertOnAnAssumedMetricIsNotSaidToFireAlready() {
    assertThat(new MapFix.RouteAlert("Errors", Failure.Obstacle.ROUTING).how().get(0).plain())
        .startsWith("Errors already fires");
    assertThat(
            new MapFix.RouteAlert("Errors", Failure.Obstacle.ASSUMED_METRIC).how().get(0).plain())
        .startsWith("Errors fires only if you export its metric");
  }

  @Test
  void aSentenceSaysWhatBreaksBeforeItNamesTheFault() {
    CoverageMap map =
        map(gap("app-backends-down-web", 1, null), gap("host-oom-loop-web", 0.25, null));

    assertThat(map.gaps())
        .map(each -> new FailureText(map).withName(each).plain())
        .containsExactly(
            "All instances of web are down: every request fails, and nobody is paged. [app-backends-down-web]",
            "In web, one server leaks memory and is killed about every minute: 25 % of requests fail, and nobody is paged. [host-oom-loop-web]");
  }

  @Test
  void aSentenceDoesNotStateAnExtrapolatedShareAsExact() {
    assertThat(sentenceOnAQuickMap(0.05)).contains(": about 5 % of requests fail");
    assertThat(sentenceOnAQuickMap(1)).contains(": every request fails");
  }

  private String sentenceOnAQuickMap(double share) {
    Failure failure =
        Failure.observed(
            fault("app-errors-web"),
            new Failure.Impact(new Harm(Harm.Level.LASTING, share, false), false, 600_000, 120_000),
            new Failure.Alerting(1, 0, List.of(), 0));
    return new FailureText(map(FaultResult.measured(failure))).sentence(failure);
  }

  @Test
  void everyHeadlineHasTheValuesOfItsTarget() {
    assertThat(faults)
        .map(ApplicableFault::headline)
        .isNotEmpty()
        .noneMatch(each -> each.contains("${"));
  }

  @Test
  void noGapWithTheLargestHarmIsLeftOut() {
    List<String> worst =
        List.of(
            "app-outage-web",
            "app-outage-db",
            "app-stalled-web",
            "app-stalled-db",
            "app-backends-down-web",
            "app-backends-down-db");
    CoverageMap map =
        map(
            Stream.concat(
                    worst.stream().map(each -> gap(each, 1, null)),
                    Stream.of(gap("app-errors-web", 0.2, null)))
                .toArray(FaultResult[]::new));
    List<Failure> described = map.gaps().subList(0, 1);

    String text = text(new MapReview(map).worstGapsExcept(described));

    assertThat(worst)
        .filteredOn(each -> !text.contains(each))
        .containsExactly(described.get(0).name());
    assertThat(text).doesNotContain("app-errors-web");
    assertThat(new MapReview(map).lesserGapsExcept(described))
        .contains("1 smaller gap (up to 20 % fail)");
  }

  @Test
  void theLossOfAnUnreachedComponentIsListedAsNotTested() {
    CoverageMap map =
        map(
            gap("app-backends-down-web", 1, null),
            gap("app-backends-down-db", 0.5, null),
            FaultResult.unmeasured(fault("app-backends-down-lone"), FaultResult.Reason.UNREACHED));

    assertThat(text(new MapReview(map).losses()))
        .contains("no page     web (100 % fail), db (50 % fail)", "not tested  lone");
  }

  private static String text(Section section) {
    return Printer.plainText(printer -> TerminalWriter.write(section, printer));
  }

  private CoverageMap map(FaultResult... results) {
    return new CoverageMap(
        "own",
        new Components(system, faults),
        List.of(results),
        0,
        List.of(),
        new RequestCounts.Count(100, 0, 0),
        CoverageMap.Paging.OWN_ROUTING,
        CoverageMap.Method.EXHAUSTIVE,
        false);
  }

  private FaultResult gap(String name, double share, @Nullable String ownAlert) {
    return FaultResult.measured(
        new Failure(
            fault(name),
            new Failure.Impact(new Harm(Harm.Level.LASTING, share, false), false, 600_000, 600_000),
            new Failure.Alerting(2, 0, List.of(), 0),
            new Failure.Remedy(
                Optional.empty(), Optional.ofNullable(ownAlert), /* isMiswired= */ false),
            List.of(),
            List.of()));
  }

  private ApplicableFault fault(String name) {
    return faults.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }

  @Test
  void aPageWithoutARoutingIsSaidToBeAssumed() {
    CoverageMap own = Maps.map(Maps.failure(Maps.OUTAGE, 60));
    CoverageMap assumed =
        new CoverageMap(
            own.system(),
            own.components(),
            own.results(),
            0,
            List.of(),
            own.healthy(),
            CoverageMap.Paging.SEVERITY,
            own.method(),
            false);

    assertThat(MapText.summary(assumed))
        .anyMatch(line -> line.startsWith("Without an Alertmanager configuration"));
    assertThat(MapText.summary(own)).noneMatch(line -> line.contains("Alertmanager"));
  }
}
