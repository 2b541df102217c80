package dev.skew.map.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.AlertCases;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.monitor.Stack;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.world.application.Pool;
import dev.skew.world.application.Server;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The planned application has the runtime that the metric names of the rules show. */
class PlannedRuntimeTest {

  private static final String REQUESTS = "rate(shop_requests_total{job=\"shop\"}[5m]) > 50";
  private static final String HEALTH =
      "rate(http_server_requests_seconds_count{uri=\"/actuator/health\", status=\"503\"}[1m]) > 0";

  private static TuningPlan plan(MonitoringProfile profile, Model model, String... expressions) {
    String[] rules =
        Stream.of(expressions).map("{alert: A, expr: '%s'}"::formatted).toArray(String[]::new);
    return TuningPlan.of(
        AlertCases.ruleSet(rules), Optional.empty(), profile, model, /* adopts= */ true);
  }

  private static TuningPlan plan(String... expressions) {
    return plan(MonitoringProfile.DEFAULT, Model.DEFAULT, expressions);
  }

  private static CallGraph graph(TuningPlan plan) {
    return plan.scenarios().get(0).read().machinery().services();
  }

  private static Stream<String> aimed(TuningPlan plan) {
    return plan.aimedAt(plan.adoption().alerts().get(0).rule()).stream().map(PlannedFault::name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          hikaricp_connections_pending > 0;                                    spring-boot
          rate(flask_http_request_total[5m]) > 50;                             gunicorn
          go_sql_in_use_connections > 9;                                       go
          go_goroutines{job="shop"} > 1000;                                    go
          go_goroutines{job="prometheus"} > 1000;                              ''
          hikaricp_connections_pending > jetty_threads_idle;                   ''
          """)
  void metricNamesChooseIt(String expression, String runtime) {
    TuningPlan plan = plan(REQUESTS, expression);

    assertThat(graph(plan).application().serverOf("web").runtime()).isEqualTo(runtime);
    assertThat(plan.runtimeNote().isEmpty()).isEqualTo(runtime.isEmpty());
  }

  @Test
  void thePlanDoesNotHideItsDefaults() {
    CallGraph graph = graph(plan(HEALTH));

    Server server = graph.application().serverOf("web");
    assertThat(server.scrapesNeedWorker()).isTrue();
    assertThat(server.health().calls()).hasSize(1);
    Pool pool = graph.application().pools().get("web:mysql");
    assertThat(pool)
        .extracting(Pool::maxWait, Pool::awaitsServer)
        .containsExactly(Duration.ofSeconds(30), true);
  }

  @Test
  void onlyTheDatabaseIsAimedAtHealthChecks() {
    assertThat(aimed(plan(HEALTH))).containsExactly("app-database-refusing");
  }

  @Test
  void aRouteOfUsersDoesNotRenameTheHealthCheck() {
    TuningPlan plan = plan(HEALTH.replace("/actuator/health", "/cart"));

    assertThat(plan.adoption().profileText(Optional.empty()).orElseThrow())
        .contains("/cart")
        .doesNotContain("actuator");
    assertThat(aimed(plan)).contains("app-all-503").doesNotContain("app-database-refusing");
  }

  @Test
  void theServiceThatAProfileGivesTheMetricsBecomesTheServer() throws BadFileException {
    MonitoringProfile profile =
        MonitoringProfile.read("p.yml", "metrics: [{ preset: micrometer, services: [orders] }]");

    CallGraph graph = graph(plan(profile, Model.DEFAULT, HEALTH));

    assertThat(graph.application().serverOf("orders").health().calls()).hasSize(1);
  }

  @Test
  void aFrozenModelHasNone() {
    TuningPlan plan = plan(MonitoringProfile.DEFAULT, Model.V3, "hikaricp_connections_pending > 0");

    assertThat(plan.scenarios().get(0).text()).contains("wait: 2s").doesNotContain("runtime");
    assertThat(aimed(plan)).containsExactly("app-pool-leak");
  }

  @Test
  void theSignsRepeatTheDefaultsOfEachRuntime() {
    for (Stack stack : Stack.ALL) {
      CallGraph graph =
          AlertCases.parse(
                  """
                  name: a
                  duration: 1m
                  topology: { nodes: [{ role: service, service: web }, { role: mysql }] }
                  services: { graph: [{ name: web, runtime: %s }], edges: [{ from: web, to: mysql }] }
                  """
                      .formatted(stack.runtime()))
              .machinery()
              .services();

      Server.Health health = graph.application().serverOf("web").health();
      assertThat(Optional.of(health.path()).filter(path -> health.counted()))
          .isEqualTo(stack.healthPath());
      assertThat(graph.services().get(0).concurrency()).isEqualTo(stack.workers());
      assertThat(graph.application().pools().values().stream().mapToInt(Pool::size).sum())
          .isEqualTo(stack.pool());
    }
  }
}
