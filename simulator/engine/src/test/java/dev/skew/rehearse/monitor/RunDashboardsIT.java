package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.dashboard.DashboardView;
import dev.skew.observe.dashboard.Dashboards;
import dev.skew.observe.dashboard.Figure;
import dev.skew.observe.dashboard.Panel;
import dev.skew.observe.dashboard.Row;
import dev.skew.observe.dashboard.Severity;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the dashboards on the telemetry of complete runs. */
class RunDashboardsIT {
  private static final String CLOCKS =
      """
      name: clocks
      duration: 26m
      topology:
        nodes:
          - { role: store, count: 4 }
      clocks:
        default:
          ntp: { minPoll: 16s, maxPoll: 16s }
      timeline:
        - { at: 90s, fault: chaos time jump --by +5m --nodes store-0 }
        - { at: 10m, fault: chaos time jump --by +100ms --nodes store-1 }
        - { at: 90s, fault: chaos time drift --rate +200ppm --nodes store-2 }
        - { at: 90s, fault: chaos time drift --rate +5000ppm --nodes store-3 }
      """;

  @Test
  @Tag("soak")
  void storeLagRisesInThePartitionAndRecovers() throws IOException, ScenarioException {
    Monitoring run = monitor(Files.readString(Checkout.path("scenarios/truth-crisis.yaml")));

    assertThat(lags(run, 40)).allSatisfy(lag -> assertThat(lag).isBetween(0.0, 0.5));
    assertThat(lags(run, 240)).allSatisfy(lag -> assertThat(lag).isBetween(100.0, 180.0));
    assertThat(lags(run, 330))
        .as("healed, with one node still quarantined")
        .allSatisfy(lag -> assertThat(lag).isBetween(0.0, 0.5));
  }

  @Test
  void onlyDriftingClocksShowDriftAndAlert() throws ScenarioException {
    Monitoring run = monitor(CLOCKS);
    PromqlEngine engine = new PromqlEngine(PromqlOptions.of(Mode.V3));
    String fired =
        "last_over_time(ALERTS{alertname='ClockDriftTrending', alertstate='firing'}[1h])";

    var alerts =
        (PromqlResult.Vector)
            engine.instant(engine.parse(fired), run.series(), run.millisAt(26 * SimTime.MINUTE));

    assertThat(alerts.samples())
        .extracting(sample -> sample.labels().get("instance"))
        .containsExactlyInAnyOrder("store-2:9100", "store-3:9100");
    assertThat(rows(run, "clock-skew", 1, 190))
        .as("in units of 100 ppm")
        .extracting(row -> Math.round(1e4 * row.figures().get(2).value()))
        .containsExactly(0L, 0L, 2L, 50L);
  }

  @Test
  void theDailyMaximumKeepsAnOffsetOfLessThanAMinute() throws ScenarioException {
    Monitoring run =
        monitor(
            """
            name: brief
            duration: 4m
            topology: { nodes: [{ role: store, count: 3 }] }
            timeline:
              - { at: 125s, fault: chaos time jump --by +5m --nodes store-0 }
              - { at: 155s, fault: chaos time jump --by -5m --nodes store-0 }
            """);

    List<Figure> figures = rows(run, "clock-skew", 1, 230).get(0).figures();
    assertThat(figures.get(0).value()).isCloseTo(0, within(1.0));
    assertThat(figures.get(1).value()).isCloseTo(300, within(1.0));
    assertThat(rows(run, "standup", 0, 230).get(1).figures().get(0).value())
        .isCloseTo(300, within(1.0));
  }

  @Test
  void noPanelOnCallsIsOkInARetryStorm() throws IOException, ScenarioException {
    Monitoring run = monitor(Files.readString(Checkout.path("scenarios/retry-storm.yaml")));

    assertThat(rows(run, "timeouts", 0, 115))
        .hasSize(3)
        .allSatisfy(
            row -> {
              List<Double> shares =
                  row.figures().subList(2, 5).stream().map(Figure::value).toList();
              assertThat(shares.get(0)).as("succeeded").isLessThan(0.05);
              assertThat(shares.get(0) + shares.get(1) + shares.get(2)).isCloseTo(1, within(1e-9));
              assertThat(row.severity()).isEqualTo(Severity.PAGE);
            });
    Figure multiplier = rows(run, "retry-storm", 0, 115).get(0).figures().get(0);
    assertThat(multiplier.value()).as("three attempts").isCloseTo(3, within(0.1));
    assertThat(multiplier.severity()).isEqualTo(Severity.PAGE);
    assertThat(rows(run, "retry-storm", 2, 115))
        .extracting(Row::note)
        .containsOnly("disabled, should be open");
    assertThat(rows(run, "pillars", 3, 115))
        .extracting(Row::severity)
        .containsExactly(Severity.NONE, Severity.PAGE, Severity.PAGE);
    assertThat(rows(run, "message-flow", 0, 115))
        .extracting(Row::severity)
        .containsOnly(Severity.PAGE);
    assertThat(rows(run, "standup", 1, 115).get(2).figures().get(0).value())
        .as("storms")
        .isEqualTo(1);
  }

  @Test
  void aPausedDatabaseShowsInASampledApplication() throws IOException, ScenarioException {
    Monitoring run = monitor(Files.readString(Checkout.testResource("application.yaml")));

    for (String name : List.of("services", "slo", "timeouts", "retry-storm")) {
      assertThat(view(run, name, 95).severity()).as(name).isEqualTo(Severity.OK);
    }
    assertThat(view(run, "services", 175).panels())
        .extracting(Panel::id)
        .containsExactly(
            "services",
            "endpoints",
            "dependencies",
            "workers",
            "pools",
            "caches",
            "queues",
            "consumers",
            "jobs",
            "probes",
            "changes");
    assertThat(rows(run, "services", 10, 175))
        .extracting(Row::label)
        .containsExactly("web v3.0.0", "mailer configuration");
    assertThat(rows(run, "services", 2, 175))
        .extracting(Row::label, Row::severity)
        .contains(tuple("web -> cache", Severity.OK), tuple("web -> mysql", Severity.PAGE));
    assertThat(rows(run, "slo", 0, 175))
        .extracting(Row::label, Row::severity)
        .containsExactly(tuple("ingress", Severity.PAGE));
  }

  private static List<Double> lags(Monitoring run, int seconds) {
    return List.of(
        rows(run, "truth-health", 1, seconds).get(0).figures().get(0).value(),
        rows(run, "truth-audit", 2, seconds).get(0).figures().get(0).value());
  }

  private static List<Row> rows(Monitoring run, String dashboard, int panel, int seconds) {
    return view(run, dashboard, seconds).panels().get(panel).rows();
  }

  private static DashboardView view(Monitoring run, String dashboard, int seconds) {
    return new Dashboards().view(dashboard, run.series(), run.millisAt(seconds * SimTime.SECOND));
  }

  private static Monitoring monitor(String text) throws ScenarioException {
    RunRequest request =
        new RunRequest(ScenarioReader.read("test", text), 42, List.of(), OptionalLong.empty());
    Monitoring monitoring = new Monitoring(request, RulePack.ASYNC_HEALTH.groups());
    new Simulation().run(request, monitoring);
    return monitoring;
  }
}
