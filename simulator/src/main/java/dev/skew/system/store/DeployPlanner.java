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

/** Makes plans of deploys from what nodes have installed, or says why there is none. */
record DeployPlanner(FaultTargets targets, DeployTargets installations, DeployHistory history) {

  /**
   * Why a deploy is not begun; empty when it is.
   *
   * @param restarting what the deploy whose place it takes is restarting
   */
  Optional<Reason> refusal(DeployFault fault, List<NodeId> nodes, List<NodeId> restarting) {
    Optional<Reason> impossible = noRelease(fault).or(() -> noMix(fault, nodes, targets));
    if (impossible.isPresent()) {
      return impossible;
    }
    boolean isChange =
        !plan(fault, nodes).steps().isEmpty() || nodes.stream().anyMatch(history::isUnderWay);
    if (!isChange) {
      return Optional.of(
          fault.aim() instanceof To to
              ? StoreReason.ALREADY_DEPLOYED.with(to.version())
              : StoreReason.NO_ROLLBACK.with());
    }
    return fault.force() ? Optional.empty() : sickness(targets, restarting);
  }

  private Optional<Reason> noRelease(DeployFault fault) {
    Releases releases = StoreSystem.releases(targets);
    if (fault.aim() == Whole.MIXED && next().isEmpty()) {
      return newestInstalled()
          .map(newest -> StoreReason.NO_NEXT_RELEASE.with(newest, releases.names()));
    }
    return Optional.empty();
  }

  /**
   * Why a ratio makes no mix; empty when it does.
   *
   * @param fresh the nodes that would get the new version
   */
  static Optional<Reason> noMix(DeployFault fault, List<NodeId> fresh, FaultScope scope) {
    int all = scope.withRole(StoreSystem.ROLE).size();
    if (fault.aim() != Whole.MIXED || fresh.size() < all) {
      return Optional.empty();
    }
    return Optional.of(
        all < 2
            ? StoreReason.MIX_NEEDS_TWO.with()
            : StoreReason.MIX_LEAVES_NONE.with(fault.ratio(), all, all - 1));
  }

  /** Which node is down, if one is, other than these. */
  static Optional<Reason> sickness(FaultTargets targets, List<NodeId> restarting) {
    return stores(targets)
        .filter(store -> !targets.isUp(store) && !restarting.contains(store))
        .map(store -> StoreReason.DEPLOY_NODE_DOWN.with(store))
        .findFirst();
  }

  private static Stream<NodeId> stores(FaultTargets targets) {
    return targets.withRole(StoreSystem.ROLE).stream().map(FaultTargets.Member::id);
  }

  DeployPlan plan(DeployFault fault, List<NodeId> nodes) {
    List<Change> changes = new ArrayList<>(aims(fault, nodes));
    changes.removeIf(change -> change.to().equals(installations.installed(change.node())));
    if (fault.aim() == Whole.MIXED) {
      return DeployPlan.atOnce(changes);
    }
    return DeployPlan.canary(changes, (int) Math.ceil(fault.canary() * changes.size()));
  }

  /** What nodes are to run in the end, also those that run it already. */
  List<Change> aims(DeployFault fault, List<NodeId> nodes) {
    return nodes.stream()
        .flatMap(node -> aim(fault, node).map(to -> new Change(node, to)).stream())
        .toList();
  }

  private Optional<Version> aim(DeployFault fault, NodeId node) {
    if (fault.aim() instanceof To to) {
      return Optional.of(to.version());
    }
    if (fault.aim() == Whole.ROLLBACK) {
      return history.before(node);
    }
    return next();
  }

  private Optional<Version> next() {
    return newestInstalled().flatMap(StoreSystem.releases(targets)::after);
  }

  private Optional<Version> newestInstalled() {
    return stores(targets).map(installations::installed).max(Version::compareTo);
  }
}
