package dev.skew.world.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.replica.ReplicaStatus.IoState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests replication from a primary's log to its replicas (MySQL 8.0 manual, chapter 17). */
class ReplicationTest {

  private static final Duration SETTLE_TIME = Duration.ofMillis(20);

  private final ReplicationBench bench = new ReplicationBench(3);

  @Test
  void replicaExecutesCommittedTransactions() {
    bench.put(0, "k", "one");
    bench.put(0, "k", "two");
    bench.submit(0, new Operation.Delete("gone"), "");
    bench.run(SETTLE_TIME);

    assertThat(bench.get(1, "k").values()).containsExactly("two");
    assertThat(bench.node(1).executed()).hasToString("mysql-0:1-2");
    assertThat(bench.node(2).rows()).isEqualTo(bench.node(0).rows());
  }

  @Test
  void deletingAMissingRowSucceedsWithoutATransaction() {
    long request = bench.submit(0, new Operation.Delete("k"), "");

    assertThat(bench.response(request).outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.node(0).executed().lastOf("mysql-0")).isZero();
  }

  @Test
  void secondDeleteWaitsForTheFirstToCommit() {
    bench.put(0, "k", "v");
    bench.submit(0, new Operation.Delete("k"), "");

    long second = bench.submit(0, new Operation.Delete("k"), "");
    boolean isEarly = bench.hasResponse(second);
    bench.run(SETTLE_TIME);

    assertThat(isEarly).isFalse();
    assertThat(bench.response(second).outcome()).isEqualTo(Outcome.OK);
  }

  /** Asynchronous replication does not wait for replicas. */
  @Test
  void writeIsAcknowledgedWithoutReachableReplicas() {
    bench.isolate(1);
    bench.isolate(2);

    ClientResponse response = bench.put(0, "k", "v");

    assertThat(response.outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.get(1, "k").values()).isEmpty();
  }

  /** With {@code sync_binlog = 1}, the dump thread sends only synced transactions. */
  @Test
  void unsyncedWriteIsNotAcknowledgedReplicatedOrRecovered() {
    bench.freezeDisk(0);

    long request = bench.submit(0, new Operation.Put("k", "v"), "");
    bench.run(SETTLE_TIME);
    boolean answered = bench.hasResponse(request);
    bench.crash(0);
    bench.run(Duration.ofSeconds(5));

    assertThat(answered).isFalse();
    assertThat(bench.node(0).executed()).isEqualTo(GtidSet.EMPTY);
    assertThat(bench.node(1).rows()).isEmpty();
  }

  @Test
  void serverWithAFullDiskWaitsForSpaceAndLosesNothing() {
    ReplicationBench bench = new ReplicationBench(2);
    bench.fillDisk(0, true);
    long first = bench.submit(0, new Operation.Put("a", "1"), "");
    long second = bench.submit(0, new Operation.Put("b", "2"), "");
    bench.run(Duration.ofSeconds(90));
    bench.fillDisk(0, false);

    bench.run(Duration.ofSeconds(29));
    boolean isEarly = bench.hasResponse(first);
    bench.run(Duration.ofSeconds(2));

    assertThat(isEarly).isFalse();
    assertThat(bench.response(first).outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.response(second).outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.events(ReplicaEvent.DiskFull.class)).hasSize(1);
    assertThat(bench.node(1).rows()).containsEntry("a", "1").containsEntry("b", "2");
  }

  @Test
  void replicaRejectsWrites() {
    ClientResponse response = bench.put(1, "k", "v");

    assertThat(response.outcome()).isEqualTo(Outcome.FAILED);
    assertThat(response.error()).contains("1290").contains("--super-read-only");
  }

