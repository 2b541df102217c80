package dev.skew.system.etcd.etcdctl;

import dev.skew.kernel.SimTime;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The parts of {@code --strict-reconfig-check} that an operator meets and automation waits out: a
 * member counts once it has started and has been connected for five seconds.
 */
final class ReconfigCheck {

  private static final long HEALTH_INTERVAL_NANOS = 5 * SimTime.SECOND;
  private static final String UNHEALTHY = "etcdserver: unhealthy cluster";
  private static final String NOT_ENOUGH =
      "etcdserver: re-configuration failed due to not enough started members";

  private ReconfigCheck() {}

  static Optional<String> refuseAddition(EtcdServer asked, boolean isVoter) {
    if (!asked.options().isDetailed()) {
      return Optional.empty();
    }
    List<NodeId> voters = asked.state().configuration().voters();
    long started = voters.stream().filter(asked.store().roster().published()::containsKey).count();
    if (isVoter && voters.size() > 1 && started < (voters.size() + 1) / 2 + 1) {
      return Optional.of(NOT_ENOUGH);
    }
    return healthy(asked) < voters.size() ? Optional.of(UNHEALTHY) : Optional.empty();
  }

  static Optional<String> refuseRemoval(EtcdServer asked, NodeId node) {
    List<NodeId> voters = asked.state().configuration().voters();
    boolean isConnected =
        node.equals(asked.state().self()) || asked.connectedPeers().contains(node);
    boolean endangersQuorum =
        asked.options().isDetailed()
            && voters.size() > 1
            && voters.contains(node)
            && isConnected
            && healthy(asked) - 1 < 1 + (voters.size() - 1) / 2;
    return endangersQuorum ? Optional.of(UNHEALTHY) : Optional.empty();
  }

  private static long healthy(EtcdServer asked) {
    return asked.state().configuration().voters().stream()
        .filter(
            each ->
                each.equals(asked.state().self())
                    || asked.counters().isActiveFor(each, HEALTH_INTERVAL_NANOS))
        .count();
  }
}
