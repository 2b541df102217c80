package dev.skew.rehearse.search;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Which faults were tried where, how strong and with which others, and what became of it. */
final class Coverage {

  private final Map<Variant, Count> counts = new LinkedHashMap<>();
  private final Map<Pair, Count> pairs = new LinkedHashMap<>();

  /** Two kinds, in the order of the menu. */
  private record Pair(FaultKind one, FaultKind other) {}

  private record Variant(FaultKind kind, int target, int strength) {}

  private static final class Count {

    private int runs;
    private int outages;
    private int breaches;

    void add(Trial trial, boolean isBroken) {
      runs++;
      outages += trial.outages().isEmpty() ? 0 : 1;
      breaches += isBroken ? 1 : 0;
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

  void add(Trial trial, boolean isBroken) {
    trial.schedule().faults().stream()
        .map(this::count)
        .distinct()
        .forEach(count -> count.add(trial, isBroken));
    Set<FaultKind> kinds =
        trial.schedule().faults().stream().map(PlacedFault::kind).collect(Collectors.toSet());
    pairs.forEach(
        (pair, count) -> {
          if (kinds.contains(pair.one()) && kinds.contains(pair.other())) {
            count.add(trial, isBroken);
          }
        });
  }

  private Count count(PlacedFault fault) {
    return Objects.requireNonNull(
        counts.get(new Variant(fault.kind(), fault.target(), fault.strength())));
  }

  /** Every two kinds that could be tried together. */
  List<TriedPair> pairs() {
    List<TriedPair> all = new ArrayList<>();
    pairs.forEach(
        (pair, count) ->
            all.add(
                new TriedPair(pair.one().name(), pair.other().name(), count.runs, count.breaches)));
    return all;
  }

  /** Everything that could be tried, in the order of the kinds. */
  List<Tried> tried() {
    List<Tried> all = new ArrayList<>();
    counts.forEach(
        (each, count) ->
            all.add(
                new Tried(
                    each.kind.name(),
                    each.kind.targets().get(each.target),
                    each.kind.strengths().get(each.strength),
                    count.runs,
                    count.outages,
                    count.breaches)));
    return all;
  }
}
