package dev.skew.map.plan;

import dev.skew.map.plan.UntestedRule.Cause;
import dev.skew.map.trial.AimedEvent;
import dev.skew.map.trial.Experiment;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.binding.Binding;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.Plans;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.rehearse.tune.rule.RuleInputs;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Chooses built-in systems for rules, and aims their faults at them. */
final class BuiltInPlanner implements Planner {

  private final Adoption adoption;
  private final Model model;
  private final Optional<String> runtime;
  private final int rate;
  private final List<Binding> bindings;
  private final List<Placement> placements = new ArrayList<>();
  private final Map<PlannedSystem, FaultSelection> selections;
  private final Map<PlannedSystem, List<AimedEvent>> events = new TreeMap<>();
  private final IdentityHashMap<Rule.Alerting, UntestedRule> untested = new IdentityHashMap<>();
  private final IdentityHashMap<Rule.Alerting, Placement> placed = new IdentityHashMap<>();
  private final IdentityHashMap<Rule.Alerting, List<PlannedFault>> aimed = new IdentityHashMap<>();

  /**
   * A rule that can be tested.
   *
   * @param possible the systems that have its series
   * @param monitored the possible systems that it is about
   */
  private record Placement(
      String name,
      AdoptedAlert alert,
      RuleInputs inputs,
      Aiming aiming,
      List<PlannedSystem> possible,
      List<PlannedSystem> monitored) {}

  BuiltInPlanner(Adoption adoption, Model model, List<RuleSet> ruleSets) {
    this.adoption = adoption;
    this.model = model;
    this.runtime = adoption.plannedStack().map(each -> each.stack().runtime());
    this.bindings = adoption.profile().metrics().allBindings(model);
    for (RuleSet rules : ruleSets) {
      List<String> names = rules.names();
      for (int i = 0; i < names.size(); i++) {
        if (!rules.alerts().get(i).isHeartbeat()) {
          place(names.get(i), adoption.of(rules.alerts().get(i)));
        }
      }
    }
    this.rate = requestRate();
    this.selections = emptySelections();
    placements.forEach(this::aim);
  }

  private Map<PlannedSystem, FaultSelection> emptySelections() {
    Map<PlannedSystem, FaultSelection> empty = new TreeMap<>();
    Plans.ALL.forEach(system -> empty.put(system, new FaultSelection(system, rate)));
    return empty;
  }

  private void place(String name, AdoptedAlert alert) {
    Rule.Alerting rule = alert.rule();
    Optional<UntestedRule> excluded = UntestedRule.of(name, alert);
    if (excluded.isPresent()) {
      untested.put(rule, excluded.get());
      return;
    }
    RuleInputs inputs = new RuleInputs.Resolver(alert.groups()).of(rule);
    List<PlannedSystem> possible = SystemChoice.possible(alert);
    if (possible.isEmpty()) {
      String reason =
          SystemChoice.isPlanned(alert)
              ? "it combines the metrics of several systems; describe one that has all of them for --system"
              : "its system has no automatic plan; use a scenario that has it";
      untested.put(rule, new UntestedRule(name, Cause.NO_SERIES, reason));
    } else {
      List<PlannedSystem> monitored =
          SystemChoice.monitored(alert, runtime.isPresent()).stream()
              .filter(possible::contains)
              .toList();
      placements.add(
          new Placement(
              name, alert, inputs, new Aiming(alert, bindings, runtime), possible, monitored));
    }
  }

  private int requestRate() {
    RequestRate needed = new RequestRate();
    placements.stream()
        .filter(each -> each.monitored.contains(SystemChoice.APPLICATION))
        .forEach(each -> needed.add(each.aiming, SystemChoice.APPLICATION));
    return needed.value() > PlannedScenario.BASE_RATE && !monitorsSampledStore(needed.value())
        ? needed.value()
        : PlannedScenario.BASE_RATE;
  }

  /** Whether a sample would leave a rule on the load of the application's database untested. */
  private boolean monitorsSampledStore(int rate) {
    PlannedSystem system = SystemChoice.APPLICATION;
    Scenario sampled =
        new FaultSelection(system, rate).scenario(model, system.faults().subList(0, 1)).read();
    SampledRules rules = new SampledRules(List.of(sampled));
    return ModelFeature.WEIGHTED_STORES.isIn(model)
        ? placements.stream().anyMatch(each -> rules.reason(each.inputs).isPresent())
        : placements.stream()
            .flatMap(each -> each.monitored.stream())
            .map(PlannedSystem::job)
            .anyMatch(StoreUse.sampledStores(sampled)::contains);
  }

  private void aim(Placement rule) {
    List<PlannedFault> faults = new ArrayList<>();
    List<String> excesses = new ArrayList<>();
    for (PlannedSystem system : rule.monitored) {
      FaultSelection selection = selection(system);
      List<Aiming.Hit> hits = rule.aiming.hits(system.faults());
      faults.addAll(selection.aim(rule.inputs, hits, rule.aiming.noticed(system)));
      hits.forEach(each -> selection.excess(rule.inputs, each).ifPresent(excesses::add));
    }
    if (faults.isEmpty() && !excesses.isEmpty()) {
      untested.put(rule.alert.rule(), new UntestedRule(rule.name, Cause.TOO_LONG, excesses.get(0)));
      return;
    }
    placed.put(rule.alert.rule(), rule);
    aimed.put(rule.alert.rule(), faults);
    (SystemChoice.isAboutMachines(rule.alert) ? rule.monitored : rule.possible)
        .forEach(system -> selection(system).evaluate(rule.inputs));
  }

