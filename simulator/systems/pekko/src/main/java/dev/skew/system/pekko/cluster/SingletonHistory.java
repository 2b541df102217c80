package dev.skew.system.pekko.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** On how many nodes each singleton has run, at each time since its first start. */
final class SingletonHistory {

  /** Lasts until the next phase starts. */
  private record Phase(long startNanos, SortedMap<String, Integer> copies) {}

  /** The part of a phase that lies within a window. */
  private record Part(long nanos, SortedMap<String, Integer> copies) {}

  private final List<Phase> phases = new ArrayList<>(List.of(new Phase(0, new TreeMap<>())));

  /**
   * @param running the name of each singleton, once for each node that runs it from now on
   */
  void record(long atNanos, Collection<String> running) {
    SortedMap<String, Integer> copies = new TreeMap<>();
    latest().keySet().forEach(name -> copies.put(name, 0));
    running.forEach(name -> copies.merge(name, 1, Integer::sum));
    if (!copies.equals(latest())) {
      phases.add(new Phase(atNanos, copies));
    }
  }

  /** Whether any singleton has, for some time within a window, had such a number of copies. */
  boolean hadCopies(IntPredicate count, long fromNanos, long toNanos) {
    return nanosWithCopies(count, fromNanos, toNanos) > 0;
  }

  /** Whether any singleton has such a number of copies now. */
  boolean hasCopies(IntPredicate count) {
    return latest().values().stream().anyMatch(count::test);
  }

  /** For how long within a window any singleton has had such a number of copies. */
  long nanosWithCopies(IntPredicate count, long fromNanos, long toNanos) {
    return parts(fromNanos, toNanos).stream()
        .filter(part -> part.copies().values().stream().anyMatch(count::test))
        .mapToLong(Part::nanos)
        .sum();
  }

  /** The longest unbroken time within a window for which one singleton has had no copy. */
  long longestGapNanos(long fromNanos, long toNanos) {
    SortedMap<String, Long> gapNanos = new TreeMap<>();
    long longestNanos = 0;
    for (Part part : parts(fromNanos, toNanos)) {
      for (var singleton : part.copies().entrySet()) {
        if (singleton.getValue() > 0) {
          gapNanos.remove(singleton.getKey());
        } else {
          long soFarNanos = gapNanos.merge(singleton.getKey(), part.nanos(), Long::sum);
          longestNanos = Math.max(longestNanos, soFarNanos);
        }
      }
    }
    return longestNanos;
  }

  private List<Part> parts(long fromNanos, long toNanos) {
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < phases.size(); i++) {
      Phase phase = phases.get(i);
      long endNanos = i + 1 < phases.size() ? phases.get(i + 1).startNanos() : toNanos;
      long nanos = Math.min(endNanos, toNanos) - Math.max(phase.startNanos(), fromNanos);
      if (nanos > 0) {
        parts.add(new Part(nanos, phase.copies()));
      }
    }
    return parts;
  }

  private SortedMap<String, Integer> latest() {
    return phases.get(phases.size() - 1).copies();
  }
}
