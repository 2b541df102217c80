package dev.skew.map.coverage;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.SystemSeries;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.tune.rule.RuleInputs;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restricts a suggested rule to a team's own series, as the team's rules do. On a shared
 * Prometheus, a rule without that would page for other teams, or be kept silent by their traffic.
 */
final class TeamScope {
  private static final String JOB = "job";
  private static final String NAMESPACE = "namespace";
  private static final String EXPORTED_NAMESPACE = "exported_namespace";
  private static final List<String> INSTALLATION = List.of("cluster", "env", "environment");

  private final List<VectorSelector> selectors;
  private final Scenario system;

  /** The labels of the system's series, without adopted names. Never iterated. */
  private final Map<String, List<Labels>> seriesByMetric;

  TeamScope(Scenario system, RuleSet team, SystemSeries.Lister lister) {
    RuleInputs.Resolver inputs = new RuleInputs.Resolver(team.groups());
    this.system = system;
    this.selectors =
        team.alerts().stream()
            .flatMap(each -> inputs.of(each).selectors().stream())
            .filter(each -> !each.metric().contains(":"))
            .toList();
    this.seriesByMetric =
        lister.byTarget(system, metric -> true).values().stream()
            .flatMap(List::stream)
            .collect(Collectors.groupingBy(Labels::metric));
  }

  /** The expression as the team would write it. */
  Expr apply(Expr expression) {
    return ExprEdits.replaceSelectors(expression, each -> with(each, matchersFor(each.metric())));
  }

  /**
   * The expression as runs evaluate it. A name that only the rules state is taken to cover the
   * whole system, whose series lack it.
   */
  Expr applyStated(Expr expression) {
    return ExprEdits.replaceSelectors(
        expression,
        each ->
            with(
                each,
                matchersFor(each.metric()).stream()
                    .filter(matcher -> seriesOf(each.metric()).stream().anyMatch(matcher::matches))
                    .toList()));
  }

  private List<Labels> seriesOf(String metric) {
    return seriesByMetric.getOrDefault(metric, List.of());
  }

  private static VectorSelector with(VectorSelector selector, List<LabelMatcher> scope) {
    return selector.withMatchers(
        Stream.concat(scope.stream(), selector.matchers().stream()).toList());
  }

  private List<LabelMatcher> matchersFor(String metric) {
    List<LabelMatcher> matchers = new ArrayList<>();
    for (String label : INSTALLATION) {
      if (isUsual(label)) {
        mostCommon(matchersOn(label)).ifPresent(matchers::add);
      }
    }
    namespace(metric).or(() -> jobs(metric)).ifPresent(matchers::add);
    return matchers;
  }

  private boolean isUsual(String label) {
    return 2 * matchersOn(label).count() > selectors.size();
  }

  private Stream<LabelMatcher> matchersOn(String... labels) {
    return selectors.stream()
        .flatMap(each -> each.matchers().stream())
        .filter(each -> !each.isNegated() && List.of(labels).contains(each.name()));
  }

  /**
   * A namespace that the system states is preferred, because rules can also watch those of others.
   */
  private Optional<LabelMatcher> namespace(String metric) {
    String label = namespaceLabel(metric);
    boolean isStated =
        DiscoveredTarget.of(system).stream()
            .anyMatch(each -> each.isPod() && !each.pod().namespace().equals("default"));
    List<LabelMatcher> candidates =
        matchersOn(NAMESPACE, EXPORTED_NAMESPACE)
            .map(each -> LabelMatcher.of(each.kind(), label, each.value()))
            .toList();
    return mostCommon(
            candidates.stream().filter(each -> seriesOf(metric).stream().anyMatch(each::matches)))
        .or(
            () ->
                mostCommon(candidates.stream())
                    .filter(any -> !isStated && 2 * candidates.size() >= selectors.size()));
  }

  /** A shared exporter has a namespace of its own, which can move that of its series aside. */
  private String namespaceLabel(String metric) {
    boolean isMovedAside = seriesOf(metric).stream().anyMatch(each -> each.has(EXPORTED_NAMESPACE));
    return selectors.stream()
        .filter(each -> TeamMetrics.prefix(each.metric()).equals(TeamMetrics.prefix(metric)))
        .flatMap(each -> each.matchers().stream())
        .map(LabelMatcher::name)
        .filter(List.of(NAMESPACE, EXPORTED_NAMESPACE)::contains)
        .findFirst()
        .orElse(isMovedAside ? EXPORTED_NAMESPACE : NAMESPACE);
  }

  /**
   * The jobs of the system's services, if the team selects by job and all of them have one of their
   * own.
   */
  private Optional<LabelMatcher> jobs(String metric) {
    Set<String> jobs = new TreeSet<>();
    for (DiscoveredTarget target : DiscoveredTarget.of(system)) {
      boolean isOwnServer =
          target.job().label().equals(target.role())
              && !target.job().equals(ScrapeJob.CLIENT)
              && !target.job().describesOthers();
      if (isOwnServer && !DraftFacts.of(system).added().contains(target.service())) {
        target
            .resolveIfValid(system.monitoring())
            .ifPresent(each -> jobs.add(each.labels().get(JOB)));
      }
    }
    jobs.retainAll(
        seriesOf(metric).stream().map(each -> each.get(JOB)).collect(Collectors.toSet()));
    boolean areTheTeams = matchersOn(JOB).anyMatch(each -> jobs.stream().anyMatch(each::matches));
    if (!isUsual(JOB) || !areTheTeams) {
      return Optional.empty();
    }
    return Optional.of(
        jobs.size() == 1
            ? LabelMatcher.equal(JOB, jobs.iterator().next())
            : LabelMatcher.of(
                LabelMatcher.Kind.MATCH,
                JOB,
                jobs.stream()
                    .map(job -> job.replaceAll("[^\\w/-]", "."))
                    .collect(Collectors.joining("|"))));
  }

  private static Optional<LabelMatcher> mostCommon(Stream<LabelMatcher> matchers) {
    return matchers
        .collect(Collectors.groupingBy(each -> each, LinkedHashMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }
}
