package dev.skew.rehearse.drill;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StepRole;
import dev.skew.rehearse.scenario.StoryStep;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.nemesis.PlannedEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The commands of a drill's story that can be faults, and whose times only the run decides. */
final class WaitingFaults {

  private final Seed seed;
  private final List<TimelineEntry> pending = new ArrayList<>();
  private final Set<String> started = new HashSet<>(); // never iterated

  WaitingFaults(RunRequest request) {
    this.seed = new Seed(request.seed());
    Scenario scenario = request.scenario();
    if (ModelFeature.WAITING_FAULTS_SCORED.isIn(scenario.model())) {
      List<String> causes = List.of("", scenario.cause(request.seed()).orElse(""));
      scenario.story().positionsOfWaitingCommands().stream()
          .map(scenario.story().steps()::get)
          .filter(step -> !isStatedWeakness(step))
          .flatMap(step -> step.command().stream())
          .filter(entry -> !entry.benign() && causes.contains(entry.cause()))
          .forEach(pending::add);
    }
  }

  private static boolean isStatedWeakness(StoryStep step) {
    return step.statesRole() && step.role() == StepRole.WEAKNESS;
  }

  /** The faults that have not started. */
  List<TimelineEntry> pending() {
    return List.copyOf(pending);
  }

  boolean hasStarted(String entry) {
    return started.contains(entry);
  }

  /**
   * Takes the pending command to which an event belongs, if any. One without an ID is named after
   * the time at which it starts.
   */
  Optional<PlannedEntry> start(long atNanos, String entry) {
    for (int i = 0; i < pending.size(); i++) {
      TimelineEntry each = pending.get(i);
      Duration start = Duration.ofNanos(atNanos).minus(each.script().steps().get(0).after());
      if (start.isNegative()) {
        continue;
      }
      PlannedEntry planned = PlannedEntry.of(List.of(each.from(start)), seed).get(0);
      if (planned.name().equals(entry)) {
        pending.remove(i);
        started.add(entry);
        return Optional.of(planned);
      }
    }
    return Optional.empty();
  }
}
