package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.world.node.NodeHandle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The state of a cluster as a Kubernetes API server would report it, for {@code kubectl} and
 * kube-state-metrics. Each machine is a node with one pod of the same name. Kubelets report over a
 * network without faults.
 *
 * <p>It observes the run at whole seconds and never affects it, so all instances for one run agree.
 * It has no nodes if the topology has machines that run pods.
 */
public final class KubernetesApi implements Onlooker {

  /** The deployment through which clients write. Scaling it to zero freezes writes. */
  public static final String FRONT = "api-server";

  public static final String NAMESPACE = "default";

  private static final int FRONT_REPLICAS = 3;

  private final Cluster cluster;
  private final List<KubeNode> nodes = new ArrayList<>();
  private final List<KubeController> controllers = new ArrayList<>();
  private final KubeEvents events = new KubeEvents();
  private long nextNanos = SimTime.SECOND;

  public KubernetesApi(Cluster cluster) {
    this.cluster = cluster;
    Map<String, List<KubePod>> owned = new LinkedHashMap<>();
    Topology topology = cluster.scenario().topology();
    for (Topology.Node machine :
        Placed.hasHosts(topology) ? List.<Topology.Node>of() : topology.nodes()) {
      if (cluster.handle(machine.id()) != null
          && DiscoveredTarget.isMonitored(cluster.scenario(), machine)) {
        KubeNode node = new KubeNode(machine, cluster);
        nodes.add(node);
        owned.computeIfAbsent(node.pod().owner(), name -> new ArrayList<>()).add(node.pod());
      }
    }
    owned.forEach((name, pods) -> controllers.add(new KubeController(name, pods)));
  }

  public List<KubeNode> nodes() {
    return Collections.unmodifiableList(nodes);
  }

  public KubeEvents events() {
    return events;
  }

  /** The existing pods; spare nodes have none. */
  public List<KubePod> pods() {
    return nodes.stream().map(KubeNode::pod).filter(KubePod::exists).toList();
  }

  /**
   * The deployments and stateful sets, starting with {@link #FRONT}, whose pods are not simulated.
   */
  public List<KubeWorkload> workloads() {
    int front = cluster.writeGate().isAnyFrozen() ? 0 : FRONT_REPLICAS;
    List<KubeWorkload> workloads = new ArrayList<>();
    workloads.add(new KubeWorkload(FRONT, true, front, front, front, front, FRONT, FRONT));
    controllers.forEach(each -> workloads.add(each.status()));
    return workloads;
  }

  @Override
  public long nextNanos() {
    return nextNanos;
  }

  @Override
  public void look(long atNanos) {
    nextNanos += SimTime.SECOND;
    for (KubeNode node : nodes) {
      if (node.pod().hasReplicaSets()) {
        rollOut(node.pod(), atNanos);
      }
      node.sync(atNanos);
      events.observe(node, atNanos);
    }
    controllers.forEach(KubeController::sync);
  }

  private void rollOut(KubePod pod, long atNanos) {
    String earlier = pod.revision();
    NodeHandle server = cluster.operatingSystem(pod.id()).server();
    if (pod.rollOut(server, cluster.software(pod.id()).variables(), atNanos)) {
      events.onReplaced(pod, earlier, atNanos);
    }
  }

  @Override
  public long estimatedBytes() {
    return nodes.size() * 300L + events.estimatedBytes();
  }
}
