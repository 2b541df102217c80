package dev.skew.system.store;

import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.world.quorum.KeyedRow;
import dev.skew.world.quorum.Row;
import dev.skew.world.quorum.StorageStatus;
import dev.skew.world.quorum.StoreNode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Tracks expired tombstones to detect resurrected rows. */
final class ResurrectionDetector {

  static final MeasureType RESURRECTED_ROWS =
      MeasureType.of(
          "resurrected-rows",
          Measure.Unit.COUNT,
          "keys for which a live replica holds a deleted value after its tombstone has expired");
  static final MeasureType EXPIRED_TOMBSTONES =
      MeasureType.of(
          "expired-tombstones",
          Measure.Unit.COUNT,
          "tombstones past gc grace that compaction has not purged, on all live store nodes");

  private final StoreObservation store;
  private final boolean hasEngine;
  private final Map<String, Row> expired = new HashMap<>(); // only counted

  ResurrectionDetector(StoreObservation store, boolean hasEngine) {
    this.store = store;
    this.hasEngine = hasEngine;
  }

  void onExpired(KeyedRow tombstone) {
    expired.merge(tombstone.key(), tombstone.row(), Row::merge);
  }

  Meter resurrectedRows() {
    return meter(() -> expired.entrySet().stream().filter(this::isResurrected).count());
  }

  Meter expiredTombstones() {
    return meter(
        () ->
            store
                .liveNodes()
                .flatMap(node -> node.storage().tables().stream())
                .mapToLong(StorageStatus.Table::expiredTombstones)
                .sum());
  }

  /** A later write of the key does not count, because the tombstone would not remove it. */
  private boolean isResurrected(Map.Entry<String, Row> deletion) {
    return store.owners(deletion.getKey()).stream()
        .<StoreNode>flatMap(owner -> Stream.ofNullable(store.node(owner)))
        .flatMap(node -> node.row(deletion.getKey()).stream())
        .anyMatch(row -> !row.merge(deletion.getValue()).values().containsAll(row.values()));
  }

  private Meter meter(LongSupplier count) {
    return new Meter() {
      @Override
      public double value(long atNanos) {
        return hasEngine ? (double) count.getAsLong() : Double.NaN;
      }

      @Override
      public String excuse() {
        return "store.storage.enabled is false";
      }
    };
  }

  /** Estimated heap of one tombstone per deleted key. */
  long estimatedBytes() {
    return expired.size() * 200L;
  }
}
