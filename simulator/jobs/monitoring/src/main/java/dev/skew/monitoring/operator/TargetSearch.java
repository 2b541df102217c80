package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.operator.Candidates.Candidate;
import dev.skew.monitoring.repository.ClusterObjects;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.LabelSelector;
import dev.skew.monitoring.repository.Manifest;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the objects of the repository that a ServiceMonitor or PodMonitor selects, or evidently
 * means.
 */
final class TargetSearch {
  private static final Pattern MONITOR_SUFFIX = Pattern.compile("-(service-?|pod-?)?monitor$");

  private final Manifest monitor;
  private final LabelSelector selector;
  private final List<String> namespaces;
  private final List<Candidate> possible;
  private final List<Candidate> certain;
  private final Optional<Meant> meant;

  /** Why an object seems to be meant although it is not known to be selected. */
  enum Clue {
    /** It has the labels, but is in another namespace. */
    LABELS,
    /** It has them but for a misspelling, or its pods have them instead. */
    SLIP,
    NAME
  }

  /** An object that the monitor seems to be written for. */
  record Meant(Candidate candidate, Clue clue) {}

  TargetSearch(
      Manifest monitor, List<String> namespaces, Candidates candidates, ClusterObjects cluster) {
    this.monitor = monitor;
    this.namespaces = namespaces;
    this.selector = LabelSelector.at(monitor.file(), "spec", "selector");
    List<Candidate> matching = preferringOwnRelease(candidates.matching(selector));
    this.possible = matching.stream().filter(each -> each.isIn(namespaces).isPossible()).toList();
    this.certain = possible.stream().filter(this::hasLabels).toList();
    this.meant =
        certain.isEmpty() && isForOwnObject(cluster)
            ? findMeant(matching, candidates)
            : Optional.empty();
  }

  Manifest monitor() {
    return monitor;
  }

  LabelSelector selector() {
    return selector;
  }

  /** The objects that it can select. */
  List<Manifest> possible() {
    return possible.stream().map(Candidate::object).toList();
  }

  /** The objects whose labels are known to match. */
  List<Manifest> certain() {
    return certain.stream().map(Candidate::object).toList();
  }

  /** Returns empty if it is known to select something. */
  Optional<Meant> meant() {
    return meant;
  }

  boolean assumesNamespace() {
    return !certain.isEmpty()
        && certain.stream().allMatch(each -> each.isIn(namespaces) == Answer.UNKNOWN);
  }

  /**
   * Whether the team wrote it for a particular object, which no chart of the same name may create.
   */
  boolean isForOwnObject(ClusterObjects cluster) {
    return !monitor.isGenerated()
        && !selector.requiredLabels().names().isEmpty()
        && !isForChart(cluster);
  }

  /** The name of the monitor, and the values that it selects. */
  List<String> names() {
    return Stream.concat(Stream.of(monitor.name()), selector.wantedValues().stream())
        .distinct()
        .toList();
  }

  /**
   * The object that it would scrape if nothing stood in the way. Environments can each have a copy.
   */
  Optional<Manifest> intended() {
    return certain().stream().map(Manifest::name).distinct().count() == 1
        ? Optional.of(certain.get(0).object())
        : meant.map(each -> each.candidate.object());
  }

  /** Whether a Helm release with one of its names can create objects where it looks. */
  private boolean isForChart(ClusterObjects cluster) {
    return names().stream()
        .flatMap(name -> cluster.named(name).stream())
        .anyMatch(
            each ->
                switch (each.kind()) {
                  case "HelmRelease" ->
                      each.file().has("spec", "targetNamespace")
                          || namespaces.size() != 1
                          || Placeholders.areIn(namespaces.get(0))
                          || cluster.mayBeIn(each, Optional.of(namespaces.get(0)));
                  case "Application" ->
                      each.file().descendants().anyMatch(source -> source.has("chart"));
                  default -> false;
                });
  }

  /** The releases of several environments generate objects with the same labels. */
  private List<Candidate> preferringOwnRelease(List<Candidate> matching) {
    List<Candidate> own =
        matching.stream()
            .filter(each -> each.object().file().id().equals(monitor.file().id()))
            .toList();
    return monitor.isGenerated() && !own.isEmpty() ? own : matching;
  }

  private Optional<Meant> findMeant(List<Candidate> matching, Candidates candidates) {
    List<Candidate> inReach =
        Stream.concat(Stream.of(stem()), selector.wantedValues().stream())
            .flatMap(word -> candidates.mentioning(word).stream())
            .filter(each -> each.isIn(namespaces).isPossible())
            .toList();
    return nearest(inReach, this::isSlip, Clue.SLIP)
        .or(() -> nearest(matching, this::hasLabels, Clue.LABELS))
        .or(() -> nearest(inReach, this::hasName, Clue.NAME));
  }

  private Optional<Meant> nearest(
      List<Candidate> candidates, Predicate<Candidate> fits, Clue clue) {
    return FileNames.nearest(
            monitor.file().id(),
            candidates.stream().filter(fits).toList(),
            each -> each.object().file().id())
        .stream()
        .findFirst()
        .map(each -> new Meant(each, clue));
  }

  private String stem() {
    return MONITOR_SUFFIX.matcher(monitor.name()).replaceFirst("");
  }

  private boolean hasLabels(Candidate candidate) {
    return selector.selects(candidate.labels()) == Answer.YES;
  }

  private boolean isSlip(Candidate candidate) {
    return selector.selects(candidate.confusedLabels()) == Answer.YES
        || selector.requirements().stream()
            .allMatch(
                each ->
                    candidate
                        .labels()
                        .value(each.name())
                        .filter(
                            value ->
                                each.matches(value) || Spellings.isMisspelling(each.value(), value))
                        .isPresent());
  }

  /**
   * A monitor such as {@code redis-metrics} can be for a separate exporter, so the port decides.
   */
  private boolean hasName(Candidate candidate) {
    Manifest object = candidate.object();
    return candidate.monitorNames().contains(stem())
        && MonitorKind.of(monitor).endpointsOf(monitor).stream()
            .anyMatch(each -> Monitor.mayHavePort(object, each));
  }
}
