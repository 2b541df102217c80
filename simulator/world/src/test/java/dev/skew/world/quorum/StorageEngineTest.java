package dev.skew.world.quorum;

import static dev.skew.kernel.SimTime.MILLISECOND;
import static dev.skew.kernel.SimTime.MINUTE;
import static dev.skew.kernel.SimTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.quorum.StoreCounters.Counter;
import org.junit.jupiter.api.Test;

/** Flushes, compaction and their costs on a single node. */
class StorageEngineTest {

  private static final long FAST = 64L << 20;

  private final StoreBench bench =
      new StoreBench(
          1,
          1,
          StoreSettings.of(
                  KeyspaceSettings.of("main", Versioning.LAST_WRITE_WINS)
                      .with(KeyspaceSettings.Replication.majorityOf(1)))
              .with(new EngineSettings(true, 1024, 0, FAST, 20_000, 10 * MILLISECOND)));

  @Test
  void aFullMemtableBecomesAnSSTable() {
    for (int i = 0; i < 25; i++) {
      bench.put(0, "key-" + i, "v");
    }
    bench.runFor(SECOND);

    assertThat(table().sstables()).isEqualTo(1);
    assertThat(table().memtableBytes()).isBetween(1L, 1023L);
  }

  @Test
  void fourSSTablesAreMergedIntoOneWithoutOldVersions() {
    flushes(1);
    long bytesOfOne = table().liveBytes();
    flushes(2);
    int before = table().sstables();

    flushes(1);

    assertThat(before).isEqualTo(3);
    assertThat(table().sstables()).isEqualTo(1);
    assertThat(table().liveBytes()).isEqualTo(bytesOfOne);
  }

  @Test
  void aReadPaysForEachSSTableAndTwiceWithAColdKeyCache() {
    bench.configureCompaction(0, false, FAST);
    flushes(10);

    assertThat(readMillis("k")).isEqualTo(200);
    assertThat(readMillis("k")).isEqualTo(100);
    assertThat(readMillis("absent")).isZero();
  }

  @Test
  void throttledCompactionReportsABacklogAndCatchesUpWhenReleased() {
    bench.configureCompaction(0, true, 1);
    flushes(70);
    int pending = table().pendingCompactions();

    bench.configureCompaction(0, true, FAST);
    bench.runFor(5 * SECOND);

    assertThat(pending).isEqualTo(3);
    assertThat(table().pendingCompactions()).isZero();
    assertThat(table().sstables()).isLessThan(4);
  }

  @Test
  void disabledCompactionReportsNoBacklogButRunsOnRequest() {
    bench.configureCompaction(0, false, FAST);
    flushes(70);
    StorageStatus.Table before = table();

    bench.order(0, new StoreOrder.Compact(""));
    bench.runFor(SECOND);

    assertThat(before.sstables()).isEqualTo(70);
    assertThat(before.pendingCompactions()).isZero();
    assertThat(table().sstables()).isEqualTo(1);
  }

  @Test
  void readsBeyondTheThreadsQueueAndAreDroppedAfterTheTimeout() {
    bench.configureCompaction(0, false, FAST);
    flushes(100);

    for (int i = 0; i < 300; i++) {
      bench.submit(0, new Operation.Get("k", Consistency.ONE), "");
    }
    int pending = bench.store(0).storage().pendingReads();
    bench.runFor(MINUTE);

    assertThat(pending).isEqualTo(300 - 32);
    assertThat(bench.total(Counter.READS_DROPPED)).isPositive();
    assertThat(bench.store(0).storage().activeReads()).isZero();
  }

  @Test
  void writesWaitWhileBothMemtablesAreFull() {
    bench.transferNanos = SECOND;

    for (int i = 0; i < 50; i++) {
      assertThat(bench.put(0, "key-" + i, "v").outcome()).isEqualTo(Outcome.OK);
    }

    assertThat(bench.now()).isGreaterThan(SECOND);
  }

  @Test
  void aFlushWithoutSpaceIsRetried() {
    bench.put(0, "k", "v");
    bench.breakDisk(0, true);
    bench.order(0, new StoreOrder.Flush());
    bench.runFor(SECOND);
    int whileFull = table().sstables();

    bench.breakDisk(0, false);
    bench.runFor(MINUTE);

    assertThat(whileFull).isZero();
    assertThat(bench.count(StorageEvent.OutOfSpace.class)).isEqualTo(1);
    assertThat(table().sstables()).isEqualTo(1);
  }

  @Test
  void aCrashKeepsSSTablesAndRepeatsAnUnfinishedFlush() {
    flushes(1);
    bench.put(0, "other", "v");
    bench.order(0, new StoreOrder.Flush());

    bench.crash(0);
    bench.restart(0);
    bench.runFor(SECOND);

    assertThat(table().sstables()).isEqualTo(2);
    assertThat(bench.get(0, "other").values()).containsExactly("v");
  }

  private void flushes(int count) {
    for (int i = 0; i < count; i++) {
      bench.put(0, "k", "v" + i);
      bench.order(0, new StoreOrder.Flush());
      bench.runFor(10 * MILLISECOND);
    }
  }

  private long readMillis(String key) {
    long start = bench.now();
    bench.get(0, key);
    return (bench.now() - start) / MILLISECOND;
  }

  private StorageStatus.Table table() {
    return bench.store(0).storage().tables().get(0);
  }
}
