package dev.skew.alerts.advice;

import dev.skew.alerts.coverage.Components;
import dev.skew.alerts.coverage.Equivalents;
import dev.skew.alerts.coverage.PresumedPages;
import dev.skew.alerts.trial.AimedEvent;
import dev.skew.alerts.trial.Experiment;
import dev.skew.alerts.trial.RuleRuns;
import dev.skew.kernel.Batches;
import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.rehearse.tune.PlanTiming;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.RoutineEvent;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.rule.Severity;
import dev.skew.world.fault.TimelineEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Plans the faults of a team's own system: the standard ones, which do not depend on the rules, and
 * those that are aimed at a rule. {@link RunOrder} decides which of them need to run.
 */
final class SystemPlanner implements Planner {
  /**
   * Longer ranges are filled with history, and lengthen a fault only if it fires nothing sooner.
   */
  private static final long SHORT_WINDOW_MILLIS = 5 * 60_000;

  private static final long STARTUP_MILLIS = 2 * 60_000;

  /** Selects every applicable fault, unless a component has this name. */
  private static final String ALL = "all";

  /** The limit of a scenario file. */
  private static final int MAX_ENTRIES = 1_000;

  private final Scenario system;
  private final String topology;
  private final Map<Integer, RuleSet> ruleSets = new TreeMap<>();
  private final Routing routing;
  private final PresumedPages presumed;
  private final List<Workload> workloads;
  private final int rate;
  private final Map<String, ApplicableFault> faults = new LinkedHashMap<>();
  private final List<RoutineEvent> events;
  private final SystemEvents catalogEvents;
  private final Components components;
  private final List<SystemAims> aims = new ArrayList<>();
  private final IdentityHashMap<Rule.Alerting, UntestedRule> untested = new IdentityHashMap<>();
  private final IdentityHashMap<Rule.Alerting, List<String>> aimed = new IdentityHashMap<>();
  private final Map<String, ApplicableFault> representatives;

  /**
   * @param topology the sections of its file, as {@link ScenarioSections#system} gives them
   */
  SystemPlanner(Adoption adoption, String topology, RuleSet current, Optional<RuleSet> against) {
    ruleSets.put(RuleRuns.TUNED, current);
    against.ifPresent(old -> ruleSets.put(RuleRuns.OLD, old));
    this.system = adoption.system().orElseThrow().withMonitoring(adoption.profile());
    this.topology = QueueProducts.plannedFor(system, adoption).writeInto(topology);
    this.routing = current.routing();
    this.presumed = new PresumedPages(ruleSets);
    this.workloads = steady(system);
    this.rate =
        (int)
            Math.max(
                1,
                workloads.stream()
                    .mapToDouble(
                        each ->
                            each.arrival() instanceof Workload.Arrival.Open open
                                ? open.perSecond()
                                : 0)
                    .sum());
    ApplicableFaults applicable = ApplicableFaults.of(system);
    List<ApplicableFault> all = applicable.faults();
    all.forEach(each -> faults.put(each.name(), each));
    this.events = applicable.events();
    this.components = new Components(system, all);
    List<ApplicableFault> timely = all.stream().filter(ApplicableFault::isTimely).toList();
    List<Binding> bindings = adoption.profile().metrics().allBindings(system.model());
    this.catalogEvents = new SystemEvents(system, bindings, components);
    for (RuleSet rules : ruleSets.values()) {
      List<String> names = rules.names();
      for (int i = 0; i < names.size(); i++) {
        if (!ExpressionTraits.isHeartbeat(rules.alerts().get(i))) {
          aim(names.get(i), adoption.of(rules.alerts().get(i)), bindings, timely);
        }
      }
    }
    this.representatives =
        new Equivalents(
                components,
                ruleSets.values().stream()
                    .map(
                        rules ->
                            rules.alerts().stream()
                                .filter(each -> !untested.containsKey(each))
                                .map(adoption::of)
                                .toList())
                    .toList(),
                routing,
                mapped().stream().filter(ApplicableFault::isTimely).toList())
            .representatives();
  }

  /**
   * The workloads of the middle of the scenario never stop; the others are events of its timeline.
   */
  private static List<Workload> steady(Scenario system) {
    Duration middle = system.duration().dividedBy(2);
    List<Workload> running =
        system.workloads().stream()
            .filter(each -> each.start().compareTo(middle) <= 0)
            .filter(
                each ->
                    Objects.requireNonNullElse(each.stop(), system.duration()).compareTo(middle)
                        > 0)
            .toList();
    return (running.isEmpty() ? system.workloads() : running)
        .stream().map(each -> each.withStop(null)).toList();
  }

  private void aim(
      String name, AdoptedAlert alert, List<Binding> bindings, List<ApplicableFault> all) {
    Optional<UntestedRule> excluded = UntestedRule.of(name, alert);
    if (excluded.isPresent()) {
      untested.put(alert.rule(), excluded.get());
    } else {
      SystemAims own = SystemAims.of(alert, bindings, all, components);
      aims.add(own);
      aimed.put(
          alert.rule(),
          own.hits().stream()
              .filter(hit -> own.millisFor(hit, rate) > 0)
              .map(hit -> hit.fault().name())
              .distinct()
              .toList());
    }
  }

