package dev.skew.rehearse.tune;

import dev.skew.rehearse.monitor.LostTelemetry;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.Feasibility;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The faults of the catalogs and the routine events that apply to a system. */
public final class ApplicableFaults {
  /** The name of a fault becomes the ID of a timeline entry, which has this limit. */
  private static final int MAX_NAME_LENGTH = 63;

  /** The build-up times in the catalogs allow for a job with this period. */
  private static final Duration ASSUMED_JOB_PERIOD = Duration.ofMinutes(5);

  private final Scenario system;
  private final Names scope;

  /** Every entry on every target that it can hit, including duplicates and infeasible commands. */
  private final List<ApplicableFault> candidates = new ArrayList<>();

  private final Map<String, String> commandByName = new HashMap<>(); // never iterated

  ApplicableFaults(
      Scenario system,
      List<CatalogEntry> catalog,
      Function<Scenario, List<IncidentTarget>> targetsOf) {
    this.system = system;
    this.scope = Names.of(system);
    List<IncidentTarget> targets = targetsOf.apply(system);
    for (CatalogEntry entry : catalog) {
      targets.stream().filter(entry::canHit).forEach(target -> add(entry, target));
    }
  }

  /** Aims every catalog at a system. Its timeline does not matter. */
  public static ApplicableFaults of(Scenario system) {
    return of(system, entriesOfPlans().toList());
  }

  /** Adds the faults of {@link DistributedTargets}, which no search or drill draws. */
  public static ApplicableFaults forMap(Scenario system) {
    if (!ModelFeature.DISTRIBUTED_FAULTS.isIn(system.model())) {
      return of(system);
    }
    List<CatalogEntry> catalog =
        Stream.concat(entriesOfPlans(), DistributedTargets.CATALOG.stream()).toList();
    return new ApplicableFaults(system.withTimeline(List.of()), catalog, Targets::forMap);
  }

  static Stream<CatalogEntry> entriesOfPlans() {
    return Plans.ALL.stream().flatMap(each -> each.catalog().stream());
  }

  /** Aims other entries at a system. */
  public static ApplicableFaults of(Scenario system, List<CatalogEntry> catalog) {
    return new ApplicableFaults(system.withTimeline(List.of()), catalog, Targets::of);
  }

  /** The faults of a built-in system: each on one target, under its name in the catalog. */
  static List<PlannedFault> ofBuiltIn(Scenario system, List<CatalogEntry> catalog) {
    List<IncidentTarget> targets = Targets.of(system);
    List<PlannedFault> faults = new ArrayList<>();
    for (CatalogEntry entry : catalog) {
      if (entry.hasFixedTarget()) {
        faults.add(entry.fault());
      } else if (entry.builtInTarget().isPresent()) {
        faults.add(
            targets.stream()
                .filter(each -> entry.canHit(each) && each.isAt(entry.builtInTarget().get()))
                .findFirst()
                .map(entry::at)
                .orElseThrow(() -> new IllegalStateException("no target for " + entry)));
      }
    }
    return faults;
  }

  /** Each fault once, in the order of the catalogs. */
  public List<ApplicableFault> faults() {
    Map<String, ApplicableFault> byName = new LinkedHashMap<>();
    for (ApplicableFault each : candidates) {
      if (isFeasible(each.fault().command())) {
        byName.merge(each.name(), each, ApplicableFault::orIncidentOf);
      }
    }
    return List.copyOf(byName.values());
  }

  /**
   * The faults from which a drill can be generated, because they have a story and a repair. A
   * dependency has them once for each of its callers.
   */
  public List<ApplicableFault> incidents() {
    boolean hasAdded = ModelFeature.ADDED_INCIDENTS.isIn(system.model());
    return candidates.stream()
        .filter(each -> hasAdded || !each.entry().isAddedAt(each.target()))
        .filter(each -> each.fault().incident().filter(it -> isFeasible(it.command())).isPresent())
        .toList();
  }

