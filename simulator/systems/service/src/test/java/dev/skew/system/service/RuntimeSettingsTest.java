package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.world.application.Pool;
import dev.skew.world.application.Server;
import dev.skew.world.application.Step;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which of a runtime, the defaults of a file and its entries decides a setting. */
class RuntimeSettingsTest {

  @Test
  void springBootBringsItsPoolItsHealthCheckAndNoTimeouts() throws ScenarioException {
    CallGraph graph = graph("", "runtime: spring-boot", "");

    assertThat(graph.services().get(0).queue()).isEqualTo(8192);
    assertThat(graph.application().pools()).containsOnlyKeys("web:mysql");
    assertThat(graph.application().pools().get("web:mysql"))
        .isEqualTo(new Pool(10, Duration.ofSeconds(30), Integer.MAX_VALUE, true));
    assertThat(graph.application().serverOf("web").health().calls())
        .extracting(Step::to)
        .containsExactly("mysql");
    assertThat(edge(graph, "mysql").timeout()).isEqualTo(TimeLimit.NONE);
    assertThat(edge(graph, "api").retry().attempts()).isZero();
    assertThat(edge(graph, "cache").timeout()).isEqualTo(CallGraph.Call.DEFAULT.timeout());
  }

  @Test
  void anythingThatTheFileStatesOverridesTheRuntime() throws ScenarioException {
    CallGraph graph =
        graph(
            "default: { runtime: spring-boot, queue: 5 }\ndefaultEdge: { timeout: 2s }",
            "health: { calls: [] }",
            "timeout: none, pool: { size: 3 }");

    assertThat(graph.services().get(0).queue()).isEqualTo(5);
    assertThat(edge(graph, "api").timeout()).isEqualTo(Duration.ofSeconds(2));
    assertThat(edge(graph, "mysql").timeout()).isEqualTo(TimeLimit.NONE);
    assertThat(graph.application().pools().get("web:mysql"))
        .isEqualTo(new Pool(3, Duration.ofSeconds(30), Integer.MAX_VALUE, true));
    Server.Health health = graph.application().serverOf("web").health();
    assertThat(health.calls()).isEmpty();
    assertThat(health.endpoint()).isEqualTo("GET /actuator/health");
  }

  @Test
  void aDefaultRuntimeLeavesOtherComponentsAlone() throws ScenarioException {
    CallGraph graph = graph("default: { runtime: gunicorn }", "runtime: none", "");

    assertThat(graph.application().serverOf("api").runtime()).isEqualTo("gunicorn");
    assertThat(graph.application().serverOf("web"))
        .returns(Server.NO_RUNTIME, Server::runtime)
        .usingRecursiveComparison()
        .ignoringFields("runtime")
        .isEqualTo(Server.DEFAULT);
    assertThat(graph.application().serverOf("cache")).isEqualTo(Server.DEFAULT);
    assertThat(graph.services())
        .extracting(CallGraph.Service::concurrency)
        .containsExactly(200, 1, 16_384);
  }

  @Test
  void eachWorkerOfGunicornHasItsOwnPool() throws ScenarioException {
    CallGraph graph = graph("", "runtime: gunicorn, concurrency: 4", "");

    assertThat(graph.application().pools().get("web:mysql"))
        .isEqualTo(new Pool(60, Duration.ofSeconds(30), 4, false));
  }

  @Test
  void goHasAPoolOnlyIfItsSizeIsLimited() throws ScenarioException {
    assertThat(graph("", "runtime: go", "").application().pools()).isEmpty();
    assertThat(graph("", "runtime: go", "pool: 10").application().pools().get("web:mysql"))
        .isEqualTo(new Pool(10, TimeLimit.NONE, 2, false));
  }

  @Test
  void aServiceCanStateItsMemory() throws ScenarioException {
    assertThat(graph("", "memory: 16MiB", "").application().serverOf("web").idleBytes())
        .isEqualTo(16L << 20);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          runtime: spring           | spring-boot
          health: { calls: [mysq] } | web never calls mysq
          health: { path: health }  | must be a path
          workerTimeout: never      | workerTimeout
          """)
  void aWrongSettingIsReported(String keys, String message) {
    assertThatThrownBy(() -> graph("", keys, "")).hasMessageContaining(message);
  }

  @Test
  void onlyAnApplicationServerHasARuntime() {
    assertThatThrownBy(() -> read("cache", "graph: [{ name: cache, cache: {}, runtime: go }]"))
        .hasMessageContaining("runtime: applies only to application servers; remove it");
  }

  private static CallGraph graph(String defaults, String service, String edge)
      throws ScenarioException {
    return read(
        "web api cache mysql",
        """
        %s
        graph:
          - { name: web, endpoints: [{ name: /, calls: [api, { to: mysql, cachedIn: cache }] }], %s }
          - { name: api }
          - { name: cache, cache: {} }
        edges: [{ from: web, to: mysql, %s }]
        """
            .formatted(defaults, service, edge));
  }

  private static CallGraph read(String nodes, String services) throws ScenarioException {
    String text = ApplicationRun.scenario(nodes, services, "open: { rate: 1/s }");
    return ScenarioReader.read("test.yaml", text).machinery().services();
  }

  private static CallGraph.Call edge(CallGraph graph, String callee) {
    return graph.edges().stream()
        .filter(each -> each.to().equals(callee))
        .findFirst()
        .orElseThrow();
  }
}
