package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import dev.skew.monitoring.scrape.TargetPrograms;
import java.util.List;
import java.util.Optional;

/**
 * One target of a job.
 *
 * @param seriesLabels the labels that its series have whatever their metric
 */
record Scrape(
    ScrapeConfig job,
    Target target,
    TargetPrograms.Program program,
    PartialLabels seriesLabels,
    Reliance reliance) {
  static final String JOB = "job";

  /** The exporters of a cluster name with these labels the object that a series describes. */
  private static final List<String> OF_OBJECTS =
      List.of("namespace", "pod", "container", "service", "node", "endpoint");

  static Scrape of(ScrapeConfig job, Target target, TargetPrograms programs) {
    TargetPrograms.Program program = programs.programAt(job, target);
    PartialLabels labels = job.seriesOf("", target).labels();
    if (job.honorsLabels()) {
      labels = labels.withUnknown(mayRelayJobs(program) ? labels.names() : OF_OBJECTS);
    }
    if (program.isRelay()
        || program.exporter().filter(KnownExporter::describesObjects).isPresent()) {
      labels = labels.mentioning(OF_OBJECTS);
    }
    return new Scrape(
        job, target, program, labels, Reliance.on(job.part()).and(Reliance.on(target.part())));
  }

  private static boolean mayRelayJobs(TargetPrograms.Program program) {
    return program.role() != TargetPrograms.Role.COMMON_PROGRAM
        && program.role() != TargetPrograms.Role.KUBELET;
  }

  /**
   * Of the targets that keep their own labels, only another Prometheus or a collector has {@code
   * up}.
   */
  PartialLabels labelsOf(boolean isOfScrape) {
    boolean relaysUp = job.honorsLabels() && program.role() == TargetPrograms.Role.COLLECTOR;
    return isOfScrape && !relaysUp ? target.labels() : seriesLabels;
  }

  /** The value of a label, if {@code up} and all other series have the same. */
  Optional<String> fixedValue(String label) {
    return seriesLabels
        .value(label)
        .filter(value -> target.labels().value(label).equals(Optional.of(value)));
  }

  Optional<Origin> stepThatDrops(String metric) {
    return job.metricRelabeling().steps().isEmpty()
        ? Optional.empty()
        : job.seriesOf(metric, target).droppedAt();
  }

  /**
   * A probe has only its own results, and none of the metrics of what it tests. Other exporters
   * also answer at {@code /probe}, so the path alone does not tell.
   */
  boolean isBlackboxProbe() {
    Optional<KnownExporter> blackbox = KnownExporter.named("blackbox");
    if (!program.exporter().equals(blackbox) || !job.path().endsWith("/probe")) {
      return false;
    }
    return target.address().flatMap(each -> KnownExporter.named(each.host())).equals(blackbox)
        || TargetPrograms.isSetUpForBlackbox(job, target);
  }

  boolean isDiscovered() {
    return TargetPrograms.isDiscovered(job, target);
  }

  boolean isPresumed() {
    return !target.presumedNames().isEmpty();
  }
}
