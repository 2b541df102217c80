package dev.skew.system.store;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Reason;
import dev.skew.world.fault.DeployFault;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The deploys in progress. A new one replaces those on its nodes, as a Kubernetes rollout does. */
final class Rollouts {

  private final EventQueue queue;
  private final DeployTargets installations;
  private final DeployHistory history = new DeployHistory();
  private final List<RollingDeploy> deploys = new ArrayList<>();

  Rollouts(EventQueue queue, DeployTargets installations) {
    this.queue = queue;
    this.installations = installations;
  }

  Optional<Reason> refusal(ActiveFault<DeployFault> deploy) {
    return planner(deploy).refusal(deploy.fault(), deploy.nodes(), restartedBy(replacedBy(deploy)));
  }

  boolean isRunning() {
    return !deploys.isEmpty();
  }

  void start(ActiveFault<DeployFault> deploy) {
    RollingDeploy rolling = new RollingDeploy(queue, planner(deploy), deploy);
    List<RollingDeploy> replaced = replacedBy(deploy);
    List<NodeId> restarting = restartedBy(replaced);
    replaced.forEach(each -> each.deploy().end());
    deploys.add(rolling);
    deploy.onEnd(
        () -> {
          deploys.remove(rolling);
          rolling.cancel();
        });
    rolling.start(restarting);
  }

  private DeployPlanner planner(ActiveFault<DeployFault> deploy) {
    return new DeployPlanner(deploy.targets(), installations, history);
  }

  private List<RollingDeploy> replacedBy(ActiveFault<DeployFault> deploy) {
    return deploys.stream()
        .filter(each -> !Collections.disjoint(each.deploy().nodes(), deploy.nodes()))
        .toList();
  }

  private static List<NodeId> restartedBy(List<RollingDeploy> deploys) {
    return deploys.stream().flatMap(each -> each.restarting().stream()).toList();
  }
}
