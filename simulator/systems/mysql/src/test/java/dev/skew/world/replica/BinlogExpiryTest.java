package dev.skew.world.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.replica.ReplicaStatus.IoState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the expiry of binary log files (manual 5.4.4) and its effect on replicas. */
class BinlogExpiryTest {

  private static final long FILE_BYTES = 4_096;

  @Test
  void replicaThatRequestsAPurgedFileStopsWithError1236() {
    ReplicationBench bench = bench(false);
    expireUnreadLogs(bench);

    bench.order(1, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.run(Duration.ofSeconds(1));

    assertThat(bench.status(1).ioRunning()).isEqualTo(IoState.NO);
    assertThat(bench.status(1).lastIoError().code()).isEqualTo(13114);
    assertThat(bench.status(1).lastIoError().text())
        .contains("Could not find first log file name in binary log index file");
  }

  @Test
  void requestForPurgedGtidsFails() {
    ReplicationBench bench = bench(true);
    expireUnreadLogs(bench);

    bench.order(1, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.run(Duration.ofSeconds(1));

    assertThat(bench.status(1).lastIoError().code()).isEqualTo(13114);
    assertThat(bench.status(1).lastIoError().text())
        .contains("the source purged required binary logs");
  }

  @Test
  void errorListsOnlyPurgedTransactionsThatAreMissing() {
    ReplicationBench bench = bench(true);
    bench.put(0, "first", "v");
    bench.put(0, "second", "v");
    bench.run(Duration.ofMillis(50));
    expireUnreadLogs(bench);
    long purged = bench.node(0).purged().lastOf("mysql-0");

    bench.order(1, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.run(Duration.ofSeconds(1));

    assertThat(purged).isGreaterThan(3);
    assertThat(bench.status(1).lastIoError().text())
        .contains("sent by the replica is 'mysql-0:1-2'")
        .contains("the missing transactions are 'mysql-0:3-" + purged + "'");
  }

  @Test
  void aReplicaThatIsConnectedLosesNothing() {
    ReplicationBench bench = bench(true);

    fill(bench);
    bench.run(Duration.ofSeconds(1));

    assertThat(bench.events(ReplicaEvent.LogPurged.class)).isNotEmpty();
    assertThat(bench.node(1).rows()).isEqualTo(bench.node(0).rows());
  }

  @Test
  void nothingIsDeletedWithinTheRetention() {
    ReplicationBench bench =
        new ReplicationBench(2, ReplicationBench.settings(Duration.ofHours(1), FILE_BYTES, true));

    expireUnreadLogs(bench);
    bench.order(1, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.run(Duration.ofSeconds(2));

    assertThat(bench.events(ReplicaEvent.LogPurged.class)).isEmpty();
    assertThat(bench.node(1).rows()).isEqualTo(bench.node(0).rows());
  }

  @Test
  void cloneRestoresReplication() {
    ReplicationBench bench = bench(true);
    expireUnreadLogs(bench);

    bench.order(1, new ReplicaOrder.Rebuild());
    bench.run(Duration.ofSeconds(1));
    bench.put(0, "after", "v");
    bench.run(Duration.ofSeconds(1));

    assertThat(bench.node(1).rows()).isEqualTo(bench.node(0).rows()).containsKey("after");
    assertThat(bench.node(1).executed()).isEqualTo(bench.node(0).executed());
    assertThat(bench.status(1).ioRunning()).isEqualTo(IoState.YES);
  }

  @Test
  void cloneSurvivesACrash() {
    ReplicationBench bench = bench(true);
    expireUnreadLogs(bench);
    bench.order(1, new ReplicaOrder.Rebuild());
    bench.run(Duration.ofSeconds(1));

    bench.crash(1);
    bench.run(Duration.ofSeconds(1));

    assertThat(bench.node(1).rows()).isEqualTo(bench.node(0).rows());
    assertThat(bench.status(1).ioRunning()).isEqualTo(IoState.YES);
  }

  @Test
  void interruptedCloneIsRequestedAgainAfterACrash() {
    ReplicationBench bench = bench(true);
    expireUnreadLogs(bench);
    bench.order(1, new ReplicaOrder.Rebuild());

    bench.crash(1);
    bench.run(Duration.ofSeconds(1));

    assertThat(bench.events(ReplicaEvent.Rebuilt.class)).hasSize(1);
    assertThat(bench.node(1).rows()).isEqualTo(bench.node(0).rows());
  }

  @Test
  void replicaOfAClonedServerReconnects() {
    ReplicationBench bench = new ReplicationBench(3);
    bench.order(2, new ReplicaOrder.Follow(bench.id(1)));
    bench.put(0, "before", "v");
    bench.run(Duration.ofSeconds(1));

    bench.order(1, new ReplicaOrder.Rebuild());
    bench.run(Duration.ofSeconds(1));
    bench.put(0, "after", "v");
    bench.run(Duration.ofSeconds(1));

    assertThat(bench.node(2).rows()).containsOnlyKeys("before", "after");
    assertThat(bench.status(2).ioRunning()).isEqualTo(IoState.YES);
  }

  @Test
  void clonedTransactionsAreUnavailableToDownstreamReplicas() {
    ReplicationBench bench = new ReplicationBench(3);
    bench.order(2, new ReplicaOrder.Follow(bench.id(1)));
    bench.run(Duration.ofSeconds(1));
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.IO));
    bench.put(0, "missed", "v");

    bench.order(1, new ReplicaOrder.Rebuild());
    bench.run(Duration.ofSeconds(1));

    assertThat(bench.node(1).rows()).containsKey("missed");
    assertThat(bench.status(2).ioRunning()).isEqualTo(IoState.NO);
    assertThat(bench.status(2).lastIoError().code()).isEqualTo(13114);
  }

  private static ReplicationBench bench(boolean autoPosition) {
    return new ReplicationBench(
        2, ReplicationBench.settings(Duration.ofSeconds(10), FILE_BYTES, autoPosition));
  }

  private static void expireUnreadLogs(ReplicationBench bench) {
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.IO));
    fill(bench);
  }

  /** Writes several files over a minute. */
  private static void fill(ReplicationBench bench) {
    for (int i = 0; i < 120; i++) {
      bench.put(0, "k" + i, "v");
      bench.run(Duration.ofMillis(500));
    }
  }
}
