package dev.skew.rehearse.tune.advice;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.tune.PlanTiming;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.PlannedSystem.Subject;
import dev.skew.rehearse.tune.Plans;
import dev.skew.rehearse.tune.advice.UntestedRule.Cause;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleInputs;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Selects the systems whose metrics a set of rules reads, and sizes their runs. */
final class Planner {

  /** A selector that matches this many jobs, such as {@code up}, is about no particular system. */
  private static final int GENERIC_JOBS = 4;

  private static final PlannedSystem APPLICATION = Plans.about(Subject.APPLICATION);
  private static final PlannedSystem CLIENTS = Plans.about(Subject.CLIENTS);
  private static final PlannedSystem CLOCKS = Plans.about(Subject.CLOCKS);
  private static final PlannedSystem HOSTS = Plans.about(Subject.HOSTS);

  private final MonitoringProfile profile;
  private final List<Labels> allSeries;
  private final List<Labels> applicationSeries;
  private final Map<String, List<Labels>> seriesByJob;
  private final Map<String, Long> scrapeMillisByJob;
  private final Set<PlannedSystem> selected = new TreeSet<>();
  private final Map<PlannedSystem, List<RuleInputs>> evaluated = new TreeMap<>();
  private final IdentityHashMap<Rule.Alerting, UntestedRule> untested = new IdentityHashMap<>();
  private final Map<VectorSelector, Set<PlannedSystem>> systemsBySelector = new HashMap<>();

  private final IdentityHashMap<Rule.Alerting, Placement> placed = new IdentityHashMap<>();

  /** The scenarios that have the series of a rule. */
  private record Placement(String rule, List<String> scenarios) {}

  Planner(MonitoringProfile profile) {
    this.profile = profile;
    Map<String, List<Labels>> examples = ReferenceSeries.byJobWithExamples(profile);
    this.allSeries = examples.values().stream().flatMap(List::stream).toList();
    this.applicationSeries =
        Stream.of("service", APPLICATION.job(), "node", "client")
            .flatMap(job -> examples.getOrDefault(job, List.of()).stream())
            .toList();
    this.seriesByJob = ReferenceSeries.byJob(profile);
    this.scrapeMillisByJob = ReferenceSeries.scrapeMillisByJob(profile);
  }

  void add(RuleSet ruleSet) {
    RuleInputs.Resolver resolver = new RuleInputs.Resolver(ruleSet.groups());
    SelectorCoverage everything =
        new SelectorCoverage(ruleSet.groups(), allSeries, scrapeMillisByJob);
    SelectorCoverage planned =
        coverage(
            ruleSet, Plans.ALL.stream().flatMap(each -> each.jobs().stream()).distinct().toList());
    Map<PlannedSystem, SelectorCoverage> bySystem = new TreeMap<>();
    for (PlannedSystem system : Plans.ALL) {
      List<String> jobs =
          new ArrayList<>(system.subject() == Subject.SERVERS ? system.jobs() : List.of("service"));
      jobs.addAll(List.of("node", "client"));
      bySystem.put(
          system,
          system.equals(APPLICATION)
              ? new SelectorCoverage(ruleSet.groups(), applicationSeries, scrapeMillisByJob)
              : coverage(ruleSet, jobs));
    }
    List<String> names = ruleSet.names();
    for (int i = 0; i < names.size(); i++) {
      Rule.Alerting rule = ruleSet.alerts().get(i);
      if (ExpressionTraits.isHeartbeat(rule)) {
        continue;
      }
      RuleCoverage coverage = everything.of(rule);
      RuleInputs inputs = resolver.of(rule);
      List<PlannedSystem> possible =
          bySystem.entrySet().stream()
              .filter(each -> each.getValue().of(rule).isTestable())
              .map(Map.Entry::getKey)
              .toList();
      if (!coverage.isTestable()) {
        untested.put(
            rule,
            new UntestedRule(
                names.get(i), Cause.NO_SERIES, coverage.reason(), unknownMetric(coverage)));
      } else if (inputs.excess().isPresent()) {
        untested.put(rule, new UntestedRule(names.get(i), Cause.TOO_LONG, inputs.excess().get()));
      } else if (possible.isEmpty() && !planned.of(rule).isTestable()) {
        String reason = "its system has no automatic plan; use a scenario that has it";
        untested.put(rule, new UntestedRule(names.get(i), Cause.NO_SERIES, reason));
      } else if (possible.isEmpty()) {
        String reason =
            "it combines the metrics of several systems; use a scenario that has all of them";
        untested.put(rule, new UntestedRule(names.get(i), Cause.NO_SERIES, reason));
      } else {
        select(inputs, possible);
        placed.put(
            rule,
            new Placement(names.get(i), possible.stream().map(PlannedSystem::label).toList()));
      }
    }
  }

