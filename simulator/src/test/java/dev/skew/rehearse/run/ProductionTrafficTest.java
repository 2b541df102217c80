package dev.skew.rehearse.run;

import static dev.skew.rehearse.simulation.TestScenarios.problems;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.cluster.ClientProcess;
import dev.skew.rehearse.cluster.ClientProtocol;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.service.ServiceMessage;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The workload keys {@code sample}, {@code daily} and {@code entry}. */
class ProductionTrafficTest {

  private static final String SHOP =
      """
      name: shop
      start: 2026-11-01T06:00:00Z
      duration: 2d
      topology:
        nodes:
          - { role: service, service: web }
          - { role: service, service: admin }
          - { role: client }
      services:
        graph: [{ name: web }, { name: admin }]
        edges: []
      workloads:
      """;

  private static String shop(String... workloads) {
    return SHOP
        + Stream.of(workloads)
            .map("  - { target: services, %s }\n"::formatted)
            .collect(Collectors.joining());
  }

  private static List<Invocation> invocations(LiveRun run) {
    List<Invocation> all = new ArrayList<>();
    run.cluster()
        .history("services")
        .observe(
            new HistoryObserver() {
              @Override
              public void onInvoked(Invocation invocation) {
                all.add(invocation);
              }
            });
    return all;
  }

  @Test
  void aSampleIsEvenlySpacedAndASurgeScalesOnlyItsWorkload() {
    try (LiveRun run =
        new LiveRun(
            shop(
                "name: users, open: { rate: 200/s, sample: 10/s }",
                "name: staff, entry: admin, open: { rate: 50/s, sample: 5/s }"))) {
      List<Invocation> all = invocations(run);
      run.advanceTo(10);
      run.perform("chaos workload --name users --factor 3");
      run.advanceTo(20);

      assertThat(all).filteredOn(each -> each.node().name().equals("web-0")).hasSize(100 + 300);
      assertThat(all).filteredOn(each -> each.node().name().equals("admin-0")).hasSize(100);
      assertThat(run.cluster().clientProcesses())
          .extracting(ClientProcess::destination)
          .containsExactly("web", "admin");
    }
  }

  @Test
  void sampledCallsCarryTheCountingNoiseOfTheRealRate() {
    try (LiveRun run = new LiveRun(shop("name: users, open: { rate: 10000/s, sample: 100/s }"))) {
      Workload users = run.cluster().scenario().workloads().get(0);
      List<Invocation> all = invocations(run);
      run.advanceTo(1);
      ClientProtocol protocol =
          run.cluster().deployment("service").protocol(users, new Seed(1).random());
      ClientRequest request = new ClientRequest(1, all.get(0).operation(), "", 0);

      int[] counts =
          IntStream.range(0, 2_000)
              .map(
                  id ->
                      ((ServiceMessage.Call) protocol.request(id, request, all.get(0)))
                          .envelope()
                          .count())
              .toArray();

      assertThat(IntStream.of(counts).average().orElseThrow()).isCloseTo(100, within(1.0));
      assertThat(
              IntStream.of(counts)
                  .map(count -> (count - 100) * (count - 100))
                  .average()
                  .orElseThrow())
          .isCloseTo(100, within(10.0));
    }
  }

  @Test
  void aSampleAboveAFifthOfTheRateIsIgnored() {
    assertThat(new Workload.Arrival.Open(100, 1, Optional.of(21.0), Optional.empty()).weight())
        .isEqualTo(1);
    assertThat(new Workload.Arrival.Open(100, 1, Optional.of(20.0), Optional.empty()).weight())
        .isEqualTo(5);
  }

  /** The run starts twelve hours before the peak. */
  @ParameterizedTest
  @ValueSource(strings = {"rate: 200/s", "rate: 1000/s, sample: 200/s"})
  void theDailyCurveFollowsTheTimeOfDay(String rate) {
    try (LiveRun run =
        new LiveRun(
            shop(
                "name: users, open: { %s, daily: { peak: '18:00', trough: 30%% } }"
                    .formatted(rate)))) {
      List<Invocation> all = invocations(run);
      run.advanceTo(20);

      Scenario scenario = run.cluster().scenario();
      var open = (Workload.Arrival.Open) scenario.workloads().get(0).arrival();
      assertThat(all).hasSizeBetween(1_100, 1_300);
      assertThat(open.dailyFactor(scenario.start().toEpochMilli())).isCloseTo(0.3, within(1e-9));
      assertThat(open.dailyFactor(scenario.start().plusSeconds(12 * 3_600).toEpochMilli()))
          .isCloseTo(1, within(1e-9));
    }
  }

  @Test
  void requestSuccessCoversEveryEntryService() {
    String scenario =
        shop(
                "name: users, open: { rate: 50/s, sample: 10/s }",
                "name: staff, entry: admin, open: { rate: 50/s, sample: 10/s }")
            .replace("2d", "10s");

    Report report =
        TestScenarios.simulate(scenario, TestScenarios.at(0, "chaos node crash --nodes admin-0"));

    assertThat(TestScenarios.measured(report, "request-success")).isCloseTo(0.5, within(0.02));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      target: services, entry: admn, open: { rate: 1/s }                 | did you mean
      target: services, open: { rate: 100000/s, sample: 1/s }            | must be at least 10/s
      target: services, open: { rate: 1/s, daily: { peak: 24:00, trough: 0% } } | from 00:00 to 23:59
      target: store, open: { rate: 9/s, sample: 1/s }, mix: { write: 1 } | sample is only valid with target services
      target: store, entry: web, open: { rate: 1/s }, mix: { write: 1 }  | entry: is only valid with target services
      target: store, open: { rate: 1/s }                                 | missing required key mix
      """)
  void invalidKeysAreRejected(String keys, String message) {
    assertThat(problems(SHOP + "  - { name: w, " + keys + " }\n"))
        .anyMatch(problem -> problem.contains(message));
  }
}
