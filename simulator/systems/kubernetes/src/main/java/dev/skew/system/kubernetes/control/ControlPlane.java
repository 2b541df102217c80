package dev.skew.system.kubernetes.control;

import static dev.skew.kernel.Checks.check;

import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.DisruptionBudget;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Quota;
import dev.skew.system.kubernetes.api.Service;
import java.util.List;

/** The controller manager and the scheduler. They never fail, and act without delay. */
public final class ControlPlane {
  private static final int MAX_ROUNDS = 10_000;

  private final ObjectStore store;
  private final NodeLifecycle nodes;
  private final AutoscalerController autoscalers;
  private final List<Controller> controllers;
  private long syncedVersion = -1;

  public ControlPlane(ApiServer api, PodMetrics metrics) {
    this.store = api.store();
    this.nodes = new NodeLifecycle(api);
    this.autoscalers = new AutoscalerController(api, metrics);
    this.controllers =
        List.of(
            nodes,
            new GarbageCollector(api),
            () -> rollOutDeployments(api),
            new ReplicaSetController(api),
            new StatefulSetController(api),
            new CronJobController(api),
            new JobController(api),
            new Scheduler(store),
            this::updateEndpoints,
            this::updateBudgets);
  }

  /** Runs the periodic controllers that are due, and then {@link #sync}. Call it every second. */
  public void onSecond() {
    if (store.nowNanos() % NodeLifecycle.MONITOR_PERIOD_NANOS == 0) {
      nodes.monitor();
    }
    if (store.nowNanos() % AutoscalerController.PERIOD_NANOS == 0) {
      autoscalers.sync();
    }
    sync();
  }

  /** Runs the controllers until nothing changes. */
  public void sync() {
    for (int round = 0; syncedVersion != store.version(); round++) {
      check(round < MAX_ROUNDS, "the controllers do not converge after %d rounds", round);
      syncedVersion = store.version();
      controllers.forEach(Controller::sync);
    }
  }

  private void rollOutDeployments(ApiServer api) {
    for (Deployment deployment : store.all(Deployment.class)) {
      new Rollout(api, deployment).step();
      new DeploymentProgress(store, deployment).update();
    }
  }

  private void updateEndpoints() {
    List<Pod> ready =
        store.all(Pod.class).stream().filter(pod -> pod.isReady() && pod.isActive()).toList();
    for (Service service : store.all(Service.class)) {
      service.setEndpoints(ready.stream().filter(service::selects).toList());
    }
  }

  private void updateBudgets() {
    store.all(DisruptionBudget.class).forEach(budget -> budget.measure(store));
    store.all(Quota.class).forEach(quota -> quota.measure(store));
    for (Pod pod : store.all(Pod.class)) {
      store.wakeAt(Quota.releaseNanos(pod));
    }
  }
}
