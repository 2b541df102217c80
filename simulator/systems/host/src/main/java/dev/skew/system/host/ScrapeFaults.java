package dev.skew.system.host;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.monitor.LostTelemetry;
import dev.skew.rehearse.monitor.ScrapeQuirk;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import java.util.List;
import java.util.Optional;

/** The faults that take series away from the monitoring system, or duplicate them. */
final class ScrapeFaults {

  private static final Flag<String> JOB =
      Flag.name("job", "default name of the scrape job, such as node or service (default: all)");

  static final FaultType<LostTelemetry> DROP =
      FaultType.of("scrape", "drop", LostTelemetry.class)
          .withoutNodes()
          .with(JOB, LostTelemetry::job)
          .with(
              Flag.name("node", "node whose targets are affected (default: all)"),
              LostTelemetry::node)
          .with(
              Flag.toggle("keep-targets", "the targets stay up, but answer without metrics"),
              LostTelemetry::keepsTargets)
          .makeRecord("remove targets from service discovery, so that their series disappear")
          .phrase("drop the scrape targets[ of the job {job}][ on {node}]")
          .phraseIf(
              "--keep-targets",
              "drop the series of the scrape targets[ of the job {job}][ on {node}]")
          .validate(ScrapeFaults::validate)
          .refuse(ScrapeFaults::refuse)
          .referringTo(fault -> fault.job() + "/" + fault.node(), HostReason.NO_SCRAPE_TARGETS)
          .naming(ScrapeFaults::placeOf);

  static final FaultType<ScrapeQuirk.Duplicate> DUPLICATE =
      FaultType.of("scrape", "duplicate", ScrapeQuirk.Duplicate.class)
          .withoutNodes()
          .makeRecord("scrape a second kube-state-metrics, which exports the same objects");

  static final FaultType<ScrapeQuirk.Linger> LINGER =
      FaultType.of("scrape", "linger", ScrapeQuirk.Linger.class)
          .withoutNodes()
          .makeRecord("keep ended series that have their own timestamps visible for five minutes")
          .validate((fault, scope) -> NeededEffect.checkOwnTimestamps(scope));

  private ScrapeFaults() {}

  private static Optional<Reason> validate(LostTelemetry fault, FaultScope scope) {
    List<String> jobs =
        ScrapeJob.all().stream()
            .filter(job -> mayHaveTargets(job, scope))
            .map(ScrapeJob::label)
            .toList();
    List<String> nodes = scope.members().stream().map(each -> each.id().name()).toList();
    return Refusal.ifUnknown("job", fault.job(), jobs)
        .or(() -> Refusal.ifUnknown("node", fault.node(), nodes));
  }

  /** While a file is read, only the jobs of absent systems are known to have no targets. */
  private static boolean mayHaveTargets(ScrapeJob job, FaultScope scope) {
    if (!(scope instanceof Names file)
        || !file.isTopologyValid()
        || !ModelFeature.DROPS_NEED_TARGETS.isIn(file.model())) {
      return true;
    }
    return SystemSchema.all().stream()
        .filter(system -> ScrapeJob.ofRole(system.name()).contains(job))
        .allMatch(system -> Placed.hasServers(system.name(), scope));
  }

  private static Optional<Reason> refuse(ActiveFault<LostTelemetry> active) {
    return active
        .targets()
        .find(Cluster.class)
        .map(Cluster::scenario)
        .filter(scenario -> ModelFeature.DROPS_NEED_TARGETS.isIn(scenario.model()))
        .filter(scenario -> !active.fault().hasTargetsIn(scenario))
        .map(scenario -> HostReason.NO_SCRAPE_TARGETS.with());
  }

  /** A job is a place only if it scrapes the servers of one role. */
  private static String placeOf(LostTelemetry fault, FaultScope scope) {
    return fault.node().isEmpty() && !scope.withRole(fault.job()).isEmpty()
        ? fault.job()
        : fault.node();
  }
}
