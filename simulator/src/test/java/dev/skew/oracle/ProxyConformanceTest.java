package dev.skew.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.ScrapedScenario;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the presets haproxy and blackbox with what {@link RealProxyIT} recorded. */
class ProxyConformanceTest {

  private static final String SCENARIO =
      """
      name: proxy
      duration: 170s
      monitoring: { metrics: [haproxy], scrape_interval: 1m }
      topology:
        nodes:
          - { role: service, service: ingress }
          - { role: service, service: web, count: 2 }
          - { role: service, service: prober }
      services:
        graph:
          - name: ingress
            ingress:
              host: shop.example.com
              certificateExpiresIn: %s
              routes: [{ path: /, to: web }]
              healthCheck: { interval: %s, fall: 3, rise: 2 }
          - { name: web, work: 5ms }
          - { name: prober, probes: [{ url: "https://shop.example.com/", interval: 30s }] }
        edges: [{ from: ingress, to: web, timeout: 1s }]
      timeline: [%s]
      """;

  @ParameterizedTest
  @EnumSource
  void skewExportsWhatTheRealProgramsDo(ProxySituation situation) throws IOException {
    Monitoring run =
        ScrapedScenario.of(
                SCENARIO.formatted(
                    situation == ProxySituation.EXPIRED_CERTIFICATE ? "1s" : "30d",
                    situation.isChecked ? "1s" : "1h",
                    situation.fault.isEmpty()
                        ? ""
                        : "{ at: 35s, fault: '" + situation.fault + "' }"))
            .monitoring();
    String pages =
        run.exporterPage("ingress-0:8080").orElseThrow()
            + run.exporterPage("https://shop.example.com/").orElseThrow();

    Map<String, String> real = situation.recorded();
    if (situation == ProxySituation.EXPIRED_CERTIFICATE) { // no request ever arrives
      real.keySet().removeIf(series -> series.matches("haproxy_[a-z]+_http_.*"));
    }
    assertThat(ProxySituation.changes(real, ProxySituation.facts(pages)))
        .isIn(differences(situation));
  }

  /** The accepted lists of Skew's values where they differ, as docs/fidelity.md explains. */
  private static List<List<String>> differences(ProxySituation situation) {
    return switch (situation) {
      // The number depends on which server is next in turn when the fault begins.
      case ONE_REFUSES ->
          List.of(List.of(), List.of("haproxy_backend_redispatch_warnings_total{proxy=\"web\"} 3"));
      case ALL_REFUSE -> List.of(List.of("probe_http_status_code{} 502"));
      default -> List.of(List.of());
    };
  }
}
