package dev.skew.monitoring.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.scrape.ScrapeConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MonitorValidationTest {
  private static Wiring withEndpoint(String settings, String endpoint) {
    return OperatedShop.with(
        settings, "ServiceMonitor", OperatedShop.SELECTOR + ", endpoints: [{ " + endpoint + " }]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                  | interval: 15s, scrapeTimeout: 16s                    | longer than the interval
          ''                  | scrapeTimeout: 31s                                   | longer than the interval
          ''                  | interval: 1.5m                                       | this interval
          ''                  | port: 80                                             | is a number
          ''                  | metricRelabelings: [{ action: keep, regex: (?!a) }]  | RE2
          ''                  | metricRelabelings: [{ sourceLabels: [a] }]           | without targetLabel
          ''                  | relabelings: [{ action: hashmod, targetLabel: a }]   | without modulus
          ''                  | metricRelabelings: [{ action: labeldrop, sourceLabels: [a] }] | with sourceLabels
          ''                  | authorization: { type: Bearer }                      | has no credentials
          ''                  | oauth2: { tokenUrl: a, clientSecret: { key: a } }    | has no clientId
          ''                  | tlsConfig: { keyFile: /a }                           | without a certificate
          ''                  | tlsConfig: { caFile: /a, ca: { secret: { key: a } } } | both ca and caFile
          ''                  | noProxy: localhost                                   | without a proxy
          version: v2.35.0    | relabelings: [{ action: lowercase, targetLabel: a }] | for Prometheus 2.35
          version: v2.55.0    | relabelings: [{ targetLabel: a.b }]                  | this targetLabel
          arbitraryFSAccessThroughSMs: { deny: true } | bearerTokenFile: /token      | reads a file
          """)
  void aRejectedMonitorKeepsItsTargets(String settings, String endpoint, String reason) {
    Wiring wiring = withEndpoint(settings, endpoint);
    ScrapeConfig job = wiring.servers().get(0).jobs().get(0);

    assertThat(wiring.objections()).hasSize(1);
    assertThat(wiring.objections().get(0).message()).contains(reason);
    assertThat(wiring.objections().get(0).parts()).containsExactly(job.part());
    assertThat(job.isActive().answer()).isEqualTo(Answer.NO);
    assertThat(job.targets()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          scrapeInterval: 1m | scrapeTimeout: 60s
          ''                 | interval: "", bearerTokenFile: /token
          ''                 | interval: "${EVERY}", scrapeTimeout: 5m
          ''                 | relabelings: [{ action: "${ACTION}" }]
          ''                 | bearerTokenSecret: { key: "" }, basicAuth: { username: { key: a } }
          ''                 | tlsConfig: { cert: {}, certFile: /a, keyFile: /b }
          version: v3.1.0    | relabelings: [{ targetLabel: a.b }]
          """)
  void accepts(String settings, String endpoint) {
    assertThat(withEndpoint(settings, endpoint).objections()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''             | ServiceMonitor | selector: {}, scrapeClass: mesh, endpoints: [{}]        | REFUSED
          ''             | PodMonitor     | selector: { matchExpressions: [{ key: a, operator: In }] } | REFUSED
          ''             | Probe          | prober: { url: "http://box" }, targets: { ingress: {} } | REFUSED
          ''             | Probe          | prober: { url: box }                                    | REFUSED
          ''             | PodMonitor     | selector: {}, endpoints: [{}]                           | IGNORED_KEY
          ''             | ScrapeConfig   | onlyAtNight: true                                       | UNINTERPRETED_KEY
          tenancy: hard  | ScrapeConfig   | jobName: a                                              | UNINTERPRETED_KEY
          scrapeClasses: [{ name: a, default: true }, { name: b, default: true }] | ScrapeConfig | jobName: a | REFUSED
          """)
  void objects(String settings, String kind, String spec, Objection.Kind expected) {
    assertThat(OperatedShop.with(settings, kind, spec).objections())
        .extracting(Objection::kind)
        .containsExactly(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ServiceMonitor", "PodMonitor", "Probe", "ScrapeConfig"})
  void refusesValuesOfTheWrongShape(String kind) {
    String spec =
        "selector: [a], endpoints: [7, null, { relabelings: [x, []] }], podMetricsEndpoints: [[]], targets: { staticConfig: 1 }, params: [a], staticConfigs: { a: b }, kubernetesSDConfigs: [1]";

    assertThat(OperatedShop.with("", kind, spec).objections())
        .extracting(Objection::kind)
        .contains(Objection.Kind.REFUSED);
  }
}