  /** The faults whose commands and targets are in the timeline of a scenario, at any size. */
  public static List<ApplicableFault> injectedBy(Scenario run) {
    InjectedCommands injected = new InjectedCommands(run.timeline());
    return Stream.concat(of(run).faults().stream(), of(run, Causes.AIMED).faults().stream())
        .filter(each -> injected.include(each.fault().command(), each.component()))
        .toList();
  }

  /** The routine events that fit the topology, whatever their rates. */
  public List<RoutineEvent> events() {
    return Stream.of(RoutineEvent.values())
        .filter(each -> each.draw(system, 0, 0).isApplicable())
        .toList();
  }

  private void add(CatalogEntry entry, IncidentTarget target) {
    if (!target.hasAll(entry.needs())) {
      return;
    }
    PlannedFault fault = entry.at(target);
    String suffix = suffix(fault.family(), target);
    while (isTaken(shortened(fault.name() + suffix), fault.command())) {
      suffix += "-x"; // two targets can give the same suffix, as /a/b and /a-b do
    }
    PlannedFault named = renamed(fault, suffix, waitMillis(target));
    commandByName.put(named.name(), named.command());
    candidates.add(new ApplicableFault(named, entry, target));
  }

  /** Faults may share a name only if they have the same command. */
  private boolean isTaken(String name, String command) {
    return !commandByName.getOrDefault(name, command).equals(command);
  }

  /**
   * Names a target, as in {@code -web-get-items}. It omits a component that the family is named
   * after.
   */
  private static String suffix(String family, IncidentTarget target) {
    boolean isImplied =
        target.kind().equals(Targets.SYSTEM)
            || target.kind().startsWith(Targets.SYSTEM + "-")
            || (target.isWholeRole() && family.startsWith(target.place() + "-"));
    String text = ((isImplied ? "" : "-" + target.place()) + "-" + target.part());
    return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceFirst("-$", "");
  }

  private static String shortened(String name) {
    String hash = "-%08x".formatted(name.hashCode());
    return name.length() <= MAX_NAME_LENGTH
        ? name
        : name.substring(0, MAX_NAME_LENGTH - hash.length()) + hash;
  }

  /** How much longer than the catalogs assume a fault must wait for the next run of its job. */
  private static long waitMillis(IncidentTarget target) {
    return Math.max(0, target.period().minus(ASSUMED_JOB_PERIOD).toMillis());
  }

  private static PlannedFault renamed(PlannedFault fault, String suffix, long waitMillis) {
    Optional<FaultUse> use = fault.use().map(each -> each.onComponent(suffix, waitMillis));
    return new PlannedFault(
        shortened(fault.name() + suffix),
        fault.description(),
        fault.command(),
        fault.isSustained(),
        fault.every(),
        fault.family() + suffix,
        fault.size(),
        fault.hurtsUsers(),
        use,
        fault.incident());
  }

  /**
   * Whether the system accepts a command. The target may lack one of its variables, or have a name
   * that is not valid in it.
   */
  private boolean isFeasible(String command) {
    String line = PlannedFault.lasting(command, PlanTiming.MIN_FAULT_MILLIS);
    try {
      if (CatalogVariables.remainIn(line)) {
        return false;
      }
      FaultScript script = FaultGrammar.parse(line);
      if (script.steps().stream().anyMatch(this::lacksTargets)) {
        return false;
      }
      return Feasibility.refusals(script, scope).isEmpty()
          || (script.steps().size() > 1 && Feasibility.refusals(script, scopeOf(line)).isEmpty());
    } catch (FaultSyntaxException e) {
      return false;
    }
  }

  /**
   * Whether a step would lose the telemetry of no scrape target. {@link Feasibility} does not check
   * that.
   */
  private boolean lacksTargets(FaultScript.Step step) {
    return step.command().fault() instanceof LostTelemetry lost && !lost.hasTargetsIn(system);
  }

  /** A command can refer to what another one in its line creates. */
  private Names scopeOf(String line) {
    return Names.of(system.withTimeline(List.of(RoutineScript.entry("line", 0, line))));
  }
}
