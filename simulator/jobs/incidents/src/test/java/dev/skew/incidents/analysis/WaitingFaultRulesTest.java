package dev.skew.incidents.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a check of rules knows about a fault that waits for a condition. */
class WaitingFaultRulesTest {

  private static final String STORY =
      """
      name: outage
      duration: 70s
      topology: { nodes: [{ role: service, service: api }] }
      services: { graph: [{ name: api }] }
      workloads: [{ name: users, target: services, start: 2s, open: { rate: 1/s } }]
      timeline:
        - { when: { metric: %s, for: 30s }, command: chaos service fail --service api --share 0.5 }
      """;

  private static MonitoredRun run(String condition) {
    Scenario scenario = TestScenarios.read(STORY.formatted(condition));
    return MonitoredRun.of(
        Optional.empty(),
        RunRequest.of(scenario, 1),
        AlertingConfig.of(List.of()),
        new Simulation());
  }

  @Test
  void itExercisesRulesFromWhenItHappens() {
    MonitoredRun run = run("up == 1");

    assertThat(run.faults(run.request().scenario()).faults()).isNotEmpty();
    assertThat(run.faultNanos()).isBetween(30 * SimTime.SECOND, 60 * SimTime.SECOND);
  }

  @Test
  void itExercisesNoRuleIfItNeverHappens() {
    MonitoredRun run = run("up == 7");

    assertThat(run.faults(run.request().scenario()).faults()).isEmpty();
  }
}
