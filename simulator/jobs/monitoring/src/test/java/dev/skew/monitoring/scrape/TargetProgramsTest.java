package dev.skew.monitoring.scrape;

import static dev.skew.monitoring.Summaries.list;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.Sample;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.repository.Container;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TargetProgramsTest {
  private static TargetPrograms.Program programOf(String job, String services) {
    Wiring wiring =
        Sample.of("prometheus.yml", "scrape_configs: [{" + job + "}]")
            .with("compose.yaml", "services: {" + services + "}")
            .wiring();
    ScrapeConfig config = wiring.jobs().get(0);
    return new TargetPrograms(wiring.hosts()).programAt(config, config.targets().get(0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop-otel-collector    | COLLECTOR      | true
          otelcol                | COLLECTOR      | true
          otelcontribcol         | COLLECTOR      | true
          grafana_agent          | COLLECTOR      | true
          vmagent2               | COLLECTOR      | true
          vector                 | COLLECTOR      | true
          prometheus-pushgateway | RELAY          | true
          metrics-proxy          | RELAY          | true
          booking-agent          | APPLICATION    | false
          auth-proxy             | APPLICATION    | false
          hotel-api              | APPLICATION    | false
          jvm-agent              | APPLICATION    | false
          alloydb                | APPLICATION    | false
          vector-search          | APPLICATION    | false
          graphql-federation     | APPLICATION    | false
          biometrics-proxy       | APPLICATION    | false
          caddy                  | COMMON_PROGRAM | false
          node-exporter.ops      | COMMON_PROGRAM | false
          """)
  void onlyTheNameOfARelayLetsATargetServeTheMetricsOfOthers(
      String host, TargetPrograms.Role role, boolean isRelay) {
    TargetPrograms.Program program =
        programOf("job_name: a, static_configs: [{targets: [" + host + ":80]}]", "");

    assertThat(program.role()).isEqualTo(role);
    assertThat(program.isRelay()).isEqualTo(isRelay);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          job_name: a, metrics_path: /federate, static_configs: [{targets: [b]}] | COLLECTOR
          job_name: a, metrics_path: /federate, static_configs: [{targets: [prometheus.east]}] | COLLECTOR
          job_name: a, metrics_path: /probe, static_configs: [{targets: [b]}]    | COMMON_PROGRAM
          job_name: a, metrics_path: /actuator/prometheus, static_configs: [{targets: [b]}] | APPLICATION
          job_name: a, scheme: https, kubernetes_sd_configs: [{role: node}]      | KUBELET
          job_name: a, kubernetes_sd_configs: [{role: node}]                     | UNSEEN
          job_name: a, scheme: https, kubernetes_sd_configs: [{role: pod}]       | UNSEEN
          job_name: kubelet, static_configs: [{targets: [b]}]                    | KUBELET
          job_name: kubelet, metrics_path: /metrics/cadvisor, static_configs: [{targets: [b]}] | COMMON_PROGRAM
          job_name: a, consul_sd_configs: [{}]                                   | APPLICATION
          job_name: a, static_configs: [{targets: [$HOST]}], kubernetes_sd_configs: [{role: pod}] | APPLICATION
          """)
  void theSettingsOfAJobShowWhatItScrapes(String job, TargetPrograms.Role role) {
    assertThat(programOf(job, "").role()).isEqualTo(role);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          web          | image: oliver006/redis_exporter | redis_exporter | false
          web          | image: node:22                  | ''             | true
          web          | build: .                        | ''             | true
          own-exporter | build: .                        | ''             | false
          """)
  void theImageOfAContainerOutweighsTheNameOfItsJob(
      String host, String service, String exporter, boolean isOtherService) {
    TargetPrograms.Program program =
        programOf(
            "job_name: node, static_configs: [{targets: [" + host + "]}]",
            host + ": {" + service + "}");

    assertThat(list(program.exporter(), KnownExporter::title)).isEqualTo(exporter);
    assertThat(program.isOtherService()).isEqualTo(isOtherService);
    assertThat(program.isNamedAfter(MetricFamily.of("redis_up"))).isEqualTo(!exporter.isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          orders_total        | shop-orders | true
          orders_total        | cart        | false
          stock_level         | livestock   | true
          cart_items          | cart-api    | true
          cart_items          | cartography | false
          container_last_seen | cadvisor    | true
          kube_pod_info       | kube-proxy  | false
          jvm_threads         | jvm         | false
          kafka_consumer_lag  | kafka       | false
          uptime              | uptime      | true
          """)
  void aMetricIsNamedAfterItsProgram(String metric, String name, boolean isNamed) {
    assertThat(MetricFamily.of(metric).isNamedBy(name)).isEqualTo(isNamed);
  }

  @Test
  void anExporterIsKnownByItsMetricsAndItsServer() {
    KnownExporter nginx = KnownExporter.ofMetric("nginx_up").orElseThrow();

    assertThat(KnownExporter.ofServer("openresty/openresty")).contains(nginx);
    assertThat(KnownExporter.ofMetric("nginx_connections_active:sum")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          WEB            | web
          tasks.shop_web | web
          shop-web-1     | web
          shop-web       | ''
          shop_db        | ''
          """)
  void composeAndSwarmGenerateFurtherHostNames(String host, String service) {
    Hosts hosts = Sample.of("compose.yaml", "services: {web: {image: a}}").wiring().hosts();

    assertThat(list(hosts.resolve(host), Container::name)).isEqualTo(service);
    assertThat(hosts.names()).containsExactly("web");
    assertThat(hosts.hasPlaceholder()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://a:b@hooks.example.com/c | hooks.example.com | false | true
          localhost:9090                  | localhost:9090    | true  | false
          """)
  void anAddressHasNoCredentialsAndNoPath(
      String text, String expected, boolean isLoopback, boolean isExample) {
    Address address = Address.parse(text).orElseThrow();

    assertThat(address).hasToString(expected);
    assertThat(address.isLoopback()).isEqualTo(isLoopback);
    assertThat(address.isExample()).isEqualTo(isExample);
  }
}
