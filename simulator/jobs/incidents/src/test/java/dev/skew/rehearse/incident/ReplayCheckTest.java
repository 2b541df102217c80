package dev.skew.rehearse.incident;

import static dev.skew.kernel.Checks.check;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.incident.ReplayCheck.Result;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run is compared with the recorded start, end and size of the impact. */
class ReplayCheckTest {

  private static final long MINUTE = 60 * SimTime.SECOND;

  /** A quarter of the requests go to checkout. */
  private static final String SHOP =
      """
      name: shop
      duration: 9m
      topology:
        nodes:
          - { role: service, service: ingress }
          - { role: service, service: checkout }
          - { role: service, service: search }
          - { role: client }
      services:
        graph:
          - name: ingress
            ingress:
              host: shop.example.com
              certificateExpiresIn: 30d
              routes: [{ path: /pay, to: checkout, share: 25%% }, { path: /, to: search, share: 75%% }]
          - { name: checkout, work: 20ms }
          - { name: search }
      workloads:
        - { name: users, target: services, start: 5s, open: { %s }, requests: { timeout: 10s } }
      timeline:
        - { at: 1m, for: %s, fault: chaos %s }
      """;

  private static final String FAILURE = "service fail --service checkout --share 35%";

  private static RecordedImpact errors(String service, double share) {
    return new RecordedImpact(
        service, MINUTE, OptionalLong.of(6 * MINUTE), OptionalDouble.of(share), Optional.empty());
  }

  private static RecordedImpact latency(long millis) {
    return new RecordedImpact(
        "checkout",
        MINUTE,
        OptionalLong.of(6 * MINUTE),
        OptionalDouble.empty(),
        Optional.of(Duration.ofMillis(millis)));
  }

  private static ReplayCheck check(String fault, RecordedImpact recorded) throws ScenarioException {
    return checkAll(SHOP.formatted("rate: 4/s", "5m", fault), recorded).get(0);
  }

  /** Checks one run against several records. */
  private static List<ReplayCheck> checkAll(String scenario, RecordedImpact... records)
      throws ScenarioException {
    Scenario parsed = ScenarioReader.read("test.yaml", scenario);
    List<ImpactRecorder> recorders =
        Stream.of(records)
            .map(each -> new ImpactRecorder(Optional.of(each), Draft.routineEntries(parsed)))
            .toList();
    new Simulation().run(RunRequest.of(parsed, 1), new Listeners(List.copyOf(recorders)));
    return recorders.stream()
        .map(each -> ReplayCheck.of(each, true, nanos -> nanos / SimTime.SECOND + "s"))
        .toList();
  }

  @Test
  void sizeIsThatOfTheRequestsToTheNamedService() throws ScenarioException {
    List<ReplayCheck> checks =
        checkAll(
            SHOP.formatted("rate: 4/s", "5m", FAILURE),
            errors("checkout", 0.35),
            errors("checkout", 0.8),
            errors("search", 0.35),
            errors("", 0.35),
            errors("checkout", 0.001),
            errors("search", 0.001));

    assertThat(checks)
        .extracting(ReplayCheck::result)
        .containsExactly(
            Result.MATCHES,
            Result.DIFFERS,
            Result.NOT_REPRODUCED,
            Result.UNCHECKED,
            Result.DIFFERS,
            Result.UNCHECKED);
    assertThat(checks.get(1).rows())
        .extracting(ReplayCheck.Comparison::agrees)
        .containsExactly(true, true, false);
    assertThat(checks.get(1).summary()).endsWith("of requests to checkout fail, not 80%.");
    assertThat(checks.get(3).summary()).contains("does not say", "of client requests fail for");
    assertThat(checks.get(5).summary()).contains("too few requests to search");
  }

  @Test
  void aRunWithAFailedCommandDoesNotMatch() throws ScenarioException {
    String scenario =
        SHOP.formatted("rate: 4/s", "5m", FAILURE)
            + "  - { at: 2m, fault: chaos host stop --process absent --nodes search-0 }\n";

    ReplayCheck check = checkAll(scenario, errors("checkout", 0.35)).get(0);

    assertThat(check.rows()).extracting(ReplayCheck.Comparison::agrees).containsOnly(true);
    assertThat(check.result()).isEqualTo(Result.DIFFERS);
    assertThat(check.summary()).contains("did not run as written", "chaos host stop");
  }

