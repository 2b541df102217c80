package dev.skew.alerts.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.skew.alerts.search.Exposure.Failovers;
import dev.skew.alerts.search.Exposure.Gap;
import dev.skew.alerts.search.Exposure.Subject;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.parallel.Workers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SearchReportIT {

  private static final String MANUAL_FAILOVER =
      """
      name: manual
      duration: 20s
      topology: { nodes: [{ role: mysql, count: 2 }] }
      """;

  private static final String ELECTED =
      """
      name: elected
      duration: 15s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      workloads: [{ name: w, target: consensus, open: { rate: 5/s }, mix: { write: 1 }, start: 3s }]
      """;

  private static final String LOCK =
      """
      name: lock
      duration: 25s
      topology: { nodes: [{ role: etcd, count: 3 }, { role: client, count: 2 }] }
      workloads:
        - name: counter
          target: consensus
          closed: { sessions: 2 }
          keys: { count: 1 }
          update: { work: 500ms, conditional: false, lock: { ttl: 3s } }
          start: 3s
          stop: 22s
      """;

  private static final String ASYNCHRONOUS =
      """
      name: asynchronous
      duration: 45s
      topology: { nodes: [{ role: postgres, count: 2 }, { role: etcd, count: 3 }] }
      postgres: { patroni: { synchronousMode: "off" } }
      workloads:
        - { name: w, target: postgres, open: { rate: 2/s }, update: {}, route: leader, start: 2s }
      """;

  private final TrialRunner runner =
      new TrialRunner(new Simulation(), AlertingConfig.of(List.of()), MonitoringProfile.DEFAULT);

  @Test
  void aSearchWithoutFailoversOrRequestsSaysSoFirst() throws BadFileException {
    SearchResult result = Searches.all(MANUAL_FAILOVER, 3);

    assertThat(text(result, /* isVerbose= */ false))
        .startsWith("3 runs of manual: no violations found, but the search is incomplete")
        .contains("Failovers of mysql were not tested", "Add a workload", "[forced-promotion]")
        .contains("The leader of mysql changed in 0 of 3 runs")
        .doesNotContain("Nothing to fix", "Coverage by target");
    assertThat(text(result, /* isVerbose= */ true)).contains("Coverage by target");
    assertThat(JsonText.of(JsonObject.of(result, SearchJson::write)))
        .contains("disturbed-requests", "Failovers of mysql were not tested");
  }

  @Test
  void anOutageThatNeedsNoFaultIsNoDisturbance() throws BadFileException {
    SearchTrial outage = trial(ELECTED, fault("crash", "all", 5_000, 6_000));
    ExposureCounter healthy = counter(ELECTED);
    ExposureCounter failing = counter(ELECTED);
    healthy.addFaultless(trial(ELECTED));
    failing.addFaultless(outage);

    healthy.add(outage, /* isViolation= */ false);
    failing.add(outage, /* isViolation= */ false);

    assertThat(healthy.exposure().disturbedRuns()).isOne();
    assertThat(failing.exposure().gaps()).map(Gap::subject).contains(Subject.DISTURBED_REQUESTS);
  }

  @Test
  void failoversCountAsTestedOnlyAfterEnoughRuns() throws BadFileException {
    ExposureCounter counter = counter(ELECTED);
    SearchTrial failover = trial(ELECTED, fault("crash", "leader", 5_000, 6_000));
    for (int i = 1; i < ExposureCounter.MIN_FAILOVER_RUNS; i++) {
      counter.add(failover, /* isViolation= */ false);
    }
    assertThat(counter.exposure().gaps()).map(Gap::subject).containsExactly(Subject.FAILOVERS);

    counter.add(failover, /* isViolation= */ false);

    assertThat(counter.exposure().gaps()).isEmpty();
  }

  @Test
  void aLeaderThatWinsAgainHasNotFailedOver() throws BadFileException {
    String text = ELECTED.replace("count: 3", "count: 2");
    ExposureCounter counter = counter(text);
    SearchTrial trial = trial(text, fault("crash", "follower", 5_000, 4_000));

    counter.add(trial, /* isViolation= */ false);

    assertThat(trial.electionsMillis()).hasSize(2);
    assertThat(counter.exposure().failovers()).containsExactly(new Failovers("etcd", 0));
  }

  @Test
  void aForcedPromotionIsAFailover() throws BadFileException {
    FaultKind promotion =
        new FaultKind(
            "promotion",
            List.of(""),
            List.of("mysql-1"),
            List.of(List.of("chaos replication promote --node mysql-1 --force")),
            Optional.empty());

    SearchTrial trial = trial(MANUAL_FAILOVER, new ScheduledFault(promotion, 0, 0, 5_000, 20_000));

    assertThat(trial.ledStores()).singleElement().matches(SearchTrial.LedStore::hasFailedOver);
  }

  @Test
  void theStoryOfALostUpdateHasItsLocksAndItsRemedy() throws BadFileException {
    SearchProperty property = checking(Invariant.NO_LOST_UPDATES);
    SearchTrial trial = trial(LOCK, fault("pause", "client-0", 10_500, 5_000));
    Findings findings = new Findings(runner, Workers.CALLER, "lock");

    findings.add(1, property, property.violations(trial).get(0), trial, () -> true);

    assertThat(findings.all()).singleElement().matches(Finding::needsEveryFault);
    assertThat(text(resultOf(findings), /* isVerbose= */ false))
        .contains("Prevent the lost update of finding 1 (pause). Use fencing")
        .containsSubsequence(
            "Violated: the value of each key",
            "client-0 gets the lock",
            "expires on etcd-",
            "client-1 gets the lock",
            "Remedy: Use fencing");
  }

  @Test
  void aStoreWithoutConditionalWritesGetsARemedyThatWorksThere() throws BadFileException {
    String store =
        LOCK.replace("consensus", "store")
                .replace("nodes: [", "nodes: [{ role: store, count: 3 }, ")
            + "store: { keyspaces: [{ name: main, versioning: %s }] }";
    SearchProperty property = checking(Invariant.NO_LOST_UPDATES);
    ScheduledFault pause = fault("pause", "client-0", 10_500, 5_000);
    SearchTrial trial = trial(store.formatted("last-write-wins"), pause);
    Findings findings = new Findings(runner, Workers.CALLER, "lock");

    findings.add(1, property, property.violations(trial).get(0), trial, () -> true);

    SearchResult result = resultOf(findings);
    assertThat(
            List.of(
                text(result, /* isVerbose= */ false),
                JsonText.of(JsonObject.of(result, SearchJson::write))))
        .allSatisfy(
            report ->
                assertThat(report)
                    .contains("cannot reject a late write", "vector-clock")
                    .doesNotContain("Use fencing", "conditional write"));
    SearchTrial repaired = trial(store.formatted("vector-clock"), pause);
    assertThat(property.violations(repaired)).isEmpty();
    assertThat(repaired.report().measures()).containsEntry("updates-lost", 0.0);
  }

  @Test
  void updatesThatAFailoverLosesCountAsLostWritesIfThoseAreChecked() throws BadFileException {
    SearchTrial failover = trial(ASYNCHRONOUS, partition("both"));
    SearchProperty ofUpdates = checking(Invariant.NO_LOST_UPDATES);

    assertThat(
            checking(Invariant.ACKNOWLEDGED_WRITES, Invariant.NO_LOST_UPDATES).violations(failover))
        .map(PropertyViolation::description)
        .containsExactly(Invariant.ACKNOWLEDGED_WRITES.meaning());
    assertThat(ofUpdates.violations(failover))
        .map(PropertyViolation::description)
        .containsExactly(Invariant.NO_LOST_UPDATES.meaning());
  }

  @Test
  void twoFaultsThatCauseTheSameFailoverGiveOneFinding() throws BadFileException {
    SearchProperty property = checking(Invariant.ACKNOWLEDGED_WRITES);
    Findings findings = new Findings(runner, Workers.CALLER, "asynchronous");
    FaultKind freeze =
        new FaultKind(
            "freeze",
            "chaos postgres freeze-patroni",
            List.of(""),
            "--nodes",
            List.of("postgres-0"));
    List<ScheduledFault> faults =
        List.of(
            partition("both"),
            partition("outbound"),
            new ScheduledFault(freeze, 0, 0, 10_000, 35_000));

    for (int i = 0; i < faults.size(); i++) {
      SearchTrial trial = trial(ASYNCHRONOUS, faults.get(i));
      findings.add(i + 1, property, property.violations(trial).get(0), trial, () -> true);
    }

    assertThat(findings.all())
        .extracting(Finding::title, Finding::runs)
        .containsExactly(tuple("partition both", 2), tuple("freeze", 1));
  }

  private static SearchProperty checking(Invariant... invariants) {
    return new SafetyProperty(List.of(), List.of(invariants), Map.of());
  }

  private static ScheduledFault partition(String direction) {
    FaultKind kind =
        new FaultKind(
            "partition " + direction,
            "chaos network partition",
            List.of("--direction " + direction),
            "--nodes",
            List.of("postgres-0"));
    return new ScheduledFault(kind, 0, 0, 10_000, 30_000);
  }

  private static SearchResult resultOf(Findings findings) {
    return new SearchResult(
        "lock",
        1,
        1,
        List.of(),
        List.of(),
        findings.all(),
        List.of(),
        List.of(),
        counter(LOCK).exposure(),
        List.of(),
        List.of(),
        "",
        List.of());
  }

  private static ExposureCounter counter(String text) {
    return new ExposureCounter(Searches.file(text).scenario(), "--runs");
  }

  private static ScheduledFault fault(String verb, String nodes, long atMillis, long millis) {
    FaultKind kind =
        new FaultKind(verb, "chaos node " + verb, List.of(""), "--nodes", List.of(nodes));
    return new ScheduledFault(kind, 0, 0, atMillis, millis);
  }

  private SearchTrial trial(String text, ScheduledFault... faults) throws BadFileException {
    Scenario scenario = Searches.file(text).scenario();
    int seconds = Math.toIntExact(scenario.duration().toSeconds());
    ScenarioTemplate template = ScenarioTemplate.of("test", text, scenario);
    return runner.run(new Schedule(template, 1, seconds, List.of(faults)), List.of());
  }

  private static String text(SearchResult result, boolean isVerbose) {
    SearchDocument.Replay replay = new SearchDocument.Replay("skew", Optional.empty(), "");
    return TerminalWriter.text(new SearchDocument(result.runs(), replay, isVerbose).of(result));
  }
}
