package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;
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

  @Test
  void drillsShareTheirSeriesOnlyIfSystemAndMetricsAreEqual() throws BadFileException {
    List<Labels> first = series("first", 1, "node_load1");

    assertThat(series("second", 1, "node_load1")).isSameAs(first);
    assertThat(series("first", 3, "node_load1")).hasSizeGreaterThan(first.size());
    assertThat(series("first", 1, "etcd_server_has_leader"))
        .extracting(Labels::metric)
        .contains("etcd_server_has_leader");
  }

  private static List<Labels> series(String name, int members, String metric)
      throws BadFileException {
    String drill =
        """
      name: %s
      duration: 1m
      topology: { nodes: [{ role: etcd, count: %d }] }
      drill: { level: 1, title: %s }
      """
            .formatted(name, members, name);
    String rules =
        "groups: [{ name: a, rules: [{ alert: Gone, expr: absent(%s) }] }]".formatted(metric);
    return DrillAlerts.seriesReadBy(
        RuleFile.read("rules", rules, RuleFile.Dialect.DEFAULT).groups(),
        TestScenarios.read(drill));
  }
}
