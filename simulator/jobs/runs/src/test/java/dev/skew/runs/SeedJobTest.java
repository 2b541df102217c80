package dev.skew.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

public class SeedJobTest {

  public static final String SCENARIO =
      """
      name: partition
      duration: 80s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline: [{ at: [5s, 10s], for: 60s, fault: chaos network partition --nodes leader }]
      expect: [{ alert: Leaderless }]
      """;
  public static final String RULES =
      """
      groups:
        - name: etcd
          interval: 15s
          rules:
            - { alert: Leaderless, expr: etcd_server_has_leader == 0, for: 15s, labels: { severity: page } }
            - { alert: Fraud, expr: fraud_score > 1 }
      """;

  private final RunRequest run = RunRequest.of(TestScenarios.read(SCENARIO), 1);
  private final AlertingConfig alerting;

  SeedJobTest() throws BadFileException {
    alerting =
        AlertingConfig.of(
            RuleFile.read("rules.yml", RULES, MonitoringProfile.DEFAULT.dialect()).groups());
  }

  @Test
  void detailsAddToTheReportWithoutChangingTheRun() {
    SeedReport plain = runWhole(SeedRequest.ofSweep(run, alerting));
    SeedReport detailed =
        runWhole(new SeedRequest(run, alerting, true, EnumSet.allOf(SeedRequest.Detail.class)));

    assertThat(plain.run().passed()).isTrue();
    assertThat(plain.isComplete()).isTrue();
    assertThat(plain.telemetry()).isEmpty();
    assertThat(detailed.run().report().traceHash()).isEqualTo(plain.run().report().traceHash());
    assertThat(detailed.run().alerts().episodes())
        .filteredOn(each -> each.firedAtMillis().isPresent())
        .extracting(AlertEpisode::alertName)
        .containsExactly("Leaderless");
    assertThat(detailed.overview()).isPresent();
    assertThat(detailed.alertWarnings())
        .singleElement()
        .asString()
        .startsWith("Fraud was not tested");
  }

  @Test
  void aRunInSlicesGivesTheSameReport() {
    SeedRequest request = SeedRequest.ofSweep(run, alerting);

    Optional<SeedReport> report;
    try (SeedJob.Sliced sliced = SeedJob.start(request, RunListener.NONE, () -> 0)) {
      assertThat(sliced.advanceFor(Duration.ZERO)).isEmpty();
      do {
        report = sliced.advanceFor(Duration.ZERO);
      } while (report.isEmpty());
    }

    assertThat(JsonText.object(report.get()::writeJson))
        .isEqualTo(JsonText.object(runWhole(request)::writeJson));
  }

  private static SeedReport runWhole(SeedRequest request) {
    return SeedJob.run(request, RunListener.NONE, new Simulation(), () -> 0);
  }
}
