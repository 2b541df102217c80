package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillAlertsIT {
  private static final DrillPart PER_JOB =
      TestScenarios.read(
              "{name: a, duration: 1m, topology: {nodes: [{role: etcd}]}, drill: {perJobAlerts: true}}")
          .drill()
          .orElseThrow();

  @ParameterizedTest
  @CsvSource({
    "used > 0.9, MAX",
    "0.9 <= used, MAX",
    "up == 0, MAX",
    "free / size < 0.1, MIN",
    "0.1 > free, MIN",
    "(free <= 0.1) and used > 0, MIN"
  })
  void anAlertOfAJobHasTheValueOfItsWorstHost(String expression, AggregateOperator worst)
      throws BadFileException {
    String text = "groups: [{name: a, rules: [{alert: A, expr: '%s'}]}]".formatted(expression);
    List<RuleGroup> groups = RuleFile.read("rules", text, RuleFile.Dialect.DEFAULT).groups();

    Expr adapted = DrillAlerts.adapt(groups, PER_JOB).get(0).rules().get(0).expression();

    assertThat(((Expr.Aggregate) adapted).operator()).isEqualTo(worst);
  }
}
