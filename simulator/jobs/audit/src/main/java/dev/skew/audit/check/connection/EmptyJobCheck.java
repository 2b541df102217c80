package dev.skew.audit.check.connection;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Sighting;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports the jobs that drop all of their targets, or miss the workload that they mean. */
record EmptyJobCheck(CheckInfo info) implements Check {
  private static final Pattern IDENTITY =
      Pattern.compile(
          "_label_(app|name|k8s_app|app_kubernetes_io_name)$|_(service|endpoints|container)_name$");

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Scraping scraping = Scraping.of(inspection);
    return scraping.jobs().stream()
        .filter(job -> !scraping.isOfMonitor(job))
        .flatMap(
            job ->
                checkListed(job)
                    .or(() -> checkNames(job))
                    .or(() -> checkDiscovered(job, inspection))
                    .map(each -> each.breaking(job.part()))
                    .stream())
        .toList();
  }

  private Optional<AuditFinding> checkListed(ScrapeConfig job) {
    return job.settings()
        .filter(
            each ->
                job.targets().isEmpty()
                    && each.items("static_configs").stream()
                        .anyMatch(group -> !group.items("targets").isEmpty()))
        .map(
            each ->
                info.warning(
                    each.originAt("relabel_configs"),
                    "relabeling drops every target of the job " + job.name(),
                    "correct the step that keeps or drops"));
  }

  /** Prometheus fails a scrape at the first sample without a name. */
  private Optional<AuditFinding> checkNames(ScrapeConfig job) {
    return job.stepThatRemovesNames()
        .map(
            step ->
                info.error(
                    step,
                    "every scrape of the job %s fails, because this step removes __name__"
                        .formatted(job.name()),
                    "make the step keep __name__"));
  }

  private Optional<AuditFinding> checkDiscovered(ScrapeConfig job, Inspection inspection) {
    if (job.sightings().stream().anyMatch(Sighting::mayBeKept)) {
      return Optional.empty();
    }
    return job.sightings().stream()
        .filter(
            each ->
                each.obstacles().size() == 1
                    && !each.object().isGenerated()
                    && isMeant(job, each, inspection))
        .findFirst()
        .map(each -> missed(job, each, inspection.wiring()));
  }

  private static boolean isMeant(ScrapeConfig job, Sighting sighting, Inspection inspection) {
    Relabeling.Filter obstacle = sighting.obstacles().get(0);
    String labels = String.join(" ", obstacle.labels());
    boolean isOnPort = labels.contains("_port_");
    if (labels.contains("pod_name")
        || (isOnPort && inspection.wiring().overlays().mayPatch("ports"))) {
      return false;
    }
    boolean isSlip =
        Stream.of(obstacle.wanted().split("\\|", -1))
            .anyMatch(each -> Spellings.isMisspelling(each, obstacle.actual()));
    if (isSlip && !isOnPort) {
      return true;
    }
    // Such a job can be for the same application in another environment.
    if (Scraping.of(inspection).mayWatch(sighting.object())
        && !isOnPort
        && !namesWorkload(obstacle)) {
      return false;
    }
    // A job with the name of a database is for its exporter, which a chart can install.
    boolean isNamesake =
        Spellings.stem(job.name()).equals(Spellings.stem(sighting.object().name()))
            && !obstacle.wanted().matches(".*[-_](exporter|metrics).*");
    return isNamesake
        || sighting.filters().stream()
            .anyMatch(each -> each.passes() == Answer.YES && namesWorkload(each));
  }

  private static boolean namesWorkload(Relabeling.Filter filter) {
    return !filter.actual().isEmpty()
        && filter.wanted().matches("\\W?\\w.*")
        && filter.labels().stream().anyMatch(IDENTITY.asPredicate());
  }

  private AuditFinding missed(ScrapeConfig job, Sighting sighting, Wiring wiring) {
    Manifest object = sighting.object();
    Relabeling.Filter obstacle = sighting.obstacles().get(0);
    String labels = String.join(";", obstacle.labels());
    String state =
        obstacle.actual().isEmpty()
            ? "has no " + labels
            : "has " + LabelMatcher.equal(labels, obstacle.actual());
    String condition = obstacle.wanted().isEmpty() ? "drops it" : "keeps only " + obstacle.wanted();
    String message = "the job %s does not discover the %s".formatted(job.name(), object);
    return info.warning(obstacle.origin(), message, "make the job and the manifest agree")
        .because(obstacle.origin().says(condition))
        .because(object.template().originAt("metadata").says(state))
        .unless(wiring.cluster().rivalOf(object, job.origin()));
  }
}
