package dev.skew.rehearse.drill;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.TimelineEntry;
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

/** The hidden faults of a drill: those of its timeline, and those that the trainer injects. */
final class DrillIncidents {

  /** The cluster neither repairs nor tolerates faults of these classes. */
  private static final List<FaultClass> PERSISTENT =
      List.of(
          FaultClass.PARTITION,
          FaultClass.DELAY,
          FaultClass.LOSS,
          FaultClass.CRASH,
          FaultClass.PAUSE,
          FaultClass.SLOW_NODE,
          FaultClass.DISK);

  private final FaultLocations locations;
  private final boolean isModel1;
  private final boolean scoresJudgment;
  private final List<PlannedEntry> planned;
  private final Set<String> hidden = new HashSet<>(); // never iterated
  private final Map<String, DrillIncident> incidents = new LinkedHashMap<>();
  private final List<TimedCommand> trainerCommands = new ArrayList<>();
  private final boolean scoresMistakes;

  /** The events of the latest entry that is no fault by itself, while there is no other fault. */
  private final List<TimedEvent> suspect = new ArrayList<>();

  private boolean mayHeal;

  private record TimedEvent(long atNanos, FaultEvent event) {}

  DrillIncidents(RunRequest request) {
    this.locations = new FaultLocations(request.scenario());
    this.isModel1 = !request.scenario().model().scoresOutcomes();
    this.scoresMistakes = request.scenario().model().scoresMistakes();
    this.scoresJudgment = Drills.scoresJudgment(request.scenario());
    this.planned =
        PlannedEntry.of(request.scenario().timeline(), new Seed(request.seed())).stream()
            .filter(each -> isModel1 || !each.entry().benign())
            .toList();
    planned.forEach(each -> hidden.add(each.name()));
    this.mayHeal =
        !request.scenario().remedies().isEmpty()
            || request.scenario().timeline().stream().anyMatch(TimelineEntry::benign)
            || planned.stream()
                .flatMap(each -> each.entry().script().steps().stream())
                .anyMatch(step -> mayHeal(step.command()));
  }

  FaultLocations locations() {
    return locations;
  }

  boolean scoresJudgment() {
    return scoresJudgment;
  }

  void markInjection(int command) {
    hidden.add(Run.commandId(command));
  }

  boolean isHidden(String entry) {
    return hidden.contains(entry);
  }

  boolean isByResponder(String entry) {
    return Run.isCommandId(entry) && !hidden.contains(entry);
  }

  /** The incidents in start order; a repeating fault is listed once. */
  List<DrillIncident> all() {
    return List.copyOf(incidents.values());
  }

  /** Whether a fault of a class has applied to a node. */
  boolean anyAffects(FaultClass faultClass, String node) {
    return incidents.values().stream()
        .anyMatch(each -> each.faultClass().equals(faultClass) && each.affects(node));
  }

  /** The trainer's commands so far. */
  List<TimedCommand> trainerCommands() {
    return List.copyOf(trainerCommands);
  }

  /** Whether it is certain, without a simulation, that no fault so far can end by itself. */
  boolean allPersistent() {
    return !mayHeal;
  }

  private static boolean mayHeal(FaultCommand command) {
    List<FaultClass> classes = FaultTypes.classify(command.fault());
    return classes.isEmpty()
        || command.duration().isPresent()
        || FaultTypes.isInstantaneous(command)
        || !PERSISTENT.contains(classes.get(0));
  }

  /** When the last step of the timeline starts; empty if it has only routine events. */
  Optional<Long> lastPlannedNanos() {
    return planned.stream().map(DrillIncidents::lastStepNanos).max(Long::compare);
  }

  private static long lastStepNanos(PlannedEntry planned) {
    TimelineEntry.Repeat repeat = planned.entry().repeat();
    List<FaultScript.Step> steps = planned.entry().script().steps();
    long lastNanos = planned.startNanos();
    if (repeat != null) {
      long everyNanos = repeat.every().toNanos();
      lastNanos += Math.max(0, repeat.until().toNanos() - lastNanos) / everyNanos * everyNanos;
    }
    return lastNanos + steps.get(steps.size() - 1).after().toNanos();
  }

  void onEvent(long atNanos, FaultEvent event) {
    if (isModel1
        && event instanceof FaultEvent.Injected action
        && action.command().fault() instanceof TimeFault.Ntp ntp
        && ntp.state() == TimeFault.NtpState.ON) {
      incidents.values().forEach(incident -> incident.onNtpEnabled(atNanos, action.nodes()));
    }
    if (!hidden.contains(event.entry())) {
      return;
    }
    if (event instanceof FaultEvent.Injected && Run.isCommandId(event.entry())) {
      trainerCommands.add(new TimedCommand(atNanos, event.line()));
      mayHeal |= mayHeal(event.command());
    }
    List<FaultClass> classes = FaultTypes.classify(event.command().fault());
    if (!classes.isEmpty()) {
      track(atNanos, event, classes);
      suspect.clear();
    } else if (scoresMistakes && !event.command().fault().isTelemetryOnly()) {
      onChange(atNanos, event);
    }
  }

  private void onChange(long atNanos, FaultEvent event) {
    List<FaultClass> classes = FaultTypes.classifyMistake(event.command().fault());
    if (incidents.containsKey(nameOf(event, classes))) {
      track(atNanos, event, classes);
    } else if (incidents.isEmpty()) {
      if (event instanceof FaultEvent.Injected) {
        suspect.removeIf(each -> !each.event().entry().equals(event.entry()));
      }
      if (event instanceof FaultEvent.Injected
          || suspect.stream().anyMatch(each -> each.event().entry().equals(event.entry()))) {
        suspect.add(new TimedEvent(atNanos, event));
      }
    }
  }

  /** The start of the change that {@link #onUsersHurt} would turn into a fault. */
  Optional<Long> suspectNanos() {
    return suspect.stream().findFirst().map(TimedEvent::atNanos);
  }

  /** Users are hurt. If no fault explains that, the latest change becomes one. */
  void onUsersHurt() {
    for (TimedEvent each : suspect) {
      Fault change = each.event().command().fault();
      track(each.atNanos(), each.event(), FaultTypes.classifyMistake(change));
    }
    suspect.clear();
  }

  private static String nameOf(FaultEvent event, List<FaultClass> classes) {
    return event.entry() + " " + classes.get(0).label();
  }

  private void track(long atNanos, FaultEvent event, List<FaultClass> classes) {
    String name = nameOf(event, classes);
    if (event instanceof FaultEvent.Injected injected) {
      incidents
          .computeIfAbsent(
              name, key -> new DrillIncident(atNanos, injected, classes, locations, scoresJudgment))
          .onInjected(atNanos, injected);
    } else if (event instanceof FaultEvent.Cleared) {
      Optional.ofNullable(incidents.get(name)).ifPresent(incident -> incident.onCleared(atNanos));
    }
  }
}
