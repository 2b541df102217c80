package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.evidence.Answer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes one setting in a case, to find the limits of the rule that the case shows. */
class ValidatorsAuditTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          am-scheme         ; scheme: https ; scheme: http ; YES ; ''
          am-scheme         ; image: prom/alertmanager:v0.25.0 ; image: example/alertmanager ; YES ; ''
          am-always-muted   ; "2024" ; "2024:2099" ; YES ; ''
          prom-labelkeep    ; job|instance ; __name__|job|instance ; YES ; ''
          prom-labelkeep    ; labelkeep, regex: "job|instance" ; labeldrop, regex: "_.*" ; NO ; error empty-job
          prom-slow-scrape  ; for: 15m ; for: 2m ; YES ; ''
          prom-slow-scrape  ; scrape_interval: 10m ; scrape_interval: 5m ; YES ; ''
          prom-slow-scrape  ; up{job="shop"} ; last_over_time(up[20m]) ; YES ; ''
          prom-slow-scrape  ; - name: shop ; - name: shop\\n    interval: 10m ; YES ; ''
          prom-slow-scrape  ; services: ; x-flags: [--query.lookback-delta=15m]\\nservices: ; YES ; ''
          prom-rule-limit   ; limit: 1 ; limit: 2 ; YES ; ''
          prom-rule-limit   ; up{job="shop"} ; min(up) ; YES ; ''
          prom-targets-file ; "port": 8080 ; "port": "8080" ; YES ; ''
          prom-targets-file ; "labels": {"port": 8080} ; "job": "shop" ; NO ; error invalid-file
          op-control        ; port: web ; port: 9093 ; YES ; ''
          op-control        ; port: web ; port: 80 ; NO ; error wrong-address
          op-control        ; port: web ; port: web, scheme: https ; NO ; error wrong-address
          op-control        ; replicas: 1 ; routePrefix: /am ; NO ; error wrong-address
          op-am-port        ; replicas: 1 ; portName: http ; YES ; ''
          op-probe-port     ; blackbox:http ; blackbox:9115 ; YES ; ''
          gf-control        ; type: pagerduty ; type: googlechat ; YES ; ''
          gf-control        ; type: pagerduty ; type: smoke-signal ; UNKNOWN ; ''
          gf-control        ; uid: pager ; uid: on.call ; NO ; error invalid-file
          gf-control        ; for: 2m ; for: 0s ; YES ; ''
          gf-control        ; for: 2m ; for: 120 ; NO ; error invalid-file
          gf-control        ; threshold, expression: A ; math, expression: $C < 1 ; NO ; error broken-provisioning
          """)
  void answersForAVariant(
      String directory, String text, String replacement, Answer wired, String defects) {
    Outcome outcome =
        Team.ofCase(directory).replacing(text, replacement.replace("\\n", "\n")).outcome();

    assertThat(outcome.defects()).isEqualTo(defects);
    assertThat(outcome.path("ShopDown").isWired()).isEqualTo(wired);
  }

  @Test
  void prometheusHasToFitTheWebSettingsOfAlertmanager() {
    Team team =
        Team.ofCase("am-scheme")
            .replacing(
                "v0.25.0",
                "v0.25.0\n    command: [--config.file=/etc/alertmanager/alertmanager.yml, --web.config.file=/etc/alertmanager/web.yml]")
            .adding("web.yml", "tls_server_config: {cert_file: a.crt, key_file: a.key}\n");

    assertThat(team.outcome().defects()).isEmpty();
    assertThat(team.replacing("scheme: https, ", "").outcome().messagesOf("wrong-address"))
        .contains("without TLS");
    assertThat(
            team.adding("web.yml", "basic_auth_users: {a: b}")
                .outcome()
                .messagesOf("wrong-address"))
        .contains("without a password");
  }
}
