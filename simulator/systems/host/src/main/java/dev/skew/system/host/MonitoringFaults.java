package dev.skew.system.host;

import dev.skew.kernel.Reason;
import dev.skew.observe.alert.Downtime;
import dev.skew.rehearse.monitor.FailedScrapes;
import dev.skew.rehearse.monitor.MonitoringStop;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import java.util.List;
import java.util.Optional;

/** The faults that stop a part of the monitoring system. */
final class MonitoringFaults {

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.of("scrape", "fail", FailedScrapes.class)
              .withoutNodes()
              .with(
                  Flag.name("job", "default name of the scrape job, such as node (default: all)"),
                  FailedScrapes::job)
              .with(
                  Flag.name("service", "service whose targets are affected (default: all)"),
                  FailedScrapes::service)
              .with(
                  Flag.name("zone", "region whose targets are affected (default: all)"),
                  FailedScrapes::zone)
              .with(
                  Flag.toggle("other-zones", "affect every region except that of --zone"),
                  FailedScrapes::isInverted)
              .makeRecord("make scrapes fail, as when an exporter is down")
              .phrase("make scrapes fail[ for the job {job}][ for {service}][ in {zone}]")
              .phraseIf(
                  "--other-zones",
                  "make scrapes fail[ for the job {job}][ for {service}] outside {zone}")
              .validate(MonitoringFaults::validate)
              .refuse(MonitoringFaults::refuse)
              .referringTo(
                  fault -> fault.job() + "/" + fault.service(), HostReason.NO_SCRAPE_TARGETS)
              .naming((fault, scope) -> fault.service()),
          FaultType.of("monitoring", "stop", MonitoringStop.class)
              .withoutNodes()
              .with(
                  Flag.choice("server", Downtime.Server.values(), null, "the server to stop"),
                  MonitoringStop::server)
              .makeRecord("stop all replicas of Prometheus or Alertmanager")
              .phrase("stop all replicas of {server}"));

  private MonitoringFaults() {}

  private static Optional<Reason> validate(FailedScrapes fault, FaultScope scope) {
    List<String> jobs = ScrapeJob.all().stream().map(ScrapeJob::label).toList();
    List<String> zones =
        scope.members().stream().map(each -> each.region().name()).distinct().toList();
    return Refusal.ifUnknown("job", fault.job(), jobs)
        .or(() -> Refusal.ifUnknown("region", fault.zone(), zones))
        .or(
            () ->
                scope
                    .find(CallGraph.class)
                    .flatMap(
                        graph ->
                            Refusal.ifUnknown("service", fault.service(), graph.serviceNames())));
  }

  /** Pods move, so a job can have targets in any zone later. */
  private static Optional<Reason> refuse(ActiveFault<FailedScrapes> active) {
    FailedScrapes anywhere =
        new FailedScrapes(active.fault().job(), active.fault().service(), "", false);
    return active
        .targets()
        .find(Cluster.class)
        .filter(
            cluster -> DiscoveredTarget.of(cluster.scenario()).stream().noneMatch(anywhere::covers))
        .map(cluster -> HostReason.NO_SCRAPE_TARGETS.with());
  }
}
