package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.evidence.Answer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompleteFindingsTest {
  private static final Team WITH_TEAMS =
      Team.ON_COMPOSE
          .replacing("[severity=critical]", "[severity=critical, team=shop, env=prod]")
          .replacing("scrape_interval: 15s", "scrape_interval: 15s, external_labels: { env: prod }")
          .replacing("{ severity: critical }", "{ severity: critical, team: shop }");

  @Test
  void aRuleThatIsNotLoadedIsRoutedWithTheLabelsOfItsServer() {
    Team team =
        WITH_TEAMS.adding(
            "ops/alerts/more.yaml",
            """
            groups:
              - name: more
                rules:
                  - { alert: Busy, expr: sum(node_load1) > 9, labels: { severity: critical, team: shop } }
                  - { alert: Gone, expr: up == 0, labels: { severity: critical, team: shop } }
            """);

    assertThat(team.outcome().defects()).isEqualTo("error not-loaded");
    assertThat(team.path("Busy").receivers()).containsExactly("pager");
    assertThat(team.path("Gone").receivers()).containsExactly("pager");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          severity: critical, team: storefront           | warning misspelled-label
          severity: critical                             | warning misspelled-label
          severity: critical, team: Shop                 | warning misspelled-label
          severity: critical, team: shop                 | ''
          severity: warning, team: storefront            | ''
          severity: critical, team: shop, env: staging   | ''
          """)
  void anUrgentAlertThatALabelKeepsFromThePagerGetsOneWarning(String labels, String defects) {
    Team team = WITH_TEAMS.withRules("{ alert: Odd, expr: up == 0, labels: { " + labels + " } }");

    assertThat(team.outcome().defects()).isEqualTo(defects);
  }

  @Test
  void aLabelThatMostUrgentAlertsLackIsAChoice() {
    Team team =
        WITH_TEAMS.withRules(
            """
            { alert: One, expr: up == 0, labels: { severity: critical } },
            { alert: Two, expr: node_load1 > 9, labels: { severity: critical } }\
            """);

    assertThat(team.findings()).isEqualTo("note misspelled-label");
  }

  @Test
  void oneCauseInSeveralRecordingRulesIsOneFindingWithEachPlace() {
    List<AuditFinding> defects = AuditCasesTest.audit("one-cause-many-errors").defects();

    assertThat(defects).hasSize(1);
    assertThat(defects.get(0).evidence())
        .map(each -> each.origin().line())
        .containsExactlyInAnyOrder(9, 11, 13, 15);
  }

  @Test
  void aProbeHasNoMetricOfTheApplicationThatItTests() {
    Outcome outcome = new Outcome(AuditCasesTest.audit("probe-is-no-scrape"));

    assertThat(outcome.path("OrdersFailing").isWired()).isEqualTo(Answer.UNKNOWN);
    assertThat(outcome.findings()).isEqualTo("note not-scraped");
  }

  @Test
  void oneFixWidensEveryShortRange() {
    assertThat(AuditCasesTest.audit("half-a-fix").defects())
        .map(AuditFinding::fix)
        .containsExactly("rate(orders_failed_total[8m]) / rate(orders_total[8m]) > 0.01");
  }

  @Test
  void differentReasonsOfOneCheckShareTheWholeFix() {
    Team team = Team.alertingOn("rate(a_total[10s]) / rate(b_total[5s]) > 0.1");

    assertThat(team.audit().defects())
        .map(AuditFinding::fix)
        .containsOnly("rate(a_total[1m]) / rate(b_total[1m]) > 0.1");
  }
}
