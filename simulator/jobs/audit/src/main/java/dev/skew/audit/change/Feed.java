package dev.skew.audit.change;

import dev.skew.audit.trace.Reliance;
import dev.skew.monitoring.evidence.Answer;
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
import dev.skew.monitoring.scrape.TargetPrograms;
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
          byWorkload(server, job, workloads, generated.contains(job.part()))
              .forEach(
                  (workload, targets) -> feeds.add(of(server, job, workload, targets, answers)));
        }
      }
    }
    return feeds;
  }

  private static Map<Optional<Workloads.Workload>, List<Target>> byWorkload(
      PrometheusServer server, ScrapeConfig job, Workloads workloads, boolean isGenerated) {
    Map<Optional<Workloads.Workload>, List<Target>> groups = new LinkedHashMap<>();
    for (Target target : job.targets()) {
      List<Workloads.Workload> found = workloads.at(server, job, target, isGenerated);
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

  /**
   * Whether a later feed shows which workload of this name the job scrapes. A server whose
   * container is unknown is taken to scrape the workloads of every Compose project.
   */
  boolean isSettledBy(Feed later) {
    return server.container().isEmpty()
        && later.server.container().isPresent()
        && workload.isPresent()
        && workload
            .map(Workloads.Workload::name)
            .equals(later.workload.map(Workloads.Workload::name));
  }

  boolean drops(String metric) {
    return !job.metricRelabeling().steps().isEmpty()
        && targets.stream().allMatch(each -> job.seriesOf(metric, each).droppedAt().isPresent());
  }

  /** Whether a monitor looks for objects that a chart or an operator creates. */
  boolean isPresumed() {
    return targets.stream()
        .anyMatch(
            each ->
                !each.presumedNames().isEmpty()
                    || each.workload().filter(Manifest::isGenerated).isPresent());
  }

  /** Whether it only stands for whatever a service discovery may find outside the files. */
  boolean isDiscovered() {
    return targets.stream().allMatch(each -> TargetPrograms.isDiscovered(job, each));
  }

  /** The label values by which a monitor selects objects that the files lack. */
  List<String> selectedValues() {
    return job.settings().stream()
        .filter(any -> targets.stream().anyMatch(each -> !each.presumedNames().isEmpty()))
        .flatMap(each -> each.items("relabel_configs").stream())
        .filter(each -> each.text("action").equals("keep"))
        .map(each -> each.text("regex"))
        .toList();
  }

  boolean selectsOwnRelease() {
    return workload
        .filter(Workloads.Workload::isInstallation)
        .filter(
            release ->
                selectedValues().stream()
                    .anyMatch(
                        value -> List.of(value.split("[^\\w.-]+", -1)).contains(release.name())))
        .isPresent();
  }

  /** Whether a service discovery whose results the files do not list gives it its targets. */
  boolean hasUnlistedTargets() {
    return targets.stream().allMatch(Discovery::standsForAll)
        && !new Discovery(job).mechanisms().isEmpty();
  }

  List<Optional<String>> jobLabels() {
    return targets.stream().map(each -> each.labels().value("job")).distinct().toList();
  }

  /** The ports in the addresses that the job lists or looks up. */
  List<String> ports() {
    return targets.stream()
        .filter(each -> each.workload().isEmpty())
        .flatMap(
            each ->
                Discovery.standsForAll(each)
                    ? new Discovery(job).lookups().stream()
                    : each.address().stream())
        .map(Address::port)
        .filter(port -> !port.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Whether a job works as far as is known, with a host that DNS or a variable can lead anywhere.
   */
  boolean hasAddressOutside() {
    return workload.isEmpty()
        && works.answer() == Answer.YES
        && targets.stream()
            .anyMatch(
                each ->
                    each.address()
                        .map(
                            address ->
                                address.isLoopback()
                                    || (address.host().contains(".")
                                        && !address.host().contains(".svc")))
                        .orElseGet(
                            () ->
                                job.settings()
                                    .filter(settings -> settings.has("static_configs"))
                                    .isPresent()));
  }

  /** What the job asks for, apart from the host. */
  List<String> endpoint() {
    return Stream.of(List.of(job.path()), ports(), selectedValues()).flatMap(List::stream).toList();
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
