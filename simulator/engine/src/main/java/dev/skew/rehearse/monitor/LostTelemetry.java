package dev.skew.rehearse.monitor;

import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Scenario;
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

  /** Whether the job has targets in a scenario, and so does the node. */
  public boolean hasTargetsIn(Scenario scenario) {
    // Pods move, so a job can have targets on a node later.
    return (job.isEmpty() || jobsOf(scenario).contains(job))
        && scenario.topology().nodes().stream()
            .filter(each -> each.id().name().equals(node))
            .allMatch(each -> DiscoveredTarget.isMonitored(scenario, each));
  }

  private static List<String> jobsOf(Scenario scenario) {
    return DiscoveredTarget.of(scenario).stream().map(each -> each.job().label()).toList();
  }

  boolean covers(Candidate candidate) {
    return covers(candidate.endpoint().target());
  }

  boolean covers(DiscoveredTarget target) {
    return (job.isEmpty() || job.equals(target.job().label()))
        && (node.isEmpty() || node.equals(target.node()));
  }
}