  @Test
  void aRunThatStopsEarlyDoesNotMatch() throws ScenarioException {
    Scenario scenario =
        ScenarioReader.read("test.yaml", SHOP.formatted("rate: 4/s", "5m", FAILURE));
    ImpactRecorder recorder = new ImpactRecorder(Optional.of(errors("checkout", 0.35)), List.of());
    RunListener stop =
        new RunListener() {
          @Override
          public boolean endsRun(long atNanos) {
            return atNanos >= 4 * MINUTE;
          }
        };

    new Simulation().run(RunRequest.of(scenario, 1), new Listeners(List.of(recorder, stop)));

    ReplayCheck check = ReplayCheck.of(recorder, true, Long::toString);
    assertThat(check.result()).isEqualTo(Result.DIFFERS);
    assertThat(check.summary()).contains("stopped after 4:00 of 9:00");
  }

  @Test
  void sampledTrafficHasTheSameSize() throws ScenarioException {
    String scenario = SHOP.formatted("rate: 400/s, sample: 4/s", "5m", FAILURE);

    assertThat(checkAll(scenario, errors("checkout", 0.35)).get(0).result())
        .isEqualTo(Result.MATCHES);
  }

  @ParameterizedTest
  @CsvSource({"45s, the impact ends 4m", "8m, the impact does not end"})
  void anotherLengthDiffers(String length, String difference) throws ScenarioException {
    ReplayCheck check =
        checkAll(SHOP.formatted("rate: 4/s", length, FAILURE), errors("checkout", 0.35)).get(0);

    assertThat(check.result()).isEqualTo(Result.DIFFERS);
    assertThat(check.summary()).contains(difference);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "service certificate --service ingress --expires-in 0s",
        "service dns --name checkout --as nxdomain"
      })
  void requestsThatNeverArriveCount(String fault) throws ScenarioException {
    assertThat(check(fault, errors("checkout", 1)).result()).isEqualTo(Result.MATCHES);
  }

  @Test
  void anImpactThatEndsWithItsFaultIsNoRecoveryByItself() throws ScenarioException {
    ImpactRecorder run = new ImpactRecorder(Optional.of(errors("checkout", 0.35)), List.of());
    Scenario brief = ScenarioReader.read("test.yaml", SHOP.formatted("rate: 4/s", "45s", FAILURE));

    new Simulation().run(RunRequest.of(brief, 1), run);

    assertThat(run.observed().orElseThrow().endNanos()).isLessThan(run.firstRepairNanos());
    assertThat(ReplayCheck.recoversAlone(run)).isFalse();
  }

  @Test
  void latencyIsComparedByItsMedian() throws ScenarioException {
    String slow = SHOP.formatted("rate: 4/s", "5m", "service slow --service checkout --factor 20");

    assertThat(checkAll(slow, latency(400), latency(700), errors("checkout", 0.5)))
        .extracting(ReplayCheck::result)
        .containsExactly(Result.MATCHES, Result.DIFFERS, Result.NOT_REPRODUCED);
  }

  @Test
  void aServiceThatTheScenarioLacksIsJudgedByItsClients() throws ScenarioException {
    String scenario =
        """
        name: database
        duration: 9m
        topology: { nodes: [{ role: mysql, count: 2 }, { role: client }] }
        workloads:
          - { name: app, target: replicas, open: { rate: 1/s }, mix: { one: 1, write: 1 } }
        timeline:
          - { at: 1m, for: 5m, fault: chaos node crash --nodes mysql-0 }
        """;

    assertThat(checkAll(scenario, errors("orders", 1)).get(0).summary())
        .endsWith("of client requests fail (only writes), not 100%.");
  }

  @Test
  void aBenignEntryIsNeitherTheFaultNorTheBaseline() throws ScenarioException {
    String benign =
        "  - { at: 20s, for: 35s, benign: true, fault: chaos service fail --service checkout --share 100% }\n";
    String shop = SHOP.formatted("rate: 4/s", "5m", FAILURE);
    ReplayCheck check = checkAll(shop + benign, errors("checkout", 0.35)).get(0);

    assertThat(check.result()).isEqualTo(Result.MATCHES);
    assertThat(check.rows().get(0).replayed()).matches("[67]\\ds");
    assertThat(
            checkAll(shop.replace("at: 1m", "benign: true, at: 1m"), errors("checkout", 0.35))
                .get(0)
                .summary())
        .contains("has no fault");
  }

  @Test
  void aRunWithoutAFaultReproducesNothing() {
    ReplayCheck check =
        ReplayCheck.of(new ImpactRecorder(Optional.empty(), List.of()), false, Long::toString);

    assertThat(check.result().label()).isEqualTo("not-reproduced");
  }
}
