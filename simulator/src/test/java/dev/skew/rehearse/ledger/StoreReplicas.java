package dev.skew.rehearse.ledger;

import static dev.skew.rehearse.ledger.Fields.field;
import static dev.skew.rehearse.ledger.Fields.nullableField;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.quorum.HashRing;
import dev.skew.world.quorum.Row;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.quorum.Versioning;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The rows, hints and commit logs of the quorum store. */
final class StoreReplicas implements Replicas {

  /** The target of a commit log record that holds a row of the node itself. */
  private static final int OWN_ROW = -1;

  /** Where a node keeps a row: for itself, or as a hint for the node at a ring position. */
  private record Slot(int target, String key) {}

  private final Cluster cluster;
  private final List<NodeId> members;
  private final Map<NodeId, Map<Slot, Row>> rows = new HashMap<>();
  private final Map<NodeId, StoreNode> nodes = new HashMap<>();
  private List<NodeId> inRing = List.of();
  private List<NodeId> running = List.of();

  StoreReplicas(Cluster cluster, List<NodeId> members) {
    this.cluster = cluster;
    this.members = members;
  }

  @Override
  public boolean refresh() {
    List<Object> before = List.of(inRing, running, Map.copyOf(rows));
    running = members.stream().filter(cluster::isUp).toList();
    for (NodeId id : members) {
      StoreNode node = (StoreNode) field(cluster.software(id), "node");
      nodes.put(id, node);
      rows.put(id, cluster.isUp(id) ? inMemory(node) : onDisk(id, node));
    }
    HashRing ring = (HashRing) field(field(node(members.get(0)), "context"), "ring");
    inRing = members.stream().filter(id -> !ring.isRemoved(id)).toList();
    return !before.equals(List.of(inRing, running, rows));
  }

  @Override
  public List<Copy> copiesOf(String key) {
    List<NodeId> replicas = members.stream().filter(id -> node(id).isReplicaOf(key)).toList();
    List<Copy> copies = new ArrayList<>();
    List<Row> served = new ArrayList<>();
    for (NodeId id : replicas.stream().filter(cluster::isUp).toList()) {
      Optional<Row> row = row(id, new Slot(OWN_ROW, key));
      row.ifPresent(served::add);
      copies.add(
          new Copy(
              id.name(),
              row.map(StoreReplicas::valuesOf).orElse(List.of(ABSENT)),
              Standing.SERVING));
    }
    for (NodeId id : inRing) {
      Standing standing = cluster.isUp(id) ? Standing.WAITING : Standing.STOPPED;
      if (standing == Standing.STOPPED && replicas.contains(id)) {
        Optional<Row> row = row(id, new Slot(OWN_ROW, key));
        copies.add(new Copy(id.name(), surviving(row, served), standing));
      }
      for (int target = 0; target < members.size(); target++) {
        Optional<Row> hint = row(id, new Slot(target, key));
        if (hint.isPresent()) {
          copies.add(new Copy(id.name() + " for " + target, surviving(hint, served), standing));
        }
      }
    }
    return copies;
  }

  @Override
  public boolean deletesOnlySeenValues(String key) {
    Versioning versioning = node(members.get(0)).keyspaceFor(key).versioning();
    return versioning == Versioning.VECTOR_CLOCK || versioning == Versioning.CRDT;
  }

  /** The values of a row that are left after a merge with the running replicas' rows. */
  private static List<String> surviving(Optional<Row> row, List<Row> served) {
    List<String> merged =
        Stream.concat(row.stream(), served.stream())
            .reduce(Row::merge)
            .map(StoreReplicas::valuesOf)
            .orElse(List.of(ABSENT));
    List<String> own = row.map(StoreReplicas::valuesOf).orElse(List.of(ABSENT));
    return own.stream().filter(merged::contains).toList();
  }

  private static List<String> valuesOf(Row row) {
    return NaiveChecker.partsOf(row.values());
  }

  private static Map<Slot, Row> inMemory(StoreNode node) {
    Map<Slot, Row> found = new HashMap<>();
    node.rows().forEach(each -> found.put(new Slot(OWN_ROW, each.key()), each.row()));
    for (Object target : ((Map<?, ?>) field(field(node.data(), "hints"), "targets")).values()) {
      for (Object hint : ((Map<?, ?>) field(target, "hints")).values()) {
        found.put(slotOf(hint), (Row) field(hint, "row"));
      }
    }
    return found;
  }

  private Map<Slot, Row> onDisk(NodeId id, StoreNode node) {
    Object log = field(node.data(), "log");
    Map<Slot, Row> found = new HashMap<>();
    ((Map<?, ?>) field(log, "rows"))
        .forEach((key, row) -> found.put(new Slot(OWN_ROW, (String) key), (Row) row));
    ((Map<?, ?>) field(log, "hints")).forEach((at, row) -> found.put(slotOf(at), (Row) row));
    long lastDurable = (long) field(cluster.software(id), "lastDurable");
    for (Object record : (Collection<?>) field(log, "unsynced")) {
      if ((long) field(record, "token") <= lastDurable) {
        found.compute(slotOf(record), (slot, old) -> (Row) nullableField(record, "row"));
      }
    }
    return found;
  }

  private StoreNode node(NodeId id) {
    return Objects.requireNonNull(nodes.get(id));
  }

  private Optional<Row> row(NodeId id, Slot slot) {
    return Optional.ofNullable(Objects.requireNonNull(rows.get(id)).get(slot));
  }

  private static Slot slotOf(Object holder) {
    return new Slot((int) field(holder, "target"), (String) field(holder, "key"));
  }
}
