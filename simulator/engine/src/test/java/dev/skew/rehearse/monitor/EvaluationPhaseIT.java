package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A seed can put the evaluations of a group at any offset within its interval, including none. */
class EvaluationPhaseIT {

  private static final Scenario SCENARIO =
      TestScenarios.read("{ name: n, duration: 1s, topology: { nodes: [{ role: etcd }] } }");

  @Test
  void aGroupThatIsDueAtTheStartIsEvaluatedThen() throws BadFileException {
    String text = "groups: [{ name: g, interval: 2ms, rules: [{ record: r, expr: vector(1) }] }]";
    List<RuleGroup> groups = RuleFile.read("r.yml", text, RuleFile.Dialect.DEFAULT).groups();

    List<Double> evaluations =
        LongStream.rangeClosed(1, 6).mapToObj(seed -> evaluations(groups, seed)).toList();

    assertThat(evaluations).containsOnly(500.0, 501.0);
  }

  private static double evaluations(List<RuleGroup> groups, long seed) {
    RunRequest request = RunRequest.of(SCENARIO, seed);
    Monitoring monitoring = new Monitoring(request, groups);
    new Simulation().run(request, monitoring);
    return new ScrapedScenario(monitoring).sum("count_over_time(r[1m])", 1);
  }
}
