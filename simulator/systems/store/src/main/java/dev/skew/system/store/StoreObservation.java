package dev.skew.system.store;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.check.StoreView;
import dev.skew.world.kv.MergedValue;
import dev.skew.world.quorum.KeyspaceSettings;
import dev.skew.world.quorum.Row;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.quorum.Versioning;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An external, global view of the state of the quorum store. */
final class StoreObservation implements StoreView {

  private final List<NodeId> members;
  private final Cluster cluster;
  private final StorePlan plan;
  private boolean mayHaveClosedPorts;

  StoreObservation(List<NodeId> members, Cluster cluster, StorePlan plan) {
    this.members = List.copyOf(members);
    this.cluster = cluster;
    this.plan = plan;
  }

  List<NodeId> members() {
    return members;
  }

  /** From now on, a running node may refuse clients, because it is drained or joining. */
  void expectClosedPorts() {
    mayHaveClosedPorts = true;
  }

  /** The nodes that have closed their client port; called for each request. */
  List<NodeId> drained() {
    return mayHaveClosedPorts
        ? members.stream()
            .filter(
                each -> cluster.process(each) instanceof StoreServer server && !server.isServing())
            .toList()
        : List.of();
  }

  List<KeyspaceSettings> keyspaces() {
    return plan.settings().keyspaces();
  }

  Versioning versioningOf(String key) {
    return plan.settings().keyspaceFor(key).versioning();
  }

  String keyspaceOf(String key) {
    return plan.settings().keyspaceFor(key).name();
  }

  /** The node's state, or null while it is down. */
  @Nullable StoreNode node(NodeId node) {
    return cluster.process(node) instanceof StoreServer server ? server.node() : null;
  }

  /** The nodes that are up, in member order. */
  Stream<StoreNode> liveNodes() {
    return members.stream().flatMap(member -> Stream.ofNullable(node(member)));
  }

  @Override
  public Collection<String> keys() {
    TreeSet<String> keys = new TreeSet<>();
    liveNodes().forEach(node -> node.rows().forEach(row -> keys.add(row.key())));
    return keys;
  }

  /** Whether a node is quarantined in the highest epoch that any member knows. */
  boolean isQuarantined(NodeId id) {
    return isQuarantined(id, members);
  }

  private boolean isQuarantined(NodeId id, List<NodeId> sources) {
    long highestEpoch = 0;
    boolean quarantined = false;
    for (NodeId source : sources) {
      StoreNode node = node(source);
      if (node != null && node.quarantineEpoch() > highestEpoch) {
        highestEpoch = node.quarantineEpoch();
        quarantined = node.quarantined().contains(id);
      }
    }
    return quarantined;
  }

  /** Omits quarantined replicas, which receive no updates. */
  @Override
  public List<NodeId> owners(String key) {
    List<NodeId> owners = plan.owners(key);
    List<NodeId> alive = new ArrayList<>(owners.size());
    boolean hasQuarantine = false;
    for (int i = 0; i < owners.size(); i++) {
      StoreNode node = node(owners.get(i));
      hasQuarantine |= node != null && node.quarantineEpoch() > 0;
    }
    for (NodeId owner : owners) {
      if (node(owner) != null && !(hasQuarantine && isQuarantined(owner, owners))) {
        alive.add(owner);
      }
    }
    return alive;
  }

  /** Equal for identical rows; rows with different hashes may still have equal values. */
  long rowHash(NodeId owner, String key) {
    StoreNode node = node(owner);
    return node == null ? 0 : node.row(key).map(Row::hash).orElse(0L);
  }

  /** Expands a merged value into its parts. */
  @Override
  public List<String> values(NodeId owner, String key) {
    StoreNode node = node(owner);
    List<String> values =
        node == null ? List.of() : node.row(key).map(Row::values).orElse(List.of());
    return MergedValue.parts(values).stream().sorted().toList();
  }
}
