package dev.skew.system.etcd.etcdctl;

import dev.skew.world.topology.NodeId;

/**
 * A member as the members' list has it.
 *
 * @param id as {@code uint64}
 */
record Member(long id, NodeId node, boolean isLearner) {

  String hexId() {
    return Long.toHexString(id);
  }

  String peerUrl() {
    return "http://" + node.name() + ":2380";
  }

  String clientUrl() {
    return "http://" + node.name() + ":2379";
  }
}
