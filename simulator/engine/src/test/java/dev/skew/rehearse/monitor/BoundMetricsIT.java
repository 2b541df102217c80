package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.ProfileWarnings;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class BoundMetricsIT {

  private static final String SCENARIO =
      """
      name: names
      duration: 40s
      topology:
        nodes: [{ role: service, service: web }, { role: service, service: orders }, { role: client }]
      services:
        graph: [{ name: web }, { name: orders }]
        edges: [{ from: web, to: orders }]
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      """;
  private static final String PROFILE =
      "monitoring: { metrics: [prometheus], services: { web: myservice }, jobs: { service: '${service}' } }\n";

  private static final ScrapedScenario NAMED = ScrapedScenario.of(SCENARIO + PROFILE);

  @Test
  void aProfileDoesNotChangeTheTraceHash() {
    assertThat(hash(SCENARIO + PROFILE)).isEqualTo(hash(SCENARIO));
  }

  @Test
  void eachServiceCanHaveItsOwnJob() {
    assertThat(NAMED.series("http_requests_total", 40))
        .extracting(each -> each.get("job"))
        .containsExactlyInAnyOrder("myservice", "orders");
  }

  @Test
  void aBindingDisplacesTheCustomMetricOfItsName() {
    String builtIn =
        NAMED
            .monitoring()
            .builtInQueries()
            .adapt("http_request_duration_seconds_count{destination=\"orders\"}");

    assertThat(NAMED.series("http_request_duration_seconds_count", 40))
        .hasSize(2)
        .allMatch(each -> each.has("code"));
    assertThat(NAMED.sum(builtIn, 40)).isPositive();
  }

  @Test
  void errorSeriesAreKnownBeforeTheFirstFailure() {
    Predicate<Labels> isError =
        each ->
            each.metric().equals("http_request_duration_seconds_count")
                && each.get("job").equals("myservice")
                && each.get("code").equals("500");

    assertThat(NAMED.series("http_requests_total{code=\"500\"}", 40)).isEmpty();
    assertThat(RunCoverage.series(NAMED.monitoring())).anyMatch(isError);
    assertThat(ReferenceSeries.of(NAMED.monitoring().profile())).anyMatch(isError);
  }

  @Test
  void theMetricsPageOfAProcessHasTheNamesOfTheProfile() {
    assertThat(NAMED.monitoring().exporterPage("web-0:8080").orElseThrow())
        .contains("http_requests_total{code=\"200\"}");
  }

  @Test
  void frozenModelsGainNoSeriesWithoutAProfile() {
    ScrapedScenario run = ScrapedScenario.of(SCENARIO + "model: 2");

    assertThat(run.series("{job=\"service\",__name__=~\"(http_(server|client)|app)_.*\"}", 40))
        .isNotEmpty()
        .allMatch(each -> each.metric().startsWith("http_server_"));
  }

  @Test
  void warnsAboutAServiceThatTheScenarioLacks() {
    assertThat(
            ProfileWarnings.of(
                TestScenarios.read(SCENARIO + "monitoring: { services: { order: a } }")))
        .containsExactly(
            "monitoring profile: the scenario has no service order; did you mean orders?");
  }

  private static String hash(String scenario) {
    RunRequest request = RunRequest.of(TestScenarios.read(scenario), 1);
    return new Simulation().run(request, new Monitoring(request, List.of())).traceHash().toString();
  }
}
