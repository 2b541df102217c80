package dev.skew.map.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.Opening;
import dev.skew.map.coverage.Components;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.Harm;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.HtmlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MapComponentTest {
  private final Scenario system;
  private final List<ApplicableFault> faults;

  MapComponentTest() throws ScenarioException {
    system =
        ScenarioReader.read(
            "own",
            """
            name: own
            duration: 10m
            topology:
              nodes:
                - { role: service, service: web }
                - { role: service, service: a }
                - { role: service, service: b }
            services:
              graph:
                - { name: web, endpoints: [{ name: GET /, calls: [a, b] }] }
                - { name: a }
                - { name: b }
            workloads: [{ name: users, target: services, open: { rate: 2/s } }]
            """);
    faults = ApplicableFaults.of(system).faults();
  }

  @Test
  void theGapsOfAnEquivalentComponentCountForBoth() {
    assertThat(MapComponent.all(map()))
        .map(each -> each.name() + each.like() + each.shown().stream().map(each::text).toList())
        .containsExactly(
            "web[][not run]", "a[][1 gap, 1 needless page]", "b[a][1 gap, 1 not tested]");
  }

  @Test
  void theGraphAndTheTablesLinkToEachComponentAndFailure() {
    CoverageMap map = map();
    List<Block> blocks = new ArrayList<>(List.of(MapGraph.section(map)));
    blocks.addAll(new MapSections(map, true, false, false, List.of()).findings());
    blocks.add(new ComponentSections(map, Optional.empty()).all());

    String page = HtmlWriter.page(new Document("Map", new Opening(), blocks));

    assertThat(
            Pattern.compile("href=\"#(.*?)\"").matcher(page).results().map(each -> each.group(1)))
        .contains("component-web", "component-b", "failure-app-errors-a", "failure-app-slow-a")
        .allSatisfy(id -> assertThat(page).containsOnlyOnce("id=\"" + id + "\""));
  }

  private CoverageMap map() {
    FaultResult gap =
        FaultResult.measured(failure("app-errors-a", Harm.Level.LASTING, 1, "app-errors-b"));
    List<FaultResult> results =
        List.of(
            FaultResult.measured(failure("app-outage-a", Harm.Level.LASTING, 2)),
            gap,
            gap.standingFor(fault("app-errors-b")),
            FaultResult.measured(failure("app-slow-a", Harm.Level.NONE, 2)),
            FaultResult.unmeasured(fault("app-outage-b"), FaultResult.Reason.ABORTED));
    RequestCounts.Count healthy = new RequestCounts.Count(100, 0, 0);
    return new CoverageMap(
        "own",
        new Components(system, faults),
        results,
        0,
        List.of(),
        healthy,
        CoverageMap.Paging.OWN_ROUTING,
        CoverageMap.Method.EXHAUSTIVE,
        false);
  }

  private Failure failure(String name, Harm.Level level, int pagedRuns, String... alike) {
    Failure.Alert page =
        new Failure.Alert(
            "Errors",
            Failure.Response.PAGES,
            60_000,
            true,
            OptionalLong.empty(),
            false,
            new Failure.Firings(1, false));
    return Failure.observed(
            fault(name),
            new Failure.Impact(new Harm(level, 0.2, false), false, 600_000, 600_000),
            new Failure.Alerting(2, pagedRuns, List.of(page), 1))
        .with(Stream.of(alike).map(this::fault).toList(), List.of());
  }

  private ApplicableFault fault(String name) {
    return faults.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }
}
