package dev.skew.audit.check.connection;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.finding.Level;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Vocabulary;
import dev.skew.monitoring.repository.ClusterObjects;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the annotations with which pods and Services ask to be scraped. */
record WrongAnnotationCheck(CheckInfo info) implements Check {
  private static final String SCRAPE = "prometheus.io/scrape";
  private static final String PORT = "prometheus.io/port";
  private static final String PATH = "prometheus.io/path";
  private static final Vocabulary KEYS =
      new Vocabulary(List.of(SCRAPE, PORT, PATH, "prometheus.io/scheme"));

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    ClusterObjects cluster = inspection.wiring().cluster();
    return Stream.concat(
            check(cluster.workloads(), "pod", inspection).stream(),
            check(cluster.services(), "service", inspection).stream())
        .toList();
  }

  private List<AuditFinding> check(List<Manifest> objects, String role, Inspection inspection) {
    Wiring wiring = inspection.wiring();
    Scraping scraping = Scraping.of(inspection);
    String label = role + "_annotation_prometheus_io_scrape";
    Optional<ScrapeConfig> reader =
        scraping.jobs().stream()
            .filter(job -> !scraping.isOfMonitor(job))
            .filter(
                job ->
                    job.settings()
                        .filter(each -> each.has("kubernetes_sd_configs") && each.mentions(label))
                        .isPresent())
            .findFirst();
    List<AuditFinding> findings = new ArrayList<>();
    for (Manifest object : objects) {
      PartialLabels annotations = wiring.overlays().annotationsOf(object.template());
      List<AuditFinding> misspelled = checkKeys(object, annotations);
      boolean isWatched =
          scraping.mayWatch(object)
              || wiring.cluster().workloadsOf(object).stream().anyMatch(scraping::mayWatch);
      if (isWatched || reader.isEmpty()) {
        findings.addAll(misspelled);
      } else {
        (misspelled.isEmpty() ? checkRequest(object, annotations).stream() : misspelled.stream())
            .forEach(each -> findings.add(missedBy(reader.get(), each)));
      }
    }
    return findings;
  }

  /** An alert relies on the targets outside the files only if the job has no others that fit. */
  private static AuditFinding missedBy(ScrapeConfig job, AuditFinding finding) {
    return finding
        .because(job.origin().says("the job " + job.name() + " selects by " + SCRAPE))
        .breaking(
            job.targets().stream()
                .filter(each -> each.workload().isEmpty())
                .map(Target::part)
                .toList());
  }

  private List<AuditFinding> checkKeys(Manifest object, PartialLabels annotations) {
    List<AuditFinding> defects = new ArrayList<>();
    for (String key : annotations.names()) {
      Origin place = object.template().originAt("metadata", "annotations", key);
      KEYS.correct(key)
          .filter(annotations::lacks)
          .ifPresent(
              meant ->
                  defects.add(
                      info.warning(
                          place, "the annotation " + key + " is misspelled", "write " + meant)));
    }
    return defects;
  }

  private Optional<AuditFinding> checkRequest(Manifest object, PartialLabels annotations) {
    Origin place = object.template().originAt("metadata", "annotations");
    String value = annotations.value(SCRAPE).orElse("true");
    String start = "nothing scrapes the " + object + ": ";
    String fix = "set " + SCRAPE + ": \"true\"";
    if (value.isEmpty() && object.file().isTrue("metadata", "annotations", SCRAPE)) {
      return Optional.of(
          info.warning(
              object.file().originAt("metadata", "annotations"),
              start + "its pods do not inherit its annotations",
              "move them to spec.template.metadata"));
    }
    boolean hasEndpoint = annotations.names().contains(PORT) || annotations.names().contains(PATH);
    if (value.equals("true") || (!hasEndpoint && (value.isEmpty() || value.equals("false")))) {
      return Optional.empty();
    }
    String reason = value.isEmpty() ? "it lacks " + SCRAPE : SCRAPE + " is " + value;
    return Optional.of(
        info.at(place, value.equals("false") ? Level.NOTE : Level.WARNING, start + reason, fix));
  }
}
