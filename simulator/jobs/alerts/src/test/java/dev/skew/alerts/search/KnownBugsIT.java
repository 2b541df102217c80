package dev.skew.alerts.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.alerts.search.FindingStory.HarmedWrite;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.simulation.Report.Level;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.writes.WriteSummary.Fate;
import dev.skew.runs.job.OptionStyle;
import dev.skew.runs.parallel.Workers;
import dev.skew.world.check.LostUpdate;
import dev.skew.world.check.UpdateLossCause;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KnownBugsIT {

  /** The clients stamp the writes. */
  private static final String CLIENT_CLOCK =
      """
      name: client-clock
      duration: 40s
      topology: { nodes: [{ role: store, count: 3 }, { role: client, count: 2 }] }
      store: { like: cassandra, commitLog: { periodic: false }, keyspaces: [{ name: k }] }
      workloads: [{ name: w, target: store, open: { rate: 10/s }, keys: { count: 3 }, mix: { quorum: 1, write: 1 } }]
      expect: [{ invariant: read-your-writes }]
      """;

  private static final String LEASE =
      """
      name: lease
      duration: 60s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      consensus: { unsafe: { leaseReads: %s } }
      workloads: [{ name: w, target: consensus, open: { rate: 30/s, sessions: 100 }, keys: { count: 5 }, mix: { linearizable: 1, write: 1 } }]
      """;

  private static final String LOCK =
      """
      name: lock
      duration: 30s
      topology: { nodes: [{ role: etcd, count: 3 }, { role: client, count: 2 }] }
      workloads:
        - name: counter
          target: consensus
          closed: { sessions: 2 }
          keys: { count: 1 }
          update: { work: 500ms, conditional: false, lock: { ttl: 3s, fencing: %s } }
      """;

  private static final String LAGGING_REPLICA =
      """
      name: lagging
      duration: 10s
      topology: { nodes: [{ role: mysql, count: 2 }] }
      links: { default: { latency: 200ms }, clients: { latency: 1ms } }
      workloads: [{ name: w, target: replicas, closed: { sessions: 1, think: 20ms }, keys: { count: 1 }, mix: { one: 1, write: 1 } }]
      expect: [{ invariant: read-your-writes, verdict: violated }]
      """;

  @Test
  void aJumpOfAClientsClockLosesAWrite() throws BadFileException {
    Predicate<Finding> isJump =
        each ->
            each.title().equals("clock jump of client")
                && violates(each, Invariant.ACKNOWLEDGED_WRITES);

    SearchResult result = Searches.until(CLIENT_CLOCK, 400, isJump);

    Finding finding = result.findings().stream().filter(isJump).findFirst().orElseThrow();
    FindingStory story = finding.story().orElseThrow();
    HarmedWrite write = story.write().orElseThrow();
    assertThat(finding.faults()).hasSize(1);
    assertThat(story.events())
        .map(TimelineEntry::level)
        .startsWith(Level.FAULT)
        .endsWith(Level.VIOLATION);
    assertThat(write.summary().fate()).isEqualTo(Fate.LOST);
    assertThat(write.acknowledgedNanos().orElseThrow())
        .isGreaterThan(story.events().get(0).atNanos());
    assertThat(story.evidence().get(0))
        .contains(
            write.summary().id().key(),
            new SimTime(write.acknowledgedNanos().orElseThrow()).toString());
    assertThat(write.replicas())
        .isNotEmpty()
        .noneMatch(each -> each.values().contains(write.summary().value().orElseThrow()));
    assertThat(JsonText.of(JsonObject.of(result, SearchJson::write)))
        .contains("acknowledgedAt", write.summary().value().orElseThrow());
  }

  @Test
  @Tag("soak")
  void aPausedHolderOfALockLosesAnUpdate() throws BadFileException {
    Predicate<Finding> isPause = each -> each.title().equals("pause of client");

    SearchResult result = Searches.until(LOCK.formatted(false), 500, isPause);

    Finding finding = result.findings().stream().filter(isPause).findFirst().orElseThrow();
    LostUpdate update = finding.story().flatMap(FindingStory::update).orElseThrow().loss();
    assertThat(violates(finding, Invariant.NO_LOST_UPDATES)).isTrue();
    assertThat(update.cause()).isEqualTo(UpdateLossCause.TWO_HOLDERS);
    assertThat(update.overwrite().orElseThrow().client()).isNotEqualTo(update.write().client());
  }

  @Test
  @Tag("soak")
  void aFencingTokenKeepsEveryUpdate() throws BadFileException {
    assertThat(Searches.all(LOCK.formatted(true), 200).findings()).isEmpty();
  }

  @Test
  void aLostUpdateCostsTheMedal() throws BadFileException {
    String text = LOCK.replace(", lock: { ttl: 3s, fencing: %s }", "").replace("30s", "2m");
    String rules =
        "groups: [{ name: g, rules: [{ alert: Down, expr: up == 0, labels: { severity: page } }] }]";
    SearchRequest.Alerting alerting =
        new SearchRequest.Alerting(
            RuleFile.read("rules.yml", rules, RuleFile.Dialect.DEFAULT).groups(),
            Optional.empty(),
            Optional.empty(),
            SearchRequest.DEFAULT_GRACE);
    SearchRequest request =
        new SearchRequest(
            Searches.file(text), Set.of(PropertyKind.MEDAL), alerting, 1, 1, OptionStyle.FLAGS);

    SearchResult result = Search.run(request, new Simulation(), Workers.CALLER, soFar -> true);

    assertThat(result.findings()).anyMatch(each -> violates(each, Invariant.NO_LOST_UPDATES));
  }

  @Test
  void aForcedPromotionOfAMinorityBreaksTheCluster() throws BadFileException {
    String text =
        LEASE.formatted(false).replace("60s", "20s")
            + "search: { without: [crash, pause, partition, clock, other], also: [forced-promotion] }\n";

    SearchResult result = Searches.until(text, 32, finding -> true);

    assertThat(result.findings()).map(Finding::title).containsOnly("forced promotion");
  }

  @Test
  void aMeasureOfStaleReadsIsToldWithAMissedWrite() throws BadFileException {
    String text =
        LEASE
                .formatted(false)
                .replace("60s", "15s")
                .replace("linearizable: 1", "serializable: 1")
                .replace("30/s", "10/s")
            + "expect: [{ measure: stale-reads, comparator: at-most, value: 3 }]\n";

    SearchResult result =
        Searches.until(text, Set.of(PropertyKind.SERVICE_LEVEL), 64, finding -> true);

    assertThat(result.findings().get(0).story().flatMap(FindingStory::write))
        .hasValueSatisfying(each -> assertThat(each.summary().fate()).isEqualTo(Fate.STALE_READ));
  }

  @Test
  void anInvariantThatFailsWithoutAFaultIsTheOnlyFinding() throws BadFileException {
    SearchResult result = Searches.all(LAGGING_REPLICA, 100);

    assertThat(result.runs()).isEqualTo(1);
    assertThat(result.findings())
        .singleElement()
        .matches(each -> each.faults().isEmpty() && violates(each, Invariant.READ_YOUR_WRITES));
  }

  @Test
  void anOpenInvariantIsNotSearched() throws BadFileException {
    SearchResult result = Searches.all(LAGGING_REPLICA.replace("violated", "open"), 1);

    assertThat(result.findings()).isEmpty();
    assertThat(result.warnings()).anyMatch(each -> each.endsWith("open: read-your-writes"));
  }

  @Test
  void aFrozenModelRejectsAnInvariantThatFailsWithoutAFault() {
    String text = "model: 6\n" + LAGGING_REPLICA.replace(", verdict: violated", "");

    assertThatThrownBy(() -> Searches.all(text, 1)).hasMessageContaining("with no fault injected");
  }

  @Test
  @Tag("soak")
  void aLeaderWithALeaseServesAStaleRead() throws BadFileException {
    SearchResult result = Searches.until(LEASE.formatted(true), 500, finding -> true);

    assertThat(result.findings())
        .isNotEmpty()
        .allSatisfy(
            each -> {
              assertThat(violates(each, Invariant.LINEARIZABILITY)).isTrue();
              assertThat(each.faults()).hasSizeBetween(1, 3);
              assertThat(each.story().flatMap(FindingStory::write).orElseThrow().summary().fate())
                  .isEqualTo(Fate.STALE_READ);
            });
  }

  @Test
  @Tag("soak")
  void aLeaderThatAsksItsQuorumServesNone() throws BadFileException {
    assertThat(Searches.all(LEASE.formatted(false), 500).findings()).isEmpty();
  }

  @Test
  @Tag("soak")
  void aStoreWithSoundClocksLosesNothing() throws BadFileException {
    SearchResult result = Searches.all(CLIENT_CLOCK + "search: { without: [clock] }\n", 400);

    assertThat(result.findings()).isEmpty();
    assertThat(result.warnings()).anyMatch(each -> each.endsWith("leaves out: clock"));
    assertThat(result.coverage())
        .filteredOn(each -> each.runs() > 0)
        .map(FaultCoverage::kind)
        .contains("cut link", "bridge");
  }

  private static boolean violates(Finding finding, Invariant invariant) {
    return finding.violation().description().equals(invariant.meaning());
  }
}
