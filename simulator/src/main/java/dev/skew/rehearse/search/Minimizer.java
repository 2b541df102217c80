package dev.skew.rehearse.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Makes a schedule as small as it can be while it still breaks the same promise on its seed: fewer
 * faults, on fewer nodes, weaker, earlier and shorter; fewer nodes, a shorter run (delta debugging:
 * A. Zeller and R. Hildebrandt, 2002).
 */
final class Minimizer {

  /** So many are tried side by side, whoever does it. */
  private static final int AT_A_TIME = 4;

  /** What is smaller in one respect may allow more in another. */
  private static final int ROUNDS_MAX = 3;

  /** Fewer members are no group that could lose one. */
  private static final int MEMBERS_MIN = 3;

  private static final int STEP_SECONDS = 5;

  private final TrialRunner runner;
  private final Promise promise;
  private final Breach breach;
  private final Crew crew;
  private Schedule smallest;
  private boolean isSmaller;

  Minimizer(TrialRunner runner, Promise promise, Breach breach, Crew crew, Schedule failing) {
    this.runner = runner;
    this.promise = promise;
    this.breach = breach;
    this.crew = crew;
    this.smallest = failing;
  }

  /** The run of the smallest schedule that was found. */
  Trial minimize() {
    for (int round = 0; round < ROUNDS_MAX && (round == 0 || isSmaller); round++) {
      isSmaller = false;
      dropFaults();
      for (int i = 0; i < smallest.faults().size(); i++) {
        int place = i;
        narrow(place);
        weaken(place);
        begin(place);
      }
      removeNodes();
      shorten();
    }
    return fails(smallest).orElseThrow();
  }

  private void dropFaults() {
    boolean dropped = true;
    while (dropped && smallest.faults().size() > 1) {
      List<Schedule> fewer = new ArrayList<>();
      for (PlacedFault each : smallest.faults()) {
        fewer.add(smallest.without(each::equals));
      }
      dropped = takeFirst(fewer);
    }
  }

  private void narrow(int place) {
    PlacedFault fault = smallest.faults().get(place);
    takeFirst(below(fault.target(), i -> smallest.withFault(place, fault.withTarget(i))));
  }

  private void weaken(int place) {
    PlacedFault fault = smallest.faults().get(place);
    takeFirst(below(fault.strength(), i -> smallest.withFault(place, fault.withStrength(i))));
  }

  private void begin(int place) {
    PlacedFault fault = smallest.faults().get(place);
    if (fault.at() > 2 * STEP_SECONDS) {
      takeFirst(
          List.of(smallest.withFault(place, fault.withTime(2 * STEP_SECONDS, fault.lasting()))));
    }
  }

  private void removeNodes() {
    for (Map.Entry<Integer, Integer> group : smallest.stage().counts().entrySet()) {
      List<Schedule> fewer = new ArrayList<>();
      for (int count = MEMBERS_MIN; count < group.getValue(); count += 2) {
        smallest
            .stage()
            .withCount(group.getKey(), count)
            .ifPresent(stage -> fewer.add(smallest.on(stage)));
      }
      takeFirst(fewer);
    }
  }

  private void shorten() {
    shortest(smallest.seconds(), smallest::withSeconds);
    for (int i = 0; i < smallest.faults().size(); i++) {
      int place = i;
      PlacedFault fault = smallest.faults().get(i);
      int lasting = Math.min(fault.lasting(), smallest.seconds() - fault.at());
      if (lasting < fault.lasting()) {
        takeFirst(List.of(smallest.withFault(place, fault.withTime(fault.at(), lasting))));
      }
      shortest(lasting, seconds -> smallest.withFault(place, fault.withTime(fault.at(), seconds)));
    }
  }

  /** Halves the steps between what is too short and what is not. */
  private void shortest(int seconds, IntFunction<Schedule> of) {
    int tooShort = 0;
    int enough = (seconds + STEP_SECONDS - 1) / STEP_SECONDS;
    while (enough - tooShort > 1) {
      int middle = (tooShort + enough) / 2;
      if (takeFirst(List.of(of.apply(middle * STEP_SECONDS)))) {
        enough = middle;
      } else {
        tooShort = middle;
      }
    }
  }

  private static List<Schedule> below(int end, IntFunction<Schedule> of) {
    return IntStream.range(0, end).mapToObj(of).toList();
  }

  /** Goes on with the first that still fails, if there is one. */
  private boolean takeFirst(List<Schedule> candidates) {
    for (int from = 0; from < candidates.size(); from += AT_A_TIME) {
      List<Schedule> some = candidates.subList(from, Math.min(from + AT_A_TIME, candidates.size()));
      List<Supplier<Boolean>> work = new ArrayList<>();
      some.forEach(each -> work.add(() -> fails(each).isPresent()));
      int first = crew.all(work).indexOf(true);
      if (first >= 0) {
        smallest = some.get(first);
        isSmaller = true;
        return true;
      }
    }
    return false;
  }

  /** The run of a schedule, if it breaks the promise. */
  Optional<Trial> fails(Schedule schedule) {
    return runner
        .run(schedule, List.of(breach.expectation()))
        .filter(
            trial ->
                promise.breaches(trial).stream()
                    .anyMatch(each -> each.expectation().equals(breach.expectation())));
  }
}
