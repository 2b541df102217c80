package dev.skew.audit.change;

import dev.skew.audit.trace.Reliance;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.ruler.RemoteRuler;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The targets that one job of one server has at one workload.
 *
 * @param workload empty for the targets that the files do not deploy
 * @param targetParts the parts that stand for the targets
 * @param works whether the job runs and reaches one of the targets
 */
record Feed(
    PrometheusServer server,
    ScrapeConfig job,
    Optional<Workloads.Workload> workload,
    List<Target> targets,
    List<Part> targetParts,
    Conclusion works) {

  static List<Feed> allOf(Answers answers, Workloads workloads) {
    Set<Part> generated =
        answers.wiring().monitors().stream()
            .filter(each -> each.resource().isGenerated())
            .flatMap(each -> each.parts().stream())
            .collect(Collectors.toSet());
    List<Feed> feeds = new ArrayList<>();
    for (PrometheusServer server : answers.wiring().servers()) {
      if (RemoteRuler.of(server).isEmpty()) {
        for (ScrapeConfig job : server.jobs()) {
          byWorkload(job, workloads, generated.contains(job.part()))
              .forEach(
                  (workload, targets) -> feeds.add(of(server, job, workload, targets, answers)));
        }
      }
    }
    return feeds;
  }

  private static Map<Optional<Workloads.Workload>, List<Target>> byWorkload(
      ScrapeConfig job, Workloads workloads, boolean isGenerated) {
    Map<Optional<Workloads.Workload>, List<Target>> groups = new LinkedHashMap<>();
    for (Target target : job.targets()) {
      List<Workloads.Workload> found = workloads.at(job, target, isGenerated);
      if (found.isEmpty()) {
        groups.computeIfAbsent(Optional.empty(), key -> new ArrayList<>()).add(target);
      }
      for (Workloads.Workload each : found) {
        groups.computeIfAbsent(Optional.of(each), key -> new ArrayList<>()).add(target);
      }
    }
    return groups;
  }

  private static Feed of(
      PrometheusServer server,
      ScrapeConfig job,
      Optional<Workloads.Workload> workload,
      List<Target> targets,
      Answers answers) {
    List<Part> parts = targets.stream().map(Target::part).toList();
    Reliance reliance =
        Reliance.on(job.part()).and(Reliance.any(parts.stream().map(Reliance::on).toList()));
    return new Feed(
        server,
        job,
        workload,
        targets,
        parts,
        job.isActive().and(answers.survival().apply(reliance)));
  }

  boolean isAmong(Set<Part> parts) {
    return parts.contains(job.part()) && targetParts.stream().anyMatch(parts::contains);
  }

  boolean drops(String metric) {
    return !job.metricRelabeling().steps().isEmpty()
        && targets.stream().allMatch(each -> job.seriesOf(metric, each).droppedAt().isPresent());
  }

  /** What the job asks for, apart from the host. */
  List<String> endpoint() {
    return Stream.concat(
            Stream.of(job.path()),
            targets.stream()
                .flatMap(each -> each.address().stream())
                .map(Address::port)
                .distinct()
                .sorted())
        .toList();
  }

  /** What tells targets outside the files from others. */
  List<String> addresses() {
    return targets.stream()
        .flatMap(
            each ->
                Stream.concat(
                    each.probed().or(each::address).map(Address::toString).stream(),
                    each.presumedNames().stream().skip(1)))
        .sorted()
        .toList();
  }

  Stream<Origin> lines() {
    Stream<ConfigFile> sections =
        Stream.of(
                job.settings().stream(),
                targets.stream().flatMap(each -> each.workload().stream()).map(Manifest::file),
                workload.stream().flatMap(each -> each.definitions().stream()))
            .flatMap(each -> each);
    return Stream.of(
            Places.linesOf(works),
            Stream.of(job.origin()),
            targets.stream().map(Target::origin),
            sections.flatMap(Places::linesOf))
        .flatMap(each -> each);
  }
}