  Scenario system() {
    return system;
  }

  /** The team's rules and any earlier ones, by their index in an outcome. */
  Map<Integer, RuleSet> ruleSets() {
    return ruleSets;
  }

  PresumedPages presumed() {
    return presumed;
  }

  Components components() {
    return components;
  }

  List<String> events() {
    return Stream.concat(events.stream().map(RoutineEvent::label), catalogEvents.names().stream())
        .toList();
  }

  @Override
  public List<AimedEvent> eventsFor(Rule.Alerting rule) {
    return aims.stream()
        .filter(each -> each.alert().rule().equals(rule))
        .limit(1)
        .flatMap(each -> catalogEvents.aimedAt(each.alert()).stream())
        .toList();
  }

  /** Every fault of the catalogs that applies to the system. */
  List<ApplicableFault> applicable() {
    return List.copyOf(faults.values());
  }

  /** The standard faults. Two catalogs can have the same command, which runs once. */
  List<ApplicableFault> mapped() {
    Map<String, ApplicableFault> byCommand = new LinkedHashMap<>();
    faults.values().stream()
        .filter(ApplicableFault::isMapped)
        .forEach(
            each -> byCommand.merge(each.fault().command(), each, ApplicableFault::orIncidentOf));
    return List.copyOf(byCommand.values());
  }

  ApplicableFault fault(String name) {
    return Objects.requireNonNull(faults.get(name), name);
  }

  /** By the name of each fault of the map, the one that runs in its place. */
  Map<String, ApplicableFault> representatives() {
    return representatives;
  }

  /** Labels of its series can decide the route of an alert, so only a low severity rules it out. */
  boolean mayPage(Rule.Alerting rule) {
    boolean isTemplated =
        rule.labels().entrySet().stream()
            .anyMatch(each -> Severity.isLabel(each.getKey()) && !each.getValue().isConstant());
    return isTemplated
        || presumed.includes(rule)
        || Severity.of(rule) == Severity.CRITICAL
        || PagingPolicy.whyNotPaging(routing, SelectorCoverage.staticLabels(rule)).isEmpty();
  }

  @Override
  public List<String> resolve(List<String> names, List<String> planned) {
    Set<String> all = new LinkedHashSet<>();
    for (String name : names) {
      List<String> own =
          faults.containsKey(name)
              ? List.of(name)
              : mapped().stream()
                  .filter(each -> each.component().equals(name))
                  .map(ApplicableFault::name)
                  .toList();
      if (own.isEmpty() && name.equals(ALL)) {
        all.addAll(faults.keySet());
        continue;
      }
      if (own.isEmpty()) {
        throw new IllegalArgumentException(
            "%s has no fault or component '%s'%s; skew tune --dry-run lists the faults of a system"
                .formatted(
                    system.name(),
                    name,
                    Suggestions.closest(name, faults.keySet())
                        .map(" (did you mean %s?)"::formatted)
                        .orElse("")));
      }
      if (own.stream().map(this::fault).noneMatch(ApplicableFault::isTimely)) {
        throw new IllegalArgumentException(
            name + " hits a job that runs less than hourly; give it a shorter schedule to test it");
      }
      all.addAll(own);
    }
    return List.copyOf(all);
  }

  @Override
  public List<String> aimedAt(Rule.Alerting rule) {
    return aimed.getOrDefault(rule, List.of());
  }

  @Override
  public List<String> defaultsFor(List<Rule.Alerting> rules) {
    return Stream.concat(
            representatives.values().stream().map(ApplicableFault::name),
            rules.stream().flatMap(each -> aimedAt(each).stream()))
        .distinct()
        .toList();
  }

  @Override
  public Optional<UntestedRule> untested(Rule.Alerting rule, List<PlannedScenario> scenarios) {
    return Optional.ofNullable(untested.get(rule));
  }

  @Override
  public boolean isLeftOut(Rule.Alerting rule, String scenario, boolean isRoutine) {
    return false;
  }

  @Override
  public List<PlannedScenario> scenarios(List<String> named) {
    Set<String> names =
        Set.copyOf(
            named.isEmpty()
                ? defaultsFor(aims.stream().map(each -> each.alert().rule()).toList())
                : named);
    Map<String, Long> millis = new LinkedHashMap<>();
    faults.keySet().stream()
        .filter(name -> names.contains(name) && fault(name).isTimely())
        .forEach(name -> millis.put(name, firstMillis(name)));
    return millis.isEmpty() ? List.of() : List.of(scenario(millis));
  }

  /** The length of the first run of a fault, whichever other faults are planned. */
  Duration firstDuration(String name) {
    return Duration.ofMillis(warmUpMillis() + firstMillis(name) + PlanTiming.RECOVERY_MILLIS);
  }

