package dev.skew.rehearse.meter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.simulation.LiveRun;
import dev.skew.system.etcd.server.VoteEvent;
import dev.skew.world.quorum.StoreEvent.Accused;
import dev.skew.world.quorum.StoreEvent.ContradictionFound;
import dev.skew.world.quorum.StoreEvent.LieTold;
import dev.skew.world.quorum.StoreEvent.QuarantineDecided;
import dev.skew.world.raft.BallotBook.DoubleVote;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * An external observer can identify false accusations and when a Byzantine node became detectable.
 */
class LieWatchTest {

  private static final NodeId HONEST = new NodeId(0, "store-0");
  private static final NodeId BYZANTINE = new NodeId(1, "store-1");
  private static final NodeId OTHER = new NodeId(5, "etcd-2");

  /** Each system reports its own events to the tracker. */
  private static final String STORE_AND_ETCD =
      """
      name: lies
      duration: 10s
      topology:
        nodes:
          - { role: store, count: 3 }
          - { role: etcd, count: 3 }
      """;

  private final LiveRun run = new LiveRun(STORE_AND_ETCD);
  private final LieWatch tracker = run.cluster().lies();

  @AfterEach
  void close() {
    run.close();
  }

  @Test
  void accusationIsFalseIfTheNodeHasNotMisbehaved() {
    at(1, new Accused(HONEST, BYZANTINE, "k"));
    at(2, new LieTold(BYZANTINE, HONEST, "k", "value"));
    at(3, new Accused(HONEST, BYZANTINE, "k"));

    assertThat(tracker.accusations()).isEqualTo(2);
    assertThat(tracker.falseAccusations()).isEqualTo(1);
  }

  @Test
  void quarantineTimeStartsAtTheFirstContradiction() {
    at(1, new LieTold(BYZANTINE, HONEST, "k", "value"));
    at(2, new ContradictionFound(HONEST, "k", List.of(HONEST, BYZANTINE)));
    assertThat(tracker.quarantineSeconds()).isInfinite();

    at(3, new ContradictionFound(HONEST, "k", List.of(HONEST, BYZANTINE)));
    at(5, new QuarantineDecided(HONEST, BYZANTINE, false, 1));

    assertThat(tracker.quarantineSeconds()).isEqualTo(3);
    assertThat(tracker.quarantined()).isEqualTo(1);
  }

  @Test
  void proofWithoutAContradictionCountsAsDetection() {
    at(1, new LieTold(BYZANTINE, HONEST, "range 1 of kv", "digest"));
    at(2, new Accused(HONEST, BYZANTINE, "range 1 of kv"));
    at(4, new QuarantineDecided(HONEST, BYZANTINE, false, 1));

    assertThat(tracker.quarantineSeconds()).isEqualTo(2);
  }

  @Test
  void releasedNodeIsNoLongerQuarantined() {
    at(1, new QuarantineDecided(HONEST, BYZANTINE, false, 1));
    at(2, new QuarantineDecided(HONEST, BYZANTINE, true, 2));

    assertThat(tracker.quarantined()).isZero();
    assertThat(tracker.quarantineSeconds()).isZero();
  }

  @Test
  void doubleVoteIsTimedFromTheFirstProofToRemoval() {
    DoubleVote proof = new DoubleVote(7, BYZANTINE, HONEST, OTHER);
    at(1, new VoteEvent.VotedTwice(BYZANTINE, OTHER, HONEST, 7));
    at(2, new VoteEvent.Accused(HONEST, proof));
    at(3, new VoteEvent.Accused(OTHER, proof));
    assertThat(tracker.quarantineSeconds()).isInfinite();

    at(5, new VoteEvent.Expelled(OTHER, BYZANTINE));
    at(6, new VoteEvent.Expelled(HONEST, BYZANTINE));

    assertThat(tracker.quarantineSeconds()).isEqualTo(3);
    assertThat(tracker.quarantined()).isEqualTo(1);
    assertThat(tracker.accusations()).isEqualTo(2);
    assertThat(tracker.falseAccusations()).isZero();
  }

  @Test
  void aMemberThatVotedOnceIsAccusedFalsely() {
    at(2, new VoteEvent.Accused(HONEST, new DoubleVote(7, BYZANTINE, HONEST, OTHER)));

    assertThat(tracker.falseAccusations()).isEqualTo(1);
  }

  private void at(int second, TraceEvent event) {
    run.advanceTo(second);
    run.cluster().trace().record(event);
  }
}
