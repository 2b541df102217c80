package dev.skew.system.store;

import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.StoreSettings;
import dev.skew.rehearse.scenario.StoreSettings.Storage;
import java.time.Duration;

/** The fields of {@code store.storage}. */
final class StorageTable {

  private static final String DOC = "Memtables, SSTables and compaction.";

  private static final ObjectShape<Storage> SHAPE =
      ObjectShape.of("store-storage", Storage.DEFAULT, DOC)
          .field(
              "enabled",
              Scalars.BOOLEAN,
              Storage::enabled,
              "Simulate the storage engine. Off in model 1.")
          .field(
              "memtableSize",
              Scalars.size(1 << 10, 1 << 30),
              Storage::memtableBytes,
              "Bytes written to a node that trigger a flush.")
          .field(
              "flushPeriod",
              Scalars.duration(Duration.ZERO, Duration.ofDays(1)),
              Storage::flushPeriod,
              "Interval of flushes regardless of size; 0s disables them.")
          .field(
              "compactionThroughput",
              Scalars.size(1, 1 << 30),
              Storage::compactionBytesPerSecond,
              "Bytes per second that compaction and repair validation may read.")
          .field(
              "memtableAccess",
              Scalars.duration(Duration.ofNanos(1_000), Duration.ofNanos(500_000)),
              Storage::memtableAccess,
              "Time of one memtable lookup or insert.")
          .field(
              "sstableRead",
              Scalars.duration(Duration.ZERO, Duration.ofSeconds(1)),
              Storage::sstableRead,
              "Time to read a key from one SSTable. A key cache miss doubles it.")
          .makeRecord();

  static final Field<StoreSettings, Storage> STORAGE =
      Field.of("storage", SHAPE, StoreSettings::storage, DOC);

  private StorageTable() {}
}
