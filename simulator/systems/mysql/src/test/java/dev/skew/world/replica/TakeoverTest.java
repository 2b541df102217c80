package dev.skew.world.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests switchovers, forced failovers and their consequences. */
class TakeoverTest {

  private static final Duration SETTLE_TIME = Duration.ofMillis(50);

  private final ReplicationBench bench = new ReplicationBench(3);

  @Test
  void switchoverWaitsForAllTransactionsOfThePrimary() {
    bench.order(1, new ReplicaOrder.Delay(Duration.ofSeconds(2).toNanos()));
    bench.put(0, "k", "v");

    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(Duration.ofSeconds(1));
    boolean early = bench.node(1).source().isEmpty();
    bench.run(Duration.ofSeconds(2));

    assertThat(early).isFalse();
    assertThat(bench.node(1).source()).isEmpty();
    assertThat(bench.node(1).rows()).containsEntry("k", "v");
    assertThat(bench.put(1, "k", "w").outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void afterASwitchoverAllOthersFollowAndOneServerTakesWrites() {
    bench.put(0, "k", "v");

    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(SETTLE_TIME);
    bench.put(1, "new", "v");
    bench.run(SETTLE_TIME);

    assertThat(bench.node(0).source()).contains(bench.id(1));
    assertThat(bench.put(0, "k", "w").outcome()).isEqualTo(Outcome.FAILED);
    assertThat(bench.node(0).rows()).isEqualTo(bench.node(1).rows());
    assertThat(bench.node(2).rows()).isEqualTo(bench.node(1).rows());
  }

  @Test
  void thePrimaryTakesWritesWhileTheCandidateCatchesUp() {
    bench.order(1, new ReplicaOrder.Delay(Duration.ofMinutes(5).toNanos()));
    bench.put(0, "k", "v");

    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(Duration.ofSeconds(5));
    Outcome during = bench.put(0, "k", "w").outcome();
    bench.run(Duration.ofSeconds(6));

    assertThat(during).isEqualTo(Outcome.OK);
    assertThat(bench.events(ReplicaEvent.TakeoverFailed.class)).hasSize(1);
    assertThat(bench.events(ReplicaEvent.ReadOnlySet.class)).isEmpty();
    assertThat(bench.node(1).source()).contains(bench.id(0));
  }

  /** The lock follows two round trips of 2 ms each. */
  @Test
  void aPrimaryThatIsLockedForTooLongTakesWritesAgain() {
    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(Duration.ofMillis(4));
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.SQL));
    bench.submit(0, new Operation.Put("k", "v"), "");
    bench.run(Duration.ofSeconds(5));
    Outcome during = bench.put(0, "k", "w").outcome();
    bench.run(Duration.ofSeconds(6));

    assertThat(during).isEqualTo(Outcome.FAILED);
    assertThat(bench.events(ReplicaEvent.TakeoverFailed.class)).hasSize(1);
    assertThat(bench.put(0, "k", "x").outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.node(1).source()).contains(bench.id(0));
  }

  /** The restart is instant here; it must not matter that the primary sees the disconnect first. */
  @Test
  void primaryAcceptsWritesAgainIfTheCandidateCrashes() {
    lockThePrimary();

    bench.crash(1);
    bench.run(SETTLE_TIME);

    assertThat(bench.put(0, "k", "x").outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.node(1).source()).contains(bench.id(0));
  }

  @Test
  void primaryThatCrashesWhileLockedAcceptsWritesAgain() {
    lockThePrimary();

    bench.crash(0);
    bench.isolate(0);
    bench.run(Duration.ofSeconds(15));
    bench.heal();
    bench.run(Duration.ofSeconds(15));

    assertThat(bench.put(0, "k", "x").outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.node(1).source()).contains(bench.id(0));
  }

  /** The candidate gets the final response, but the primary misses its announcement. */
  @Test
  void primaryStaysReadOnlyWhileTheOutcomeIsUnknown() {
    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(Duration.ofNanos(7_500_000));
    bench.isolate(0);
    bench.run(Duration.ofSeconds(15));
    Outcome during = bench.put(0, "k", "x").outcome();
    bench.heal();
    bench.run(Duration.ofSeconds(15));

    assertThat(during).isEqualTo(Outcome.FAILED);
    assertThat(bench.node(1).source()).isEmpty();
    assertThat(bench.node(0).source()).contains(bench.id(1));
  }

  @Test
  void disconnectAfterTheFinalResponseDoesNotUnlockThePrimary() {
    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(Duration.ofNanos(7_500_000));
    bench.isolate(0);
    bench.run(SETTLE_TIME);

    bench.crash(1);

    assertThat(bench.put(1, "k", "v").outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.put(0, "k", "w").outcome()).isEqualTo(Outcome.FAILED);
  }