  private FaultSelection selection(PlannedSystem system) {
    return Objects.requireNonNull(selections.get(system));
  }

  @Override
  public Optional<UntestedRule> untested(Rule.Alerting rule, List<PlannedScenario> scenarios) {
    Placement placement = placed.get(rule);
    List<String> running = scenarios.stream().map(PlannedScenario::name).toList();
    if (placement != null
        && placement.possible.stream().noneMatch(each -> running.contains(each.label()))) {
      String reason = "no selected fault belongs to a system that it monitors";
      return Optional.of(new UntestedRule(placement.name, Cause.NO_SERIES, reason));
    }
    return Optional.ofNullable(untested.get(rule));
  }

  /**
   * A rule can notice the faults of a system for which it was not planned, but the routine events
   * and the traffic of that system say nothing about it. Nor do the faults of the application,
   * which runs on machines.
   */
  @Override
  public boolean isLeftOut(Rule.Alerting rule, String scenario, boolean isRoutine) {
    Placement placement = placed.get(rule);
    return placement != null
        && placement.possible.stream().noneMatch(each -> each.label().equals(scenario))
        && (isRoutine
            || placement.aiming.needsTraffic()
            || scenario.equals(SystemChoice.APPLICATION.label()));
  }

  @Override
  public List<String> aimedAt(Rule.Alerting rule) {
    return aimed.getOrDefault(rule, List.of()).stream().map(PlannedFault::name).toList();
  }

  @Override
  public List<AimedEvent> eventsFor(Rule.Alerting rule) {
    Placement placement = placed.get(rule);
    return placement == null
        ? List.of()
        : placement.monitored.stream()
            .flatMap(system -> events.computeIfAbsent(system, this::eventsOf).stream())
            .filter(each -> placement.aiming.isTestedBy(each.source(), each.fault()))
            .toList();
  }

  private List<AimedEvent> eventsOf(PlannedSystem system) {
    Map<CatalogEvent, PlannedFault> occurrences = system.events();
    List<CatalogEvent> sources = List.copyOf(occurrences.keySet());
    List<PlannedFault> adapted = scenario(system, List.copyOf(occurrences.values())).faults();
    return IntStream.range(0, sources.size())
        .mapToObj(i -> new AimedEvent(system.label(), sources.get(i), adapted.get(i), List.of()))
        .toList();
  }

  @Override
  public List<String> defaultsFor(List<Rule.Alerting> rules) {
    Map<PlannedSystem, FaultSelection> own = emptySelections();
    for (Placement rule : rules.stream().map(placed::get).filter(Objects::nonNull).toList()) {
      for (PlannedSystem system : rule.monitored) {
        Objects.requireNonNull(own.get(system))
            .aim(rule.inputs, rule.aiming.hits(system.faults()), rule.aiming.noticed(system));
      }
    }
    return defaults(own);
  }

  /** One outage shows a gap, so the other systems add theirs only without the application. */
  private static List<String> defaults(Map<PlannedSystem, FaultSelection> selections) {
    FaultSelection application = Objects.requireNonNull(selections.get(SystemChoice.APPLICATION));
    boolean hasApplication = !application.defaults(/* showsGaps= */ true).isEmpty();
    return selections.values().stream()
        .flatMap(each -> each.defaults(each.equals(application) || !hasApplication).stream())
        .map(PlannedFault::name)
        .toList();
  }

  @Override
  public List<String> resolve(List<String> names, List<String> planned) {
    List<String> known =
        Plans.ALL.stream().flatMap(each -> each.faults().stream()).map(PlannedFault::name).toList();
    for (String fault : names) {
      if (!known.contains(fault)) {
        throw new IllegalArgumentException(
            "unknown fault '%s'; the plan for these rules has %s; docs/reference/planned-faults.md lists all faults"
                .formatted(fault, planned.isEmpty() ? "none" : String.join(", ", planned)));
      }
    }
    return List.copyOf(names);
  }

  @Override
  public Experiment experiment(PlannedScenario planned) {
    return Experiment.byEntry(planned.read().withMonitoring(adoption.profile()));
  }

  @Override
  public List<PlannedScenario> scenarios(List<String> named) {
    List<String> names = named.isEmpty() ? defaults(selections) : named;
    List<PlannedScenario> scenarios = new ArrayList<>();
    selections.forEach(
        (system, selection) -> {
          List<PlannedFault> faults =
              named.isEmpty() && !selection.isMonitored()
                  ? List.of()
                  : system.faults().stream().filter(each -> names.contains(each.name())).toList();
          if (!faults.isEmpty()) {
            scenarios.add(scenario(system, faults));
          }
        });
    return List.copyOf(scenarios);
  }

  /** The application gets the team's names and runtime. */
  private PlannedScenario scenario(PlannedSystem system, List<PlannedFault> faults) {
    PlannedScenario planned = selection(system).scenario(model, faults);
    if (!system.equals(SystemChoice.APPLICATION)) {
      return planned;
    }
    String topology =
        runtime.flatMap(name -> withRuntime(planned.topology(), name)).orElse(planned.topology());
    PlannedScenario named =
        ServiceNames.adapt(planned.withTopology(topology), adoption.profile(), runtime.isPresent());
    QueueProducts queues = QueueProducts.plannedFor(named.only(List.of()).read(), adoption);
    return named.withTopology(queues.writeInto(named.topology()));
  }

  private Optional<String> withRuntime(String topology, String name) {
    return Plugins.of(TuningSupport.class).stream()
        .flatMap(each -> each.withRuntime(topology, name, rate).stream())
        .findFirst();
  }
}
