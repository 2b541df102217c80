package dev.skew.map.plan;

import dev.skew.judge.rule.RuleShape;
import dev.skew.kernel.text.BadFileException;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.trial.AimedEvent;
import dev.skew.map.trial.CachedSeriesLists;
import dev.skew.map.trial.Experiment;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Seeds;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.compose.ScenarioSections;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.runs.job.RunCache;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scenarios that exercise a set of rules, chosen from the metrics that the rules read. */
public final class TuningPlan {

  /** Every seed runs every fault: two seeds select settings, and two validate them. */
  public static final int DEFAULT_SEEDS = 4;

  /** The number of seeds on a team's own system, which has many more faults. */
  public static final int SYSTEM_SEEDS = 2;

  private final Planner planner;
  private final Adoption adoption;
  private final List<PlannedScenario> scenarios;
  private final List<String> named;
  private final Optional<Shortcuts> shortcuts;

  private TuningPlan(Planner planner, Adoption adoption, List<String> named) {
    this(planner, adoption, named, planner.scenarios(named), Optional.empty());
  }

  private TuningPlan(
      Planner planner,
      Adoption adoption,
      List<String> named,
      List<PlannedScenario> scenarios,
      Optional<Shortcuts> shortcuts) {
    this.planner = planner;
    this.adoption = adoption;
    this.scenarios = scenarios;
    this.named = named;
    this.shortcuts = shortcuts;
  }

  /**
   * Plans the runs on the built-in systems. The plan is empty if no rule can be tested.
   *
   * @param against earlier rules; their systems are included, so that deleting a rule shows up
   * @param adopts whether the names that the rules select are adopted
   */
  public static TuningPlan of(
      RuleSet ruleSet,
      Optional<RuleSet> against,
      MonitoringProfile profile,
      Model model,
      boolean adopts) {
    Adoption adoption = adopt(ruleSet, against, profile, model, adopts);
    Planner planner = new BuiltInPlanner(adoption, model, versions(ruleSet, against));
    return new TuningPlan(planner, adoption, List.of());
  }

  /**
   * A plan without runs, for rules that are judged on their history alone. It still adopts their
   * names, because faults on recorded traffic depend on what the metrics mean.
   */
  public static TuningPlan historyOnly(
      RuleSet ruleSet,
      Optional<RuleSet> against,
      MonitoringProfile profile,
      Model model,
      boolean adopts) {
    return new TuningPlan(
        new EmptyPlanner(versions(ruleSet, against)),
        adopt(ruleSet, against, profile, model, adopts),
        List.of());
  }

  private static Adoption adopt(
      RuleSet ruleSet,
      Optional<RuleSet> against,
      MonitoringProfile profile,
      Model model,
      boolean adopts) {
    List<RuleGroup> earlier = against.map(RuleSet::groups).orElse(List.of());
    return new Adoption(ruleSet.groups(), earlier, profile, adopts, model);
  }

  private static List<RuleSet> versions(RuleSet ruleSet, Optional<RuleSet> against) {
    return Stream.concat(against.stream(), Stream.of(ruleSet)).toList();
  }

  /**
   * Plans the runs on a team's own system.
   *
   * @param sections the sections of the system's file
   * @param system read from that file, with the team's monitoring profile
   * @param cache keeps the list of the system's series
   */
  public static TuningPlan onSystem(
      RuleSet ruleSet,
      Optional<RuleSet> against,
      ScenarioSections sections,
      Scenario system,
      boolean adopts,
      RunCache cache) {
    Adoption adoption =
        Adoption.onSystem(
            ruleSet.groups(),
            against.map(RuleSet::groups).orElse(List.of()),
            system,
            adopts,
            new CachedSeriesLists(cache));
    TeamRules rules = new TeamRules(adoption, ruleSet, against);
    return new TuningPlan(
        SystemPlanner.of(adoption, sections.system(), rules), adoption, List.of());
  }

  /** Whether it has no runs because none were asked for, and not because none could be planned. */
  public boolean isHistoryOnly() {
    return planner instanceof EmptyPlanner;
  }

  /** Whether the plan is for a team's own system, and so gives a coverage map. */
  public boolean hasSystem() {
    return systemPlanner().isPresent();
  }

