package dev.skew.system.kubernetes.cluster;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.Autoscaler;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.ReplicaSet;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Schedule;
import dev.skew.system.kubernetes.api.StatefulSet;
import dev.skew.system.kubernetes.node.ImageSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Brings a cluster to the state of one that has been running its scenario's manifests for a month.
 */
record InitialState(KubernetesCluster kubernetes, Runnable step, Optional<PastRollouts> rollouts) {
  private static final long AGE_NANOS = -Duration.ofDays(31).toNanos();

  /** Plain jobs begin with the run, and cron jobs have no job that is older than it. */
  void create() {
    ObjectStore store = kubernetes.store();
    store.setTime(AGE_NANOS);
    step.run();
    List<Manifest> objects = kubernetes.settings().objects();
    if (objects.isEmpty()) {
      put(
          Manifest.of(
              new ObjectKey(ObjectKind.NAMESPACE, "", Namespace.DEFAULT),
              Map.of(),
              Map.of(),
              Map.of()));
    }
    List<Manifest> deployments =
        objects.stream().filter(each -> each.key().kind() == ObjectKind.DEPLOYMENT).toList();
    objects.stream()
        .filter(each -> each.key().kind() != ObjectKind.JOB)
        .filter(each -> rollouts.isEmpty() || !deployments.contains(each))
        .forEach(this::put);
    settle();
    for (PastRollouts.Applied each :
        rollouts.map(past -> past.of(deployments, AGE_NANOS)).orElse(List.of())) {
      store.setTime(Math.max(store.nowNanos(), each.atNanos()));
      kubernetes.api().put(each.manifest());
      settle();
    }
    store.all(Autoscaler.class).forEach(this::recordScale);
    store.setTime(0);
    objects.stream().filter(each -> each.key().kind() == ObjectKind.JOB).forEach(this::put);
  }

  /** Runs the controllers and kubelets until nothing changes. */
  private void settle() {
    ObjectStore store = kubernetes.store();
    for (long version = -1; version != store.version(); ) {
      version = store.version();
      step.run();
      store.all(CronJob.class).forEach(this::skipEarlierRuns);
      if (version == store.version() && isWaiting(store) && store.nowNanos() < AGE_NANOS / 2) {
        store.setTime(store.nowNanos() + 60 * SimTime.MINUTE);
      }
    }
  }

  /** An autoscaler has been content with the replicas that the scenario starts with. */
  private void recordScale(Autoscaler scaler) {
    int replicas =
        kubernetes.store().find(Scalable.class, scaler.target()).map(Scalable::replicas).orElse(0);
    scaler.setStatus(new Autoscaler.Status(replicas, replicas, Map.of()));
  }

  /** Whether ready pods have yet to become available. */
  private static boolean isWaiting(ObjectStore store) {
    return Stream.concat(
            store.all(ReplicaSet.class).stream()
                .map(each -> each.status().ready() - each.status().available()),
            store.all(StatefulSet.class).stream()
                .map(each -> each.status().ready() - each.status().available()))
        .anyMatch(count -> count > 0);
  }

  /** A node's manifest adds to what its kubelet has registered. A pod over quota is left out. */
  private void put(Manifest manifest) {
    try {
      kubernetes
          .api()
          .put(
              kubernetes
                  .store()
                  .find(manifest.key())
                  .map(existing -> existing.manifest().patched(manifest.tree()))
                  .orElse(manifest));
    } catch (ApiException e) {
      check(
          manifest.key().kind() == ObjectKind.POD,
          "%s cannot be created: %s",
          manifest.key(),
          e.getMessage());
    }
  }

  /** The last run that could have finished before the start has succeeded. */
  private void skipEarlierRuns(CronJob cron) {
    ObjectStore store = kubernetes.store();
    Container first = cron.template().spec().containers().get(0);
    long runNanos =
        kubernetes.settings().imageOf(first.program()).runs().orElse(ImageSpec.JOB_RUNS).toNanos();
    Schedule schedule = cron.spec().schedule();
    cron.setStatus(
        new CronJob.Status(
            OptionalLong.of(store.nanosAt(schedule.notAfter(store.secondsAt(0) - 1))),
            OptionalLong.of(
                store.nanosAt(schedule.notAfter(store.secondsAt(-runNanos) - 1)) + runNanos)));
  }
}
