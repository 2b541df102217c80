package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A monitoring system that only rules read keeps no history of other metrics. */
class RestrictedMonitoringIT {

  private static final Scenario SCENARIO =
      TestScenarios.read(
          """
     name: n
     duration: 2m
     topology: { nodes: [{ role: etcd }] }
     timeline: [{ at: 10s, fault: chaos host cpu-hog --nodes 1 }]
     """);

  private static ScrapedScenario run(String expression, String summary, boolean isRestricted)
      throws BadFileException {
    String text =
        "groups: [{ name: g, interval: 15s, rules: [{ alert: A, expr: '%s', annotations: { summary: '%s' } }] }]"
            .formatted(expression, summary);
    RunRequest request = RunRequest.of(SCENARIO, 1);
    Monitoring monitoring =
        new Monitoring(request, RuleFile.read("r.yml", text, RuleFile.Dialect.DEFAULT).groups());
    if (isRestricted) {
      monitoring.restrictTo(List.of());
    }
    new Simulation().run(request, monitoring);
    return new ScrapedScenario(monitoring);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "node_load1 > 4 | s",
        "max({__name__=~\"node_load.*\"}) > 4 | s",
        "count({job=\"node\"}) > 50 and on() vector(time() % 120) > 60 | s",
        "scrape_samples_scraped > 50 and on() node_load1 > 4 | s",
        "node_load1 > 4 | {{ query \"node_filefd_allocated\" }}"
      })
  void alertsAreTheSame(String expression, String summary) throws BadFileException {
    assertThat(run(expression, summary, true).monitoring().episodes())
        .isNotEmpty()
        .isEqualTo(run(expression, summary, false).monitoring().episodes());
  }

  @Test
  void anUnreadSeriesKeepsOnlyItsFirstSample() throws BadFileException {
    ScrapedScenario run = run("node_load1 > 4", "s", true);

    assertThat(run.sum("count_over_time(node_load1[5m])", 120)).isEqualTo(8);
    assertThat(run.sum("count_over_time(node_load5[5m])", 120)).isEqualTo(1);
    assertThat(run.sum("count_over_time(node_filefd_maximum[5m])", 120)).isEqualTo(1);
  }
}
