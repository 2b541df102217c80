package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.plugin.Plugins;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A fault of a catalog, aimed at one component of a system.
 *
 * @param fault the fault, with a name and a family that include the component
 * @param entry the entry of the catalog, whose texts still have their variables
 */
public record ApplicableFault(PlannedFault fault, CatalogEntry entry, IncidentTarget target) {

  /** No run waits longer than this for the next start of a job. */
  private static final Duration LONGEST_PERIOD = Duration.ofHours(1);

  /** A map shows each fault at its full size for at least this long. */
  private static final Duration AT_FULL_SIZE = Duration.ofMinutes(5);

  /** The faults that every coverage map has. A command that is in two catalogs is listed once. */
  public static List<ApplicableFault> standardAmong(List<ApplicableFault> faults) {
    Map<String, ApplicableFault> byCommand = new LinkedHashMap<>();
    for (ApplicableFault each : faults) {
      if (each.isMapped()) {
        byCommand.merge(each.fault.command(), each, ApplicableFault::orIncidentOf);
      }
    }
    return List.copyOf(byCommand.values());
  }

  /** Unique in its system, such as {@code app-outage-payments}. */
  public String name() {
    return fault.name();
  }

  /** Starts a sentence with what breaks and where, as in {@code One host of web is down}. */
  public String headline() {
    String place = component().equals(Targets.SYSTEM) ? "the system" : component();
    IncidentTarget placed = target.withDefaults(Map.of(IncidentTarget.PLACE, component()));
    return entry
        .headline()
        .map(placed::expand)
        .orElse("In %s, %s".formatted(place, fault.description()));
  }

  /** Its incident, with the names and tools of the system's Compose project if it has one. */
  public Optional<IncidentRecipe> incidentIn(ComposeFacts compose) {
    if (!compose.isPresent()) {
      return fault.incident();
    }
    return fault
        .incident()
        .flatMap(
            aimed ->
                entry
                    .recipeFor(target)
                    .map(each -> each.inProject(compose, target, aimed.command())));
  }

  /** The kind of failure, which is its family in the catalog. */
  public String kind() {
    return entry.fault().family();
  }

  /** The service, workload or data store that it hits. */
  public String component() {
    return target.place();
  }

  /** The damage that requests do not show; empty for none. */
  public Optional<String> risk() {
    Optional<String> loss = fault.hurtsUsers() ? target.loss() : Optional.empty();
    boolean stopsJobs = entry.stopsWork() && fault.hurtsUsers() && target.runsJobs();
    return entry
        .risk()
        .or(() -> loss)
        .or(() -> stopsJobs ? Optional.of("its jobs do no work") : Optional.empty());
  }

  /** Whether its risk is that jobs or messages are not done, rather than late or endangered. */
  public boolean stopsWork() {
    return entry.stopsWork() && risk().isPresent();
  }

  /** Whether it has its effect within a run, unlike the failure of a nightly job. */
  public boolean isTimely() {
    return target.period().compareTo(LONGEST_PERIOD) <= 0;
  }

  /**
   * Chooses between two faults with the same command: this one, unless only the other has an
   * incident.
   */
  public ApplicableFault orIncidentOf(ApplicableFault other) {
    return fault.incident().isEmpty() && other.fault.incident().isPresent() ? other : this;
  }

  /** Whether it stops Prometheus or Alertmanager, so that only a heartbeat can page. */
  public boolean stopsMonitoring() {
    return target.values().containsKey(DistributedTargets.STOPS_MONITORING);
  }

  /** Whether it can take out any pod, because it hits a node of the cluster or a zone. */
  public boolean hitsNodeOrZone() {
    if (Plugins.named(Placed.Host.class, component()).isEmpty()) {
      return ZoneTargets.OF_MACHINES.contains(target.kind());
    }
    return target.kind().equals(component()) || crashesMachines();
  }

  private boolean crashesMachines() {
    String line = PlannedFault.lasting(fault.command(), PlanTiming.MIN_FAULT_MILLIS);
    return RoutineScript.entry("line", 0, line).script().steps().stream()
        .anyMatch(step -> step.command().fault() instanceof NodeFault.Crash);
  }

  /** How far its pages depend on facts about the monitoring that a run does not have. */
  public MonitoringDoubt monitoringDoubt() {
    return MonitoringDoubt.valueOf(
        target.values().getOrDefault(DistributedTargets.DOUBT, MonitoringDoubt.NONE.name()));
  }

  /** How long it must last, whatever the alerts that it is aimed at; usually 0. */
  public long minMillis() {
    return Long.parseLong(target.values().getOrDefault(IncidentTarget.MIN_MILLIS, "0"));
  }

  /** How long it lasts on a map whatever the rules. Harm to users is measured over this time. */
  public long observedMillis() {
    long buildUpMillis = fault.use().map(FaultUse::buildUpMillis).orElse(0L);
    return Math.max(PlanTiming.MIN_FAULT_MILLIS, buildUpMillis + AT_FULL_SIZE.toMillis());
  }

  public ApplicableFault lastingAtLeast(long millis) {
    return new ApplicableFault(
        fault,
        entry,
        target.withDefaults(Map.of(IncidentTarget.MIN_MILLIS, Long.toString(millis))));
  }

  /** Whether a coverage map runs it to show what happens without its component. */
  public boolean isTotalLoss() {
    return isMapped() && entry.mapping().orElseThrow().isTotalLoss();
  }

  /** Whether a coverage map runs it even if no rule calls for it. */
  public boolean isMapped() {
    return entry.isMappedAt(target);
  }
}
