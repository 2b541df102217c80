package dev.skew.rehearse.drill;

import dev.skew.kernel.Seed;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.measure.VitalSigns;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.nemesis.PlannedEntry;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Watches a run that is a drill, and keeps what its score needs. What people on call break is no
 * fault to be found; it counts by what it does to the cluster.
 */
public final class DrillWatch implements RunListener {

  private final Places places;
  private final Set<String> entries; // never iterated
  private final Map<String, Incident> incidents = new LinkedHashMap<>();
  private @Nullable VitalSigns signs;

  /** Will watch a run of {@code request} that is a drill of its own. */
  public DrillWatch(RunRequest request) {
    this(request, DrillLog.SILENT);
  }

  /** Will watch a drill once more of which it is known what the trainer did. */
  public DrillWatch(RunRequest request, DrillLog log) {
    this.places = new Places(request.scenario());
    this.entries =
        PlannedEntry.of(request.scenario().timeline(), new Seed(request.seed())).stream()
            .map(PlannedEntry::name)
            .collect(Collectors.toCollection(HashSet::new));
    log.injections().forEach(this::injects);
  }

  /**
   * A trainer gives the command of this number, counted from 0: what it breaks is to be found as
   * well. To be told before it is carried out.
   */
  public void injects(int command) {
    entries.add(Run.commandId(command));
  }

  @Override
  public Optional<TraceListener> traceListener() {
    return Optional.of(this::onTraceEvent);
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    VitalSigns watching = VitalSigns.of(cluster);
    signs = watching;
    return List.of(watching);
  }

  private void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof FaultEvent.Injected act
        && act.command().fault() instanceof TimeFault.Ntp ntp
        && ntp.state() == TimeFault.NtpState.ON) {
      incidents.values().forEach(incident -> incident.disciplined(atNanos, act.nodes()));
    }
    if (!(event instanceof FaultEvent fault) || !entries.contains(fault.entry())) {
      return;
    }
    List<FaultClass> classes = FaultTypes.classify(fault.command().fault());
    if (classes.isEmpty()) {
      return;
    }
    String name = fault.entry() + " " + classes.get(0).label();
    if (event instanceof FaultEvent.Injected injected) {
      incidents
          .computeIfAbsent(name, key -> new Incident(atNanos, injected, classes, places))
          .began(injected);
    } else if (event instanceof FaultEvent.Cleared) {
      Optional.ofNullable(incidents.get(name)).ifPresent(incident -> incident.ended(atNanos));
    }
  }

  /** The faults that have begun, in that order; a repeated one is one. */
  public List<HiddenFault> faults() {
    VitalSigns watched = signs;
    List<HiddenFault> faults = new ArrayList<>();
    if (watched != null) {
      incidents.values().forEach(incident -> faults.add(incident.asSeenIn(watched)));
    }
    return faults;
  }

  /**
   * Whether the cluster had no leader or left its clients waiting, since something was done to it.
   */
  boolean wasHarmed() {
    VitalSigns watched = signs;
    return watched != null
        && (watched.seconds().stream().anyMatch(second -> !second.isLed())
            || watched.answeredShare(0, Long.MAX_VALUE) < VitalSigns.HEALTHY_SHARE);
  }
}
