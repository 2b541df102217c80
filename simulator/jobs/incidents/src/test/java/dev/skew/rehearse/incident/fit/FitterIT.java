package dev.skew.rehearse.incident.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.SimulatedIncident;
import java.util.List;
import org.junit.jupiter.api.Test;

class FitterIT {
  @Test
  void correctsASizeThatQueueingInflates() {
    Analysis analysis =
        analyze(
            "store",
            "{ at: 62s, for: 70s, fault: chaos node disk --fault slow --latency 50ms --nodes store-1 }");

    Fit fit = fit(analysis, 4);

    assertThat(analysis.findings().get(0).size()).isGreaterThan(0.058);
    assertThat(fit.findings().get(0).size()).isCloseTo(0.05, within(0.006));
    assertThat(SimulatedIncident.seconds(fit.findings().get(0).start()))
        .isCloseTo(62, within(15.0));
    assertThat(fit.error()).isLessThan(fit.initialError());
    assertThat(fit.runs()).isEqualTo(4);
    assertThat(fit.unexplained()).isEmpty();
  }

  @Test
  void reportsUnexplainedDifferences() {
    Analysis analysis = analyze("etcd", "{ at: 100s, for: 60s, fault: chaos workload --factor 6 }");

    Fit fit = fit(analysis, Fitter.DEFAULT_RUNS);

    assertThat(fit.findings()).isEmpty();
    assertThat(fit.runs()).isEqualTo(1);
    assertThat(fit.unexplained())
        .isNotEmpty()
        .allMatch(each -> each.startsWith("committed proposals on etcd-"));
  }

  @Test
  void reportsAFindingThatTheScenarioLacks() {
    Analysis analysis =
        analyze("etcd", "{ at: 60s, for: 60s, fault: chaos node pause --nodes etcd-1 }");

    Fit fit =
        Fitter.fit(
            analysis, found -> SimulatedIncident.draft(analysis, List.of()).scenario(), 1, 1);

    assertThat(fit.unexplained())
        .anyMatch(each -> each.contains("do not show the pause of etcd-1"))
        .anyMatch(each -> each.startsWith("up on etcd-1: recorded 0, simulated 1"));
  }

  private static Analysis analyze(String role, String entry) {
    String yaml =
        SimulatedIncident.cluster(role, 3, 10) + "duration: 200s\ntimeline: [" + entry + "]\n";
    return SimulatedIncident.analyze(SimulatedIncident.export(yaml, 7));
  }

  private static Fit fit(Analysis analysis, int runs) {
    return Fitter.fit(
        analysis, found -> SimulatedIncident.draft(analysis, found).scenario(), 1, runs);
  }
}
