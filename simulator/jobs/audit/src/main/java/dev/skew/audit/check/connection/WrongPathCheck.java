package dev.skew.audit.check.connection;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Sighting;
import java.util.ArrayList;
import java.util.List;

/** Checks the path and the scheme with which each job asks its targets for metrics. */
record WrongPathCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Scraping scraping = Scraping.of(inspection);
    MetricsPaths paths = new MetricsPaths(inspection.wiring());
    List<AuditFinding> findings = new ArrayList<>();
    for (ScrapeConfig job : scraping.jobs()) {
      if (job.readsStatusPage()) {
        findings.add(
            info.warning(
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
