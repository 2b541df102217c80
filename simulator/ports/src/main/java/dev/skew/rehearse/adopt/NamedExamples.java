package dev.skew.rehearse.adopt;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScrapeJob;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The known series of the metrics that one alert reads, under a naming. */
final class NamedExamples {
  /**
   * What all alerts of an adoption share.
   *
   * @param metrics the names to suggest for an unknown one
   * @param assumed the assumed bindings, by metric
   * @param versions gives the adopted versions of the exporters of some metrics
   */
  record Shared(
      KnownSeries known,
      Map<String, Long> scrapeMillisByJob,
      Set<String> metrics,
      Map<String, AssumedBinding> assumed,
      Function<Set<String>, List<String>> versions) {}

  private final Shared shared;
  private final Set<Selection> selections;
  private final List<RuleGroup> groups;
  private final Naming naming;
  private @Nullable SelectorCoverage analysis;
  private volatile @Nullable List<Reading> knownReadings;
  private volatile @Nullable List<KnownSeries.Example> knownSelected;

  NamedExamples(Shared shared, Set<Selection> selections, List<RuleGroup> groups, Naming naming) {
    this.shared = shared;
    this.selections = selections;
    this.groups = groups;
    this.naming = naming;
  }

  Naming naming() {
    return naming;
  }

  List<RuleGroup> groups() {
    return groups;
  }

  MonitoringProfile profile() {
    return shared.known.profile();
  }

  List<String> versionsFor(Set<String> metrics) {
    return shared.versions.apply(metrics);
  }

  AssumedBinding assumption(Binding binding) {
    return shared.assumed.getOrDefault(
        binding.name(),
        new AssumedBinding(
            binding.name(), binding.signal(), "marked as assumed in the profile", ""));
  }

  SelectorCoverage analysis() {
    if (analysis == null) {
      analysis = analysis(target -> true);
    }
    return analysis;
  }

  SelectorCoverage analysis(Predicate<DiscoveredTarget> isPresent) {
    Map<String, Long> scrapes = new HashMap<>(shared.scrapeMillisByJob); // never iterated
    List<Labels> series = new ArrayList<>();
    for (String metric : selections.stream().map(Selection::metric).distinct().toList()) {
      for (KnownSeries.Example each : shared.known.of(metric)) {
        if (isPresent.test(each.target().discovered())) {
          Labels named = naming.apply(each.labels(), each.target());
          series.add(named);
          scrapes.putIfAbsent(named.get("job"), scrapes.getOrDefault(each.labels().get("job"), 0L));
        }
      }
    }
    return new SelectorCoverage(groups, series, scrapes, profile().mode(), Long.MAX_VALUE)
        .suggesting(shared.metrics);
  }

  List<Reading> readings() {
    List<Reading> known = knownReadings;
    if (known == null) {
      known = List.copyOf(findReadings());
      knownReadings = known;
    }
    return known;
  }

  private List<Reading> findReadings() {
    List<Reading> readings = new ArrayList<>();
    for (Selection selection : selections) {
      Map<List<Object>, Reading> byJob = new LinkedHashMap<>();
      for (KnownSeries.Example each : shared.known.of(selection.metric())) {
        if (selection.matches(naming.apply(each.labels(), each.target()))) {
          DiscoveredTarget target = each.target().discovered();
          Reading reading =
              byJob.computeIfAbsent(
                  List.of(target.job(), isOfApplication(target)),
                  key -> reading(selection, target));
          reading.series().add(each.labels());
          if (!target.service().isEmpty()) {
            reading.services().add(target.service());
          }
        }
      }
      readings.addAll(byJob.values());
    }
    return readings;
  }

  /**
   * Narrows the selected series by each label that any of them has, starting with the job. Other
   * values, such as the name of a pod, exist only in a run.
   */
  List<DiscoveredTarget> targetsBehind(Map<String, String> labels) {
    List<KnownSeries.Example> candidates = selected();
    List<String> names =
        labels.keySet().stream().sorted(Comparator.comparing(each -> !each.equals("job"))).toList();
    for (String name : names) {
      List<KnownSeries.Example> matching =
          candidates.stream()
              .filter(each -> each.labels().get(name).equals(labels.get(name)))
              .toList();
      candidates = matching.isEmpty() ? candidates : matching;
    }
    return candidates.stream().map(each -> each.target().discovered()).distinct().toList();
  }

  /** The series that the selectors match, under the naming. */
  private List<KnownSeries.Example> selected() {
    List<KnownSeries.Example> known = knownSelected;
    if (known == null) {
      known = selections.stream().flatMap(this::selectedBy).toList();
      knownSelected = known;
    }
    return known;
  }

  private Stream<KnownSeries.Example> selectedBy(Selection selection) {
    return shared.known.of(selection.metric()).stream()
        .map(
            each ->
                new KnownSeries.Example(naming.apply(each.labels(), each.target()), each.target()))
        .filter(each -> selection.matches(each.labels()));
  }

  boolean isOnSystem() {
    return shared.known.system().isPresent();
  }

  private boolean isOfApplication(DiscoveredTarget target) {
    return isOnSystem() ? isBound(target) : ReferenceSeries.isOfApplication(target);
  }

  private static boolean isBound(DiscoveredTarget target) {
    return target.job().equals(ScrapeJob.BLACKBOX) || ScrapeJob.ofServices().contains(target.job());
  }

  private Reading reading(Selection selection, DiscoveredTarget target) {
    return new Reading(
        selection.selector(),
        target.job().label(),
        isOfApplication(target),
        shared
            .known
            .binding(selection.metric())
            .filter(each -> isBound(target))
            .map(Binding::signal),
        new ArrayList<>(),
        new TreeSet<>());
  }
}
