package dev.skew.system.etcd.etcdctl;

import dev.skew.kernel.SimTime;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The checks of {@code --strict-reconfig-check} that apply to operators, because automation waits
 * until they pass. A member counts once it has started and has been connected for five seconds.
 */
final class ReconfigCheck {

  private static final long HEALTH_INTERVAL_NANOS = 5 * SimTime.SECOND;
  private static final String UNHEALTHY = "etcdserver: unhealthy cluster";
  private static final String NOT_ENOUGH_STARTED_MEMBERS =
      "etcdserver: re-configuration failed due to not enough started members";

  private ReconfigCheck() {}

  static Optional<String> refuseAddition(EtcdServer server, boolean isVoter) {
    if (!server.options().isDetailed()) {
      return Optional.empty();
    }
    List<NodeId> voters = server.state().configuration().voters();
    long started = voters.stream().filter(server.store().roster().published()::containsKey).count();
    if (isVoter && voters.size() > 1 && started < (voters.size() + 1) / 2 + 1) {
      return Optional.of(NOT_ENOUGH_STARTED_MEMBERS);
    }
    return healthyVoters(server) < voters.size() ? Optional.of(UNHEALTHY) : Optional.empty();
  }

  static Optional<String> refuseRemoval(EtcdServer server, NodeId node) {
    List<NodeId> voters = server.state().configuration().voters();
    boolean isConnected =
        node.equals(server.state().self()) || server.connectedPeers().contains(node);
    boolean endangersQuorum =
        server.options().isDetailed()
            && voters.size() > 1
            && voters.contains(node)
            && isConnected
            && healthyVoters(server) - 1 < 1 + (voters.size() - 1) / 2;
    return endangersQuorum ? Optional.of(UNHEALTHY) : Optional.empty();
  }

  private static long healthyVoters(EtcdServer server) {
    return server.state().configuration().voters().stream()
        .filter(
            each ->
                each.equals(server.state().self())
                    || server.counters().isActiveFor(each, HEALTH_INTERVAL_NANOS))
        .count();
  }
}
