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

    assertThat(outcome.path("OrdersFailing").isWired()).isEqualTo(Answer.NO);
    assertThat(outcome.messagesOf("not-scraped"))
        .isEqualTo("warning: cannot fire: nothing scrapes the Deployment orders");
  }

  @Test
  void anotherApplicationDoesNotStandInForTheOneThatAMetricIsNamedAfter() {
    Team team = Clusters.WITH_OPERATOR.replacing("up{job=\"checkout\"}", "billing_queue_length");
    String billing = Clusters.SHOP.replace("checkout", "billing");

    assertThat(team.outcome().path("Down").isWired()).isEqualTo(Answer.YES);
    assertThat(team.adding("billing.yaml", billing).outcome().path("Down").isWired())
        .isEqualTo(Answer.YES);
    assertThat(
            team.adding("billing.yaml", billing.replace("front", "back"))
                .outcome()
                .messagesOf("not-scraped"))
        .isEqualTo("note: may never fire: nothing scrapes the Deployment billing");
  }

  @Test
  void theChartOfAnUnscrapedReleaseMayCreateAMonitor() {
    String release =
        """
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: { name: billing, namespace: store }
        spec: { chart: { spec: { chart: billing } } }
        """;
    Outcome outcome =
        Clusters.WITH_OPERATOR
            .replacing("up{job=\"checkout\"}", "billing_queue_length")
            .adding("billing.yaml", release)
            .outcome();

    assertThat(outcome.path("Down").isWired()).isEqualTo(Answer.UNKNOWN);
    assertThat(outcome.messagesOf("not-scraped")).isEmpty();
  }

  @Test
  void aServiceThatPushesItsMetricsNeedsNoJob() {
    Team team =
        Team.alertingOn("mailer_queue_length > 1")
            .replacing("  web: {", "  mailer: { build: mailer }\n  web: {");
    Team pushing = team.replacing("build: mailer", "build: mailer, environment: [STATSD_HOST=a]");

    assertThat(team.outcome().messagesOf("not-scraped")).contains("the service mailer");
    assertThat(pushing.outcome().messagesOf("not-scraped")).isEmpty();
  }

  @Test
  void aFixNamesTheSettingThatIsMeant() {
    String release =
        """
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: { name: stack, namespace: store }
        spec:
          chart: { spec: { chart: kube-prometheus-stack } }
          values:
            alertmanager: { enabled: false }
            prometheus: { prometheusSpec: { ruleSelectorNilUsesHelmValues: false } }
        """;
    Team chart =
        Clusters.WITH_OPERATOR
            .without("servers.yaml")
            .without("routing.yaml")
            .adding("stack.yaml", release);
    Team mail =
        Team.ON_COMPOSE.replacing(
            "pagerduty_configs: [{ routing_key: hunter2 }]",
            "email_configs: [{ to: a@shop.test, from: b@shop.test, smarthost: 'mail.test:25', subject: a }]");

    assertThat(chart.audit().defects())
        .map(AuditFinding::fix)
        .anyMatch(fix -> fix.startsWith("set alertmanager.enabled"));
    assertThat(mail.audit().defects())
        .map(AuditFinding::fix)
        .contains("write it as Subject under headers");
  }

  @Test
  void aProbeHasOnlyTheLabelsOfItsTarget() {
    Team team =
        Team.alertingOn("probe_success{tier=\"edge\"} == 0")
            .adding(
                "ops/prometheus.yml",
                """
                  - job_name: outside
                    metrics_path: /probe
                    static_configs: [{ targets: ['blackbox.test:9115'], labels: { zone: edge } }]
                """);

    assertThat(team.outcome().messagesOf("not-scraped"))
        .isEqualTo("error: cannot fire: no probe has tier=\"edge\"");
    assertThat(team.replacing("zone: edge", "tier: edge").outcome().messagesOf("not-scraped"))
        .isEmpty();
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
