package dev.skew.rehearse.tune;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.plugin.Plugins;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The faults that can be named as the cause of an incident: all planned ones, and those of each
 * {@link CauseSource}.
 */
public final class Causes {

  private static final List<CauseSource> SOURCES = Plugins.of(CauseSource.class);

  private static final List<CatalogEntry> OF_INCIDENTS =
      SOURCES.stream().flatMap(each -> each.causes().stream()).toList();

  /** The causes that say which metrics they move. */
  static final List<CatalogEntry> AIMED =
      OF_INCIDENTS.stream()
          .filter(each -> each.fault().use().filter(use -> !use.aims().isEmpty()).isPresent())
          .toList();

  private static final List<CatalogEntry> PLANNED =
      Stream.concat(ApplicableFaults.entriesOfPlans(), DistributedTargets.CATALOG.stream())
          .toList();

  /** What a system lacks if it has no such target or variable. Never iterated. */
  private static final Map<String, String> LACKS =
      BundledText.lines(Causes.class, "lacks.txt").stream()
          .map(line -> line.split(" = ", 2))
          .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

  private final Scenario system;
  private final List<IncidentTarget> targets;

  public Causes(Scenario system) {
    this.system = system.withTimeline(List.of());
    this.targets = CauseTargets.of(this.system);
  }

  public List<IncidentTarget> targets() {
    return targets;
  }

  /** The kinds of fault, whatever system they need. */
  public static List<String> kinds() {
    return entries().map(each -> each.fault().family()).distinct().toList();
  }

  private static Stream<CatalogEntry> entries() {
    return Stream.concat(OF_INCIDENTS.stream(), PLANNED.stream())
        .filter(each -> !each.hasFixedTarget());
  }

  /**
   * Whether a name can be that of a catalog's fault or of its kind, with or without a component.
   */
  public static boolean canMean(String name, PlannedFault fault) {
    return (name + "-").startsWith(fault.name() + "-")
        || (name + "-").startsWith(fault.family() + "-");
  }

  /**
   * The faults that apply to the system. Aiming them takes time, so only the wanted entries of the
   * catalogs are aimed.
   */
  public List<ApplicableFault> faults(Predicate<PlannedFault> isWanted) {
    Map<String, ApplicableFault> byName = new LinkedHashMap<>();
    for (List<CatalogEntry> catalog : List.of(PLANNED, OF_INCIDENTS)) {
      List<CatalogEntry> wanted =
          catalog.stream()
              .filter(each -> isWanted.test(each.fault()) && lackInSettings(each).isEmpty())
              .toList();
      new ApplicableFaults(system, wanted, any -> targets)
          .faults()
          .forEach(each -> byName.put(each.name(), each));
    }
    return List.copyOf(byName.values());
  }

  /** What the system lacks for a fault that does not apply; empty if no catalog has this name. */
  public Optional<String> lackFor(String name) {
    return entries()
        .filter(each -> each.fault().name().equals(name) || each.fault().family().equals(name))
        .findFirst()
        .map(this::lackFor);
  }

  private String lackFor(CatalogEntry entry) {
    IncidentTarget target = targets.stream().filter(entry::canHit).findFirst().orElse(null);
    if (target == null) {
      return lackOfKind(entry.kinds().get(0));
    }
    String command =
        PlannedFault.lasting(target.expand(entry.fault().command()), PlanTiming.MIN_FAULT_MILLIS);
    Optional<String> variable =
        Stream.concat(entry.needs().stream(), CatalogVariables.namesIn(command).stream())
            .filter(each -> !target.values().containsKey(each))
            .findFirst();
    return lackInSettings(entry)
        .or(() -> variable.map(each -> LACKS.get("$" + each)).map(target::expand))
        .orElse("what `" + command + "` acts on");
  }

  /** A kind such as {@code ROLE-zoned} needs the role first. */
  private String lackOfKind(String kind) {
    if (LACKS.containsKey(kind)) {
      return LACKS.get(kind);
    }
    String role = kind.split("-", 2)[0];
    String nodes = "nodes of role " + role;
    return system.topology().withRole(role).isEmpty()
        ? nodes
        : nodes + " " + LACKS.getOrDefault(kind.replace(role, "ROLE"), "that it can hit");
  }

  private Optional<String> lackInSettings(CatalogEntry entry) {
    return SOURCES.stream()
        .flatMap(each -> each.lackFor(entry.fault(), system).stream())
        .findFirst();
  }
}
