package dev.skew.audit.check.connection;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.kernel.text.Listing;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Subject;
import dev.skew.rehearse.init.Products;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names what nothing scrapes. An alert that needs its metrics gets a finding of its own. */
record UnscrapedWorkloadCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    return Stream.concat(
            new UnscrapedServices(inspection.wiring()).findings().stream(),
            inCluster(inspection.wiring(), Scraping.of(inspection)).stream())
        .toList();
  }

  private Optional<AuditFinding> inCluster(Wiring wiring, Scraping scraping) {
    boolean discovers =
        scraping.jobs().stream()
            .flatMap(job -> job.targets().stream())
            .flatMap(each -> each.workload().stream())
            .anyMatch(each -> !each.isGenerated());
    if (!discovers
        || wiring.firstUnread(Subject.MONITORS).isPresent()
        || wiring.firstUnread(Subject.PROMETHEUS).isPresent()) {
      return Optional.empty();
    }
    List<Manifest> unwatched =
        wiring.cluster().workloads().stream()
            .filter(
                each -> wiring.cluster().named(each.name()).stream().noneMatch(scraping::mayWatch))
            .filter(
                each ->
                    !each.isGenerated()
                        && !each.containerPorts().isEmpty()
                        && Products.byName(each.name()).isEmpty())
            .toList();
    String names = Listing.of(unwatched.stream().map(Manifest::name).distinct().toList(), 10);
    return unwatched.stream()
        .findFirst()
        .map(
            first ->
                info.note(
                    first.file().origin(),
                    "no job or monitor in these files scrapes " + names,
                    "add one for each workload whose failure should alert"));
  }
}
