package dev.skew.world.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.replica.AdminStatement.CommitEmpty;
import dev.skew.world.replica.AdminStatement.DeleteHeartbeat;
import dev.skew.world.replica.AdminStatement.Verb;
import dev.skew.world.replica.AdminStatement.Write;
import dev.skew.world.replica.ServerOrder.WriteHeartbeat;
import org.junit.jupiter.api.Test;

/** Heartbeats, errant writes and skipped transactions. */
class AdminWritesTest {

  private final ReplicationBench bench = ReplicationBench.unmanaged(2, false);

  @Test
  void aHeartbeatReplicatesInOrderAndOnlyFromAWritableServer() {
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.SQL));
    bench.administer(0, new WriteHeartbeat(1));
    bench.administer(1, new WriteHeartbeat(2));
    bench.run(ofSeconds(1));
    assertThat(bench.view(1).heartbeats()).isEmpty();

    bench.order(1, new ReplicaOrder.Start(ReplicaThread.SQL));
    bench.run(ofMillis(10));

    assertThat(bench.view(1).heartbeats())
        .containsOnlyKeys(1)
        .isEqualTo(bench.view(0).heartbeats());
    assertThat(bench.node(1).rows()).isEmpty();
  }

  @Test
  void aNewGtidIsAboveEveryPendingOne() {
    bench.fillDisk(0, true);
    bench.administer(0, new ServerOrder.Execute(new CommitEmpty(new Gtid("mysql-0", 2))));
    bench.administer(0, new ServerOrder.Execute(new CommitEmpty(new Gtid("mysql-0", 1))));
    bench.administer(0, new WriteHeartbeat(1));

    bench.fillDisk(0, false);
    bench.run(ofSeconds(61));

    assertThat(bench.node(0).executed().text()).isEqualTo("mysql-0:1-3");
  }

  @Test
  void aHeartbeatWaitsForTheDiskAndNoOtherQueuesBehindIt() {
    bench.fillDisk(0, true);
    bench.administer(0, new WriteHeartbeat(1));
    bench.administer(0, new WriteHeartbeat(1));
    bench.run(ofSeconds(1));
    assertThat(bench.view(0).heartbeats()).isEmpty();

    bench.fillDisk(0, false);
    bench.run(ofSeconds(60));

    assertThat(bench.node(0).executed().text()).isEqualTo("mysql-0:1");
  }

  @Test
  void commitBlockedByAFullDiskIsRetriedAfterThePreviousOne() {
    bench.administer(0, new ServerOrder.Execute(new Write(Verb.INSERT, "a", "", true, false)));
    bench.fillDisk(0, true);
    bench.administer(0, new WriteHeartbeat(1));
    bench.fillDisk(0, false);

    bench.run(ofMillis(1));

    assertThat(bench.view(0).heartbeats()).containsOnlyKeys(1);
  }

  @Test
  void theRowOfAFormerPrimaryIsClonedAndStaysUntilItIsDeleted() {
    bench.administer(0, new WriteHeartbeat(1));
    bench.order(1, new ReplicaOrder.Promote(false));
    bench.run(ofSeconds(1));
    bench.administer(1, new WriteHeartbeat(2));
    bench.order(0, new ReplicaOrder.Rebuild());
    bench.run(ofSeconds(1));
    assertThat(bench.view(0).heartbeats()).containsOnlyKeys(1, 2);

    assertThat(bench.execute(1, new DeleteHeartbeat(2, true, true)).rows()).isOne();

    assertThat(bench.view(0).heartbeats()).containsOnlyKeys(2);
  }

  @Test
  void anAdministratorWritesOnAReplicaOnlyWithoutSuperReadOnly() {
    Write insert = new Write(Verb.INSERT, "a", "x", true, false);
    assertThat(bench.execute(1, insert).error().code()).isEqualTo(1290);

    bench.administer(1, new ServerOrder.SetVariable(ServerVariable.SUPER_READ_ONLY, 0));

    assertThat(bench.execute(1, insert).rows()).isOne();
    assertThat(bench.execute(1, insert).error().code()).isEqualTo(1062);
    assertThat(bench.node(1).executed().text()).isEqualTo("mysql-1:1");
    assertThat(bench.put(1, "b", "1").error()).startsWith("ERROR 1290");
  }

  @Test
  void skippingTheConflictRestartsReplicationAndLeavesTheRowsDifferent() {
    conflict();
    assertThat(bench.status(1).lastSqlError().text()).startsWith("Coordinator stopped");
    assertThat(bench.view(1).workerError().text()).contains("Duplicate entry 'a'");

    bench.execute(1, new CommitEmpty(bench.view(1).failedGtid().orElseThrow()));
    restartApplier();

    assertThat(bench.node(1).executed()).isEqualTo(bench.node(0).executed());
    assertThat(bench.status(1).sqlRunning()).isTrue();
    bench.put(0, "in-flight", "1");
    assertThat(bench.node(0).differsFrom(bench.node(1))).isTrue();
  }

  @Test
  void removingTheRowWithoutLoggingRepairsTheConflict() {
    conflict();

    bench.execute(1, new Write(Verb.DELETE, "a", "", false, true));
    restartApplier();

    assertThat(bench.node(1).rows()).isEqualTo(bench.node(0).rows());
    bench.put(0, "in-flight", "1");
    assertThat(bench.node(0).differsFrom(bench.node(1))).isFalse();
  }

  @Test
  void anEmptyTransactionOnThePrimaryCoversAnErrantOne() {
    bench.execute(1, new Write(Verb.INSERT, "a", "x", true, true));

    bench.execute(0, new CommitEmpty(new Gtid("mysql-1", 1)));
    bench.execute(0, new CommitEmpty(new Gtid("mysql-1", 1)));

    assertThat(bench.node(0).executed()).isEqualTo(bench.node(1).executed());
    assertThat(bench.status(1).sqlRunning()).isTrue();
    assertThat(bench.node(0).differsFrom(bench.node(1))).isTrue();
  }

  @Test
  void aWriteThatLeavesItsRowUnchangedLogsNothing() {
    bench.put(0, "a", "1");

    assertThat(bench.execute(0, new Write(Verb.UPDATE, "a", "1", true, false)).rows()).isZero();
    assertThat(bench.execute(0, new Write(Verb.REPLACE, "a", "1", true, false)).rows()).isOne();
    assertThat(bench.node(0).executed().text()).isEqualTo("mysql-0:1");
  }

  @Test
  void anUpdateComparesItsValueWithThatOfAPendingCommit() {
    bench.put(0, "a", "1");

    bench.administer(0, new ServerOrder.Execute(new Write(Verb.UPDATE, "a", "2", true, false)));

    assertThat(bench.execute(0, new Write(Verb.UPDATE, "a", "1", true, false)).rows()).isOne();
    assertThat(bench.node(0).rows()).containsEntry("a", "1");
  }

  @Test
  void aWriteThatACloneDiscardsFails() {
    bench.freezeDisk(1);
    bench.administer(1, new ServerOrder.Execute(new Write(Verb.INSERT, "a", "x", true, true)));

    bench.order(1, new ReplicaOrder.Rebuild());
    bench.run(ofSeconds(1));

    assertThat(bench.view(1).adminResult(1))
        .contains(new StatementResult(0, SqlError.interrupted()));
    assertThat(bench.node(1).rows()).isEmpty();
  }

  @Test
  void aReplicaWithATransactionThatItsSourceNeverCommittedIsRefused() {
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.IO));
    bench.execute(1, new CommitEmpty(new Gtid("mysql-0", 9)));

    bench.order(1, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.run(ofSeconds(1));

    assertThat(bench.status(1).lastIoError().text())
        .contains("more GTIDs than the source has", "are not included in GTID_EXECUTED.");
  }

  private void conflict() {
    bench.execute(1, new Write(Verb.INSERT, "a", "x", false, true));
    bench.put(0, "a", "1");
    bench.put(0, "b", "1");
    bench.run(ofMillis(10));
    assertThat(bench.status(1).lastSqlError().code()).isEqualTo(1062);
  }

  private void restartApplier() {
    bench.order(1, new ReplicaOrder.Start(ReplicaThread.SQL));
    bench.run(ofMillis(10));
  }
}
