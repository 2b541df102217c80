package dev.skew.rehearse.tune.advice;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.adopt.Reading;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.Model;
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
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Selects the systems whose metrics a set of rules reads, and sizes their runs. */
final class Planner {

  /** A selector that matches this many jobs, such as {@code up}, is about no particular system. */
  private static final int GENERIC_JOBS = 4;

  private static final PlannedSystem APPLICATION = Plans.about(Subject.APPLICATION);
  private static final PlannedSystem CLIENTS = Plans.about(Subject.CLIENTS);
  private static final PlannedSystem CLOCKS = Plans.about(Subject.CLOCKS);
  private static final PlannedSystem HOSTS = Plans.about(Subject.HOSTS);

  private final Adoption adoption;
  private final Set<PlannedSystem> selected = new TreeSet<>();
  private final Map<PlannedSystem, List<RuleInputs>> evaluated = new TreeMap<>();
  private final IdentityHashMap<Rule.Alerting, UntestedRule> untested = new IdentityHashMap<>();
  private final IdentityHashMap<Rule.Alerting, Placement> placed = new IdentityHashMap<>();

  /** The scenarios that have the series of a rule. */
  private record Placement(String rule, List<String> scenarios) {}

  Planner(Adoption adoption) {
    this.adoption = adoption;
  }

  /** Whether the scenario of a system has a target. */
  private static boolean has(PlannedSystem system, DiscoveredTarget target) {
    String job = target.job().label();
    if (job.equals("node") || job.equals("client")) {
      return true;
    }
    if (ReferenceSeries.isOfApplication(target)) {
      return system.equals(APPLICATION);
    }
    return system.subject() == Subject.SERVERS
        ? system.jobs().contains(job)
        : job.equals("service");
  }

  void add(RuleSet ruleSet) {
    List<String> names = ruleSet.names();
    for (int i = 0; i < names.size(); i++) {
      Rule.Alerting rule = ruleSet.alerts().get(i);
      if (ExpressionTraits.isHeartbeat(rule)) {
        continue;
      }
      AdoptedAlert alert = adoption.of(rule);
      RuleCoverage coverage = alert.coverage();
      RuleInputs inputs = new RuleInputs.Resolver(alert.groups()).of(rule);
      List<PlannedSystem> possible =
          Plans.ALL.stream()
              .filter(
                  each ->
                      coverage.isTestable()
                          && alert.coverage(target -> has(each, target)).isTestable())
              .toList();
      if (!coverage.isTestable()) {
        untested.put(
            rule,
            new UntestedRule(
                names.get(i), Cause.NO_SERIES, alert.reason(List.of()), unknownMetric(coverage)));
      } else if (inputs.excess().isPresent()) {
        untested.put(rule, new UntestedRule(names.get(i), Cause.TOO_LONG, inputs.excess().get()));
      } else if (possible.isEmpty()
          && !alert
              .coverage(target -> Plans.ALL.stream().anyMatch(each -> has(each, target)))
              .isTestable()) {
        String reason = "its system has no automatic plan; use a scenario that has it";
        untested.put(rule, new UntestedRule(names.get(i), Cause.NO_SERIES, reason));
      } else if (possible.isEmpty()) {
        String reason =
            "it combines the metrics of several systems; use a scenario that has all of them";
        untested.put(rule, new UntestedRule(names.get(i), Cause.NO_SERIES, reason));
      } else {
        select(alert, inputs, possible);
        placed.put(
            rule,
            new Placement(names.get(i), possible.stream().map(PlannedSystem::label).toList()));
      }
    }
  }

  private void select(AdoptedAlert alert, RuleInputs inputs, List<PlannedSystem> possible) {
    Set<PlannedSystem> read = new TreeSet<>();
    alert.readings().stream()
        .collect(Collectors.groupingBy(Reading::selector, LinkedHashMap::new, Collectors.toList()))
        .forEach((selector, readings) -> read.addAll(systemsOf(selector, readings)));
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

  private static Set<PlannedSystem> systemsOf(VectorSelector selector, List<Reading> readings) {
    Set<PlannedSystem> systems = new TreeSet<>();
    for (PlannedSystem system : Plans.ALL) {
      if (readings.stream()
          .anyMatch(each -> !each.isOfApplication() && system.jobs().contains(each.job()))) {
        systems.add(system);
      }
    }
    // The smaller plans are preferred, so an application runs only for series that they lack.
    if (systems.isEmpty() && readings.stream().anyMatch(Reading::isOfApplication)) {
      return Set.of(APPLICATION);
    }
    // A client metric can single out backends, as with server_address="etcd".
    List<PlannedSystem> backends =
        readings.stream()
            .filter(each -> each.job().equals("client"))
            .flatMap(each -> each.series().stream())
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
    return system.equals(APPLICATION) ? ServiceNames.adapt(planned, adoption.profile()) : planned;
  }
}
