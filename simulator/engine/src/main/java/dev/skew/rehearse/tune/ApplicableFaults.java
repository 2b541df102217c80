package dev.skew.rehearse.tune;

import dev.skew.rehearse.monitor.LostTelemetry;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.Feasibility;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The faults of the catalogs and the routine events that apply to a system. */
public final class ApplicableFaults {
  /** That of the ID of a timeline entry. */
  private static final int MAX_NAME_LENGTH = 63;

  private final Scenario system;
  private final Names scope;
  private final List<ApplicableFault> hits = new ArrayList<>();
  private final Map<String, String> commands = new HashMap<>(); // by name; never iterated

  private ApplicableFaults(Scenario system, List<CatalogEntry> catalog) {
    this.system = system;
    this.scope = Names.of(system);
    List<IncidentTarget> targets = Targets.of(system);
    for (CatalogEntry entry : catalog) {
      targets.stream().filter(entry::canHit).forEach(target -> add(entry, target));
    }
  }

  /** Aims every catalog at a system. Its timeline does not matter. */
  public static ApplicableFaults of(Scenario system) {
    return of(system, Plans.ALL.stream().flatMap(each -> each.catalog().stream()).toList());
  }

  /** Aims other entries at a system. */
  public static ApplicableFaults of(Scenario system, List<CatalogEntry> catalog) {
    return new ApplicableFaults(system.withTimeline(List.of()), catalog);
  }

  /** The faults of a built-in system: each on one target, under its name in the catalog. */
  static List<PlannedFault> ofBuiltIn(Scenario system, List<CatalogEntry> catalog) {
    List<IncidentTarget> targets = Targets.of(system);
    List<PlannedFault> faults = new ArrayList<>();
    for (CatalogEntry entry : catalog) {
      if (entry.kinds().isEmpty()) {
        faults.add(entry.fault());
      } else if (!entry.at().isEmpty()) {
        faults.add(
            targets.stream()
                .filter(each -> entry.canHit(each) && each.isAt(entry.at()))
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
    for (ApplicableFault each : hits) {
      if (isFeasible(each.fault().command())) {
        byName.merge(each.name(), each, ApplicableFault::orIncidentOf);
      }
    }
    return List.copyOf(byName.values());
  }

  /**
   * Those with a story and a repair that a seed can select. A dependency has them once for each of
   * its callers.
   */
  public List<ApplicableFault> incidents() {
    boolean hasAdded = ModelFeature.ADDED_INCIDENTS.isIn(system.model());
    return hits.stream()
        .filter(each -> hasAdded || !each.entry().isAddedAt(each.target()))
        .filter(each -> each.fault().incident().filter(it -> isFeasible(it.command())).isPresent())
        .toList();
  }

  /** The faults whose commands and targets are in the timeline of a scenario, at any size. */
  public static List<ApplicableFault> injectedBy(Scenario run) {
    return of(run).faults().stream().filter(each -> isInjected(each, run)).toList();
  }

  /** Only a run knows the nodes of a selector such as {@code leader}, so that fits any target. */
  private static boolean isInjected(ApplicableFault fault, Scenario run) {
    String elsewhere = ".*--nodes (?!(\\S+,)?\\Q" + fault.component() + "\\E-\\d)\\S+-\\d.*";
    List<String> injected =
        run.timeline().stream()
            .flatMap(entry -> Stream.of(FaultGrammar.render(entry.script()).split(" && ")))
            .filter(command -> !command.matches(elsewhere))
            .map(ApplicableFaults::kind)
            .toList();
    String line = PlannedFault.lasting(fault.fault().command(), PlanTiming.MIN_FAULT_MILLIS);
    return RoutineScript.entry("line", 0, line).script().steps().stream()
        .allMatch(step -> injected.contains(kind(FaultGrammar.render(step.command()))));
  }

  /** A command without sizes, nodes and the kind of a crash. A release stands for its effect. */
  private static String kind(String command) {
    return command
        .replaceFirst("(release|configure)( .*) --(fail|slow|leak-\\w+) \\S+", "$3$2")
        .replaceAll(
            " --(version|set|kind|nodes|role|region|require) \\S+| --(?!status)\\S+ -?\\d\\S*", "");
  }

  /** The routine events that fit the topology, whatever their rates. */
  public List<RoutineEvent> events() {
    return Stream.of(RoutineEvent.values())
        .filter(each -> each.draw(system, 0, 0).isApplicable())
        .toList();
  }

  private void add(CatalogEntry entry, IncidentTarget target) {
    if (!target.values().keySet().containsAll(entry.needs())) {
      return;
    }
    PlannedFault fault = entry.at(target);
    String suffix = suffix(fault.family(), target);
    while (!commands
        .computeIfAbsent(shortened(fault.name() + suffix), name -> fault.command())
        .equals(fault.command())) {
      suffix += "-x"; // two targets have the same letters, as /a/b and /a-b do
    }
    hits.add(new ApplicableFault(renamed(fault, suffix, waitMillis(target)), entry, target));
  }

  /** Leaves out a component that the fault is named after. */
  private static String suffix(String family, IncidentTarget target) {
    boolean isImplied =
        target.kind().equals(Targets.SYSTEM)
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

  /** The catalogs allow for a job that runs every five minutes. */
  private static long waitMillis(IncidentTarget target) {
    return 1_000
        * Math.max(
            0, Long.parseLong(target.values().getOrDefault(IncidentTarget.PERIOD, "0")) - 300);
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

  /** A command keeps the variables that its target lacks, and some names do not fit a command. */
  private boolean isFeasible(String command) {
    String line = PlannedFault.lasting(command, PlanTiming.MIN_FAULT_MILLIS);
    try {
      if (line.contains("${")) {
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

  /** Validation does not see scrape targets, and frozen models accept such a command. */
  private boolean lacksTargets(FaultScript.Step step) {
    return step.command().fault() instanceof LostTelemetry lost && !lost.hasTargetsIn(system);
  }

  /** A command can refer to what another one in its line creates. */
  private Names scopeOf(String line) {
    return Names.of(system.withTimeline(List.of(RoutineScript.entry("line", 0, line))));
  }
}