  public Optional<SystemPlanner> systemPlanner() {
    return planner instanceof SystemPlanner own ? Optional.of(own) : Optional.empty();
  }

  /**
   * The same faults on a quick coverage map, if the system and its model allow one. Call it after
   * the faults have been selected.
   */
  public TuningPlan quick() {
    Optional<Shortcuts> allowed =
        systemPlanner()
            .filter(own -> ModelFeature.QUICK_MAPS.isIn(own.system().model()))
            .flatMap(Shortcuts::of);
    return new TuningPlan(planner, adoption, named, scenarios, allowed);
  }

  /** Returns empty for an exhaustive plan. */
  public Optional<Shortcuts> shortcuts() {
    return shortcuts;
  }

  /** The faults that the user has named. */
  public List<String> named() {
    return named;
  }

  /**
   * The faults that the coverage map must account for: those that may run and, unless the user has
   * named faults, all standard ones. Empty without a system.
   */
  public List<ApplicableFault> mapFaults() {
    if (!(planner instanceof SystemPlanner own)) {
      return List.of();
    }
    Set<String> names = new HashSet<>(named); // never iterated
    faults().forEach(each -> names.add(each.name()));
    if (named.isEmpty()) {
      own.faults().standard().forEach(each -> names.add(each.name()));
    }
    return own.faults().all().stream().filter(each -> names.contains(each.name())).toList();
  }

  /**
   * Why a fault of the map does not count; empty if it does. Only the system and the user choose
   * the faults that count, so deleting a rule cannot remove a gap.
   */
  public Optional<FaultResult.Reason> whyUncounted(ApplicableFault fault) {
    SystemPlanner own = systemPlanner().orElseThrow();
    if (named.contains(fault.name()) || own.faults().isStandard(fault)) {
      return Optional.empty();
    }
    return Optional.of(
        own.testsBaseline(fault) ? FaultResult.Reason.BASELINE_TEST : FaultResult.Reason.RULE_TEST);
  }

  /**
   * The faults of the map that are in no scenario: those of equivalent components and rare jobs.
   */
  public List<ApplicableFault> withoutRuns() {
    Set<String> running = faults().map(PlannedFault::name).collect(Collectors.toSet());
    return mapFaults().stream().filter(each -> !running.contains(each.name())).toList();
  }

  /** This plan of an earlier system, with a result for every fault of a later plan that applies. */
  public TuningPlan asBaselineOf(TuningPlan later) {
    Set<String> wanted = later.faults().map(PlannedFault::name).collect(Collectors.toSet());
    List<String> shared =
        systemPlanner().orElseThrow().faults().all().stream()
            .map(ApplicableFault::name)
            .filter(wanted::contains)
            .toList();
    if (!later.named.isEmpty()) {
      return new TuningPlan(planner, adoption, shared);
    }
    List<String> all = Stream.concat(faults().map(PlannedFault::name), shared.stream()).toList();
    return new TuningPlan(planner, adoption, List.of(), planner.scenarios(all), Optional.empty());
  }

  /** The routine events that apply to the team's system. */
  public List<String> events() {
    return systemPlanner().map(own -> own.events().names()).orElse(List.of());
  }

  /**
   * The run of one fault of the team's system, under the names that the rules select. It begins as
   * the runs of the map do, and lasts as long as the longest of them could.
   *
   * @throws IllegalArgumentException if the system has no such fault
   */
  public Scenario replay(String fault) throws BadFileException {
    SystemPlanner own = systemPlanner().orElseThrow();
    List<String> names = own.resolve(List.of(fault), List.of());
    if (!names.contains(fault)) {
      throw new IllegalArgumentException(
          "%s is a component; name one of its faults: %s"
              .formatted(fault, String.join(", ", names)));
    }
    Optional<String> profile = adoption.profileText(Optional.empty());
    ApplicableFault replayed = own.faults().named(fault);
    Scenario scenario =
        own.builder().withFault(replayed, own.timing().longestFaultMillis(replayed));
    return profile.isEmpty()
        ? scenario
        : scenario.withMonitoring(MonitoringProfile.read("profile.yml", profile.get()));
  }

  /** The names under which the rules are tested. */
  public Adoption adoption() {
    return adoption;
  }

