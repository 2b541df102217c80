package dev.skew.system.etcd.etcdctl;

import dev.skew.world.topology.NodeId;

/**
 * An entry of the member list.
 *
 * @param id the ID, as {@code uint64}
 * @param isStarted false until the member has published its name and client URL
 */
record Member(long id, NodeId node, boolean isLearner, boolean isStarted, String scheme) {

  String name() {
    return isStarted ? node.name() : "";
  }

  String hexId() {
    return Long.toHexString(id);
  }

  String peerUrl() {
    return scheme + "://" + node.name() + ":2380";
  }

  String clientUrl() {
    return scheme + "://" + node.name() + ":2379";
  }
}
