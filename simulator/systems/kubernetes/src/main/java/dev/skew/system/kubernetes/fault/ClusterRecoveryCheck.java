package dev.skew.system.kubernetes.fault;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.api.Templated;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.node.Volume;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cluster has recovered when the objects of its scenario exist and work, and its nodes are in
 * service or no longer needed. The check keeps no state.
 */
public final class ClusterRecoveryCheck implements RecoveryCheck {
  private static final double MAX_VOLUME_FRACTION = 0.9;

  /** These end, or can be deleted as a repair. */
  private static final List<ObjectKind> DISPENSABLE =
      List.of(ObjectKind.POD, ObjectKind.JOB, ObjectKind.QUOTA, ObjectKind.NODE);

  /** More capacity or fewer pods can make up for these, and servers show the result at once. */
  private static final List<Mistake> TOLERABLE =
      List.of(
          Mistake.CPU_LIMIT,
          Mistake.CPU_REQUEST,
          Mistake.MEMORY_REQUEST,
          Mistake.QUOTA,
          Mistake.STRAY_COPY);

  private final KubernetesCluster kubernetes;
  private final Cluster cluster;
  private final ObjectStore store;
  private final WorkloadProblems workloads;
  private final Map<ObjectKey, ApiObject<?>> originals = new LinkedHashMap<>();

  public ClusterRecoveryCheck(KubernetesCluster kubernetes, Cluster cluster) {
    this.kubernetes = kubernetes;
    this.cluster = cluster;
    this.store = kubernetes.store();
    this.workloads = new WorkloadProblems(kubernetes);
    kubernetes.settings().objects().forEach(each -> originals.put(each.key(), each.preview()));
  }

  @Override
  public List<RecoveryProblem> problems(long atNanos) {
    List<RecoveryProblem> problems = new ArrayList<>();
    for (ApiObject<?> original : originals.values()) {
      if (!DISPENSABLE.contains(original.key().kind())) {
        store
            .find(original.key())
            .filter(live -> !live.isTerminating())
            .map(live -> problemOf(live, original))
            .orElse(Optional.of("does not exist"))
            .ifPresent(clause -> problems.add(problemAt(original, clause)));
      }
    }
    store.all(Claim.class).forEach(claim -> checkVolume(claim, problems));
    kubernetes.members().stream()
        .filter(this::isInService)
        .forEach(node -> checkNode(node, problems));
    return problems;
  }

  /** It names the object, so that a drill does not count its repair as a needless change. */
  private static RecoveryProblem problemAt(ApiObject<?> object, String clause) {
    return new RecoveryProblem(
        RecoveryProblem.Kind.STATE,
        List.of(object.name()),
        object + " " + clause,
        Optional.empty());
  }

  private Optional<String> problemOf(ApiObject<?> live, ApiObject<?> original) {
    if (live instanceof Service service) {
      boolean isNeeded =
          originals.values().stream()
              .anyMatch(
                  each ->
                      each instanceof Scalable servers
                          && servers.replicas() > 0
                          && selects((Service) original, each));
      return service.endpoints().isEmpty() && isNeeded
          ? Optional.of("has no endpoints")
          : Optional.empty();
    }
    if (live instanceof Scalable servers && servers.replicas() == 0) {
      return ((Scalable) original).replicas() > 0
          ? Optional.of("is scaled to zero")
          : Optional.empty();
    }
    if (live instanceof CronJob cron && cron.spec().isSuspended()) {
      return ((CronJob) original).spec().isSuspended()
          ? Optional.empty()
          : Optional.of("is suspended");
    }
    return original instanceof Templated workload ? workloads.of(live, workload) : Optional.empty();
  }

  private static boolean selects(Service service, ApiObject<?> workload) {
    return service.selects(workload.namespace(), ((Templated) workload).template().labels());
  }

  private void checkVolume(Claim claim, List<RecoveryProblem> problems) {
    Volume volume = kubernetes.volumes().of(claim);
    boolean lacksSpace = volume.usedBytes() > MAX_VOLUME_FRACTION * volume.capacityBytes();
    if (lacksSpace || volume.usedInodes() > MAX_VOLUME_FRACTION * volume.inodes()) {
      problems.add(
          RecoveryProblem.state(
                  "%s has less than 10%% of its %s free"
                      .formatted(claim, lacksSpace ? "space" : "inodes"))
              .causedBy(FaultTypes.of(KubeFaults.Fill.class).classLabeled("full-volume")));
    }
  }

  private void checkNode(NodeId id, List<RecoveryProblem> problems) {
    ObjectKey key = ObjectKey.ofNode(id.name());
    Node node = store.find(Node.class, key).orElse(null);
    if (node == null || !node.is(Condition.READY)) {
      problems.add(RecoveryProblem.server(id, node == null ? "is not registered" : "is not ready"));
      return;
    }
    Stream.of(Node.MEMORY_PRESSURE, Node.DISK_PRESSURE)
        .filter(node::is)
        .forEach(type -> problems.add(RecoveryProblem.server(id, "reports " + type)));
    Node.Spec usual =
        originals.get(key) instanceof Node original
            ? original.spec()
            : new Node.Spec(/* isUnschedulable= */ false, List.of());
    if (node.spec().isUnschedulable() && !usual.isUnschedulable() && !isInMaintenance(id)) {
      problems.add(RecoveryProblem.measure(id.name() + " is still cordoned"));
    }
    if (!usual.taints().containsAll(node.spec().taints())) {
      problems.add(RecoveryProblem.measure(id.name() + " is still tainted"));
    }
  }

  /** A drain with a duration ends by itself. */
  private boolean isInMaintenance(NodeId node) {
    return cluster.injections().stream()
        .filter(
            each ->
                each.command().fault() instanceof KubeFaults.Drain
                    && each.command().duration().isPresent())
        .anyMatch(each -> each.nodes().contains(node));
  }

  /** A lost node may stay down once the control plane has given up its pods. */
  @Override
  public boolean isInService(NodeId node) {
    return kubernetes.kubelet(node.name()).filter(kubernetes::isConnected).isPresent()
        || store
            .find(ObjectKey.ofNode(node.name()))
            .filter(each -> each.is(Condition.READY))
            .isPresent()
        || store.podsOn(node.name()).stream().anyMatch(Pod::isActive);
  }

  @Override
  public boolean covers(Fault fault) {
    return fault instanceof KubeFaults.Break broken
        && broken.object().kind() != ObjectKind.CRON_JOB
        && TOLERABLE.contains(broken.mistake());
  }
}