  @Test
  void primaryTimesOutACandidateThatIsSilentDuringCatchUp() {
    lockThePrimary();

    bench.isolate(1);
    bench.run(Duration.ofSeconds(6));

    assertThat(bench.put(0, "k", "x").outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void aSwitchoverFailsWithoutThePrimary() {
    bench.isolate(0);

    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(Duration.ofSeconds(11));

    assertThat(bench.events(ReplicaEvent.TakeoverFailed.class))
        .containsExactly(
            new ReplicaEvent.TakeoverFailed(bench.id(1), SwitchoverError.PRIMARY_TIMEOUT.with()));
    assertThat(bench.put(1, "k", "v").outcome()).isEqualTo(Outcome.FAILED);
  }

  /** The candidate restarts while the final response is on its way. */
  @Test
  void aPrimaryInDoubtIsUnlockedByACandidateThatDidNotTakeOver() {
    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(Duration.ofNanos(7_500_000));
    assertThat(bench.node(0).isReadOnly()).isTrue();

    bench.crash(1);
    bench.run(Duration.ofSeconds(15));

    assertThat(bench.put(0, "k", "v").outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.node(1).source()).contains(bench.id(0));
  }

  @Test
  void aSwitchoverDoesNotOvertakeACommitThatWaitsForTheDisk() {
    bench.freezeDisk(0);
    bench.submit(0, new Operation.Put("k", "v"), "");

    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(Duration.ofSeconds(11));

    assertThat(bench.events(ReplicaEvent.TakeoverFailed.class)).hasSize(1);
    assertThat(bench.node(1).source()).contains(bench.id(0));
  }

  @Test
  void onlyOneOfTwoConcurrentCandidatesTakesOver() {
    bench.order(1, new ReplicaOrder.Promote(false));
    bench.order(2, new ReplicaOrder.Promote(false));
    bench.run(SETTLE_TIME);

    assertThat(bench.events(ReplicaEvent.Promoted.class)).hasSize(1);
    assertThat(bench.node(2).source()).contains(bench.id(1));
    assertThat(bench.put(1, "k", "v").outcome()).isEqualTo(Outcome.OK);
  }

  /** Keeps the primary read-only by stopping the candidate before the last write. */
  private void lockThePrimary() {
    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(Duration.ofMillis(4));
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.SQL));
    bench.submit(0, new Operation.Put("k", "v"), "");
    bench.run(Duration.ofSeconds(5));
    assertThat(bench.node(0).isReadOnly()).isTrue();
  }

  @Test
  void rebuildingTheCandidateAbortsThePromotion() {
    bench.order(1, new ReplicaOrder.Promote(false));
    bench.order(1, new ReplicaOrder.Rebuild());
    bench.order(1, new ReplicaOrder.Promote(true));
    bench.run(Duration.ofSeconds(1));

    assertThat(bench.events(ReplicaEvent.TakeoverFailed.class)).hasSize(1);
    assertThat(bench.node(1).source()).contains(bench.id(0));
    assertThat(bench.put(0, "k", "v").outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void aWriteThatComesBackToItsServerIsNotExecutedAgain() {
    bench.submit(0, new Operation.Put("k", "v"), "");
    bench.order(0, new ReplicaOrder.Follow(bench.id(1)));
    bench.run(Duration.ofSeconds(1));

    assertThat(bench.node(0).executed().toString()).isEqualTo("mysql-0:1-1");
    assertThat(bench.node(1).executed()).isEqualTo(bench.node(0).executed());
    assertThat(bench.status(0).sqlRunning()).isTrue();
  }

  @Test
  void forcedFailoverDrainsTheRelayLogFirst() {
    bench.order(1, new ReplicaOrder.Delay(Duration.ofSeconds(2).toNanos()));
    bench.put(0, "k", "v");
    bench.run(SETTLE_TIME);

    bench.order(1, new ReplicaOrder.Promote(true));
    bench.run(Duration.ofSeconds(1));
    boolean early = bench.node(1).source().isEmpty();
    bench.run(Duration.ofSeconds(2));

    assertThat(early).isFalse();
    assertThat(bench.node(1).source()).isEmpty();
    assertThat(bench.node(1).rows()).containsEntry("k", "v");
  }

  @Test
  void forcedFailoverFailsAndKeepsTheRelayLogIfItCannotDrainIt() {
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.SQL));
    bench.put(0, "k", "v");
    bench.run(SETTLE_TIME);

    bench.order(1, new ReplicaOrder.Promote(true));
    bench.run(Duration.ofSeconds(11));
    bench.order(1, new ReplicaOrder.Start(ReplicaThread.SQL));
    bench.run(SETTLE_TIME);

    assertThat(bench.events(ReplicaEvent.TakeoverFailed.class)).hasSize(1);
    assertThat(bench.node(1).source()).contains(bench.id(0));
    assertThat(bench.node(1).rows()).containsEntry("k", "v");
  }

  @Test
  void changingTheCandidatesSourceAbortsThePromotion() {
    bench.order(1, new ReplicaOrder.Delay(Duration.ofSeconds(2).toNanos()));
    bench.put(0, "k", "v");
    bench.run(SETTLE_TIME);
    bench.order(1, new ReplicaOrder.Promote(true));

    bench.order(1, new ReplicaOrder.Follow(bench.id(2)));
    bench.run(Duration.ofSeconds(11));

    assertThat(bench.events(ReplicaEvent.Promoted.class)).isEmpty();
    assertThat(bench.node(1).source()).contains(bench.id(2));
  }

