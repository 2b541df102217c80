package dev.skew.world.replica;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.Operation;
import dev.skew.world.replica.ServerOrder.FlushLogs;
import dev.skew.world.replica.ServerOrder.PurgeLogs;
import dev.skew.world.replica.ServerOrder.SetVariable;
import org.junit.jupiter.api.Test;

/** Binary log files and positions. A file has a header of 197 bytes and four writes of 251. */
class LogFilesTest {

  private final ReplicationBench bench =
      new ReplicationBench(2, ReplicationBench.settings(ofDays(30), 1_000, true));

  @Test
  void replicaReportsItsReadAndExecutedPositions() {
    write(2);
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.SQL));
    write(3);

    assertThat(bench.view(0).logFiles())
        .containsExactly(new LogPosition(1, 1_201), new LogPosition(2, 448));
    assertThat(progress().read()).isEqualTo(new LogPosition(2, 448));
    assertThat(progress().executed()).isEqualTo(new LogPosition(1, 699));
    assertThat(progress().relayBytes()).isEqualTo(3 * 251);

    bench.order(1, new ReplicaOrder.Start(ReplicaThread.SQL));
    bench.run(ofSeconds(1));
    assertThat(progress().executed()).isEqualTo(new LogPosition(2, 448));
    assertThat(progress().relayBytes()).isZero();
  }

  @Test
  void positionsSurviveEviction() {
    write(25);
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.IO));
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.SQL));
    write(2);
    bench.node(0).evictReplicated(bench.node(1).executed(), 1);

    bench.order(1, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.run(ofSeconds(1));

    assertThat(progress().executed()).isEqualTo(new LogPosition(7, 448));
    assertThat(progress().read()).isEqualTo(new LogPosition(7, 950));
  }

  @Test
  void writesThatAreNotSyncedHaveNoPosition() {
    write(3);
    bench.freezeDisk(0);
    bench.submit(0, new Operation.Put("k", "v"), "");
    assertThat(bench.view(0).logFiles()).containsExactly(new LogPosition(1, 950));

    bench.crash(0);

    assertThat(bench.view(0).logFiles()).containsExactly(new LogPosition(1, 950));
  }

  @Test
  void purgeKeepsTheNamedFileAndTheCurrentOne() {
    write(9);

    bench.administer(0, new PurgeLogs(2, 0));
    assertThat(bench.node(0).purged()).hasToString("mysql-0:1-4");
    bench.administer(0, new PurgeLogs(Integer.MAX_VALUE, 0));

    assertThat(bench.view(0).logFiles()).containsExactly(new LogPosition(3, 448));
    assertThat(bench.view(0).logBytes()).isEqualTo(448);
  }

  @Test
  void purgeByAgeKeepsRecentFiles() {
    write(4);
    bench.run(ofSeconds(60));
    write(4);

    bench.administer(0, new PurgeLogs(Integer.MAX_VALUE, 30 * SimTime.SECOND));

    assertThat(bench.view(0).logFiles()).extracting(LogPosition::file).containsExactly(2, 3);
  }

  @Test
  void emptyFilesDoNotChangeThePurgedSet() {
    write(2);
    for (int round = 0; round < 2; round++) {
      bench.administer(0, new FlushLogs());
      bench.administer(0, new FlushLogs());
      bench.administer(0, new PurgeLogs(Integer.MAX_VALUE, 0));
      assertThat(bench.node(0).purged()).hasToString("mysql-0:1-2");
    }
    write(1);

    assertThat(progress().executed()).isEqualTo(new LogPosition(5, 448));
  }

  @Test
  void aPurgeBreaksAReplicaThatIsNotConnected() {
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.IO));
    write(5);
    bench.administer(0, new PurgeLogs(Integer.MAX_VALUE, 0));

    bench.order(1, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.run(ofSeconds(1));

    assertThat(progress().ioError().text()).contains("1236");
  }

  @Test
  void aRetentionOfZeroDisablesExpiry() {
    bench.administer(0, new SetVariable(ServerVariable.BINLOG_EXPIRE_LOGS_SECONDS, 0));
    write(4);
    bench.run(ofSeconds(5));
    write(1);
    assertThat(bench.view(0).logFileCount()).isEqualTo(2);

    bench.administer(0, new SetVariable(ServerVariable.BINLOG_EXPIRE_LOGS_SECONDS, 1));
    write(1);
    assertThat(bench.view(0).logFileCount()).isEqualTo(1);
  }

  @Test
  void aReplicaThatCannotReachItsSourceReportsError2003() {
    bench.isolate(1);

    bench.run(ofSeconds(15));
    assertThat(progress().ioError().code()).isEqualTo(2003);

    bench.heal();
    bench.run(ofSeconds(5));
    assertThat(progress().ioError()).isEqualTo(SqlError.NONE);
  }

  private void write(int count) {
    for (int i = 0; i < count; i++) {
      bench.put(0, "k", "v");
    }
    bench.run(ofSeconds(1));
  }

  private ReplicaProgress progress() {
    return bench.view(1).progress();
  }
}
