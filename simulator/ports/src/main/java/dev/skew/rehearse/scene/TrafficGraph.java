package dev.skew.rehearse.scene;

import java.util.List;

/**
 * The recent calls between the components of a cluster.
 *
 * @param windowNanos the period that the figures cover
 */
public record TrafficGraph(
    long windowNanos, List<TrafficCounters.Component> components, List<Flow> flows) {

  static final TrafficGraph NONE = new TrafficGraph(0, List.of(), List.of());

  public TrafficGraph {
    components = List.copyOf(components);
    flows = List.copyOf(flows);
  }

  /**
   * The calls that ended on one edge. Without any, all figures but the rate are NaN.
   *
   * @param p99Seconds interpolated within a bucket, as Prometheus does
   */
  public record Flow(
      TrafficCounters.Edge edge,
      double perSecond,
      double errorRatio,
      double meanSeconds,
      double p99Seconds) {}
}
