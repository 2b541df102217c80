package dev.skew.system.pekko.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import dev.skew.system.pekko.cluster.PekkoRun.Line;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pekko's own remoting and clocks under the faults of the simulation. */
class RemotingIT {

  private static final String WATCHERS =
      """
      pekko: { guardian: example.nodes.Guardians::watchers, config: example/nodes/cluster.conf }
      """;

  private static final String SHORT_TIMINGS =
      "pekko.cluster.split-brain-resolver.stable-after: 5s, pekko.cluster.down-removal-margin: 5s";

  @Test
  void theReceptionistFindsRemoteActorsWhoseEndIsWatched() {
    PekkoRun run = PekkoRun.of(2, 25, WATCHERS);

    assertThat(run.linesWith("terminated: pekko://app@"))
        .hasSize(2)
        .allMatch(line -> line.seconds() > 20 && line.seconds() < 22);
  }

  /** The short queue of a paused process drops a message that TCP has already delivered. */
  @ParameterizedTest
  @CsvSource({"10000, false", "3, true"})
  void aSystemMessageThatWasDroppedIsDeliveredAgain(int queue, boolean isDropped) {
    String rest =
        """
        nodes: { byNode: { pekko-0: { queue: %d } } }
        timeline: [{ at: 17s, for: 6s, fault: chaos node pause --nodes pekko-0 }]
        """
            .formatted(queue);

    PekkoRun run = PekkoRun.of(2, 30, WATCHERS + rest);

    assertThat(run.linesWith("terminated: pekko://app@pekko-1"))
        .singleElement()
        .matches(line -> line.seconds() >= 23 && (line.seconds() > 23.005) == isDropped);
    assertThat(run.linesWith("quarantined")).isEmpty();
  }

  @Test
  void aNodeThatWasRemovedDuringAPauseIsQuarantinedAndEnds() {
    String rest =
        """
        pekko: { settings: { %s } }
        timeline: [{ at: 10s, for: 25s, fault: chaos node pause --nodes pekko-0 }]
        expect:
          - { invariant: one-singleton, verdict: violated }
          - { event: actor-system-terminated, comparator: equal, value: 1, start: 35s }
        """
            .formatted(SHORT_TIMINGS);

    PekkoRun run = PekkoRun.of(3, 55, rest);

    assertThat(run.report().expectations()).allMatch(each -> !each.failsTheRun());
    assertThat(run.violations()).anyMatch(text -> text.contains("singleton invoicer runs on"));
    assertThat(run.report().violations()).allMatch(each -> each.atNanos() == 35 * SimTime.SECOND);
    assertThat(run.linesWith("UID is now quarantined")).isNotEmpty();
    assertThat(run.linesWith("quarantined this node"))
        .isNotEmpty()
        .allMatch(line -> line.node().equals("pekko-0"));
  }

  /** The first seed node restarts while it is cut off, and forms a cluster of its own. */
  @ParameterizedTest
  @CsvSource({"jdbc-journal, true", "pekko.persistence.cassandra.journal, false"})
  void inASplitBrainOnlySomeJournalsRefuseTheSecondWriter(String journal, boolean refuses) {
    String rest =
        """
        pekko:
          settings: { %s, pekko.persistence.journal.plugin: %s, pekko.cluster.seed-nodes: [a, b] }
        workloads:
          - { name: users, target: pekko, open: { rate: 10/s }, keys: { count: 1 }, mix: { write: 1 }, start: 38s }
        timeline:
          - { at: 15s, fault: chaos network partition --nodes pekko-0 }
          - { at: 16s, for: 1s, fault: chaos node crash --nodes pekko-0 }
        expect:
          - { invariant: one-singleton, verdict: open }
          - { invariant: one-entity, verdict: open }
        """
            .formatted(SHORT_TIMINGS, journal);

    PekkoRun run = PekkoRun.of(3, 43, rest);

    assertThat(run.violations()).anyMatch(text -> text.contains("entity cart/key-0 runs on"));
    assertThat(run.linesWith("duplicate key").isEmpty()).isNotEqualTo(refuses);
  }

  @Test
  void timersAndTheWallClockFollowTheMachine() {
    String rest =
        """
        pekko: { guardian: example.nodes.Guardians::clock }
        timeline:
          - { at: 15s, fault: chaos time jump --by 1h --nodes pekko-0 }
          - { at: 25s, for: 30s, fault: chaos node pause --nodes pekko-0 }
          - { at: 56s, fault: chaos time drift --rate +6s/min --nodes pekko-0 }
        """;

    List<Line> ticks = PekkoRun.of(1, 80, rest).linesWith("now: ");

    assertThat(ticks).hasSizeGreaterThanOrEqualTo(7);
    assertThat(ticks.get(0).message()).startsWith("now: 2026-01-01T00:00:1");
    assertThat(ticks.get(1).message()).startsWith("now: 2026-01-01T01:00:2");
    assertThat(ticks.subList(2, 5)).allMatch(line -> line.seconds() >= 55 && line.seconds() < 55.1);
    assertThat(ticks.get(6).seconds() - ticks.get(5).seconds()).isCloseTo(10 / 1.1, within(0.05));
  }
}
