package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.evidence.Answer;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryAuditTest {
  private static final Team TEAM = Team.ON_COMPOSE;
  private static final String ROUTING = "ops/alertmanager.yml";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      'alerting: {'                                   | '# {'                             | error no-alertmanager
      , pagerduty_configs: [{ routing_key: hunter2 }] | ''                                | error not-delivered
      severity=critical                               | severity=page                     | warning unused-route
      severity=critical                               | severity=critical, team=shop      | warning unused-route
      severity=critical                               | severity=critical, job=storefront | ''
      severity=critical                               | severity=critical, severity=page  | warning unreachable-route
      severity: critical                              | severity: critcal                 | warning misspelled-label, note unused-route
      severity: critical                              | 'severity: "{{ $labels.level }}"' | note unused-route
      receiver: pager,                                | receiver: chat,                   | warning unreachable-receiver
      receiver: pager,                                | receiver: pagr,                   | error invalid-file
      , matchers: [severity=critical]                 | ''                                | warning unreachable-route, note unreachable-receiver
      routing_key: hunter2                            | routing_key: a, subject: b        | error unknown-key
      routing_key: hunter2                            | 'routing_key: "${KEY}"'           | error unexpanded-variable
      https://outside.test/                        | http://127.0.0.1:5001/            | error wrong-address
      vector(1)                                       | node_load1 > 9                    | note no-heartbeat
      """)
  void aChangedRoutingIsReported(String text, String replacement, String expected) {
    assertThat(TEAM.replacing(text, replacement).findings()).isEqualTo(expected);
  }

  @Test
  void aLabelThatNothingMentionsIsAssumedToBeAbsent() {
    Outcome outcome =
        TEAM.replacing("severity=critical", "service=cart")
            .replacing("up{job=\"storefront\"} == 0", "queue > 1")
            .outcome();

    assertThat(outcome.findings()).isEqualTo("note unused-route");
    assertThat(outcome.path("WebDown").receivers()).containsExactly("chat");
    assertThat(outcome.path("WebDown").stages().flatMap(each -> each.assumptions().stream()))
        .anyMatch(each -> each.text().startsWith("series have no service"));
  }

  @Test
  void aMountedConfigurationWithoutReceiversIsRefused() {
    Team team = TEAM.without(ROUTING).adding(ROUTING, "route: { receiver: pager }\n");

    assertThat(team.findings()).isEqualTo("error invalid-file");
  }

  @Test
  void aMountedConfigurationWithoutARouteIsRefused() {
    String receivers = "receivers: [{ name: a, webhook_configs: [{ url: 'https://a.test/' }] }]\n";

    assertThat(TEAM.without(ROUTING).adding(ROUTING, receivers).findings())
        .isEqualTo("error invalid-file");
  }

  @Test
  void anAlertThatIsDiscardedByNameIsANote() {
    Team team =
        TEAM.replacing(
                "  routes:\n",
                "  routes:\n    - { receiver: nobody, matchers: [alertname=LoadHigh] }\n")
            .adding(ROUTING, "  - name: nobody");

    assertThat(team.findings()).isEqualTo("note not-delivered");
  }

  @Test
  void aRouteOnALabelThatAnApplicationMayExportIsNoDefect() {
    Team team =
        TEAM.replacing("severity=critical", "team=shop")
            .replacing("up{job=\"storefront\"} == 0", "queue > 1");

    assertThat(team.findings()).isEqualTo("note unused-route");
  }

  @Test
  void anExternalUrlMovesTheApiOfAlertmanager() {
    Team team =
        TEAM.replacing(
            "image: prom/alertmanager",
            "image: prom/alertmanager\n    command: [--config.file=/etc/alertmanager/alertmanager.yml, --web.external-url=https://shop.invalid/alerts]");

    assertThat(team.findings()).isEqualTo("error wrong-address");
    assertThat(team.path("WebDown").isWired()).isEqualTo(Answer.NO);
    assertThat(
            team.replacing("alertmanagers: [{", "alertmanagers: [{ path_prefix: /alerts,")
                .findings())
        .isEmpty();
  }

  @Test
  void theSameServerMustScrapeAndDeliver() {
    Team team =
        TEAM.replacing("job_name: storefront", "job_name: web")
            .adding(
                "ops/prometheus.dev.yml",
                "rule_files: [alerts/shop.yml]\nscrape_configs: [{job_name: storefront, static_configs: [{targets: ['web:8080']}]}]");

    assertThat(team.path("WebDown").isWired()).isEqualTo(Answer.NO);
  }

  @Test
  void anUnusedRoutingDoesNotStandInForAnInvalidOne() {
    Team team =
        TEAM.replacing("receiver: pager,", "receiver: pagr,").adding("ops/spare.yml", Team.ROUTING);

    assertThat(team.path("WebDown").receivers()).isEmpty();
  }

  @Test
  void singleQuotesAreAPartOfAValue() {
    assertThat(TEAM.replacing("severity=critical", "severity='critical'").findings())
        .contains("warning misspelled-label");
  }

  @Test
  void theOldNameOfARenamedAlertIsANote() {
    assertThat(TEAM.replacing("alert: Heartbeat", "alert: ShopHeartbeat").findings())
        .contains("note misspelled-label");
    assertThat(
            TEAM.adding(ROUTING, "inhibit_rules: [{source_match: {alertname: Gone}}]").findings())
        .isEqualTo("note misspelled-label");
  }

  @Test
  void alertRelabelingCanDropAPage() {
    Team team =
        TEAM.replacing(
            "alerting: {",
            "alerting: { alert_relabel_configs: [{ action: drop, source_labels: [job], regex: store.* }],");

    assertThat(team.findings()).isEqualTo("error not-delivered");
    assertThat(
            team.replacing("[job]", "[tier]")
                .replacing("node_load5", "queue")
                .path("LoadHigh")
                .delivered())
        .isEqualTo(Answer.YES);
  }

  @Test
  void oneEnvironmentWithoutAnAlertmanagerIsANote() {
    assertThat(
            TEAM.without("compose.yaml")
                .replacing("rules/*", "alerts/*")
                .adding("ops/prometheus.dev.yml", "rule_files: [alerts/shop.yml]")
                .findings())
        .isEqualTo("note not-scraped, note no-alertmanager");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      severity=critical   | severity=warning  | ''        | ''
      severity=warning    | severity=critical | ''        | warning inhibited-page
      severity=warning    | severity=critical | alertname | ''
      severity=warning    | severity=critical | instance  | ''
      alertname=LoadHigh  | severity=critical | ''        | note inhibited-page
      severity!=critical  | severity=critical | cluster   | error inhibited-page
      alertname=~".+"     | alertname=~".+"   | ''        | ''
      """)
  void anInhibitionMustNotSwallowPages(
      String source, String target, String equal, String expected) {
    String rule =
        "inhibit_rules: [{ source_matchers: ['%s'], target_matchers: ['%s'], equal: [%s] }]"
            .formatted(source, target, equal);

    assertThat(
            TEAM.replacing("node_load5", "node_load5{job=\"machines\"}")
                .adding(ROUTING, rule)
                .findings())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      YOUR_SLACK_WEBHOOK          | error invalid-file   | NO      | NO
      ''                          | error invalid-file   | NO      | NO
      hunter2                     | error invalid-file   | NO      | NO
      https://                    | error invalid-file   | NO      | NO
      https://chat.test:PORT/     | error invalid-file   | NO      | NO
      https://example.com/hunter2 | note wrong-address   | UNKNOWN | YES
      https://chat.invalid/       | note wrong-address   | UNKNOWN | YES
      https://chat.test/<TOKEN>   | warning wrong-address| NO      | YES
      $WEBHOOK                    | error unexpanded-variable | NO | NO
      https://example.com.test/   | ''                   | YES     | YES
      HTTP://a:b@[2001:db8::1]:80 | ''                   | YES     | YES
      <secret>                    | ''                   | YES     | YES
      """)
  void aPlaceholderIsNoAddress(String url, String expected, Answer chat, Answer pager) {
    Outcome outcome = TEAM.replacing("https://chat.test/hunter2", url).outcome();

    assertThat(outcome.findings()).isEqualTo(expected);
    assertThat(outcome.path("LoadHigh").delivered()).isEqualTo(chat);
    assertThat(outcome.path("WebDown").delivered()).isEqualTo(pager);
    assertThat(outcome.audit().findings().toString()).doesNotContain("hunter2");
  }

  @Test
  void anInvalidAddressThatAScriptMayReplaceIsANote() {
    Team team =
        TEAM.replacing("https://chat.test/hunter2", "HOOK")
            .adding("up.sh", "sed -i s,$1,$2, ops/alertmanager.yml");

    assertThat(team.replacing("s,$1,", "s,HOOK,").findings()).isEmpty();
    assertThat(team.findings()).isEqualTo("note invalid-file");
  }

  @ParameterizedTest
  @CsvSource({
    "mail.test:25, ''",
    "mail.test, error invalid-file",
    "smtp.example.org:25, note wrong-address"
  })
  void aMailServerNeedsAHostAndAPort(String server, String expected) {
    String mail = "email_configs: [{ to: a, from: b, smarthost: '%s' }], ".formatted(server);

    assertThat(TEAM.replacing("slack_configs", mail + "slack_configs").findings())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    alertname=WebDown | note
    job=storefront    | note
    severity=warning  | note
    severity=critical | error
    """)
  void theMatchersOfARouteShowWhetherItDiscardsOnPurpose(String matcher, String level) {
    Team team =
        TEAM.replacing(
                "  routes:\n",
                "  routes:\n    - { receiver: slack, matchers: [" + matcher + "] }\n")
            .adding(ROUTING, "  - name: slack")
            .adding(
                "ops/alerts/shop.yml",
                "      - { alert: Overload, expr: node_load1 > 50, labels: { severity: critical } }");

    assertThat(team.findings()).contains(level + " not-delivered");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    receiver: pager,  | receiver: pager, group_wait: $WAIT, | YES
    receiver: pager,  | receiver: $RECEIVER,                | UNKNOWN
    severity=critical | $MATCHER                            | YES
    """)
  void aTemplatedValueLeavesOnlyItselfOpen(String text, String replacement, Answer delivered) {
    Outcome outcome =
        TEAM.replacing(
                "image: prom/alertmanager", "image: prom/alertmanager\n    entrypoint: /fill-in.sh")
            .replacing(text, replacement)
            .outcome();

    assertThat(outcome.findings()).doesNotContain("error", "warning");
    assertThat(outcome.path("WebDown").delivered()).isEqualTo(delivered);
    assertThat(outcome.path("LoadHigh").delivered()).isEqualTo(Answer.YES);
  }

  @ParameterizedTest
  @CsvSource({"v0.27.0, NO", "v0.28.0, YES", "latest, YES"})
  void theImageDecidesWhichKeysExist(String tag, Answer wired) {
    Team team =
        TEAM.replacing("prom/alertmanager", "prom/alertmanager:" + tag)
            .replacing("[{ url:", "[{ timeout: 5s, url:");

    assertThat(team.path("WebDown").isWired()).isEqualTo(wired);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
    template "own" .              ; own.tmpl   ; YES
    template "own" .              ; other.tmpl ; NO
    template "own" .              ; ''         ; NO
    template "other" .            ; own.tmpl   ; NO
    template "other" .            ; other.html ; UNKNOWN
    template "__subject" .        ; ''         ; YES
    .CommonLabels.a | toUpper     ; ''         ; YES
    .CommonLabels.a | default "b" ; ''         ; NO
    """)
  void aTemplateThatFailsBreaksOnlyItsIntegration(String action, String listed, Answer delivered) {
    Outcome outcome =
        TEAM.replacing(
                "./ops/alertmanager.yml:/etc/alertmanager/alertmanager.yml",
                "./ops:/etc/alertmanager")
            .replacing(
                "routing_key: hunter2", "routing_key: a, description: '{{ " + action + " }}'")
            .adding(ROUTING, "templates: [" + listed + "]")
            .adding("ops/own.tmpl", "{{ define \"own\" }}text{{ end }}")
            .outcome();

    assertThat(outcome.path("WebDown").delivered()).isEqualTo(delivered);
    assertThat(outcome.path("LoadHigh").delivered()).isEqualTo(Answer.YES);
  }

  @ParameterizedTest
  @CsvSource({"true, NO", "false, YES"})
  void theWatchdogOfTheChartCanInhibit(boolean hasDefaultRules, Answer delivered) {
    String values =
        """
     prometheus: { prometheusSpec: { retention: 1d } }
     defaultRules: { create: %s }
     additionalPrometheusRulesMap:
       own:
         groups: [{ name: a, rules: [{ alert: Down, expr: up == 0, labels: { severity: page } }] }]
     alertmanager:
       config:
         route: { receiver: pager, routes: [] }
         receivers: [{ name: pager, pagerduty_configs: [{ routing_key: a }] }]
         inhibit_rules: [{ source_matchers: [severity=none], target_matchers: [severity=page] }]
     """
            .formatted(hasDefaultRules);

    assertThat(new Team(Map.of("values.yaml", values)).path("Down").delivered())
        .isEqualTo(delivered);
  }
}
