package example.lock;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.observe.exposition.OpenMetricsDump;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.fit.Fit;
import dev.skew.rehearse.incident.fit.Fitter;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.incident.metrics.MetricsDump;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class LockAnalysisIT {

  private static final Path SCENARIO = Path.of("stuck-locks.yaml");

  @Test
  void findsTheStallInADump() throws Exception {
    Scenario scenario = ScenarioReader.read(SCENARIO);

    List<Finding> findings = analyze(scenario).findings();

    assertThat(findings)
        .extracting(Finding::command)
        .containsExactly("chaos lock stall-expiry --nodes lock-0");
    assertThat(findings.get(0).start())
        .isCloseTo(scenario.start().plusSeconds(60), within(15, SECONDS));
    assertThat(findings.get(0).end())
        .isCloseTo(scenario.start().plusSeconds(120), within(15, SECONDS));
  }

  @Test
  void findsNothingInAHealthyRun() throws Exception {
    assertThat(analyze(ScenarioReader.read(SCENARIO).withTimeline(List.of())).findings()).isEmpty();
  }

  @Test
  void theDraftReproducesTheStall() throws Exception {
    Analysis analysis = analyze(ScenarioReader.read(SCENARIO));
    Draft draft = Draft.of(new Timeline("", List.of()));

    Fit fit = Fitter.fit(analysis, found -> draft.withMetrics(analysis, found).scenario(), 1, 1);

    assertThat(draft.withMetrics(analysis, List.of()).yaml()).contains("locks:\n  lease: 10s");
    assertThat(fit.series()).anyMatch(each -> each.name().equals("held locks"));
    assertThat(fit.unexplained()).noneMatch(each -> each.contains("stalled expiry"));
  }

  private static Analysis analyze(Scenario scenario) throws Exception {
    RunRequest request = RunRequest.of(scenario, 1);
    Monitoring monitoring = new Monitoring(request, List.of());
    new Simulation().run(request, monitoring);
    StringBuilder dump = new StringBuilder();
    OpenMetricsDump.write(monitoring.series(), dump);
    return Analysis.of(MetricsDump.read("locks.om", dump.toString().getBytes(UTF_8)));
  }
}
