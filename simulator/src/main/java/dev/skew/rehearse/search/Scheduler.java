package dev.skew.rehearse.search;

import dev.skew.kernel.RandomSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws schedules. Each has a subset of the kinds of faults to choose from, so that some runs have
 * much of a few (swarm testing: A. Groce and others, ISSTA 2012).
 */
record Scheduler(List<FaultKind> kinds, int seconds) {

  /** Clients have begun to ask by then. */
  private static final int FIRST_SECOND = 10;

  private static final int MOST_FAULTS = 4;

  /** Faults that come from nowhere. */
  List<PlacedFault> draw(RandomSource random) {
    List<FaultKind> swarm = new ArrayList<>();
    for (FaultKind each : kinds) {
      if (random.nextBoolean(0.5)) {
        swarm.add(each);
      }
    }
    List<FaultKind> choice = swarm.isEmpty() ? kinds : swarm;
    List<PlacedFault> faults = new ArrayList<>();
    do {
      faults.add(fault(choice, random));
    } while (faults.size() < MOST_FAULTS && random.nextBoolean(0.4));
    return faults;
  }

  /** Others that are like these, with one thing changed or a few. */
  List<PlacedFault> mutate(List<PlacedFault> parent, RandomSource random) {
    List<PlacedFault> faults = new ArrayList<>(parent);
    do {
      int place = random.nextInt(faults.size());
      PlacedFault fault = faults.get(place);
      switch (random.nextInt(5)) {
        case 0 -> faults.set(place, fault.withStrength(drawn(fault.kind().strengths(), random)));
        case 1 -> faults.set(place, fault.withTarget(drawn(fault.kind().targets(), random)));
        case 2 -> faults.set(place, timed(fault, random));
        case 3 -> faults.set(place, fault.withTime(fault.at(), seconds - fault.at()));
        default -> {
          if (faults.size() < MOST_FAULTS) {
            faults.add(fault(kinds, random));
          }
        }
      }
    } while (random.nextBoolean(0.5));
    return faults;
  }

  private PlacedFault fault(List<FaultKind> choice, RandomSource random) {
    FaultKind kind = choice.get(random.nextInt(choice.size()));
    int strength = drawn(kind.strengths(), random);
    int target = drawn(kind.targets(), random);
    return timed(new PlacedFault(kind, strength, target, 0, 1), random);
  }

  /** Half of them last to the end; of the others each length is half of the next. */
  private PlacedFault timed(PlacedFault fault, RandomSource random) {
    int first = Math.min(FIRST_SECOND, seconds / 4);
    int at = first + random.nextInt(Math.max(1, seconds / 8));
    int halved = random.nextBoolean(0.5) ? 0 : 1 + random.nextInt(5);
    return fault.withTime(at, Math.max(1, (seconds - at) >> halved));
  }

  private static int drawn(List<String> of, RandomSource random) {
    return random.nextInt(of.size());
  }
}