  private void select(RuleInputs inputs, List<PlannedSystem> possible) {
    Set<PlannedSystem> read = new TreeSet<>();
    for (VectorSelector each : inputs.selectors()) {
      read.addAll(systemsBySelector.computeIfAbsent(each, this::systemsOf));
    }

    boolean isAboutClocks = read.equals(Set.of(CLOCKS));
    for (PlannedSystem system : possible) {
      if (read.contains(system)) {
        selected.add(system);
      }
      if (!isAboutClocks || read.contains(system)) {
        evaluated.computeIfAbsent(system, key -> new ArrayList<>()).add(inputs);
      }
    }
  }

  private Set<PlannedSystem> systemsOf(VectorSelector selector) {
    List<LabelMatcher> matchers = selector.allMatchers();
    Set<PlannedSystem> systems = new TreeSet<>();
    for (PlannedSystem system : Plans.ALL) {
      if (system.jobs().stream()
          .flatMap(job -> series(job).stream())
          .anyMatch(series -> matchers.stream().allMatch(each -> each.matches(series)))) {
        systems.add(system);
      }
    }
    // The smaller plans are preferred, so an application runs only for series that they lack.
    if (systems.isEmpty()
        && applicationSeries.stream()
            .anyMatch(series -> matchers.stream().allMatch(each -> each.matches(series)))) {
      return Set.of(APPLICATION);
    }
    // A client metric can single out backends, as with server_address="etcd".
    List<PlannedSystem> backends =
        series("client").stream()
            .filter(series -> matchers.stream().allMatch(each -> each.matches(series)))
            .map(Planner::backend)
            .toList();
    if (!backends.contains(CLIENTS)) {
      systems.remove(CLIENTS);
      systems.addAll(backends);
    }
    boolean isAboutHosts =
        selector.metric().matches("up|scrape_.*|process_.*|node_boot_time_seconds");
    systems.remove(isAboutHosts ? CLOCKS : HOSTS);
    return isAboutHosts && systems.size() >= GENERIC_JOBS ? Set.of(HOSTS) : systems;
  }

  private static PlannedSystem backend(Labels client) {
    String destination = client.get(client.has("destination") ? "destination" : "server_address");
    return Plans.ALL.stream()
        .filter(system -> system.subject() == Subject.SERVERS && system.job().equals(destination))
        .findFirst()
        .orElse(CLIENTS);
  }

  private SelectorCoverage coverage(RuleSet ruleSet, Collection<String> jobs) {
    return new SelectorCoverage(
        ruleSet.groups(),
        jobs.stream().flatMap(job -> series(job).stream()).toList(),
        scrapeMillisByJob);
  }

  private List<Labels> series(String job) {
    return seriesByJob.getOrDefault(job, List.of());
  }

  private static Optional<String> unknownMetric(RuleCoverage coverage) {
    return coverage.gaps().stream()
        .filter(gap -> gap.cause() == Gap.Cause.UNKNOWN_METRIC)
        .flatMap(gap -> ExpressionTraits.metrics(gap.expression()).stream())
        .findFirst();
  }

  Optional<UntestedRule> untested(Rule.Alerting rule, List<PlannedScenario> scenarios) {
    Placement placement = placed.get(rule);
    if (placement != null
        && scenarios.stream().noneMatch(each -> placement.scenarios.contains(each.name()))) {
      String reason = "no selected fault belongs to a system that it monitors";
      return Optional.of(new UntestedRule(placement.rule, Cause.NO_SERIES, reason));
    }
    return Optional.ofNullable(untested.get(rule));
  }

  List<PlannedScenario> scenarios(Model model) {
    return selected.stream().map(system -> scenario(system, model)).toList();
  }

  private PlannedScenario scenario(PlannedSystem system, Model model) {
    PlanTiming timing = PlanTiming.of(evaluated.getOrDefault(system, List.of()));
    Map<PlannedFault, Long> faults = new HashMap<>();
    system.faults().stream()
        .filter(
            each -> each.use().map(use -> use.choice().isEmpty() || use.isAlways()).orElse(true))
        .filter(each -> !each.command().contains("scrape drop"))
        .forEach(each -> faults.put(each, timing.faultMillis()));
    PlannedScenario planned =
        PlannedScenario.of(system, model, PlannedScenario.BASE_RATE, timing, faults);
    return system.equals(APPLICATION) ? ServiceNames.adapt(planned, profile) : planned;
  }
}
