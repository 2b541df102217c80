package dev.skew.rehearse.scenario;

import dev.skew.world.fault.EndFault;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeFault;
import java.time.Duration;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.IntStream;

/** Gives a role to the steps whose file states none. */
public final class StepRoles {

  private StepRoles() {}

  /**
   * A repair is a weakness before the first fault, and a response after it. In an incident that has
   * only repairs, the first of them is the fault.
   */
  public static List<StoryStep> infer(List<StoryStep> steps) {
    List<Duration> times = new Story(steps).earliestTimes();
    List<StoryStep> commands =
        IntStream.range(0, steps.size())
            .boxed()
            .sorted(Comparator.comparing(times::get))
            .map(steps::get)
            .filter(step -> step.command().filter(entry -> !entry.benign()).isPresent())
            .toList();
    int firstFault =
        IntStream.range(0, commands.size())
            .filter(i -> isFault(commands.get(i), i == 0))
            .findFirst()
            .orElse(0);

    IdentityHashMap<StoryStep, StepRole> roles = new IdentityHashMap<>(); // never iterated
    for (int i = 0; i < commands.size(); i++) {
      StepRole ofRepair = i < firstFault ? StepRole.WEAKNESS : StepRole.RESPONSE;
      boolean isFault = i == firstFault || isFault(commands.get(i), /* isFirst= */ false);
      roles.put(commands.get(i), isFault ? StepRole.FAULT : ofRepair);
    }
    return steps.stream()
        .map(
            step ->
                step.statesRole() ? step : step.withRole(roles.getOrDefault(step, passive(step))))
        .toList();
  }

  private static StepRole passive(StoryStep step) {
    return step.command().isEmpty() ? StepRole.OBSERVATION : StepRole.ROUTINE;
  }

  /** A restart repairs nothing if it is the first thing that happens. */
  private static boolean isFault(StoryStep step, boolean isFirst) {
    if (step.statesRole()) {
      return step.role() == StepRole.FAULT;
    }
    FaultScript script = step.command().orElseThrow().script();
    return !isRepair(script)
        || (isFirst && script.steps().get(0).command().fault() instanceof NodeFault.Restart);
  }

  /** Whether all commands of a line are such as responders use. */
  public static boolean isRepair(FaultScript script) {
    return script.steps().stream()
        .map(step -> step.command().fault().withoutCause())
        .allMatch(
            fault ->
                fault.isOperatorAct()
                    || fault instanceof NetworkFault.Heal
                    || fault instanceof Fault.Clear
                    || fault instanceof EndFault
                    || fault instanceof NodeFault.Restart);
  }
}
