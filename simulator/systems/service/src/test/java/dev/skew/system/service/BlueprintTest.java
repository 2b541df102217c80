package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.world.application.Application;
import dev.skew.world.meter.Signal;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The conversion and validation of endpoints and components. */
class BlueprintTest {
  private static String scenario(String web, String other, String edges) {
    String services =
        "graph:\n  - { name: web, %s }\n  - { name: other, %s }\nedges: [%s]\n"
            .formatted(web, other, edges);
    return ApplicationRun.scenario("web other", services, "open: { rate: 1/s }");
  }

  private static CallGraph graph(String web, String other, String edges) throws ScenarioException {
    return ScenarioReader.read("test.yaml", scenario(web, other, edges)).machinery().services();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      textBlock =
          """
          endpoints: [{ name: /, calls: [othr] }] | queue: 1 | '' | 5:51: services.graph[0].endpoints[0].calls[0]: unknown service "othr"; did you mean other?
          endpoints: [{ name: /, calls: [mysql] }] | queue: 1 | '' | mysql has no nodes; add { role: mysql }
          endpoints: [{ name: get / }] | queue: 1 | '' | must be a method in capitals and a path
          endpoints: [{ name: /a }, { name: GET /a }] | queue: 1 | '' | duplicate endpoint "GET /a"
          endpoints: [{ name: /a, share: 80% }, { name: /b, share: 10% }] | queue: 1 | '' | the shares add up to 90%
          endpoints: [{ name: /, statuses: { 304: 60%, 404: 60% } }] | queue: 1 | '' | add up to more than 100%
          endpoints: [{ name: /, calls: [{ to: other, endpoint: /ordrs }] }] | endpoints: [{ name: /orders }] | '' | did you mean GET /orders?
          endpoints: [{ name: / }] | queue: 1 | { from: web, to: other } | web never calls other
          queue: 1 | jobs: [{ name: a, every: 1m, calls: [web] }] | '' | a service can only call later ones
          queue: 1 | queue: 1 | { from: web, to: other, cachedIn: other } | other is not a cache
          queue: 1 | cache: {}, endpoints: [{ name: / }] | '' | cannot be combined with cache
          queue: 1 | cache: {}, external: {} | '' | cannot be combined with cache
          queue: 1 | messageQueue: { consumer: other } | '' | other cannot process messages
          external: {} | queue: 1 | { from: web, to: other } | web is external, so it cannot call other
          ingress: { routes: [{ to: mysql }] } | queue: 1 | '' | unknown service "mysql"
          ingress: { routes: [{ to: other }, { to: other }] } | queue: 1 | '' | duplicate path "/"
          queue: 1 | probes: [{ url: "http://wbe" }] | '' | unknown host "wbe"; did you mean web?
          queue: 1 | probes: [{ url: "https://web" }] | '' | web has no TLS
          endpoints: [{ name: /a }] | probes: [{ url: "http://web/b" }] | '' | web has no endpoint "GET /b"
          queue: 1 | probes: [{ url: "http://web" }] | { from: web, to: other } | other is a prober
          """)
  void aMistakeIsReportedWithItsRemedy(String web, String other, String edges, String problem) {
    assertThatThrownBy(() -> graph(web, other, edges))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(problem);
  }

  @Test
  void aQueueHasOneInstance() {
    String text =
        scenario("queue: 1", "messageQueue: { consumer: web }", "")
            .replace("other, count: 1", "other, count: 2");
    assertThatThrownBy(() -> ScenarioReader.read("test.yaml", text))
        .hasMessageContaining("has one instance, got 2");
  }

  @Test
  void aPlainGraphHasNoApplication() throws ScenarioException {
    assertThat(graph("queue: 1", "queue: 1", "{ from: web, to: other, share: 50% }").application())
        .isEqualTo(Application.NONE);
  }

  @Test
  void anIngressHasItsOwnDefaultsUnlessItsEdgeSetsThem() throws ScenarioException {
    String ingress = "ingress: { routes: [{ to: other }] }";

    assertThat(graph(ingress, "queue: 1", "").edges().get(0).timeout())
        .isEqualTo(Duration.ofSeconds(60));
    assertThat(graph(ingress, "queue: 1", "").services())
        .extracting(CallGraph.Service::concurrency)
        .containsExactly(16_384, 200);
    assertThat(
            graph(ingress, "queue: 1", "{ from: web, to: other, timeout: 1s }")
                .edges()
                .get(0)
                .timeout())
        .isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void aDeclaredServiceWinsOverADataStoreOfItsName() {
    String services =
        "graph: [{ name: web }, { name: store }]\nedges: [{ from: web, to: store }]\n";
    try (ApplicationRun run = new ApplicationRun("web store", services, "open: { rate: 10/s }")) {
      assertThat(run.advanceTo(3).value("store", Signal.REQUEST_DURATION)).isPositive();
    }
  }
}
