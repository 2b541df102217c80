package dev.skew.system.kubernetes.node;

import java.util.Comparator;
import java.util.List;

/** Divides the CPUs of a node among its containers, in proportion to their requests. */
final class CpuShares {
  /** The weight of a container without a request, in thousandths of a CPU. */
  private static final long MIN_WEIGHT = 2;

  private CpuShares() {}

  static void divide(double cores, List<ContainerProcess> processes) {
    double spare = cores;
    for (ContainerProcess each : processes) {
      spare -= each.cgroup().demandCores();
    }
    double level = level(cores, processes, spare < 0);
    for (ContainerProcess each : processes) {
      each.cgroup()
          .allow(
              Math.min(cores, Math.max(level * weight(each), each.cgroup().demandCores() + spare)));
    }
  }

  /** The CPUs per unit of weight, after the containers that need less than that are served. */
  private static double level(double cores, List<ContainerProcess> processes, boolean isContended) {
    double left = cores;
    double weights = processes.stream().mapToDouble(CpuShares::weight).sum();
    if (isContended) {
      for (ContainerProcess each :
          processes.stream().sorted(Comparator.comparing(CpuShares::need)).toList()) {
        if (need(each) >= left / weights) {
          break;
        }
        left -= each.cgroup().demandCores();
        weights -= weight(each);
      }
    }
    return left / Math.max(MIN_WEIGHT, weights);
  }

  private static double need(ContainerProcess process) {
    return process.cgroup().demandCores() / weight(process);
  }

  private static double weight(ContainerProcess process) {
    return (double) Math.max(MIN_WEIGHT, process.spec().requests().milliCpu());
  }
}