  @Test
  void forcedFailoverLeavesTheOldPrimaryWritable() {
    failOverWithoutFencing();

    assertThat(bench.put(0, "old", "v").outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.put(1, "new", "v").outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.node(2).source()).contains(bench.id(1));
  }

  /** The tool can detect that the candidate's source is a replica too. */
  @Test
  void aForcedReplicaOfAReplicaLeavesThePrimaryAlone() {
    bench.order(2, new ReplicaOrder.Follow(bench.id(1)));
    bench.run(Duration.ofSeconds(1));

    bench.order(2, new ReplicaOrder.Promote(true));
    bench.run(Duration.ofSeconds(1));

    assertThat(bench.node(1).source()).contains(bench.id(2));
    assertThat(bench.node(0).source()).isEmpty();
    assertThat(bench.put(0, "k", "v").outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void aFormerPrimaryThatInsertedTheSameRowStopsWithError1062() {
    failOverWithoutFencing();
    bench.put(0, "k", "by the old one");
    bench.put(1, "k", "by the new one");

    bench.order(0, new ReplicaOrder.Follow(bench.id(1)));
    bench.run(SETTLE_TIME);

    assertThat(bench.status(0).lastSqlError().code()).isEqualTo(1062);
    assertThat(bench.status(0).sqlRunning()).isFalse();
    assertThat(bench.node(0).rows()).containsEntry("k", "by the old one");
  }

  @Test
  void aFormerPrimaryThatDeletedTheRowStopsWithError1032() {
    bench.put(0, "k", "v");
    bench.run(SETTLE_TIME);
    failOverWithoutFencing();
    bench.submit(0, new Operation.Delete("k"), "");
    bench.put(1, "k", "w");

    bench.order(0, new ReplicaOrder.Follow(bench.id(1)));
    bench.run(SETTLE_TIME);

    assertThat(bench.status(0).lastSqlError().code()).isEqualTo(1032);
  }

  /** A row is found by its primary key, and its other columns are not compared. */
  @Test
  void rowsUpdatedOnBothPrimariesDivergeSilently() {
    bench.put(0, "k", "v");
    bench.put(0, "other", "v");
    bench.run(SETTLE_TIME);
    failOverWithoutFencing();
    bench.put(0, "other", "by the old one");
    bench.put(1, "k", "by the new one");

    bench.order(0, new ReplicaOrder.Follow(bench.id(1)));
    bench.run(SETTLE_TIME);

    assertThat(bench.status(0).lastSqlError()).isEqualTo(SqlError.NONE);
    assertThat(bench.node(0).rows())
        .containsEntry("k", "by the new one")
        .containsEntry("other", "by the old one");
    assertThat(bench.node(0).executed().countOutside(bench.node(1).executed())).isEqualTo(1);
  }

  /** After the rebuild, the new source lacks transactions that it once committed. */
  @Test
  void aReplicaThatIsAheadOfItsSourceIsRefused() {
    failOverWithoutFencing();
    bench.put(1, "k", "v");
    bench.run(SETTLE_TIME);
    bench.order(1, new ReplicaOrder.Rebuild());
    bench.order(1, new ReplicaOrder.Follow(bench.id(0)));
    bench.order(1, new ReplicaOrder.Rebuild());
    bench.run(SETTLE_TIME);
    bench.order(1, new ReplicaOrder.Promote(true));
    bench.run(SETTLE_TIME);

    bench.order(2, new ReplicaOrder.Follow(bench.id(1)));
    bench.run(SETTLE_TIME);

    assertThat(bench.status(2).lastIoError().code()).isEqualTo(13114);
    assertThat(bench.status(2).lastIoError().text())
        .contains("more GTIDs than the source has", "the end of the binary log was truncated");
  }

  @Test
  void rebuildDiscardsErrantTransactions() {
    failOverWithoutFencing();
    bench.put(0, "k", "by the old one");
    bench.put(1, "k", "by the new one");
    bench.order(0, new ReplicaOrder.Follow(bench.id(1)));
    bench.run(SETTLE_TIME);

    bench.order(0, new ReplicaOrder.Rebuild());
    bench.run(SETTLE_TIME);

    assertThat(bench.node(0).rows()).isEqualTo(bench.node(1).rows());
    assertThat(bench.node(0).executed()).isEqualTo(bench.node(1).executed());
    assertThat(bench.status(0).sqlRunning()).isTrue();
  }

  @Test
  void aServerThatIsFencedTakesNoWrites() {
    bench.order(0, new ReplicaOrder.ReadOnly(true));
    Outcome fenced = bench.put(0, "k", "v").outcome();
    bench.order(0, new ReplicaOrder.ReadOnly(false));

    assertThat(fenced).isEqualTo(Outcome.FAILED);
    assertThat(bench.put(0, "k", "v").outcome()).isEqualTo(Outcome.OK);
  }

  private void failOverWithoutFencing() {
    bench.isolate(0);
    bench.order(1, new ReplicaOrder.Promote(true));
    bench.run(SETTLE_TIME);
    bench.heal();
  }
}
