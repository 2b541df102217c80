package dev.skew.rehearse.simulation;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.sampling.Sampling;

/** Derives the sampling of a run from the workloads of its scenario. */
final class SampledWorkloads {

  /** Further keys of a Zipf distribution change the share of the first only slightly. */
  private static final int MAX_ZIPF_KEYS = 10_000;

  private SampledWorkloads() {}

  static Sampling samplingOf(Scenario scenario, EventQueue queue) {
    double weight = 1;
    double simulatedPerSecond = 0;
    double hottestKeyShare = 0;
    for (Workload workload : scenario.workloads()) {
      if (workload.isSampled() && workload.arrival() instanceof Workload.Arrival.Open open) {
        weight = Math.max(weight, open.weight());
        simulatedPerSecond += open.perSecond() / open.weight();
        hottestKeyShare = Math.max(hottestKeyShare, hottestShare(workload.keys()));
      }
    }
    if (simulatedPerSecond == 0) {
      return Sampling.NONE;
    }
    long gapNanos = (long) (SimTime.SECOND / simulatedPerSecond);
    return new Sampling(queue::nowNanos, new Sampling.Traffic(weight, gapNanos, hottestKeyShare));
  }

  private static double hottestShare(Workload.Keys keys) {
    double evenShare = 1.0 / keys.count();
    if (keys.skew() instanceof Workload.Skew.Hotspot hotspot) {
      double hotKeys = Math.max(1, hotspot.keyShare() * keys.count());
      return Math.max(evenShare, hotspot.operationShare() / hotKeys);
    }
    if (keys.skew() instanceof Workload.Skew.Zipf zipf) {
      double total = 0;
      for (int rank = 1; rank <= Math.min(keys.count(), MAX_ZIPF_KEYS); rank++) {
        total += StrictMath.pow(rank, -zipf.theta());
      }
      return 1 / total;
    }
    return evenShare;
  }
}
