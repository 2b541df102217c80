package dev.skew.audit.change;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds for the things of an earlier state what has become of them. They are told apart by
 * identity.
 */
final class Pairs<T> {
  private final IdentityHashMap<T, T> successors = new IdentityHashMap<>(); // never iterated
  private final Set<T> taken = Collections.newSetFromMap(new IdentityHashMap<>()); // never iterated
  private final List<T> before;
  private final List<T> now;

  /**
   * Pairs each thing with at most one other.
   *
   * @param likenesses what two things have to share, from the closest match to the loosest. An
   *     empty list matches nothing.
   */
  Pairs(List<T> before, List<T> now, List<Function<T, List<?>>> likenesses) {
    this.before = before;
    this.now = now;
    likenesses.forEach(this::pairBy);
  }

  private void pairBy(Function<T, List<?>> likeness) {
    Map<List<?>, Deque<T>> free = new HashMap<>(); // never iterated
    for (T each : added()) {
      free.computeIfAbsent(likeness.apply(each), key -> new ArrayDeque<>()).add(each);
    }
    free.remove(List.of());
    for (T each : removed()) {
      Deque<T> partners = free.get(likeness.apply(each));
      if (partners != null && !partners.isEmpty()) {
        T partner = partners.remove();
        successors.put(each, partner);
        taken.add(partner);
      }
    }
  }

  Optional<T> successorOf(T earlier) {
    return Optional.ofNullable(successors.get(earlier));
  }

  List<T> removed() {
    return before.stream().filter(each -> !successors.containsKey(each)).toList();
  }

  List<T> added() {
    return now.stream().filter(this::isAdded).toList();
  }

  boolean isAdded(T current) {
    return !taken.contains(current);
  }
}
