package dev.skew.rehearse.adopt;

import static dev.skew.rehearse.adopt.Adoptions.alert;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScrapeJob;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdoptionIT {
  @ParameterizedTest(name = "{2}")
  @CsvFileSource(resources = "/adoption.txt", delimiterString = " ;; ", quoteCharacter = '\'')
  void aRuleIsTestableOnlyOnItsRealSignals(String result, String detail, String expression) {
    AdoptedAlert alert = alert(expression);

    assertThat(alert.coverage().isTestable() ? alert.basis().label() : "untested")
        .isEqualTo(result);
    assertThat(alert.coverage().isTestable() ? alert.names().toString() : alert.reason(List.of()))
        .contains(detail);
  }

  @Test
  void namespacesAreIndependentGroups() {
    Adoption adoption =
        Adoptions.of(
            "increase(kube_pod_container_status_restarts_total{namespace=\"shop-prod\"}[10m]) > 2",
            "increase(kube_pod_container_status_restarts_total{namespace=\"shop-staging\"}[10m]) > 2",
            "kube_pod_status_phase{namespace=\"shop-prod\", phase=\"Pending\"} > 0",
            "probe_success{instance=\"https://other.example\"} == 0",
            "node_load1{job=\"hosts\"} > 4");

    assertThat(adoption.groups().stream().map(each -> each.name() + " " + each.alerts().size()))
        .containsExactly("shop-prod 2", "https://other.example 1", "shop-staging 1", " 1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          kube_pod_info{namespace=~"alpha|beta"};   kube_pod_info{namespace="beta"};  true
          kube_pod_info{namespace=~"alpha|beta"};   kube_pod_info{namespace="gamma"}; false
          kube_pod_info{namespace=~"shop-.*"};      kube_pod_info{namespace="shop-prod"}; true
          kube_pod_info{namespace=~"shop-.*", namespace!="shop-dev"}; kube_pod_info{namespace="shop-dev"}; false
          kube_pod_info{exported_namespace=~"alpha|beta"}; kube_pod_info{namespace="beta"}; true
          kube_pod_info{namespace!="beta"};         kube_pod_info{namespace="beta"};  false
          kube_pod_info{namespace!="beta"};         kube_pod_info{namespace="gamma"}; true
          kube_pod_info{namespace=~"alpha|beta"};   node_load1;                       false
          node_load1{job="hosts"};                  up{job="cart"};                   true
          up{job=~"checkout|cart"};                 up{job="cart"};                   true
          up{job=~"checkout|cart", namespace="eu"}; up{job="cart"};                   false
          """)
  void anAlertWatchesEachGroupThatItAccepts(String selector, String other, boolean expected) {
    List<AdoptedAlert> alerts = Adoptions.of(selector + " == 0", other + " == 0").alerts();

    assertThat(alerts.get(0).watchesGroupOf(alerts.get(1))).isEqualTo(expected);
  }

  @Test
  void aRareSpellingOfANameIsNotAdopted() {
    String good = "up{job=\"checkout\"} == 0";

    assertThat(alert(good, good, "up{job=\"chekout\"} == 0").reason(List.of()))
        .startsWith("job=\"chekout\" may be a misspelling of \"checkout\"");
    assertThat(alert("up{job=\"chekout\"} == 0", good, good).coverage().isTestable()).isTrue();
    assertThat(alert(good, good, "up{job=\"checkout2\"} == 0").coverage().isTestable()).isTrue();
    assertThat(
            alert("rate(shop_requests_total[5m]) > 9", "rate(shpo_requests_total[5m]) > 9")
                .assumed())
        .isEmpty();
  }

  @Test
  void aStatusClassBesideCodesIsNotAccommodated() {
    String classes = "rate(shop_requests_total{status=\"5xx\"}[5m]) > 1";

    assertThat(alert(classes).coverage().isTestable()).isTrue();
    assertThat(
            alert("rate(shop_requests_total{status=~\"5..\"}[5m]) > 1", classes)
                .coverage()
                .isTestable())
        .isFalse();
  }

  @Test
  void aCounterThatIsSelectedByHttpStatusCountsRequests() {
    assertThat(alert("rate(app_requests_total[5m]) > 1").assumed()).hasSize(1);
    assertThat(alert("rate(visits_total{status=~\"5..\"}[5m]) > 1").assumed()).hasSize(1);
    assertThat(alert("rate(visits_total{status!=\"200\"}[5m]) > 1").assumed()).isEmpty();
    assertThat(alert("rate(visits_dropped_total{code=\"500\"}[5m]) > 1").assumed()).isEmpty();
  }

  @Test
  void upBelongsToTheExporterWithTheSameJob() {
    assertThat(alert("etcd_server_has_leader{job=\"kv\"} == 0", "up{job=\"kv\"} == 0").readings())
        .extracting(Reading::job)
        .containsExactly("etcd");
  }

  @Test
  void aMetricThatAStoreAlsoHasIsTheApplicationsUnlessTheRulesMonitorThatStore() {
    String rule = "rate(grpc_server_handled_total{grpc_code=\"Unavailable\"}[5m]) > 1";

    assertThat(alert(rule).readings()).extracting(Reading::job).contains("service");
    assertThat(alert("etcd_server_has_leader == 0", rule).readings())
        .extracting(Reading::job)
        .containsExactly("etcd");
  }

  @Test
  void aLabelThatUpHasIsATargetLabel() {
    String rule = "node_load1{rack=\"a1\"} > 4";

    assertThat(alert(rule).coverage().isTestable()).isFalse();
    assertThat(alert("up{rack=\"a1\"} == 0", rule).names()).containsExactly("rack=\"a1\"");
  }

  @Test
  void whatTheProfileDeclaresStands() throws BadFileException {
    List<AdoptedAlert> alerts =
        Adoptions.under(
                """
                jobs: { etcd: kube-etcd }
                metrics:
                  - { name: served, signal: request_duration, type: counter }
                  - { name: waiting, signal: queue_depth, assumed: true }
                """,
                "up{job=\"etcd\"} == 0",
                "rate(served{job=\"shop\"}[5m]) == 0",
                "waiting > 9 and on () rate(served[5m]) > 0")
            .alerts();

    assertThat(alerts.get(0).reason(List.of())).contains("nearest: job=\"kube-etcd\"");
    assertThat(alerts.get(1).basis()).isEqualTo(Basis.DECLARED);
    assertThat(alerts.get(1).names()).containsExactly("job=\"shop\"");
    assertThat(alerts.get(2).basis()).isEqualTo(Basis.ASSUMED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kube-prometheus",
        """
      scrape_interval: 20s
      jobs: { node: hosts }
      metrics:
        - { name: a_total, signal: request_duration, labels: { ok: { from: "${status}", map: { 5..: no, .*: yes } } } }
      """
      })
  void theWrittenProfileKeepsTheDeclaredOne(String declared) throws BadFileException {
    String[] rules = {
      "node_load1{env=\"prod\"} > 4", "rate(shop_requests_total{app=\"shop\"}[5m]) == 0"
    };
    Adoption adoption = Adoptions.under(declared, rules);

    MonitoringProfile written =
        MonitoringProfile.read("written", adoption.profileText(Optional.empty()).orElseThrow());

    assertThat(written.metrics()).isEqualTo(adoption.profile().metrics());
    assertThat(written.global()).isEqualTo(adoption.profile().global());
    assertThat(written.job(ScrapeJob.NODE).name())
        .isEqualTo(adoption.profile().job(ScrapeJob.NODE).name());
    assertThat(Adoptions.under(declared, "up == 0").profileText(Optional.empty())).isEmpty();
  }

  @Test
  void theLineOfAnAssumedBindingConfirmsIt() throws BadFileException {
    String rule = "rate(shop_request_latency_ms_bucket{le=\"300\"}[5m]) > 0";
    AssumedBinding assumed = alert(rule).assumed().get(0);

    AdoptedAlert confirmed =
        Adoptions.under("promql_mode: 2\nmetrics: [" + assumed.yaml() + "]", rule).alerts().get(0);

    assertThat(assumed.yaml()).contains("unit: milliseconds", "300");
    assertThat(confirmed.basis()).isEqualTo(Basis.DECLARED);
    assertThat(confirmed.coverage().isTestable()).isTrue();
  }

  @Test
  void onlyTheRecordingRulesThatCanAffectAnAlertAreRead() {
    AdoptedAlert alert =
        alert(
            "{ record: 'slo:errors', expr: 'sum by (stage) (up{job=\"a\"})', labels: { slo: a } }",
            "{ record: 'slo:errors', expr: 'sum by (stage) (up{job=\"b\"})', labels: { slo: b } }",
            "{ record: 'slo:all', expr: 'sum by (slo, stage) (slo:errors)' }",
            "slo:all{slo=\"b\", stage=\"main\"} < 1");

    assertThat(alert.names()).containsExactly("job=\"b\"", "stage=\"main\"");
    assertThat(alert.groups().get(0).rules()).hasSize(3);
  }

  @Test
  void aLabelThatARecordingRuleDropsComesOnlyFromThanos() {
    String rules =
        Adoptions.list(
            "{ record: 'job:up', expr: 'sum by (job) (up)' }",
            "{ record: 'job:targets', expr: 'count by (job) (up)' }",
            "job:up{monitor=\"global\"} < job:targets{monitor=\"global\"}");
    Function<String, Adoption> with =
        key ->
            Adoption.of(
                Adoptions.read("groups: [{ name: a, %s rules: [%s] }]".formatted(key, rules)),
                MonitoringProfile.DEFAULT);

    Adoption thanos = with.apply("partial_response_strategy: warn,");

    assertThat(thanos.rulerLabels()).isEqualTo(Labels.of("monitor", "global"));
    assertThat(thanos.alerts().get(0).coverage().isTestable()).isTrue();
    assertThat(with.apply("").alerts().get(0).reason(List.of())).contains("no label monitor");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "^shop-.*-(dev|prod)$",
        "cp[0-9]{4}:9100",
        "(?i)a+b?\\.c",
        "\\d\\w[^a-z0-9]",
        ".+",
        "[[:alpha:]]{2,}"
      })
  void aValueIsFoundForAnExpression(String regex) {
    LabelMatcher matcher = LabelMatcher.of(LabelMatcher.Kind.MATCH, "a", regex);

    assertThat(new WantedValue(List.of(matcher)).constant().orElseThrow())
        .matches(matcher::matches);
  }
}