  /**
   * How long a fault lasts at first: until the rules that it is aimed at have filled a short range.
   */
  private long firstMillis(String name) {
    long buildUp = FaultSelection.buildUpMillis(fault(name).fault());
    long millis = Math.max(PlanTiming.MIN_FAULT_MILLIS, buildUp + SHORT_WINDOW_MILLIS);
    for (SystemAims each : aims) {
      long window = Math.min(each.inputs().windowMillis(), PlanTiming.MAX_FAULT_WINDOW_MILLIS);
      long deferred = PlanTiming.wholeMinutes(Math.max(0, window - SHORT_WINDOW_MILLIS));
      millis = Math.max(millis, each.millisFor(name, each.hits(), rate) - deferred);
    }
    return millis;
  }

  /**
   * When every fault starts. In frozen models this follows the ranges of the rules, so that
   * removing one rule can move the fault against the scrapes and requests that all others see.
   */
  private long warmUpMillis() {
    long lastStartMinutes =
        workloads.stream().mapToLong(each -> each.start().toMinutes()).max().orElse(0);
    long window =
        ModelFeature.FIXED_WARM_UP.isIn(system.model())
            ? SHORT_WINDOW_MILLIS
            : Math.min(longestWindowMillis(), SHORT_WINDOW_MILLIS);
    return lastStartMinutes * 60_000 + STARTUP_MILLIS + PlanTiming.wholeMinutes(window);
  }

  private long longestWindowMillis() {
    return aims.stream().mapToLong(each -> each.inputs().windowMillis()).max().orElse(0);
  }

  /** How long a fault must last for those of some rules that are aimed at it. */
  long aimedMillis(String name, Predicate<Rule.Alerting> isSelected) {
    return aims.stream()
        .filter(each -> isSelected.test(each.alert().rule()))
        .mapToLong(each -> each.millisFor(name, each.hits(), rate))
        .max()
        .orElse(0);
  }

  /**
   * How long a fault must last until no rule can page for it or, if users are not hurt, warn of it.
   *
   * @param hurts whether it hurts users, so that any rule may notice it
   */
  long pagingMillis(String name, boolean hurts) {
    Aiming.Hit any = new Aiming.Hit(fault(name).fault(), 0, 0);
    return aims.stream()
        .filter(each -> !hurts || mayPage(each.alert().rule()))
        .flatMapToLong(
            each ->
                LongStream.of(
                    each.millisFor(name, each.hits(), rate),
                    each.millisFor(name, each.others(), rate),
                    each.growthMillis(fault(name).component(), rate),
                    hurts && each.inputs().forMillis() <= PlanTiming.MAX_FOR_MILLIS
                        ? each.millisFor(any, rate)
                        : 0))
        .max()
        .orElse(0);
  }

  /** The scenario in which one fault lasts as long as any run of it can. */
  Scenario longest(String name) {
    long millis =
        Collections.max(
            List.of(firstMillis(name), pagingMillis(name, true), pagingMillis(name, false)));
    return lasting(name, millis);
  }

  Scenario lasting(String name, long millis) {
    PlannedScenario planned = scenario(Map.of(name, millis));
    return variant(planned, planned.read().timeline());
  }

  private PlannedScenario scenario(Map<String, Long> millis) {
    long window = longestWindowMillis();
    long history =
        Math.max(
            system.history().toMillis(),
            window > SHORT_WINDOW_MILLIS ? PlanTiming.wholeMinutes(window) : 0);
    PlanTiming timing =
        new PlanTiming(
            history, warmUpMillis(), Collections.max(millis.values()), PlanTiming.RECOVERY_MILLIS);
    List<PlannedFault> planned = millis.keySet().stream().map(name -> fault(name).fault()).toList();
    return new PlannedScenario(
        system.name(), system.model(), topology, timing, planned, millis, "");
  }

  /** The benign entries of the system's own timeline remain routine events. */
  @Override
  public Experiment experiment(PlannedScenario planned) {
    List<String> names = planned.faults().stream().map(PlannedFault::name).toList();
    List<TimelineEntry> timeline = new ArrayList<>();
    for (List<String> some : Batches.of(names, MAX_ENTRIES)) {
      timeline.addAll(planned.only(some).read().timeline());
    }
    system.timeline().stream().filter(TimelineEntry::benign).forEach(timeline::add);
    return Experiment.byEntry(variant(planned, timeline));
  }

  private Scenario variant(PlannedScenario planned, List<TimelineEntry> timeline) {
    PlanTiming timing = planned.timing();
    // Only the plan's own text has the behavior that it gives to queues.
    Scenario.Machinery machinery = planned.only(List.of()).read().machinery();
    return Experiment.variant(
            system, machinery, timeline, Duration.ofMillis(timing.durationMillis()), workloads)
        .withHistory(Duration.ofMillis(timing.historyMillis()));
  }
}
