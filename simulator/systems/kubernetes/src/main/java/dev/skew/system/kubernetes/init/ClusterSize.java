package dev.skew.system.kubernetes.init;

import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.compose.MachineSize;
import java.util.Collection;
import java.util.Map;

/** Chooses nodes on which all pods can be scheduled, even after the loss of one. */
final class ClusterSize {

  private static final long GIB = 1L << 30;
  private static final int MIN_NODES = 3;
  private static final int MIN_GIB = 16;
  private static final int MAX_GIB = 4_096;
  private static final int PODS_PER_NODE = 80;

  private double totalCores;
  private double totalGib;
  private long pods;
  private int cores = MachineSize.DEFAULT_CORES;
  private int gib = MIN_GIB;

  /**
   * Adds the pods of a workload, and those that its rollout adds.
   *
   * @return whether a node can hold such a pod
   */
  boolean add(Collection<Amounts> containers, double busyCores, int replicas) {
    double podCores =
        Math.max(busyCores, containers.stream().mapToLong(Amounts::milliCpu).sum() / 1e3);
    double podGib =
        containers.stream().mapToDouble(each -> Math.max(each.bytes(), each.idleBytes())).sum()
            / GIB;
    int count = replicas + (replicas + 3) / 4;
    totalCores += count * podCores;
    totalGib += count * podGib;
    pods += count;
    while (cores < 2 * podCores && cores < MachineSize.MAX_CORES) {
      cores *= 2;
    }
    while (gib < 2 * podGib && gib < MAX_GIB) {
      gib *= 2;
    }
    return podCores < cores && podGib < gib;
  }

  /** A pod needs at most half a node, so one fits as long as the nodes are half empty. */
  int nodes() {
    double needed =
        Math.max(2 * Math.max(totalCores / cores, totalGib / gib), (double) pods / PODS_PER_NODE);
    return Math.max(MIN_NODES, (int) Math.ceil(needed) + 1);
  }

  /**
   * The same number of nodes in each of several zones, of which one can be lost.
   *
   * @param isAnyConfined whether some pods cannot use all zones, so that each needs room for all
   */
  int nodesIn(int zones, boolean isAnyConfined) {
    int perZone = isAnyConfined ? nodes() : (int) Math.ceil((nodes() - 1.0) / (zones - 1));
    return zones * perZone;
  }

  Map<String, Object> host() {
    return Entries.of("cores", cores, "memory", gib + "GiB");
  }
}
