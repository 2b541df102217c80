package dev.skew.alerts.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.UnsentRules;
import dev.skew.project.WiringReport;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WiringReportTest {
  private static final String PROMETHEUS =
      """
      rule_files: [a.rules.yml, b.rules.yml]
      alerting:
        alert_relabel_configs: [{ source_labels: [team], regex: x, action: drop }]
        alertmanagers: [{ static_configs: [{ targets: ["alertmanager:9093"] }] }]
      scrape_configs: [{ job_name: api, static_configs: [{ targets: ["api:8080"] }] }]
      """;
  private static final String ALERTMANAGER =
      """
      route: { receiver: p }
      receivers: [{ name: p, pagerduty_configs: [{ routing_key: abc }] }]
      """;

  /** Without it, the audit takes a file for a possible copy of the loaded ones. */
  private static final String OTHER_RULE = "  - { alert: Other, expr: up > 1 }\n";

  private static String down(String expression, String delay, String team) {
    return """
        groups:
        - name: a
          rules:
          - { alert: Down, expr: %s, for: %s, labels: { severity: critical, team: %s } }
        """
        .formatted(expression, delay, team);
  }

  private static Rule.Alerting rule(String text) throws BadFileException {
    RuleFile file = RuleFile.read("copy.yml", text, RuleFile.Dialect.DEFAULT);
    return (Rule.Alerting) file.groups().get(0).rules().get(0);
  }

  private static RepositoryFile file(String name, String text) {
    return new RepositoryFile(name, "", () -> text);
  }

  private static UnsentRules unsent(String first, String second, String unloaded) {
    return report(first, second, unloaded + OTHER_RULE).unsentRules();
  }

  /** Prometheus loads the first two files only. */
  private static WiringReport report(String first, String second, String unloaded) {
    List<RepositoryFile> files =
        List.of(
            file("prometheus.yml", PROMETHEUS),
            file("alertmanager.yml", ALERTMANAGER),
            file("a.rules.yml", first),
            file("b.rules.yml", second),
            file("c.rules.yml", unloaded));
    return WiringReport.of(files).orElseThrow();
  }

  private static UnsentRules threeRulesOfOneName() {
    return unsent(down("up == 0", "1m", "x"), down("up < 1", "1h", "z"), down("up < 1", "1m", "z"));
  }

  @ParameterizedTest
  @CsvSource({
    "up == 0, 1m, x, false",
    "up < 1, 1h, z, true",
    "up < 1, 1m, z, false",
    // Variants with other settings
    "up == 0, 5m, x, false",
    "up < 1, 1h, x, false",
    "up < 0.5, 1h, z, true"
  })
  void eachRuleOfOneNameHasItsOwnFate(String expression, String delay, String team, boolean isSent)
      throws BadFileException {
    Rule.Alerting rule = rule(down(expression, delay, team));

    assertThat(threeRulesOfOneName().reasonFor(rule).isEmpty()).isEqualTo(isSent);
  }

  @Test
  void anUnloadedCopyOfALoadedRuleIsSent() throws BadFileException {
    String copied = down("up < 1", "1m", "z");

    assertThat(unsent(down("up == 0", "1m", "x"), copied, copied).reasonFor(rule(copied)))
        .isEmpty();
  }

  @Test
  void aRuleThatMayNotBeLoadedIsAStatedAssumption() {
    String first = down("up == 0", "1m", "z");
    String second = down("up < 1", "1h", "z");
    String unloaded = down("up < 1", "1m", "z");

    assertThat(report(first, second, unloaded).assumption().orElseThrow())
        .contains("loads and sends 1 of 3 alerts");
    assertThat(report(first, second, unloaded + OTHER_RULE).assumption()).isEmpty();
  }

  @Test
  void anExceptedVersionLeavesTheAuditedRuleUnsent() throws BadFileException {
    Rule.Alerting earlier = rule(down("up != 1", "1m", "x"));

    UnsentRules unsent = threeRulesOfOneName().except(List.of(earlier));

    assertThat(unsent.reasonFor(earlier)).isEmpty();
    assertThat(unsent.reasonFor(rule(down("up == 0", "1m", "x")))).isPresent();
  }
}
