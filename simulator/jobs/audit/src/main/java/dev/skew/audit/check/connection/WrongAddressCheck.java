package dev.skew.audit.check.connection;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Sighting;
import dev.skew.monitoring.scrape.Target;
import dev.skew.monitoring.scrape.UndeclaredPort;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the targets, Alertmanagers and receivers that cannot be reached. */
record WrongAddressCheck(CheckInfo info) implements Check {
  /**
   * The ports of PostgreSQL, MySQL, Redis, MongoDB, AMQP and Memcached, which do not speak HTTP.
   */
  private static final List<String> STORE_PORTS =
      List.of("5432", "3306", "6379", "27017", "5672", "11211");

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Wiring wiring = inspection.wiring();
    Scraping scraping = Scraping.of(inspection);
    return Stream.of(
            scraping.servers().stream()
                .flatMap(server -> new ServerAddresses(wiring, server).findings()),
            scraping.servers().stream()
                .flatMap(server -> new HostAddresses(wiring, server).findings()),
            new RulerAddresses(wiring).findings(),
            scraping.jobs().stream().flatMap(job -> checkJob(job, wiring)),
            scraping.jobs().stream()
                .filter(job -> !scraping.isEmptyMonitor(job))
                .flatMap(job -> checkPortNames(job, new PodPorts(wiring))),
            RoutingDeployment.in(wiring).flatMap(each -> new ReceiverAddresses(each).findings()))
        .flatMap(each -> each)
        .toList();
  }

  @Override
  public boolean decides(AuditFinding finding) {
    return finding.level() == Level.ERROR
        || (finding.level() == Level.WARNING
            && (finding.evidence().contains(SampleValues.IS_NOT_REAL)
                || ComposeAddresses.ASSUMPTIONS.stream().anyMatch(finding.evidence()::contains)));
  }

  private Stream<AuditFinding> checkJob(ScrapeConfig job, Wiring wiring) {
    return Stream.concat(
        job.targets().stream()
            .flatMap(
                target ->
                    checkProtocol(target)
                        .or(() -> checkProbed(target, wiring))
                        .map(each -> each.breaking(target.part()))
                        .stream()),
        job.sightings().stream()
            .flatMap(each -> checkPods(job, each, new PodPorts(wiring)).stream()));
  }

  private static Stream<AuditFinding> checkPortNames(ScrapeConfig job, PodPorts ports) {
    return UndeclaredPort.in(job).stream()
        .flatMap(
            port ->
                ports
                    .check(port.service(), port.name(), port.origin())
                    .map(
                        each ->
                            each.because(
                                job.origin().says("the job " + job.name() + " scrapes it")))
                    .map(each -> each.breaking(port.target().part()))
                    .stream());
  }

  private Optional<AuditFinding> checkProtocol(Target target) {
    return target
        .address()
        .filter(address -> target.workload().isEmpty() && STORE_PORTS.contains(address.port()))
        .map(
            address ->
                info.warning(
                    target.origin(),
                    address + " has the port of a database or broker, which serves no metrics",
                    "use the host and the port of its exporter"));
  }

  private static Optional<AuditFinding> checkProbed(Target target, Wiring wiring) {
    return target
        .probed()
        .filter(address -> !address.port().isEmpty())
        .flatMap(
            address ->
                ComposeAddresses.checkFromAll(
                    wiring, wiring.hosts().of(target), address, target.origin()));
  }

  private static Optional<AuditFinding> checkPods(
      ScrapeConfig job, Sighting sighting, PodPorts ports) {
    Manifest object = sighting.object();
    if (sighting.target().isEmpty() || object.isGenerated()) {
      return Optional.empty();
    }
    Origin place =
        object
            .template()
            .part("metadata", "annotations", "prometheus.io/port")
            .filter(each -> each.text().equals(sighting.podPort()))
            .or(() -> portLeadingTo(sighting.podPort(), object))
            .map(ConfigFile::origin)
            .orElse(job.origin());
    return ports
        .checkSelector(object)
        .or(() -> ports.check(object, sighting.podPort(), place))
        .map(
            each ->
                each.because(job.origin().says("the job " + job.name() + " scrapes it"))
                    .breaking(sighting.target().get().part()));
  }

  /** The value with which a Service names a port of its pods. */
  private static Optional<ConfigFile> portLeadingTo(String podPort, Manifest service) {
    return service.file().items("spec", "ports").stream()
        .flatMap(each -> each.part("targetPort").or(() -> each.part("port")).stream())
        .filter(each -> each.text().equals(podPort))
        .findFirst();
  }
}
