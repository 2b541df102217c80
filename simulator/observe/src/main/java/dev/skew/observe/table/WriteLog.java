package dev.skew.observe.table;

import static dev.skew.observe.table.TableSchema.flag;
import static dev.skew.observe.table.TableSchema.number;
import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.observe.log.SiteClocks;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Fills {@code write_log}, the audit log of writes that servers accepted. */
public final class WriteLog {

  private static final TableSchema SCHEMA =
      TableSchema.of(
          "write_log",
          "Writes accepted by servers, from their own logs or their acknowledgments.",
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

  /** Records a write that a server logged itself, at a time on its own clock. */
  public void onLogged(
      long atNanos,
      String layer,
      NodeId node,
      long writtenNanos,
      WrittenValue written,
      @Nullable String version) {
    WrittenValue.hashTo(rows.text(written.key()), written.hash());
    rows.text(node.name())
        .time(writtenNanos)
        .time(clocks.rightNanos(atNanos))
        .text(version)
        .text(layer)
        .flag(written.isDeletion())
        .endRow();
  }

  /** Records a write acknowledged by a server that has no log of its own. */
  void onAcknowledged(long atNanos, String layer, NodeId node, WrittenValue written) {
    onLogged(atNanos, layer, node, clocks.nanosOn(node, atNanos), written, null);
  }
}
