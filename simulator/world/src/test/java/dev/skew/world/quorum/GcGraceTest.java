package dev.skew.world.quorum;

import static dev.skew.kernel.SimTime.MINUTE;
import static dev.skew.kernel.SimTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.world.kv.Operation;
import dev.skew.world.quorum.StoreSettings.Hints;
import dev.skew.world.quorum.StoreSettings.Trees;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a delete that node 2 has missed, with a grace period of one minute. */
class GcGraceTest {

  @ParameterizedTest
  @EnumSource(Versioning.class)
  void repairWithinGraceDeliversTheDelete(Versioning versioning) {
    StoreBench bench = missedDelete(versioning, Hints.OFF, Trees.OFF);

    rejoinAndRepair(bench, 2);

    assertThat(holders(bench)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Versioning.class)
  void repairAfterThePurgeSpreadsTheDeletedRow(Versioning versioning) {
    StoreBench bench = missedDelete(versioning, Hints.DEFAULT, Trees.OFF);
    bench.runFor(2 * MINUTE);
    compact(bench);

    rejoinAndRepair(bench, 2);

    assertThat(holders(bench)).containsExactly(0, 1, 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void anExpiredTombstoneThatIsStillOnDiskDeletesTheRowInARepair(int coordinator) {
    StoreBench bench = missedDelete(Versioning.LAST_WRITE_WINS, Hints.DEFAULT, Trees.OFF);
    bench.runFor(2 * MINUTE);

    rejoinAndRepair(bench, coordinator);

    assertThat(holders(bench)).isEmpty();
  }

  @Test
  void anExpiredTombstoneDoesNotHideTheRowFromReads() {
    StoreBench bench = missedDelete(Versioning.LAST_WRITE_WINS, Hints.DEFAULT, Trees.OFF);
    bench.runFor(2 * MINUTE);
    bench.restart(2);
    bench.runFor(15 * SECOND);

    assertThat(bench.get(2, "k").values()).containsExactly("v");
    assertThat(holders(bench)).containsExactly(2);
  }

  @Test
  void antiEntropySpreadsTheDeletedRowWithoutAnOperatorOrAnAccusation() {
    StoreBench bench = missedDelete(Versioning.VECTOR_CLOCK, Hints.DEFAULT, Trees.DEFAULT);
    bench.runFor(2 * MINUTE);
    compact(bench);

    bench.restart(2);
    bench.runFor(MINUTE);

    assertThat(holders(bench)).containsExactly(0, 1, 2);
    assertThat(bench.count(StoreEvent.Accused.class)).isZero();
  }

  @Test
  void wipedNodeResurrectsNoRows() {
    StoreBench bench = missedDelete(Versioning.LAST_WRITE_WINS, Hints.DEFAULT, Trees.OFF);
    bench.runFor(2 * MINUTE);
    compact(bench);

    bench.store(2).wipe();
    bench.crash(2);
    rejoinAndRepair(bench, 2);

    assertThat(holders(bench)).isEmpty();
  }

  @Test
  void compactionKeepsATombstoneUntilItExpires() {
    StoreBench bench = missedDelete(Versioning.LAST_WRITE_WINS, Hints.OFF, Trees.OFF);
    compact(bench);
    int withinGrace = table(bench).sstables();
    bench.runFor(2 * MINUTE);
    int expired = table(bench).expiredTombstones();

    compact(bench);

    assertThat(withinGrace).isEqualTo(1);
    assertThat(expired).isEqualTo(1);
    assertThat(table(bench).expiredTombstones()).isZero();
    assertThat(table(bench).liveBytes()).isZero();
  }

  @Test
  void compactionKeepsATombstoneThatShadowsARowInAnotherTier() {
    StoreBench bench = bench(Versioning.LAST_WRITE_WINS, Hints.OFF, Trees.OFF);
    IntStream.range(0, 100).forEach(i -> bench.put(0, "key-" + i, "v"));
    compact(bench);
    bench.call(0, new Operation.Delete("key-0"), "");
    bench.runFor(2 * MINUTE);

    for (int i = 0; i < 4; i++) {
      bench.put(0, "other", "v" + i);
      bench.order(0, new StoreOrder.Flush());
      bench.runFor(SECOND);
    }

    assertThat(table(bench).sstables()).isEqualTo(2);
    assertThat(table(bench).expiredTombstones()).isEqualTo(1);
  }

  @Test
  void hintsOfCountersDoNotExpire() {
    StoreBench bench = bench(Versioning.CRDT, Hints.DEFAULT, Trees.OFF);
    bench.crash(2);
    bench.put(0, "k", "+5");
    bench.runFor(2 * MINUTE);

    bench.restart(2);
    bench.runFor(15 * SECOND);

    assertThat(holders(bench)).containsExactly(0, 1, 2);
  }

  @ParameterizedTest
  @EnumSource(
      value = Versioning.class,
      names = {"LAST_WRITE_WINS", "VECTOR_CLOCK"})
  void afterRandomDeletesAndCrashesTheSSTablesHoldExactlyTheLiveRows(Versioning versioning) {
    StoreBench bench = bench(versioning, Hints.DEFAULT, Trees.DEFAULT);
    RandomSource random = new Seed(7).random();
    for (int step = 0; step < 1500; step++) {
      int node = random.nextInt(3);
      String key = "k" + random.nextInt(100);
      bench.submit(
          node,
          random.nextBoolean(0.5) ? new Operation.Put(key, "v" + step) : new Operation.Delete(key),
          "");
      bench.runFor(random.nextLong(SECOND));
      if (random.nextBoolean(0.02)) {
        bench.crash(node);
      } else if (random.nextBoolean(0.05)) {
        bench.restart(node);
      }
    }
    IntStream.range(0, 3).forEach(bench::restart);
    bench.runFor(10 * MINUTE);

    compact(bench);

    long rowBytes = bench.store(0).rows().stream().mapToLong(KeyedRow::sizeBytes).sum();
    assertThat(table(bench).liveBytes()).isEqualTo(rowBytes + 4096);
    assertThat(table(bench).expiredTombstones()).isZero();
    assertThat(bench.count(StoreEvent.Accused.class)).isZero();
  }

  private static StoreBench bench(Versioning versioning, Hints hints, Trees trees) {
    return new StoreBench(
        1,
        3,
        StoreSettings.of(KeyspaceSettings.of("main", versioning))
            .with(new StoreSettings.Repair(true, 0, hints, trees, MINUTE))
            .with(new EngineSettings(true, 1024, 0, 1 << 20, 20_000, 100_000)));
  }

  private static StoreBench missedDelete(Versioning versioning, Hints hints, Trees trees) {
    StoreBench bench = bench(versioning, hints, trees);
    bench.put(0, "k", "v");
    bench.runFor(SECOND);
    bench.crash(2);
    bench.call(0, new Operation.Delete("k"), "");
    bench.runFor(5 * SECOND);
    return bench;
  }

  private static void compact(StoreBench bench) {
    for (StoreOrder order : List.of(new StoreOrder.Flush(), new StoreOrder.Compact(""))) {
      bench.order(0, order);
      bench.order(1, order);
      bench.runFor(SECOND);
    }
  }

  private static void rejoinAndRepair(StoreBench bench, int coordinator) {
    bench.restart(2);
    bench.runFor(15 * SECOND);
    bench.order(coordinator, new StoreOrder.Repair("", false));
    bench.runFor(5 * SECOND);
    assertThat(bench.count(RepairEvent.Completed.class)).isEqualTo(1);
  }

  private static List<Integer> holders(StoreBench bench) {
    return IntStream.range(0, 3)
        .filter(node -> bench.store(node).row("k").filter(row -> !row.isTombstone()).isPresent())
        .boxed()
        .toList();
  }

  private static StorageStatus.Table table(StoreBench bench) {
    return bench.store(0).storage().tables().get(0);
  }
}
