package dev.skew.audit.check.connection;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Stage;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Sighting;
import java.util.ArrayList;
import java.util.List;

/** Checks the path and the scheme with which each job asks its targets for metrics. */
final class WrongPathCheck implements Check {
  static final CheckInfo INFO =
      CheckInfo.of(
          "wrong-path",
          List.of(Stage.SCRAPE),
          "A metrics path that is misspelled, or that leads to a web server's status page. Also a path or scheme that the target does not serve, such as `/metrics` on Spring Boot Actuator.");

  @Override
  public CheckInfo info() {
    return INFO;
  }

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Scraping scraping = Scraping.of(inspection);
    MetricsPaths paths = new MetricsPaths(inspection.wiring());
    List<AuditFinding> findings = new ArrayList<>();
    for (ScrapeConfig job : scraping.jobs()) {
      if (job.readsStatusPage()) {
        findings.add(
            INFO.warning(
                    job.origin(),
                    job.path() + " is a status page, which is not in the format of Prometheus",
                    "scrape the exporter of that server instead")
                .breaking(job.part()));
      } else if (job.settings().filter(each -> each.mentions("__metrics_path__")).isEmpty()) {
        job.targets()
            .forEach(
                target ->
                    paths
                        .checkListed(job, target)
                        .ifPresent(each -> findings.add(each.breaking(target.part()))));
      }
      for (Sighting sighting : job.sightings()) {
        sighting
            .target()
            .flatMap(
                target ->
                    paths.checkDiscovered(job, sighting).map(each -> each.breaking(target.part())))
            .ifPresent(findings::add);
      }
    }
    return findings;
  }
}
