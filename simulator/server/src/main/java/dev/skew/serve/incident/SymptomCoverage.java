package dev.skew.serve.incident;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.incident.draft.ReplayKind;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.meter.Signal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a symptom replay tests a rule. It moves only the requests and the probes, so a
 * rule on anything else stays silent whatever it would have done in the incident.
 */
final class SymptomCoverage {

  /**
   * The contents of {@code symptoms.json}. The strings are patterns of metric names.
   *
   * @param signals those that a symptom drives, under whatever name the profile gives them
   * @param unbound metrics that it drives and that belong to no signal
   * @param latency those of both that a failed request need not move
   * @param metadata metrics that rules join for their labels
   */
  record Catalog(Set<Signal> signals, String unbound, String latency, String metadata) {}

  private static final Catalog CATALOG =
      Documents.read(BundledText.read(SymptomCoverage.class, "symptoms.json"), Catalog.class);

  private final Set<String> bound;
  private final Set<String> written;
  private final SelectorCoverage coverage;
  private final boolean isSymptom;
  private final boolean hasLatency;

  SymptomCoverage(IncidentDocument incident, Scenario scenario, List<RuleGroup> groups) {
    this.bound =
        scenario.monitoring().metrics().allBindings(scenario.model()).stream()
            .filter(binding -> CATALOG.signals().contains(binding.signal()))
            .flatMap(binding -> binding.sampleNames().stream())
            .collect(Collectors.toSet());
    this.written =
        groups.stream()
            .flatMap(group -> group.rules().stream())
            .flatMap(rule -> SelectorCoverage.metricsWrittenBy(rule).stream())
            .collect(Collectors.toSet());
    this.coverage = new SelectorCoverage(groups, List.of());
    this.isSymptom = incident.replays(ReplayKind.SYMPTOM);
    this.hasLatency =
        !incident.findings().isEmpty()
            || (incident.impact() != null && incident.impact().latency() != null);
  }

  /** Why the silence of a rule proves nothing; empty if the symptom drives all that it reads. */
  Optional<String> untested(Rule rule) {
    List<String> read =
        Stream.concat(Stream.of(rule), coverage.dependencies(rule.expression()).stream())
            .flatMap(each -> ExprTrees.walk(each.expression(), Expr.VectorSelector.class))
            .map(SymptomCoverage::name)
            .filter(name -> !written.contains(name))
            .toList();
    List<String> measured =
        read.stream().filter(name -> !name.matches(CATALOG.metadata())).toList();
    return (measured.isEmpty() ? read : measured)
        .stream()
            .filter(name -> isSymptom && !isDriven(name))
            .findFirst()
            .map(name -> "the replayed symptom does not drive " + name);
  }

  private boolean isDriven(String name) {
    return (bound.contains(name) || name.matches(CATALOG.unbound()))
        && (hasLatency || !name.matches(CATALOG.latency()));
  }

  private static String name(Expr.VectorSelector selector) {
    return selector.allMatchers().stream()
        .filter(matcher -> matcher.name().equals(Labels.NAME))
        .map(LabelMatcher::value)
        .findFirst()
        .orElse("all that it reads");
  }
}
