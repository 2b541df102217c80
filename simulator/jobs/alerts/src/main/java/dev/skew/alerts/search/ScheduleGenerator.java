package dev.skew.alerts.search;

import dev.skew.kernel.RandomSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates random schedules, each from a subset of the fault kinds so that some runs concentrate
 * on a few (swarm testing: A. Groce et al., ISSTA 2012).
 */
record ScheduleGenerator(List<FaultKind> kinds, int seconds) {

  /** Clients are sending requests by then. */
  private static final int FIRST_SECOND = 10;

  private static final int MAX_FAULTS = 4;

  List<ScheduledFault> generate(RandomSource random) {
    List<FaultKind> swarm = kinds.stream().filter(each -> random.nextBoolean(0.5)).toList();
    List<FaultKind> choice = swarm.isEmpty() ? kinds : swarm;
    List<ScheduledFault> faults = new ArrayList<>();
    do {
      faults.add(fault(choice, random));
    } while (faults.size() < MAX_FAULTS && random.nextBoolean(0.4));
    return faults;
  }

  /** Returns a copy with one or more random changes. */
  List<ScheduledFault> mutate(List<ScheduledFault> parent, RandomSource random) {
    List<ScheduledFault> faults = new ArrayList<>(parent);
    do {
      int index = random.nextInt(faults.size());
      ScheduledFault fault = faults.get(index);
      switch (random.nextInt(5)) {
        case 0 ->
            faults.set(index, fault.withStrength(random.nextInt(fault.kind().strengths().size())));
        case 1 ->
            faults.set(index, fault.withTarget(random.nextInt(fault.kind().targets().size())));
        case 2 -> faults.set(index, withRandomTiming(fault, random));
        case 3 -> faults.set(index, fault.withTime(fault.atSeconds(), seconds - fault.atSeconds()));
        default -> {
          if (faults.size() < MAX_FAULTS) {
            faults.add(fault(kinds, random));
          }
        }
      }
    } while (random.nextBoolean(0.5));
    return faults;
  }

  private ScheduledFault fault(List<FaultKind> choice, RandomSource random) {
    FaultKind kind = choice.get(random.nextInt(choice.size()));
    int strength = random.nextInt(kind.strengths().size());
    int target = random.nextInt(kind.targets().size());
    return withRandomTiming(new ScheduledFault(kind, strength, target, 0, 1), random);
  }

  /** Half of the faults last until the end; the rest last that long halved one to five times. */
  private ScheduledFault withRandomTiming(ScheduledFault fault, RandomSource random) {
    int first = Math.min(FIRST_SECOND, seconds / 4);
    int at = first + random.nextInt(Math.max(1, seconds / 8));
    int halvings = random.nextBoolean(0.5) ? 0 : 1 + random.nextInt(5);
    return fault.withTime(at, Math.max(1, (seconds - at) >> halvings));
  }
}
