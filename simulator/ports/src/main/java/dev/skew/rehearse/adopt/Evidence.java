package dev.skew.rehearse.adopt;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.ScrapeJob;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the rules as a whole say about the names that one of them uses. */
final class Evidence {
  private static final List<String> COMMON_JOBS =
      List.of(ScrapeJob.KUBE_STATE.label(), "node-exporter");

  /** A label that is selected on the metrics of this many programs comes from their targets. */
  private static final int MIN_PROGRAMS = 3;

  private final Spelling spelling = new Spelling();
  private final Map<String, Set<String>> programsByLabel = new HashMap<>(); // never iterated
  private final Map<LabelMatcher, Set<String>> metricsByJob = new HashMap<>(); // never iterated
  private final Map<String, Set<String>> filesByMetric = new HashMap<>(); // never iterated

  void add(String file, RuleTracer.Trace alert) {
    Set<LabelMatcher> names = new LinkedHashSet<>();
    for (Selection each : alert.selections()) {
      names.add(LabelMatcher.equal(Labels.NAME, each.metric()));
      filesByMetric.computeIfAbsent(each.metric(), key -> new TreeSet<>()).add(file);
      each.matchersOf("job")
          .forEach(
              job -> metricsByJob.computeIfAbsent(job, key -> new TreeSet<>()).add(each.metric()));
      for (LabelMatcher matcher : each.selector().matchers()) {
        programsByLabel
            .computeIfAbsent(matcher.name(), key -> new TreeSet<>())
            .add(KnownSeries.prefixOf(each.metric()));
        if (!matcher.isNegated()) {
          names.add(LabelMatcher.equal(LabelKinds.kindOf(matcher.name()), matcher.value()));
        }
      }
    }
    names.forEach(each -> spelling.add(file, each.name(), each.value()));
  }

  /** The metrics that any alert selects from the same job. */
  Stream<String> metricsBeside(Selection selection) {
    return selection.matchersOf("job").stream()
        .flatMap(job -> metricsByJob.getOrDefault(job, Set.of()).stream());
  }

  /** {@code up} has no labels of its own. */
  boolean isTargetLabel(String label) {
    Set<String> programs = programsByLabel.getOrDefault(label, Set.of());
    return programs.contains("up") || programs.size() >= MIN_PROGRAMS;
  }

  /** The value that was probably meant instead. */
  Optional<String> correctionOf(String file, String label, String value) {
    Optional<String> common =
        COMMON_JOBS.stream()
            .filter(each -> label.equals("job") && Spelling.isTypo(value, each))
            .findFirst();
    return common.or(
        () ->
            COMMON_JOBS.contains(value)
                ? Optional.empty()
                : spelling.rival(file, LabelKinds.kindOf(label), value));
  }

  /** Whether a metric is nearly named like a known one, or like another one in all its files. */
  boolean isMisspelled(String metric, Collection<String> known) {
    return known.stream().anyMatch(each -> Spelling.isTypo(metric, each))
        || filesByMetric.getOrDefault(metric, Set.of()).stream()
            .allMatch(file -> spelling.rival(file, Labels.NAME, metric).isPresent());
  }
}