  /** What a report says about the runtime of the application, if that runs and has one. */
  public Optional<String> runtimeNote() {
    return adoption
        .runtimeNote()
        .filter(
            note ->
                scenarios.stream()
                    .anyMatch(each -> each.name().equals(SystemChoice.APPLICATION.label())));
  }

  public List<PlannedScenario> scenarios() {
    return scenarios;
  }

  /**
   * Runs exactly the named faults, aimed or not; an empty list changes nothing.
   *
   * @throws IllegalArgumentException if no system has a fault of that name
   */
  public TuningPlan only(List<String> faults) {
    List<String> planned = faults().map(PlannedFault::name).toList();
    return faults.isEmpty()
        ? this
        : new TuningPlan(planner, adoption, planner.resolve(faults, planned));
  }

  /** The planned faults that move what an alert reads, in the order of the plan. */
  public List<PlannedFault> aimedAt(Rule.Alerting alert) {
    List<String> names = planner.aimedAt(alert);
    return faults().filter(each -> names.contains(each.name())).toList();
  }

  /**
   * The faults that a group of alerts answers for: those that would run if it were the only group,
   * in the scenarios that have a fault aimed at it.
   */
  public Set<String> relevantTo(List<Rule.Alerting> group) {
    Set<String> aimed =
        group.stream().flatMap(each -> planner.aimedAt(each).stream()).collect(Collectors.toSet());
    List<String> alone = named.isEmpty() ? planner.defaultsFor(group) : named;
    return scenarios.stream()
        .map(each -> each.faults().stream().map(PlannedFault::name).toList())
        .filter(names -> names.stream().anyMatch(aimed::contains))
        .flatMap(List::stream)
        .filter(alone::contains)
        .collect(Collectors.toSet());
  }

  /**
   * The routine events of the catalogs that test any of the rules, each with the alerts that it
   * tests.
   */
  public List<AimedEvent> eventsFor(List<RuleSet> ruleSets) {
    Map<AimedEvent, List<Rule.Alerting>> held = new LinkedHashMap<>();
    for (RuleSet rules : ruleSets) {
      List<RuleShape> shapes = RuleShape.of(rules);
      for (int i = 0; i < shapes.size(); i++) {
        Rule.Alerting rule = rules.alerts().get(i);
        for (AimedEvent each : planner.eventsFor(rule)) {
          if (canShowDefect(each.source(), shapes.get(i))) {
            held.computeIfAbsent(each, key -> new ArrayList<>()).add(rule);
          }
        }
      }
    }
    return held.entrySet().stream().map(each -> each.getKey().with(each.getValue())).toList();
  }

  private boolean canShowDefect(CatalogEvent event, RuleShape rule) {
    return switch (event.blame()) {
      case SETTINGS -> true;
      case LOGIC -> !isMatterOfSize(event, rule);
      case ERRORS -> rule.hasMatch(); // duplicate series break only vector matching
    };
  }

  /**
   * Whether an alert could fire only because the event changes the size of the system. For example,
   * an added pod can cross a limit on the number of all pods, which is no error in the logic of
   * that alert.
   */
  private boolean isMatterOfSize(CatalogEvent event, RuleShape rule) {
    if (event.isStanding()) {
      return rule.dependsOnSize() || rule.countsObjects();
    }
    return rule.countsObjects() && !hasSystem();
  }

  public boolean isAimedAt(Rule.Alerting rule, NamedFault fault) {
    return planner.aimedAt(rule).contains(fault.label());
  }

  public Stream<PlannedFault> faults() {
    return scenarios.stream().flatMap(each -> each.faults().stream());
  }

  public List<Experiment> experiments() {
    return scenarios.stream().map(planner::experiment).toList();
  }

  /** A tuning of the rules that were planned for. */
  public TuningSetup setup(RuleSet ruleSet, Seeds seeds) {
    return TuningSetup.of(ruleSet, experiments(), seeds).planned(this);
  }

  /** See {@link Planner#isLeftOut}. */
  boolean isLeftOut(Rule.Alerting rule, String scenario, boolean isRoutine) {
    return planner.isLeftOut(rule, scenario, isRoutine);
  }

  public Optional<UntestedRule> untested(Rule.Alerting rule) {
    return planner.untested(rule, scenarios);
  }
}
