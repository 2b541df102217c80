package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Origin;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiverTemplatesTest {
  private static final String PAGER = "pagerduty_configs: [{routing_key: example}]";
  private static final Team ON_COMPOSE = Team.ofCase("am-control");
  private static final Team OPERATED = Team.ofCase("op-control");

  private static Team describing(Team team, String template) {
    return team.replacing(
        "routing_key: example", "routing_key: a, description: '" + template + "'");
  }

  private static void assertResult(Team team, Answer delivered, String defects) {
    Outcome outcome = team.outcome();

    assertThat(outcome.defects()).isEqualTo(defects.isEmpty() ? "" : defects + " not-delivered");
    assertThat(outcome.path("ShopDown").delivered()).isEqualTo(delivered);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          {{ range .Alerts }}{{ .Labels.job }}{{ end }}                  ; YES     ; ''
          {{ range .Alerts }}{{ .CommonLabels.job }}{{ end }}            ; NO      ; error
          {{ with .CommonLabels.team }}{{ .Name }}{{ end }}              ; UNKNOWN ; warning
          {{ if eq .Status "resolved" }}{{ .Labels.job }}{{ end }}       ; YES     ; warning
          {{ if gt (len .Alerts) 1 }}{{ .Labels.job }}{{ end }}          ; YES     ; warning
          {{ template "slack.default.titel" . }}                         ; NO      ; error
          {{ .Summary }}                                                 ; NO      ; error
          """)
  void aFailureCountsAsFarAsNotificationsReachIt(String template, Answer delivered, String level) {
    assertResult(describing(ON_COMPOSE, template), delivered, level);
  }

  @Test
  void resolvedAlertsDoNotMatterUnlessTheyAreSent() {
    Team team = describing(ON_COMPOSE, "{{ range .Alerts.Resolved }}{{ .Job }}{{ end }}");

    assertResult(
        team.replacing("routing_key: a", "routing_key: a, send_resolved: false"), Answer.YES, "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          v0.25.0 ; {{ .Status | trimSpace }}               ; NO
          v0.26.0 ; {{ .Status | trimSpace }}               ; YES
          latest  ; {{ .CommonLabels | toJson }}            ; YES
          v0.25.0 ; {{ template "msteams.default.text" . }} ; NO
          v0.26.0 ; {{ template "msteams.default.text" . }} ; YES
          """)
  void theVersionDecidesWhatIsBuiltIn(String tag, String template, Answer delivered) {
    Team team = describing(ON_COMPOSE, template).replacing("v0.25.0", tag);

    assertResult(team, delivered, delivered == Answer.YES ? "" : "error");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          v0.31.0 ; slack_configs    ; api_url: "https://a.test/", text  ; NO      ; error
          v0.32.0 ; slack_configs    ; api_url: "https://a.test/", text  ; UNKNOWN ; warning
          v0.28.1 ; telegram_configs ; bot_token: a, chat_id: 1, message ; UNKNOWN ; warning
          v0.29.0 ; telegram_configs ; bot_token: a, chat_id: 1, message ; NO      ; error
          """)
  void someIntegrationsSendDespiteAFailure(
      String tag, String list, String settings, Answer delivered, String level) {
    Team team =
        ON_COMPOSE
            .replacing("v0.25.0", tag)
            .replacing(PAGER, list + ": [{" + settings + ": '{{ .Labels.job }}'}]");

    assertResult(team, delivered, level);
  }

  @Test
  void aFileCanBreakTheDefaultOfASetting() {
    Team team =
        ON_COMPOSE
            .adding("alertmanager.yml", "templates: ['*.tmpl']")
            .adding("own.tmpl", "{{ define \"__subject\" }}\n{{ .Labels.job }}\n{{ end }}");

    assertResult(team, Answer.NO, "error");
    assertThat(team.audit().defects().get(0).place()).isEqualTo(Origin.stated("own.tmpl", 2));
    assertResult(describing(team, "down"), Answer.YES, "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          {{ .Values.cluster }}                          ; YES
          {{ cluster_name }}                             ; YES
          {{ .clusterName | quote }}                     ; YES
          {{ range $$a := .Alerts }}{{ $$a }}{{ end }}   ; YES
          {{ .Annotations.summary }}                     ; NO
          """)
  void theActionsOfADeploymentToolAreNoDefects(String template, Answer delivered) {
    assertResult(describing(OPERATED, template), delivered, delivered == Answer.YES ? "" : "error");
  }

  @Test
  void theReceiversOfAResourceUseTheFilesOfItsAlertmanager() {
    Team team =
        OPERATED
            .replacing(
                "replicas: 1",
                "alertmanagerConfiguration: {name: base, templates: [{configMap: {name: texts, key: a.tmpl}}]}")
            .adding(
                "routing.yaml",
                """
                apiVersion: monitoring.coreos.com/v1alpha1
                kind: AlertmanagerConfig
                metadata: {name: base, namespace: shop}
                spec:
                  route: {receiver: pager}
                  receivers:
                    - name: pager
                      pagerdutyConfigs:
                        - routingKey: {name: pager, key: key}
                          details: [{key: job, value: '{{ template "job" . }}'}]
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: texts, namespace: shop}
                data:
                  a.tmpl: '{{ define "job" }}{{ .CommonLabels.job }}{{ end }}'
                """);

    assertResult(team, Answer.YES, "");
    assertResult(team.replacing(".CommonLabels", ".Labels"), Answer.NO, "error");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          {{ .CommonLabels.job }}               ; YES
          {{ .Labels.job }}                     ; NO
          {{ .CommonLabels.job | default "a" }} ; NO
          """)
  void theStackLoadsItsTemplateFiles(String body, Answer delivered) {
    String values =
        """
        prometheus: { prometheusSpec: { retention: 1d } }
        additionalPrometheusRulesMap:
          own:
            groups: [{ name: a, rules: [{ alert: ShopDown, expr: up == 0 }] }]
        alertmanager:
          templateFiles:
            own.tmpl: |
              {{ define "own" }}%s{{ end }}
          config:
            route: { receiver: pager, routes: [] }
            receivers:
              - name: pager
                pagerduty_configs: [{ routing_key: a, description: '{{ template "own" . }}' }]
        """
            .formatted(body);
    Team team = new Team(Map.of("values.yaml", values + Team.WITHOUT_CONTROL_PLANE));

    assertResult(team, delivered, delivered == Answer.YES ? "" : "error");
  }

  @Test
  void aFileWhoseMountIsNotShownGivesOnlyAWarning() {
    Team team =
        describing(ON_COMPOSE.without("compose.yaml"), "{{ template \"own\" . }}")
            .adding("alertmanager.yml", "templates: [/srv/texts/*.tmpl]")
            .adding("texts/own.tmpl", "{{ define \"own\" }}{{ .Labels.job }}{{ end }}");

    assertResult(team, Answer.UNKNOWN, "warning");
  }
}
