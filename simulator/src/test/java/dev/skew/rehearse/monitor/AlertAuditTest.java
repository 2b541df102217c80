package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.UnsentRules;
import dev.skew.observe.pager.UnsentRules.Entry;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertAuditTest {
  private static final String SCENARIO =
      """
      name: s
      duration: 40s
      topology: { nodes: [{ role: store, count: 3 }] }
      monitoring: { external_labels: { site: %s } }
      """;
  private static final String RULES =
      "groups: [{ name: a, interval: 5s, rules: [{ alert: Up, expr: count(up) > 0, labels: { severity: warning } }] }]";
  private static final String ROUTING =
      """
      route: { receiver: nobody, group_wait: 1s, routes: [{ receiver: pager, matchers: [site=eu] }] }
      receivers: [{ name: nobody }, { name: pager, pagerduty_configs: [{ routing_key: key }] }]
      """;

  @ParameterizedTest
  @CsvSource({"eu, 1", "us, 0"})
  void anExternalLabelDecidesWhetherAnAlertPages(String site, int pages) throws BadFileException {
    Scenario scenario = TestScenarios.read(SCENARIO.formatted(site));
    List<RuleGroup> rules =
        RuleFile.read("rules.yml", RULES, scenario.monitoring().dialect()).groups();
    AlertingConfig config =
        new AlertingConfig(rules, List.of(), Optional.of(Routing.read("am.yml", ROUTING)));
    Monitoring run = ScrapedScenario.of(scenario, rules).monitoring();
    long endNanos = scenario.duration().toNanos();

    AlertAudit audit = new AlertAudit(run, config, new RuleErrors(run), endNanos);

    assertThat(audit.pagingRules()).hasSize(pages);
    assertThat(audit.alarms()).hasSize(pages);
    assertThat(run.alerts(config.routingOutsideDrill(scenario), endNanos).pages()).hasSize(pages);
  }

  @ParameterizedTest
  @CsvSource({"Watchdog, 6, 0", "DeadMansSwitch, 6, 0", "Up, 6, 1", "Watchdog, 5, 1"})
  void aHeartbeatThatReadsSeriesIsNoPage(String name, int model, int pages)
      throws BadFileException {
    Scenario scenario = TestScenarios.read(SCENARIO.formatted("eu") + "model: " + model);
    String text = RULES.replace("alert: Up", "alert: " + name);
    List<RuleGroup> rules =
        RuleFile.read("rules.yml", text, scenario.monitoring().dialect()).groups();
    AlertingConfig config =
        new AlertingConfig(rules, List.of(), Optional.of(Routing.read("am.yml", ROUTING)));
    Monitoring run = ScrapedScenario.of(scenario, rules).monitoring();

    AlertAudit audit =
        new AlertAudit(run, config, new RuleErrors(run), scenario.duration().toNanos());

    assertThat(audit.pagingRules()).hasSize(pages);
    assertThat(audit.alarms()).hasSize(pages);
  }

  @Test
  void onlyTheUnsentOneOfTwoRulesWithOneNameReachesNobody() throws BadFileException {
    Scenario scenario = TestScenarios.read(SCENARIO.formatted("eu"));
    String text =
        """
        groups:
        - name: a
          interval: 5s
          rules:
          - { alert: Up, expr: count(up) > 0 }
          - { alert: Up, expr: count by (job) (up) > 0 }
        """;
    List<RuleGroup> rules =
        RuleFile.read("rules.yml", text, scenario.monitoring().dialect()).groups();
    List<Rule.Alerting> alerts = AlertingConfig.of(rules).alerts();
    UnsentRules unsent =
        new UnsentRules(
            List.of(Entry.sent(alerts.get(0)), Entry.unsent(alerts.get(1), "not loaded")));
    Routing routing = Routing.read("am.yml", ROUTING).withUnsent(unsent);
    Monitoring run = ScrapedScenario.of(scenario, rules).monitoring();

    AlertAudit audit =
        new AlertAudit(
            run,
            new AlertingConfig(rules, List.of(), Optional.of(routing)),
            new RuleErrors(run),
            scenario.duration().toNanos());

    assertThat(audit.deliveries())
        .map(
            each ->
                tuple(
                    each.episode().labels().has("job"),
                    each.notifiedMillis().isPresent(),
                    each.problem()))
        .containsOnly(tuple(false, true, ""), tuple(true, false, "not loaded"));
  }
}
