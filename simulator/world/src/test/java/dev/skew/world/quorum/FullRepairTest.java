package dev.skew.world.quorum;

import static dev.skew.kernel.SimTime.MINUTE;
import static dev.skew.kernel.SimTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.quorum.StoreSettings.Hints;
import dev.skew.world.quorum.StoreSettings.Trees;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests manual and scheduled repairs in a store that has no other way to converge. */
class FullRepairTest {

  private static final StoreOrder FULL = new StoreOrder.Repair("", false);
  private static final List<String> KEYS = IntStream.range(0, 40).mapToObj(i -> "k" + i).toList();

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void oneFullRepairReachesAllReplicasWhicheverHasTheRow(int coordinator) {
    StoreBench bench = writtenOnNodeTwoOnly(0);
    bench.duplicateRatio = 0.2;

    bench.order(coordinator, FULL);
    bench.runFor(5 * SECOND);

    assertThat(KEYS).allMatch(bench::agree);
    assertThat(bench.count(RepairEvent.Completed.class)).isEqualTo(1);
  }

  @Test
  void aPrimaryRangeRepairCoversOnlyThoseRanges() {
    StoreBench bench = writtenOnNodeTwoOnly(0);

    bench.order(0, new StoreOrder.Repair("main", true));
    bench.runFor(5 * SECOND);

    assertThat(KEYS).allMatch(key -> bench.agree(key) == (bench.replicasOf(key).get(0) == 0));
  }

  @Test
  void theScheduleRepairsEveryRangeOncePerInterval() {
    StoreBench bench = writtenOnNodeTwoOnly(MINUTE);
    bench.events.clear();

    bench.runFor(MINUTE);

    assertThat(KEYS).allMatch(bench::agree);
    assertThat(bench.count(RepairEvent.Started.class)).isEqualTo(3);
  }

  @Test
  void aThrottledRepairSpeedsUpWhenTheThrottleIsLifted() {
    StoreBench bench = writtenOnNodeTwoOnly(0);
    bench.configureCompaction(2, true, 1);
    bench.order(2, FULL);
    bench.runFor(10 * SECOND);
    long whileThrottled = bench.count(RepairEvent.Completed.class);

    bench.configureCompaction(2, true, 1 << 20);
    bench.runFor(2 * SECOND);

    assertThat(whileThrottled).isZero();
    assertThat(bench.count(RepairEvent.Completed.class)).isEqualTo(1);
  }

  @Test
  void aRepairFailsIfAReplicaIsKnownToBeDown() {
    StoreBench bench = writtenOnNodeTwoOnly(0);
    bench.crash(1);
    bench.runFor(MINUTE);

    bench.order(0, FULL);

    assertThat(failures(bench)).containsExactly("replica db-1 is down or quarantined");
  }

  @Test
  void aRepairFailsIfAReplicaStopsRespondingAndCanBeRepeated() {
    StoreBench bench = writtenOnNodeTwoOnly(0);
    bench.crash(1);
    bench.order(0, FULL);
    bench.runFor(MINUTE);

    bench.restart(1);
    bench.runFor(5 * SECOND);
    bench.order(0, FULL);
    bench.runFor(5 * SECOND);

    assertThat(failures(bench)).containsExactly("replica db-1 did not respond");
    assertThat(KEYS).allMatch(bench::agree);
  }

  @Test
  void aRepairFailsIfAReplicaCannotStoreTheRows() {
    StoreBench bench = writtenOnNodeTwoOnly(0);
    bench.breakDisk(1, true);

    bench.order(2, FULL);
    bench.runFor(5 * SECOND);

    assertThat(failures(bench)).containsExactly("replica db-1 could not store the streamed rows");
  }

  @Test
  void aRebuildFetchesFromALiveReplicaAndSendsNothing() {
    StoreBench bench = writtenOnNodeTwoOnly(0);
    bench.order(2, new StoreOrder.Rebuild());
    bench.runFor(5 * SECOND);
    assertThat(KEYS)
        .noneMatch(
            key -> bench.store(0).row(key).isPresent() || bench.store(1).row(key).isPresent());

    bench.crash(1);
    bench.runFor(MINUTE);
    bench.order(0, new StoreOrder.Rebuild());
    bench.runFor(5 * SECOND);

    assertThat(KEYS).allMatch(key -> bench.store(0).row(key).isPresent());
    assertThat(bench.store(0).streamError()).isEmpty();
    assertThat(bench.store(0).activity().table(0).repairsEnded()).isZero();
  }

  @Test
  void aRebuildFailsWithoutALiveReplica() {
    StoreBench bench = writtenOnNodeTwoOnly(0);
    bench.isolate(0);
    bench.runFor(MINUTE);

    bench.order(0, new StoreOrder.Rebuild());

    assertThat(bench.store(0).streamError().orElseThrow().text())
        .matches("replica db-[12] is down.*");
  }

  private static StoreBench writtenOnNodeTwoOnly(long scheduleNanos) {
    StoreBench bench =
        new StoreBench(
            1,
            3,
            StoreSettings.of(
                    KeyspaceSettings.of("main", Versioning.LAST_WRITE_WINS)
                        .with(new KeyspaceSettings.Replication(3, 1, 1)))
                .with(
                    new StoreSettings.Repair(
                        false, 0, Hints.OFF, Trees.OFF, 60 * MINUTE, scheduleNanos)));
    bench.isolate(2);
    KEYS.forEach(key -> bench.put(2, key, "v"));
    bench.heal();
    bench.runFor(5 * SECOND);
    assertThat(KEYS).noneMatch(bench::agree);
    return bench;
  }

  private static List<String> failures(StoreBench bench) {
    return bench.events.stream()
        .filter(RepairEvent.Failed.class::isInstance)
        .map(event -> ((RepairEvent.Failed) event).cause().text())
        .toList();
  }
}
