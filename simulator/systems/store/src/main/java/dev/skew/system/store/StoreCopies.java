package dev.skew.system.store;

import dev.skew.world.check.DataCopies;
import dev.skew.world.check.KeySemantics;
import dev.skew.world.check.LossCause;
import dev.skew.world.quorum.Row;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The rows of a key on its replicas and in hints. A hint, or the row of a stopped replica, counts
 * only for what would remain of it after a merge with the rows of the running replicas.
 */
record StoreCopies(
    StoreObservation store, StorePlan plan, Function<NodeId, StoreSoftware> installations)
    implements DataCopies {

  @Override
  public KeySemantics semantics(String key) {
    return switch (store.versioningOf(key)) {
      case LAST_WRITE_WINS, HLC, DB_TIMESTAMP -> KeySemantics.REGISTER;
      case VECTOR_CLOCK -> KeySemantics.SIBLINGS;
      case CRDT -> KeySemantics.MERGED;
    };
  }

  @Override
  public List<List<String>> serving(String key) {
    List<NodeId> owners = store.owners(key);
    List<List<String>> copies = new ArrayList<>(owners.size());
    for (int i = 0; i < owners.size(); i++) {
      copies.add(valuesOf(rowOn(owners.get(i), key)));
    }
    return copies;
  }

  @Override
  public List<List<String>> pending(String key) {
    return afterMerge(
        key,
        store.members().stream()
            .filter(member -> !plan.ring().isRemoved(member))
            .flatMap(member -> Stream.ofNullable(store.node(member)))
            .flatMap(node -> node.data().hint(key).stream())
            .map(Optional::of));
  }

  /** A quarantined replica is out of reach too. */
  @Override
  public List<List<String>> stopped(String key) {
    List<NodeId> serving = store.owners(key);
    Stream<Optional<Row>> rows =
        plan.owners(key).stream()
            .filter(owner -> !serving.contains(owner))
            .map(owner -> rowOn(owner, key));
    Stream<Row> hints =
        store.members().stream()
            .filter(member -> store.node(member) == null && !plan.ring().isRemoved(member))
            .flatMap(member -> installations.apply(member).savedHint(key).stream());
    return afterMerge(key, Stream.concat(rows, hints.map(Optional::of)));
  }

  @Override
  public LossCause causeOfFalseAcknowledgment() {
    return LossCause.DISCARDED;
  }

  private List<List<String>> afterMerge(String key, Stream<Optional<Row>> rows) {
    Optional<Row> served =
        store.owners(key).stream().flatMap(owner -> rowOn(owner, key).stream()).reduce(Row::merge);
    return rows.map(
            row -> valuesOf(Stream.concat(row.stream(), served.stream()).reduce(Row::merge)))
        .toList();
  }

  private Optional<Row> rowOn(NodeId replica, String key) {
    StoreNode node = store.node(replica);
    return node == null ? installations.apply(replica).savedRow(key) : node.row(key);
  }

  private static List<String> valuesOf(Optional<Row> row) {
    return row.isPresent() ? row.get().values() : List.of();
  }
}
