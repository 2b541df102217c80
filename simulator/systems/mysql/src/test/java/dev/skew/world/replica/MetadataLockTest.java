package dev.skew.world.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.replica.AdminStatement.AlterTable;
import dev.skew.world.replica.ServerOrder.BeginTransaction;
import dev.skew.world.replica.ServerOrder.Execute;
import dev.skew.world.replica.ServerOrder.KillAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataLockTest {

  private final ReplicationBench bench = ReplicationBench.unmanaged(2, false);

  @ParameterizedTest
  @CsvSource({"BATCH, 0", "ROOT, 1317"})
  void readsAndWritesQueueBehindAlterTableUntilEitherSessionIsKilled(Account killed, int code) {
    bench.administer(0, new BeginTransaction(0));
    assertThat(bench.put(0, "a", "1").outcome()).isEqualTo(Outcome.OK);
    bench.administer(0, new Execute(new AlterTable(0)));
    long read = read(0);
    long write = bench.submit(0, new Operation.Put("a", "2"), "");
    bench.run(ofSeconds(100));
    assertThat(bench.view(0).threads())
        .filteredOn(each -> each.state() == ServerThread.State.METADATA_LOCK)
        .hasSize(3);

    bench.administer(0, new KillAll(killed, false));
    bench.run(ofMillis(10));

    assertThat(bench.view(0).adminResult(1).orElseThrow().error().code()).isEqualTo(code);
    assertThat(bench.response(read).outcome()).isEqualTo(Outcome.OK);
    assertThat(bench.response(write).outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void aShortLockWaitTimeoutFailsAlterTableAndReleasesTheQueue() {
    bench.administer(0, new BeginTransaction(0));
    bench.administer(0, new Execute(new AlterTable(2 * SimTime.SECOND)));
    long read = read(0);
    bench.run(ofSeconds(1));
    assertThat(bench.hasResponse(read)).isFalse();

    bench.run(ofSeconds(2));

    assertThat(bench.view(0).adminResult(1).orElseThrow().error().code()).isEqualTo(1205);
    assertThat(bench.response(read).outcome()).isEqualTo(Outcome.OK);
  }

  @Test
  void onAReplicaTheApplierWaitsAndReadsWaitBehindIt() {
    bench.administer(1, new BeginTransaction(0));
    bench.execute(0, new AlterTable(0));
    bench.put(0, "a", "1");
    long read = read(1);
    bench.run(ofSeconds(100));
    assertThat(bench.view(1).progress().applier()).isEqualTo(ServerThread.State.METADATA_LOCK);
    assertThat(bench.status(1).secondsBehindSource()).isEqualTo(100);
    assertThat(bench.hasResponse(read)).isFalse();

    bench.administer(1, new ServerOrder.EndTransaction());
    bench.run(ofMillis(10));

    assertThat(bench.hasResponse(read)).isTrue();
    assertThat(bench.node(1).rows()).containsKey("a");
  }

  private long read(int server) {
    return bench.submit(server, new Operation.Get("a", Consistency.ONE), "");
  }
}
