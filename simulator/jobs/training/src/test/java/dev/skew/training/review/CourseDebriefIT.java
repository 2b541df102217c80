package dev.skew.training.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.drill.DrillOutcome;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.runs.document.HtmlWriter;
import dev.skew.runs.document.MarkdownWriter;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the debrief of a course drill tells a trainee. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CourseDebriefIT {

  private static final String SYSTEM =
      """
      name: drill
      duration: 1m
      topology:
        nodes:
          - { role: service, service: ingress }
          - { role: service, service: web }
          - { role: service, service: orders }
          - { role: client }
      services:
        graph:
          - { name: ingress, ingress: { host: shop.example.com, routes: [{ path: /, to: web }] } }
          - { name: web, endpoints: [{ name: GET /, calls: [orders] }] }
          - { name: orders }
      workloads: [{ name: users, target: services, open: { rate: 3/s } }]
      drill: { level: 1 }
      """;

  /** The page has the name of a built-in alert that belongs to no fault of a service. */
  private static final String RULES =
      """
      groups:
        - name: test
          interval: 15s
          rules:
            - { alert: HostConntrackHigh, expr: vector(1), labels: { severity: warn } }
            - alert: HostMemoryLow
              expr: sum(increase(envoy_cluster_upstream_rq_xx{envoy_response_code_class="5"}[1m])) > 0
              labels: { severity: page }
      """;

  private static final String RELEASE =
      "{ at: 10s, fault: chaos service release --service orders --version v9.0.0 --fail 70% }";

  private Review review;

  @BeforeAll
  void drill() throws Exception {
    String script =
        """
        80s curl -s https://shop.example.com/
        90s claim bad-release orders
        100s kubectl rollout undo deploy/orders
        110s escalate application --service orders -e errors
        """;
    PlayedDrill drill = play(4, RELEASE, script, 150);
    review = Review.of(new Simulation(), drill.request(), drill.log(), alerting(), true);
  }

  @Test
  void reportsUseWordsAndTypedLinesWhileJsonKeepsTheCommands() {
    assertThat(
            List.of(
                HtmlWriter.page(ReviewDocument.of(review)),
                MarkdownWriter.page(ReviewDocument.of(review))))
        .allSatisfy(text -> assertThat(text).doesNotContain("chaos ", "-time", "Success criteria"));
    assertThat(ReviewText.timeline(review))
        .extracting(Review.Event::words)
        .contains(
            "release v9.0.0 of orders, which fails 70% of the requests",
            "kubectl rollout undo deploy/orders",
            "escalate application --service orders -e errors");
    assertThat(ReviewJson.of(review)).contains("chaos service release --service orders");
  }

  @Test
  void aTicketAboutAServiceListsNoNodes() {
    Review.Event ticket =
        review.timeline().stream()
            .filter(it -> it.text().contains("escalate"))
            .findFirst()
            .orElseThrow();

    assertThat(ReviewText.inWords(ticket.text())).contains("orders").doesNotContain("[", "chaos");
  }

  @Test
  void onlyAPageIsShownAsOneAndItIsASignal() {
    assertThat(ReviewText.timeline(review))
        .filteredOn(event -> event.source() == Review.Source.PAGE)
        .extracting(Review.Event::words)
        .containsExactly("HostMemoryLow");
    assertThat(review.signals().get(0).alert()).startsWith("HostMemoryLow");
  }

  @Test
  void theMarkerIsAtTheClaim() {
    assertThat(HtmlWriter.page(ReviewDocument.of(review)))
        .contains("x1=\"600.0\"", "Diagnosed at 1:30");
  }

  @Test
  void aRequestIsNotMissingFromTheAuditTrail() {
    assertThat(review.request().commands()).hasSize(3);
    assertThat(review.report().criteria())
        .filteredOn(each -> each.name().equals("audit-trail"))
        .singleElement()
        .matches(each -> each.detail().contains(" 0 missing"));
  }

  @ParameterizedTest
  @CsvSource({"3, (chaos service dns --name orders)", "4, (fail the DNS lookups of orders)"})
  void whatIsStillWrongIsInWords(int model, String ending) throws Exception {
    DrillOutcome outcome =
        outcome(model, "{ at: 1s, fault: chaos service dns --name orders }", "", 5);

    assertThat(outcome.remaining())
        .anyMatch(each -> each.endsWith(ending) && each.contains("chaos") == (model == 3));
  }

  @ParameterizedTest
  @CsvSource({"3, false", "4, true"})
  void aChangeWithoutEffectIsNotBlamedForChanceFailures(int model, boolean isNone)
      throws Exception {
    String script =
        "40s %1$s\n80s %1$s\n120s %1$s\n160s %1$s"
            .formatted("chaos service idempotency --service orders --state on");

    assertThat(outcome(model, RELEASE, script, 200).harm().failedRequests() == 0).isEqualTo(isNone);
  }

  /** The probe kills the container, which serves users for a while after each restart. */
  @ParameterizedTest
  @CsvSource({"3, 102", "4, 140"})
  void aLullBeforeTheFirstActionIsNoMitigation(int model, double seconds) throws Exception {
    String yaml =
        """
        model: %d
        name: waves
        duration: 1m
        topology: { nodes: [{ role: kubernetes, count: 2 }, { role: client }] }
        services: { graph: [{ name: web }] }
        kubernetes:
          objects:
            - kind: Deployment
              metadata: { name: web }
              spec:
                template:
                  spec:
                    containers:
                      - livenessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 30 }
                        readinessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 1 }
                        lifecycle: { preStop: { sleep: { seconds: 5 } } }
        workloads: [{ name: users, target: services, open: { rate: 2/s } }]
        timeline: [{ at: 10s, fault: chaos kube break --object deployment/web --with liveness-probe }]
        """;
    PlayedDrill drill = play(yaml.formatted(model), "150s kubectl rollout undo deploy/web", 200);

    assertThat(drill.score().outcome().orElseThrow().mitigateSeconds()).isEqualTo(seconds);
  }

  private static DrillOutcome outcome(int model, String entry, String script, int seconds)
      throws Exception {
    return play(model, entry, script, seconds).score().outcome().orElseThrow();
  }

  private static PlayedDrill play(int model, String entry, String script, int seconds)
      throws Exception {
    return play("model: %d\n%stimeline: [%s]".formatted(model, SYSTEM, entry), script, seconds);
  }

  private static PlayedDrill play(String yaml, String script, int seconds) throws Exception {
    Scenario scenario = ScenarioReader.read("drill.yaml", yaml);
    return PlayedDrill.of(
        new RunRequest(scenario, 1, List.of(), OptionalLong.of(seconds * SimTime.SECOND)),
        DrillScript.read("script", script, scenario),
        alerting(),
        RunListener.NONE);
  }

  private static AlertingConfig alerting() throws Exception {
    return AlertingConfig.of(RuleFile.read("rules.yml", RULES, RuleFile.Dialect.DEFAULT).groups());
  }
}
