package dev.skew.system.etcd;

import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.check.StoreView;
import dev.skew.world.topology.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The keys of a consensus group, each replicated on every member.
 *
 * @param isChecked false for keys whose writes the checkers do not see, such as an operator's
 */
record EtcdStoreView(ConsensusGroup view, Predicate<String> isChecked) implements StoreView {

  @Override
  public Collection<String> keys() {
    TreeSet<String> keys = new TreeSet<>();
    for (NodeId member : view.members()) {
      EtcdServer server = view.server(member);
      if (server != null) {
        keys.addAll(server.store().keys().keySet());
      }
    }
    keys.removeIf(isChecked.negate());
    return keys;
  }

  @Override
  public List<NodeId> owners(String key) {
    return view.members().stream().filter(view::isCurrent).toList();
  }

  @Override
  public List<String> values(NodeId owner, String key) {
    EtcdServer server = view.server(owner);
    String value = server == null ? null : server.valueOf(key);
    return value == null ? List.of() : List.of(value);
  }
}
