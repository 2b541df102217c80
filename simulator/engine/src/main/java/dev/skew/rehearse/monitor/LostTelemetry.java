package dev.skew.rehearse.monitor;

import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.nemesis.Injection;
import java.util.List;

/**
 * A fault of the monitoring system, which leaves the cluster as it is.
 *
 * @param job the default name of the only job that is affected; empty for all
 * @param node the only node whose targets are affected; empty for all
 * @param keepsTargets whether the targets answer without metrics, instead of leaving discovery
 */
public record LostTelemetry(String job, String node, boolean keepsTargets) implements Fault {

  static List<LostTelemetry> in(List<Injection> active) {
    return active.stream()
        .map(each -> each.command().fault())
        .filter(LostTelemetry.class::isInstance)
        .map(LostTelemetry.class::cast)
        .toList();
  }

  boolean covers(Candidate candidate) {
    DiscoveredTarget target = candidate.endpoint().target();
    return (job.isEmpty() || job.equals(target.job().label()))
        && (node.isEmpty() || node.equals(target.node()));
  }
}
