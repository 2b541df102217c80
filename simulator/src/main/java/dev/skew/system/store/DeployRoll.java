package dev.skew.system.store;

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
 * Carries a deploy out: restarts the nodes of one step, waits until they are up, waits for the
 * pace, looks whether all is well, and goes on with the next.
 */
final class DeployRoll {

  /** For which a node is down between two processes. */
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
  private boolean over;

  DeployRoll(EventQueue queue, DeployPlanner planner, ActiveFault<DeployFault> active) {
    this.queue = queue;
    this.targets = planner.targets();
    this.history = planner.history();
    this.fault = active.fault();
    this.installations = planner.installations();
    this.plan = planner.plan(fault, active.nodes()); // a rollback asks what was before it
    this.number = history.deployBegins(planner.aims(fault, active.nodes()), installations);
    this.active = active;
  }

  /**
   * Begins, once the nodes are up that the deploy before it was restarting.
   *
   * @param left by the deploy whose place it takes
   */
  void start(List<NodeId> left) {
    if (left.isEmpty()) {
      begin(0);
    } else {
      restarting = left;
      await(-1, queue.nowNanos() + DEADLINE_NANOS);
    }
  }

  /** The nodes of the present step that are not known to be up again. */
  List<NodeId> restarting() {
    return restarting;
  }

  /** Nothing more is restarted; what is down comes up. */
  void cancel() {
    over = true;
    history.deployEnds(number);
  }

  private void begin(int step) {
    if (over) {
      return;
    }
    if (step == plan.steps().size()) {
      active.end();
      return;
    }
    Optional<Reason> sickness =
        fault.force() ? Optional.empty() : DeployPlanner.sickness(targets, List.of());
    if (sickness.isPresent()) {
      stop(step, sickness.get());
      return;
    }
    List<NodeId> restarted = new ArrayList<>();
    for (Change change : plan.steps().get(step).changes()) {
      if (installations.installed(change.node()).equals(change.to())) {
        continue; // beacons were faster
      }
      installations.install(change.node(), new Revision(number, change.to()));
      if (targets.isUp(change.node())) { // one that is down will start with it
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
    if (over) {
      return;
    }
    Optional<NodeId> missing = restarting.stream().filter(node -> !targets.isUp(node)).findFirst();
    if (missing.isEmpty()) {
      restarting = List.of();
      boolean last = step + 1 == plan.steps().size();
      after(last ? 0 : fault.pace().toNanos(), () -> begin(step + 1));
    } else if (queue.nowNanos() < deadlineNanos) {
      after(POLL_NANOS, () -> await(step, deadlineNanos));
    } else {
      stop(step + 1, StoreReason.DEPLOY_NODE_NOT_READY.with(missing.get()));
    }
  }

  private void stop(int done, Reason reason) {
    active.fail(StoreReason.DEPLOY_STOPPED.with(done, plan.steps().size(), reason));
    active.end();
  }

  private void after(long nanos, Runnable action) {
    queue.schedule(queue.nowNanos() + nanos, payload -> action.run(), null);
  }

  ActiveFault<DeployFault> deploy() {
    return active;
  }
}