  @Test
  void crashedReplicaRefetchesItsRelayLog() {
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.SQL));
    bench.put(0, "k", "v");
    bench.run(SETTLE_TIME);
    GtidSet retrieved = bench.status(1).retrieved();

    bench.crash(1);
    bench.run(SETTLE_TIME);

    assertThat(retrieved).hasToString("mysql-0:1-1");
    assertThat(bench.get(1, "k").values()).containsExactly("v");
  }

  @Test
  void stoppedReceiverResumesAtItsPosition() {
    bench.put(0, "k", "one");
    bench.run(SETTLE_TIME);
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.IO));
    bench.put(0, "k", "two");
    bench.run(SETTLE_TIME);
    ClientResponse meanwhile = bench.get(1, "k");

    bench.order(1, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.run(SETTLE_TIME);

    assertThat(meanwhile.values()).containsExactly("one");
    assertThat(bench.get(1, "k").values()).containsExactly("two");
  }

  /** The silence is longer than {@code replica_net_timeout}. */
  @Test
  void receiverReconnectsWhenItsSourceIsSilent() {
    bench.isolate(1);
    bench.put(0, "k", "v");
    bench.run(Duration.ofSeconds(9));
    IoState early = bench.status(1).ioRunning();
    bench.run(Duration.ofSeconds(6));
    IoState late = bench.status(1).ioRunning();
    bench.heal();
    bench.run(Duration.ofSeconds(3));

    assertThat(early).isEqualTo(IoState.YES);
    assertThat(late).isEqualTo(IoState.CONNECTING);
    assertThat(bench.get(1, "k").values()).containsExactly("v");
    assertThat(bench.events(ReplicaEvent.SourceLost.class)).hasSize(1);
  }

  @Test
  void aHeartbeatKeepsAnIdleConnection() {
    bench.run(Duration.ofMinutes(2));

    assertThat(bench.status(1).ioRunning()).isEqualTo(IoState.YES);
    assertThat(bench.events(ReplicaEvent.SourceLost.class)).isEmpty();
  }

  @Test
  void lostBatchIsFetchedAgain() {
    bench.isolate(1);
    bench.put(0, "a", "lost on the way");
    bench.heal();
    bench.put(0, "b", "v");
    bench.run(SETTLE_TIME);

    assertThat(bench.node(1).rows()).isEqualTo(bench.node(0).rows());
  }

  /** {@code SOURCE_DELAY} (manual 17.4.11). */
  @Test
  void delayedReplicaWaitsForTheDelay() {
    bench.order(1, new ReplicaOrder.Delay(Duration.ofSeconds(10).toNanos()));
    bench.put(0, "k", "v");

    bench.run(Duration.ofMillis(9_900));
    int before = bench.get(1, "k").values().size();
    bench.run(Duration.ofMillis(200));

    assertThat(before).isZero();
    assertThat(bench.get(1, "k").values()).containsExactly("v");
  }

  @Test
  void removingTheDelayTakesEffectImmediately() {
    bench.order(1, new ReplicaOrder.Delay(Duration.ofHours(1).toNanos()));
    bench.put(0, "k", "v");
    bench.run(SETTLE_TIME);

    bench.order(1, new ReplicaOrder.Delay(0));
    bench.run(SETTLE_TIME);

    assertThat(bench.get(1, "k").values()).containsExactly("v");
  }

  /** {@code WAIT_FOR_EXECUTED_GTID_SET} (manual 12.19.1). */
  @Test
  void readWaitsForItsSessionsGtidSet() {
    bench.order(1, new ReplicaOrder.Delay(Duration.ofSeconds(1).toNanos()));
    String position = bench.put(0, "k", "v").context();

    long read = bench.submit(1, new Operation.Get("k", Consistency.ONE), position);
    bench.run(Duration.ofMillis(900));
    boolean early = bench.hasResponse(read);
    bench.run(Duration.ofMillis(200));

    assertThat(early).isFalse();
    assertThat(bench.response(read).values()).containsExactly("v");
  }

  @Test
  void cancelledReadGetsNoResponse() {
    String position = "mysql-0:1-5";
    long read = bench.submit(1, new Operation.Get("k", Consistency.ONE), position);

    bench.cancel(1, read);
    for (int i = 0; i < 6; i++) {
      bench.put(0, "k" + i, "v");
    }
    bench.run(SETTLE_TIME);

    assertThat(bench.hasResponse(read)).isFalse();
  }
}
