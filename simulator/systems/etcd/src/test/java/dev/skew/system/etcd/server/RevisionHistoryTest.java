package dev.skew.system.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import org.junit.jupiter.api.Test;

class RevisionHistoryTest {

  private final KvStore store = new KvStore(0);

  @Test
  void overwrittenVersionsTakeSpaceUntilTheyAreCompacted() {
    put(100, 10_000);
    long full = store.inUseBytes();

    store.compact(store.revision());

    assertThat(full).isGreaterThan(100 * 10_000);
    assertThat(store.inUseBytes()).isLessThan(32_768);
    assertThat(store.versions()).isEqualTo(1);
  }

  @Test
  void compactingALongHistoryFreesOnlyTheOlderVersions() {
    put(30_000, 10_000);
    long revision = store.revision();
    long large = store.inUseBytes();
    put(70_000, 2_000);
    long small = store.inUseBytes() - large;

    store.compact(revision);

    assertThat(store.inUseBytes()).isCloseTo(small, withinPercentage(1));
    assertThat(store.estimatedBytes()).isLessThan(200_000);
  }

  @Test
  void aDeleteFreesNothingBeforeTheCompaction() {
    put(1, 1_000_000);
    store.apply(new Operation.Delete("k"), 0, 0);
    long deleted = store.inUseBytes();

    store.compact(store.revision());

    assertThat(deleted).isGreaterThan(1_000_000);
    assertThat(store.inUseBytes()).isEqualTo(new KvStore(0).inUseBytes());
    assertThat(store.versions()).isZero();
  }

  @Test
  void recentRevisionsCanBeReadAndOlderOnesAreReportedAsUnavailable() {
    put(RevisionHistory.CHANGES + 10, 1);

    assertThat(store.keysAt(100).orElseThrow())
        .extractingByKey("k")
        .extracting(KeyValue::value)
        .isEqualTo("v100");
    assertThat(store.keysAt(5)).isEmpty();
    assertThat(store.changesFrom(5)).isEmpty();
    assertThat(store.changesFrom(store.revision() - 1).orElseThrow()).hasSize(2);
  }

  @Test
  void aRevisionIsCompactedOnceAndNotInAdvance() {
    put(10, 1);
    store.compact(5);

    assertThat(store.compact(5).error()).isEqualTo(KvStore.COMPACTED);
    assertThat(store.compact(12).error()).isEqualTo(KvStore.FUTURE_REVISION);
  }

  @Test
  void anAlarmRefusesPutsButNotDeletes() {
    put(1, 1);
    store.raiseAlarm("1");

    assertThat(store.apply(new Operation.Put("k", "x"), 0, 1).error()).isEqualTo(KvStore.NO_SPACE);
    assertThat(store.apply(new Operation.Delete("k"), 0, 0).outcome()).isEqualTo(Outcome.OK);
    assertThat(store.copy().alarms()).containsExactly("1");
  }

  private void put(int count, int valueBytes) {
    for (int i = 0; i < count; i++) {
      store.apply(new Operation.Put("k", "v" + (store.revision() + 1)), 0, valueBytes);
    }
  }
}
