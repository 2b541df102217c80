package dev.skew.world.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.kv.Operation;
import dev.skew.world.replica.ServerOrder.SetVariable;
import org.junit.jupiter.api.Test;

class SemiSyncTest {

  private final ReplicationBench bench = ReplicationBench.unmanaged(3, true);

  @Test
  void aCommitIsInvisibleUntilOneReplicaHasReceivedIt() {
    bench.isolate(2);
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.SQL));
    long write = write();
    bench.run(ofMillis(2));
    assertThat(bench.hasResponse(write)).isFalse();
    assertThat(bench.node(0).rows()).isEmpty();

    bench.run(ofMillis(1));

    assertThat(bench.hasResponse(write)).isTrue();
    assertThat(bench.status(1).retrieved()).isEqualTo(bench.node(0).executed());
    assertThat(bench.view(0).count(ServerCounter.SEMI_SYNC_YES_TX)).isOne();
  }

  @Test
  void itFallsBackAfterTheTimeoutAndReturnsWhenAReplicaHasCaughtUp() {
    bench.isolate(0);
    long first = write();
    bench.run(ofSeconds(9));
    long second = write();
    bench.run(ofMillis(10));
    assertThat(bench.view(0).threads())
        .extracting(ServerThread::state)
        .containsOnlyOnce(ServerThread.State.AWAITING_ACK, ServerThread.State.COMMITTING);
    assertThat(bench.hasResponse(first)).isFalse();

    bench.run(ofSeconds(1));
    assertThat(bench.hasResponse(second)).isTrue();
    bench.put(0, "b", "1");
    assertThat(bench.view(0).semiSync().isSourceOn()).isFalse();
    assertThat(bench.view(0).count(ServerCounter.SEMI_SYNC_NO_TIMES)).isOne();
    assertThat(bench.view(0).count(ServerCounter.SEMI_SYNC_NO_TX)).isEqualTo(3);

    bench.heal();
    bench.run(ofSeconds(15));
    assertThat(bench.view(0).semiSync()).isEqualTo(new SemiSyncStatus(true, false, 2, 0));
  }

  @Test
  void disablingItReleasesTheCommitsThatWait() {
    bench.isolate(0);
    long write = write();
    bench.run(ofSeconds(1));

    bench.administer(0, new SetVariable(ServerVariable.RPL_SEMI_SYNC_SOURCE_ENABLED, 0));

    assertThat(bench.hasResponse(write)).isTrue();
  }

  @Test
  void aReplicasSettingAppliesWhenItsReceiverStarts() {
    bench.administer(1, new SetVariable(ServerVariable.RPL_SEMI_SYNC_REPLICA_ENABLED, 0));
    assertThat(bench.view(1).semiSync().isReplicaOn()).isTrue();

    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.IO));
    bench.order(1, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.run(ofMillis(10));

    assertThat(bench.view(0).semiSync().clients()).isOne();
  }

  @Test
  void crashRecoveryCommitsUnacknowledgedTransactions() {
    bench.isolate(0);
    write();
    bench.run(ofSeconds(1));

    bench.crash(0);

    assertThat(bench.node(0).rows()).containsKey("a");
    assertThat(bench.node(1).rows()).isEmpty();
  }

  @Test
  void aSwitchoverMovesTheSourcesRole() {
    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(ofSeconds(1));

    assertThat(bench.view(0).semiSync()).isEqualTo(new SemiSyncStatus(false, true, 0, 0));
    assertThat(bench.view(1).semiSync()).isEqualTo(new SemiSyncStatus(true, false, 2, 0));
  }

  private long write() {
    return bench.submit(0, new Operation.Put("a", "1"), "");
  }
}
