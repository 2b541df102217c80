package dev.skew.alerts.search;

import dev.skew.kernel.RandomSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Schedules to mutate: those that came close to a violation or showed new behavior. */
final class ScheduleCorpus {

  private static final int MAX_NEAR_MISSES = 16;

  private final List<NearMiss> nearMisses = new ArrayList<>();
  private final List<Schedule> novel = new ArrayList<>();
  private final Set<String> seen = new HashSet<>();

  private record NearMiss(double closeness, Schedule schedule) {}

  void add(SearchTrial trial, double closeness) {
    if (addBehaviors(trial)) {
      novel.add(trial.schedule());
    }
    if (closeness > 0) {
      nearMisses.add(new NearMiss(closeness, trial.schedule()));
      nearMisses.sort(Comparator.comparingDouble(each -> -each.closeness()));
      nearMisses.subList(Math.min(MAX_NEAR_MISSES, nearMisses.size()), nearMisses.size()).clear();
    }
  }

  /** Behavior is new if a measure reaches a power-of-two bucket for the first time. */
  private boolean addBehaviors(SearchTrial trial) {
    boolean isNew = false;
    for (var measure : trial.report().measures().entrySet()) {
      isNew |=
          seen.add(measure.getKey() + " " + Math.getExponent(measure.getValue().doubleValue()));
    }
    return isNew;
  }

  boolean isEmpty() {
    return nearMisses.isEmpty() && novel.isEmpty();
  }

  Schedule draw(RandomSource random) {
    boolean isNear = novel.isEmpty() || (!nearMisses.isEmpty() && random.nextBoolean(0.5));
    return isNear
        ? nearMisses.get(random.nextInt(nearMisses.size())).schedule()
        : novel.get(random.nextInt(novel.size()));
  }
}
