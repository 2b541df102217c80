package dev.skew.system.service.incident;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.skew.rehearse.incident.fit.Fit;
import dev.skew.rehearse.incident.fit.Fitter;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.incident.metrics.RecordedMetrics;
import dev.skew.rehearse.incident.metrics.SimulatedIncident;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The analysis sees only the exported metrics of simulated incidents, and of other exporters. */
class SimulatedApplicationIT {
  private static Analysis incident(String... faults) {
    String yaml =
        """
        name: incident
        duration: 4m
        topology:
          nodes:
            - { role: service, service: web }
            - { role: service, service: orders }
            - { role: service, service: stock }
            - { role: service, service: search }
            - { role: client }
        services:
          default: { work: 10ms }
          defaultEdge: { timeout: 3s, retry: { attempts: 0 } }
          graph: [{ name: web }, { name: orders }, { name: stock }, { name: search }]
          edges: [{ from: web, to: orders }, { from: orders, to: stock }, { from: web, to: search }]
        workloads: [{ name: users, target: services, open: { rate: 8/s } }]
        monitoring: { scrape_interval: 15s }
        timeline: [%s]
        """
            .formatted(
                Stream.of(faults)
                    .map(each -> "{ at: 100s, for: 80s, fault: chaos " + each + " }")
                    .collect(Collectors.joining(", ")));
    return Analysis.of(RecordedMetrics.of("run", SimulatedIncident.run(yaml, 7)));
  }

  private static Finding fitted(Analysis analysis, int runs) {
    Fit fit =
        Fitter.fit(analysis, found -> SimulatedIncident.draft(analysis, found).scenario(), 1, runs);
    assertThat(fit.unexplained()).isEmpty();
    assertThat(fit.findings()).hasSize(1);
    Finding finding = fit.findings().get(0);
    assertThat(SimulatedIncident.seconds(finding.start())).isCloseTo(100, within(20.0));
    assertThat(SimulatedIncident.seconds(Objects.requireNonNull(finding.end())))
        .isCloseTo(180, within(20.0));
    return finding;
  }

  @Test
  void aBadReleaseTwoLayersDown() {
    Analysis analysis = incident("service release --service stock --version v2.2.0 --fail 40%");
    assertThat(Sheets.order(analysis)).matches("stock -\\w+ -\\w+");
    Finding finding = fitted(analysis, 1);
    assertThat(finding.command()).startsWith("chaos service fail --service stock");
    assertThat(finding.size()).isCloseTo(0.4, within(0.07));
  }

  @Test
  @Tag("soak")
  void aSlowDependencyAndASurgeAreFitted() {
    Finding slow = fitted(incident("service slow --service stock --factor 30 --waiting"), 6);
    assertThat(slow.command()).startsWith("chaos service slow --service stock");
    assertThat(slow.size()).isCloseTo(30, withinPercentage(15));
    Finding surge = fitted(incident("workload --factor 4"), 6);
    assertThat(surge.command()).startsWith("chaos workload");
    assertThat(surge.size()).isCloseTo(4, withinPercentage(15));
  }

  @Test
  void aRecordingOfSixSamplesIsExplainedOnlyByARunWithItsFault() {
    String csv =
        "time,orders errors,payments errors\n"
            + IntStream.range(0, 6)
                .mapToObj(
                    i ->
                        "%d,0%%,%d%%\n"
                            .formatted(Sheets.START + 60L * i, i == 3 || i == 4 ? 30 : 0))
                .collect(Collectors.joining());
    Analysis analysis = Analysis.of(Sheets.read(csv));

    Fit with =
        Fitter.fit(analysis, found -> SimulatedIncident.draft(analysis, found).scenario(), 1, 4);
    Fit without =
        Fitter.fit(
            analysis, found -> SimulatedIncident.draft(analysis, List.of()).scenario(), 1, 1);

    assertThat(with.unexplained()).isEmpty();
    assertThat(without.unexplained()).anyMatch(each -> each.contains("do not show the errors"));
  }

  @Test
  void theMachinesOfADraftHaveTheCpusForItsRecordedLoad() {
    Analysis analysis =
        new Sheets()
            .with("web requests", 4_000)
            .with("web latency ms", 100)
            .with("web errors %", 0, 30)
            .analyze();
    Scenario healthy = SimulatedIncident.draft(analysis, List.of()).scenario();

    Report report = new Simulation().run(RunRequest.of(healthy, 1), RunListener.NONE);

    assertThat(TestScenarios.measured(report, "request-success")).isEqualTo(1);
    assertThat(TestScenarios.measured(report, "request-p99")).isBetween(0.09, 0.13);
  }

  @Test
  void twoCandidatesAndNone() {
    assertThat(
            Sheets.order(
                incident(
                    "service slow --service stock --factor 30 --waiting",
                    "service slow --service search --factor 30 --waiting")))
        .matches("(stock =search|search =stock) -.*");
    assertThat(incident().ranking().candidates()).isEmpty();
  }

  /** A counter that grows by one amount per scrape, and by another from the tenth on. */
  private static String counter(String series, double usual, double later) {
    return IntStream.range(0, 20)
        .mapToObj(
            i ->
                "%s %s %d\n"
                    .formatted(
                        series,
                        usual * Math.min(i, 10) + later * Math.max(0, i - 10),
                        Sheets.START + 15L * i))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http_server_requests_seconds_count{application=\"cart\",status=\"CODE\"}",
        "shop_requests_total{job=\"cart\",code=\"CODE\"}",
        "nginx_ingress_controller_requests{service=\"nginx\",exported_service=\"cart\",status=\"CODE\"}",
        "istio_requests_total{reporter=\"destination\",source_workload=\"web\",destination_workload=\"cart\",response_code=\"CODE\"}",
        "istio_requests_total{destination_workload=\"cart\",response_code=\"200\",grpc_response_status=\"GRPC\"}",
        "envoy_http_downstream_rq_xx{pod=\"cart-7d9f8b6c5-x2x4z\",envoy_response_code_class=\"CLASS\"}"
      })
  void readsTheUsualNames(String series) {
    String dump =
        counter(series.replace("CODE", "200").replace("CLASS", "2").replace("GRPC", "0"), 300, 150)
            + counter(
                series.replace("CODE", "503").replace("CLASS", "5").replace("GRPC", "14"), 0, 150);
    assertThat(Sheets.commands(SimulatedIncident.analyze(dump + "# EOF\n")))
        .containsExactly("chaos service fail --service cart --share 50%");
  }

  @Test
  void readsContainers() {
    String dump =
        counter(
            "container_cpu_usage_seconds_total{pod=\"cart-7d9f8b6c5-x2x4z\",container=\"app\"}",
            1,
            14);
    assertThat(Sheets.commands(SimulatedIncident.analyze(dump + "# EOF\n")))
        .containsExactly("chaos host cpu-hog --threads 4 --nodes cart-0,cart-1");
  }
}
