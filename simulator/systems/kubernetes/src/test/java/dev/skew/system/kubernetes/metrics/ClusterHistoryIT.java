package dev.skew.system.kubernetes.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterHistoryIT {
  private static final ScrapedScenario RUN = ObjectsScenario.run("history: 1d\n");

  @ParameterizedTest
  @ValueSource(ints = {-80_000, -3_617, -20, 0, 5, 20, 50, 100})
  void thePastIsHealthyAndJoinsTheRun(int second) {
    assertThat(RUN.sum("time() - kube_cronjob_status_last_successful_time", second))
        .isBetween(0.0, 80.0);
    assertThat(RUN.sum("kube_cronjob_next_schedule_time - time()", second)).isBetween(-15.0, 60.0);
    assertThat(RUN.series("time() - kube_job_status_start_time > 120", second)).isEmpty();
    assertThat(
            RUN.series(
                "kube_pod_created > time() or container_start_time_seconds > time()", second))
        .isEmpty();
    assertThat(RUN.series("up{job=\"service\"} == 1 and on (pod) kube_pod_info", second))
        .hasSize(2);
    assertThat(RUN.sum("resets(container_cpu_usage_seconds_total[1h])", second)).isZero();
    assertThat(RUN.sum("rate(container_cpu_usage_seconds_total{container=\"web\"}[5m])", second))
        .isPositive();
  }

  @Test
  void podsThatOnlyThePeakOfADayNeedsAreAWarning() {
    String scenario =
        ObjectsScenario.TEXT
                .replace("rate: 4/s", "rate: 4/s, daily: { peak: '12:00', trough: 10% }")
                .replace("work: 5ms", "work: 200ms")
            + "history: 5m\n";

    assertThat(Calibration.warningsOf(RunRequest.of(TestScenarios.read(scenario), 1)))
        .anyMatch(each -> each.contains("exists only at other times of the day"));
  }

  @Test
  void jobsAndTheirPodsHaveNoPast() {
    String ofJobs = "{pod=~\"report.*\"} or kube_job_info";

    assertThat(RUN.series(ofJobs, -1)).isEmpty();
    assertThat(RUN.series(ofJobs, 90)).isNotEmpty();
    assertThat(RUN.series("count(container_memory_rss{container=\"report\"}) > 1", 90)).isEmpty();
    assertThat(RUN.monitoring().historyWarnings()).isEmpty();
  }
}
