package dev.skew.observe.table;

import static dev.skew.observe.table.TableSchema.flag;
import static dev.skew.observe.table.TableSchema.number;
import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.observe.log.SiteClocks;
import dev.skew.world.quorum.StoreEvent.WriteVersioned;
import dev.skew.world.topology.NodeId;

/** Fills {@code write_log}: the audit log of the servers that took writes. */
final class WriteLog {

  private static final TableSchema SCHEMA =
      TableSchema.of(
          "write_log",
          "Writes accepted by servers: the quorum store's write log, plus writes"
              + " acknowledged by etcd and MySQL.",
          text("entity_id", "key"),
          number("value_hash", "hash of the value; NULL for a deletion"),
          text("node_id", "server that accepted the write"),
          time("timestamp", "write time, from the server's clock"),
          time("time", "ingestion time"),
          text("version", "version assigned by the quorum store; NULL for other layers"),
          text("layer", "store, consensus or replicas"),
          flag("is_deletion", "whether the write deleted the key"));

  private final SiteClocks clocks;
  private final RowStore rows = new RowStore(SCHEMA);

  WriteLog(SiteClocks clocks) {
    this.clocks = clocks;
  }

  Table table() {
    return rows;
  }

  void onVersioned(long atNanos, WriteVersioned write) {
    row(write.key(), write.valueHash(), write.node(), write.wallNanos(), atNanos)
        .text(write.version())
        .text("store")
        .flag(write.isDeletion())
        .endRow();
  }

  /** A server of a kind that has no log of its own has acknowledged a write. */
  void onAcknowledged(long atNanos, String layer, NodeId node, WrittenValue written) {
    row(written.key(), written.hash(), node, clocks.nanosOn(node, atNanos), atNanos)
        .text(null)
        .text(layer)
        .flag(written.isDeletion())
        .endRow();
  }

  private RowSink row(String key, long hash, NodeId node, long writtenNanos, long atNanos) {
    RowSink row = rows.text(key);
    WrittenValue.hashTo(row, hash);
    return row.text(node.name()).time(writtenNanos).time(clocks.rightNanos(atNanos));
  }
}
