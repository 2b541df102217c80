package dev.skew.audit.check.connection;

import dev.skew.audit.check.Inspection;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.ruler.RemoteRuler;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Sighting;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The servers that scrape, their jobs, and the objects of the cluster that these may watch. */
final class Scraping {
  private final Wiring wiring;
  private final List<PrometheusServer> servers;
  private final List<ScrapeConfig> jobs;
  private final Set<Part> ofMonitors; // never iterated
  private final Set<Part> emptyMonitors = new HashSet<>(); // never iterated
  private final Set<Manifest> watched = new HashSet<>(); // never iterated

  private Scraping(Inspection inspection) {
    this.wiring = inspection.wiring();
    this.servers =
        wiring.servers().stream().filter(each -> !(each.rules() instanceof RemoteRuler)).toList();
    this.jobs = wiring.jobs();
    this.ofMonitors =
        wiring.monitors().stream()
            .flatMap(each -> each.parts().stream())
            .collect(Collectors.toSet());
    wiring.monitors().forEach(monitor -> monitor.selected().forEach(this::watch));
    wiring
        .monitors()
        .forEach(monitor -> monitor.misses().forEach(miss -> emptyMonitors.add(miss.job())));
    jobs.forEach(this::watchTargets);
  }

  static Scraping of(Inspection inspection) {
    return inspection.shared(Scraping.class, Scraping::new);
  }

  List<PrometheusServer> servers() {
    return servers;
  }

  List<ScrapeConfig> jobs() {
    return jobs;
  }

  boolean isOfMonitor(ScrapeConfig job) {
    return ofMonitors.contains(job.part());
  }

  boolean isEmptyMonitor(ScrapeConfig job) {
    return emptyMonitors.contains(job.part());
  }

  /** Whether some job may scrape or probe a Service or a workload. */
  boolean mayWatch(Manifest object) {
    return watched.contains(object);
  }

  private void watchTargets(ScrapeConfig job) {
    job.sightings().stream().filter(Sighting::mayBeKept).map(Sighting::object).forEach(this::watch);
    job.targets().stream()
        .flatMap(each -> Stream.concat(each.address().stream(), each.probed().stream()))
        .flatMap(address -> wiring.cluster().namedLike(address.host()).stream())
        .forEach(this::watch);
  }

  private void watch(Manifest object) {
    watched.add(object);
    watched.addAll(wiring.cluster().workloadsOf(object));
  }
}
