package dev.skew.system.store;

import dev.skew.kernel.Reason;
import dev.skew.world.fault.DeployFault;
import dev.skew.world.fault.DeployFault.To;
import dev.skew.world.fault.DeployFault.Whole;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.DeployPlan;
import dev.skew.world.version.DeployPlan.Change;
import dev.skew.world.version.Releases;
import dev.skew.world.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans deploys from the installed versions, or returns the reason to reject them. */
record DeployPlanner(FaultTargets targets, DeployTargets installations, DeployHistory history) {

  /**
   * The reason to reject a deploy; empty if it can start.
   *
   * @param restarting the nodes that the replaced deploy is restarting
   */
  Optional<Reason> refusal(DeployFault fault, List<NodeId> nodes, List<NodeId> restarting) {
    Optional<Reason> rejection = checkNextRelease(fault).or(() -> checkMix(fault, nodes, targets));
    if (rejection.isPresent()) {
      return rejection;
    }
    boolean isChange =
        !plan(fault, nodes).steps().isEmpty() || nodes.stream().anyMatch(history::isInProgress);
    if (!isChange) {
      return Optional.of(
          fault.aim() instanceof To to
              ? StoreReason.ALREADY_DEPLOYED.with(to.version())
              : StoreReason.NO_ROLLBACK.with());
    }
    return fault.force() ? Optional.empty() : checkNodesUp(targets, restarting);
  }

  private Optional<Reason> checkNextRelease(DeployFault fault) {
    Releases releases = StoreSystem.releases(targets);
    if (fault.aim() == Whole.MIXED && nextRelease().isEmpty()) {
      return newestInstalled()
          .map(newest -> StoreReason.NO_NEXT_RELEASE.with(newest, releases.names()));
    }
    return Optional.empty();
  }

  /**
   * Rejects a mixed deploy that leaves no node on the old version.
   *
   * @param upgraded the nodes that would get the new version
   */
  static Optional<Reason> checkMix(DeployFault fault, List<NodeId> upgraded, FaultScope scope) {
    int all = scope.withRole(StoreSystem.ROLE).size();
    if (fault.aim() != Whole.MIXED || upgraded.size() < all) {
      return Optional.empty();
    }
    return Optional.of(
        all < 2
            ? StoreReason.MIX_NEEDS_TWO.with()
            : StoreReason.MIX_LEAVES_NONE.with(fault.ratio(), all, all - 1));
  }

  /** Reports the first node that is down, other than those restarting. */
  static Optional<Reason> checkNodesUp(FaultTargets targets, List<NodeId> restarting) {
    return stores(targets)
        .filter(store -> !targets.isUp(store) && !restarting.contains(store))
        .map(store -> StoreReason.DEPLOY_NODE_DOWN.with(store))
        .findFirst();
  }

  private static Stream<NodeId> stores(FaultTargets targets) {
    return targets.withRole(StoreSystem.ROLE).stream().map(FaultTargets.Member::id);
  }

  DeployPlan plan(DeployFault fault, List<NodeId> nodes) {
    List<Change> changes = new ArrayList<>(targetVersions(fault, nodes));
    changes.removeIf(change -> change.to().equals(installations.installed(change.node())));
    if (fault.aim() == Whole.MIXED) {
      return DeployPlan.atOnce(changes);
    }
    return DeployPlan.canary(changes, (int) Math.ceil(fault.canary() * changes.size()));
  }

  /** The target version of each node, including nodes that already run it. */
  List<Change> targetVersions(DeployFault fault, List<NodeId> nodes) {
    return nodes.stream()
        .flatMap(node -> targetVersion(fault, node).map(to -> new Change(node, to)).stream())
        .toList();
  }

  private Optional<Version> targetVersion(DeployFault fault, NodeId node) {
    if (fault.aim() instanceof To to) {
      return Optional.of(to.version());
    }
    if (fault.aim() == Whole.ROLLBACK) {
      return history.previousVersion(node);
    }
    return nextRelease();
  }

  private Optional<Version> nextRelease() {
    return newestInstalled().flatMap(StoreSystem.releases(targets)::after);
  }

  private Optional<Version> newestInstalled() {
    return stores(targets).map(installations::installed).max(Version::compareTo);
  }
}
