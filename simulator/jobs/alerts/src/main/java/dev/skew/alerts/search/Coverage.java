package dev.skew.alerts.search;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Counts runs and their outcomes by fault kind, target and strength, and by pair of kinds. */
final class Coverage {

  private final Map<Variant, Count> counts = new LinkedHashMap<>();
  private final Map<Pair, Count> pairs = new LinkedHashMap<>();

  /** Two kinds, in candidate order. */
  private record Pair(FaultKind first, FaultKind second) {
    PairCoverage coverage(Count count) {
      return new PairCoverage(first.name(), second.name(), count.runs, count.violations);
    }
  }

  private record Variant(FaultKind kind, int target, int strength) {
    FaultCoverage coverage(Count count) {
      String nodes = kind.targets().get(target);
      String flags = kind.strengths().get(strength);
      return new FaultCoverage(
          kind.name(), nodes, flags, count.runs, count.outages, count.violations);
    }
  }

  private static final class Count {

    private int runs;
    private int outages;
    private int violations;

    void add(SearchTrial trial, boolean isViolation) {
      runs++;
      outages += trial.outages().isEmpty() ? 0 : 1;
      violations += isViolation ? 1 : 0;
    }
  }

  Coverage(List<FaultKind> kinds) {
    for (int i = 0; i < kinds.size(); i++) {
      FaultKind kind = kinds.get(i);
      for (int target = 0; target < kind.targets().size(); target++) {
        for (int strength = 0; strength < kind.strengths().size(); strength++) {
          counts.put(new Variant(kind, target, strength), new Count());
        }
      }
      kinds.subList(0, i).forEach(earlier -> pairs.put(new Pair(earlier, kind), new Count()));
    }
  }

  void add(SearchTrial trial, boolean isViolation) {
    trial.schedule().faults().stream()
        .map(this::count)
        .distinct()
        .forEach(count -> count.add(trial, isViolation));
    Set<FaultKind> kinds =
        trial.schedule().faults().stream().map(ScheduledFault::kind).collect(Collectors.toSet());
    pairs.forEach(
        (pair, count) -> {
          if (kinds.contains(pair.first()) && kinds.contains(pair.second())) {
            count.add(trial, isViolation);
          }
        });
  }

  private Count count(ScheduledFault fault) {
    return Objects.requireNonNull(
        counts.get(new Variant(fault.kind(), fault.target(), fault.strength())));
  }

  /** One entry per pair of kinds. */
  List<PairCoverage> pairs() {
    return pairs.entrySet().stream().map(each -> each.getKey().coverage(each.getValue())).toList();
  }

  /** One entry per variant, including untried ones, ordered by kind. */
  List<FaultCoverage> variants() {
    return counts.entrySet().stream().map(each -> each.getKey().coverage(each.getValue())).toList();
  }
}
