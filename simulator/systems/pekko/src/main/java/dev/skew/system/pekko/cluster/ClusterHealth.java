package dev.skew.system.pekko.cluster;

import dev.skew.rehearse.meter.HealthCheck;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.system.pekko.api.Member;
import dev.skew.system.pekko.api.Membership;
import dev.skew.world.host.DamageEvent;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** A cluster is healthy if its running nodes all see each other, and only each other, as up. */
final class ClusterHealth implements HealthCheck, RecoveryCheck {

  private final PekkoDeployment deployment;

  ClusterHealth(PekkoDeployment deployment) {
    this.deployment = deployment;
  }

  @Override
  public boolean isHealthy(long atNanos) {
    return problems(atNanos).isEmpty();
  }

  @Override
  public List<RecoveryProblem> problems(long atNanos) {
    List<NodeId> nodes =
        deployment.members().stream()
            .filter(node -> deployment.running(node).filter(PekkoServer::hasCluster).isPresent())
            .toList();
    List<Long> uids = nodes.stream().map(node -> viewOf(node).selfUid()).toList();
    return nodes.stream()
        .flatMap(
            node -> problemOf(viewOf(node), uids).map(text -> blame(node, text, uids)).stream())
        .toList();
  }

  @Override
  public List<DamageEvent> damage() {
    return deployment.downings().damage();
  }

  /** A node that works with most others is healthy itself, so it needs no restart. */
  private RecoveryProblem blame(NodeId node, String text, List<Long> runningUids) {
    Membership view = viewOf(node);
    long reached =
        view.members().stream()
            .filter(member -> member.isReachable() && runningUids.contains(member.uid()))
            .count();
    return view.isUp() && 2 * reached > runningUids.size()
        ? RecoveryProblem.state(node + " " + text)
        : RecoveryProblem.server(node, text);
  }

  private static Optional<String> problemOf(Membership view, List<Long> runningUids) {
    if (!view.isUp()) {
      return Optional.of("is not up in a cluster");
    }
    for (Member member : view.members()) {
      if (!member.isReachable() || !runningUids.contains(member.uid())) {
        return Optional.of("has the unreachable member " + member.node());
      }
    }
    return view.members().size() < runningUids.size()
        ? Optional.of("is in a cluster without some running nodes")
        : Optional.empty();
  }

  private Membership viewOf(NodeId node) {
    return deployment.running(node).orElseThrow().membership();
  }
}
