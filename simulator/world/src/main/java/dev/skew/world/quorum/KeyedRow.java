package dev.skew.world.quorum;

/** A row and its key: the unit of storage, replication and logging. */
public record KeyedRow(String key, Row row) {

  int sizeBytes() {
    return key.length() + row.sizeBytes();
  }
}
