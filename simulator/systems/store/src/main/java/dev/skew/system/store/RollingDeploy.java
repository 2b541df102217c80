package dev.skew.system.store;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.world.fault.DeployFault;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.DeployPlan;
import dev.skew.world.version.DeployPlan.Change;
import dev.skew.world.version.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Executes a rolling deploy: for each step, checks node health, restarts the step's nodes, and
 * waits for them and then for the pace.
 */
final class RollingDeploy {

  /** The downtime of a node during its restart. */
  private static final long DOWN_NANOS = SimTime.SECOND;

  private static final long POLL_NANOS = SimTime.SECOND / 2;

  /** Kubernetes' {@code progressDeadlineSeconds}. */
  private static final long DEADLINE_NANOS = 600 * SimTime.SECOND;

  private final EventQueue queue;
  private final FaultTargets targets;
  private final DeployFault fault;
  private final DeployPlan plan;
  private final DeployHistory history;
  private final DeployTargets installations;
  private final ActiveFault<DeployFault> active;
  private final int number;
  private List<NodeId> restarting = List.of();
  private boolean cancelled;

  RollingDeploy(EventQueue queue, DeployPlanner planner, ActiveFault<DeployFault> active) {
    this.queue = queue;
    this.targets = planner.targets();
    this.history = planner.history();
    this.fault = active.fault();
    this.installations = planner.installations();
    this.plan =
        planner.plan(
            fault, active.nodes()); // first, because a rollback reads the previous versions
    this.number = history.startDeploy(planner.targetVersions(fault, active.nodes()), installations);
    this.active = active;
  }

  /**
   * Starts once the nodes that the replaced deploy was restarting are up.
   *
   * @param pendingRestarts the nodes that are still restarting
   */
  void start(List<NodeId> pendingRestarts) {
    if (pendingRestarts.isEmpty()) {
      startStep(0);
    } else {
      restarting = pendingRestarts;
      await(-1, queue.nowNanos() + DEADLINE_NANOS);
    }
  }

  /** The nodes of the current step that are not yet known to be up. */
  List<NodeId> restarting() {
    return restarting;
  }

  /** Stops further restarts; nodes that are already down still come up. */
  void cancel() {
    cancelled = true;
    history.endDeploy(number);
  }

  private void startStep(int step) {
    if (cancelled) {
      return;
    }
    check(restarting.isEmpty(), "step %d begins while %d nodes restart", step, restarting.size());
    if (step == plan.steps().size()) {
      active.end();
      return;
    }
    Optional<Reason> nodeDown =
        fault.force() ? Optional.empty() : DeployPlanner.checkNodesUp(targets, List.of());
    if (nodeDown.isPresent()) {
      stop(step, nodeDown.get());
      return;
    }
    List<NodeId> restarted = new ArrayList<>();
    for (Change change : plan.steps().get(step).changes()) {
      if (installations.installed(change.node()).equals(change.to())) {
        continue; // already upgraded through beacons
      }
      installations.install(change.node(), new Revision(number, change.to()));
      if (targets.isUp(change.node())) { // a node that is down gets the version when it starts
        targets.crash(change.node(), NodeFault.CrashKind.KILL);
        restarted.add(change.node());
      }
    }
    restarting = restarted;
    after(DOWN_NANOS, () -> restarted.forEach(active::restartUnlessHeld));
    long deadlineNanos = queue.nowNanos() + DEADLINE_NANOS;
    after(DOWN_NANOS + POLL_NANOS, () -> await(step, deadlineNanos));
  }

  private void await(int step, long deadlineNanos) {
    if (cancelled) {
      return;
    }
    Optional<NodeId> missing = restarting.stream().filter(node -> !targets.isUp(node)).findFirst();
    if (missing.isEmpty()) {
      restarting = List.of();
      boolean last = step + 1 == plan.steps().size();
      after(last ? 0 : fault.pace().toNanos(), () -> startStep(step + 1));
    } else if (queue.nowNanos() < deadlineNanos) {
      after(POLL_NANOS, () -> await(step, deadlineNanos));
    } else {
      stop(step + 1, StoreReason.DEPLOY_NODE_NOT_READY.with(missing.get()));
    }
  }

  private void stop(int completedSteps, Reason reason) {
    active.fail(StoreReason.DEPLOY_STOPPED.with(completedSteps, plan.steps().size(), reason));
    active.end();
  }

  private void after(long nanos, Runnable action) {
    queue.schedule(queue.nowNanos() + nanos, payload -> action.run(), null);
  }

  ActiveFault<DeployFault> deploy() {
    return active;
  }
}
