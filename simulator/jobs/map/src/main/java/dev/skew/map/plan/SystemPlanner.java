package dev.skew.map.plan;

import dev.skew.map.coverage.Components;
import dev.skew.map.coverage.Equivalents;
import dev.skew.map.coverage.MonitoringLoss;
import dev.skew.map.trial.AimedEvent;
import dev.skew.map.trial.Experiment;
import dev.skew.map.trial.RuleRuns;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.binding.Binding;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.assume.Alternative;
import dev.skew.rehearse.assume.SettingName;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.rehearse.tune.PlanTiming;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans the faults of a team's own system: the standard faults, which do not depend on the rules,
 * and the faults that are aimed at an alert. {@code RunOrder} decides which of them need to run.
 *
 * @param representatives the equivalent fault that runs in the place of each standard fault, by
 *     name
 */
public record SystemPlanner(
    TeamRules rules,
    Components components,
    SystemFaults faults,
    SystemEvents events,
    SystemScenarios builder,
    SystemVariants variants,
    Map<String, ApplicableFault> representatives)
    implements Planner {

  /**
   * Aims the catalogs at the system of an adoption.
   *
   * @param sections the sections of the system's file, from {@link ScenarioSections#system}
   */
  static SystemPlanner of(Adoption adoption, String sections, TeamRules rules) {
    Scenario system = adoption.system().orElseThrow().withMonitoring(adoption.profile());
    List<Binding> bindings = adoption.profile().metrics().allBindings(system.model());
    SystemFaults faults = new SystemFaults(system.name(), faultsOf(system, rules));
    Components components = new Components(system, faults.all());

    List<ApplicableFault> timely = faults.timely();
    List<SystemAims> aims =
        rules.testable().stream()
            .map(alert -> SystemAims.of(alert, bindings, timely, components))
            .toList();
    SystemTiming timing =
        new SystemTiming(aims, rules::mayPage, SteadyLoad.of(system), system.model());
    String withQueueSettings = QueueProducts.plannedFor(system, adoption).writeInto(sections);

    SystemScenarios builder = new SystemScenarios(system, withQueueSettings, timing);
    SystemVariants variants = new SystemVariants(builder);
    return new SystemPlanner(
        rules,
        components,
        faults,
        new SystemEvents(system, bindings, components),
        builder,
        variants,
        chooseRepresentatives(faults, components, rules, adoption, variants));
  }

  /** A fault that stops the monitoring lasts until a heartbeat can be missed. */
  private static List<ApplicableFault> faultsOf(Scenario system, TeamRules rules) {
    long millis =
        PlanTiming.wholeMinutes(
            rules.versions().values().stream()
                .flatMapToLong(each -> MonitoringLoss.pagesWithinMillis(each).stream())
                .max()
                .orElse(0));
    return ApplicableFaults.forMap(system).faults().stream()
        .map(each -> each.stopsMonitoring() ? each.lastingAtLeast(millis) : each)
        .toList();
  }

  private static Map<String, ApplicableFault> chooseRepresentatives(
      SystemFaults faults,
      Components components,
      TeamRules rules,
      Adoption adoption,
      SystemVariants variants) {
    List<List<AdoptedAlert>> alertsByVersion = new ArrayList<>();
    for (RuleSet version : rules.versions().values()) {
      alertsByVersion.add(
          version.alerts().stream()
              .filter(rule -> rules.untested(rule).isEmpty())
              .map(adoption::of)
              .toList());
    }
    List<ApplicableFault> runnable =
        faults.standard().stream()
            .filter(ApplicableFault::isTimely)
            .filter(each -> !components.isAdded(each.component()))
            .filter(each -> !components.isUnreached(each.component()))
            .toList();
    List<SettingName> assumed = variants.alternatives().stream().map(Alternative::name).toList();
    return new Equivalents(
            components, alertsByVersion, rules.current().routing(), runnable, assumed)
        .representatives();
  }

  public Scenario system() {
    return builder.system();
  }

  public SystemTiming timing() {
    return builder.timing();
  }

  @Override
  public List<PlannedScenario> scenarios(List<String> named) {
    List<Rule.Alerting> testable = rules.testable().stream().map(AdoptedAlert::rule).toList();
    Set<String> names = Set.copyOf(named.isEmpty() ? defaultsFor(testable) : named);
    List<ApplicableFault> selected =
        faults.timely().stream().filter(each -> names.contains(each.name())).toList();
    return selected.isEmpty() ? List.of() : List.of(builder.firstRuns(selected));
  }

  @Override
  public Experiment experiment(PlannedScenario planned) {
    return builder.experiment(planned);
  }

  @Override
  public List<String> resolve(List<String> names, List<String> planned) {
    return names.stream()
        .flatMap(name -> faults.selectedBy(name).stream())
        .map(ApplicableFault::name)
        .distinct()
        .toList();
  }

  @Override
  @SuppressWarnings(
      "ReferenceEquality") // equal alerts of two versions can read different recording rules
  public List<String> aimedAt(Rule.Alerting rule) {
    return timing().alerts().stream()
        .filter(alert -> alert.rule() == rule)
        .flatMap(
            alert -> alert.aimed().stream().filter(hit -> timing().canLastLongEnough(alert, hit)))
        .map(hit -> hit.fault().name())
        .distinct()
        .toList();
  }

  @Override
  public List<AimedEvent> eventsFor(Rule.Alerting rule) {
    return rules.testable().stream()
        .filter(alert -> alert.rule().equals(rule))
        .findFirst()
        .map(events::aimedAt)
        .orElse(List.of());
  }

  @Override
  public List<String> defaultsFor(List<Rule.Alerting> alerts) {
    Stream<String> standard = representatives.values().stream().map(ApplicableFault::name);
    Stream<String> aimed = alerts.stream().flatMap(alert -> aimedAt(alert).stream());
    return Stream.of(standard, aimed, testsOfHeartbeats())
        .flatMap(names -> names)
        .distinct()
        .toList();
  }

  /** Whether the earlier version of the rules calls for a fault. */
  boolean testsBaseline(ApplicableFault fault) {
    return Stream.ofNullable(rules.versions().get(RuleRuns.OLD))
        .flatMap(earlier -> earlier.alerts().stream())
        .anyMatch(
            rule ->
                rule.isHeartbeat()
                    ? fault.stopsMonitoring()
                    : aimedAt(rule).contains(fault.name()));
  }

  private Stream<String> testsOfHeartbeats() {
    boolean hasHeartbeat =
        rules.versions().values().stream()
            .flatMap(each -> each.alerts().stream())
            .anyMatch(Rule.Alerting::isHeartbeat);
    return faults.all().stream()
        .filter(each -> hasHeartbeat && each.stopsMonitoring())
        .map(ApplicableFault::name);
  }

  @Override
  public Optional<UntestedRule> untested(Rule.Alerting rule, List<PlannedScenario> scenarios) {
    return rules.untested(rule);
  }

  /** There is only one scenario, and all rules are about it. */
  @Override
  public boolean isLeftOut(Rule.Alerting rule, String scenario, boolean isRoutine) {
    return false;
  }
}
