package dev.skew.system.mysql.cluster;

import dev.skew.world.check.DataCopies;
import dev.skew.world.replica.GtidSet;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The rows that servers will have after their relay logs, computed once for all keys. */
final class RelayedRows {

  private record Snapshot(GtidSet executed, GtidSet retrieved, Map<String, String> rows) {

    boolean isCurrent(MysqlNode server) {
      return executed.equals(server.executed()) && retrieved.equals(server.retrieved());
    }
  }

  private final Map<NodeId, Snapshot> snapshots = new HashMap<>(); // never iterated

  List<String> copyOn(MysqlNode server, String key) {
    if (server.executed().containsAll(server.retrieved())) {
      snapshots.remove(server.self());
      return MysqlCopies.rowOn(server, key);
    }
    Snapshot snapshot = snapshots.get(server.self());
    if (snapshot == null || !snapshot.isCurrent(server)) {
      snapshot = new Snapshot(server.executed(), server.retrieved(), server.rowsAfterRelayLog());
      snapshots.put(server.self(), snapshot);
    }
    return DataCopies.copyOf(snapshot.rows.get(key));
  }
}
