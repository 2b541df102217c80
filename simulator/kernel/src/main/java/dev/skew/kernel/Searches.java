package dev.skew.kernel;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Binary search, and breadth-first search. */
public final class Searches {
  private Searches() {}

  /** The first index that fails a test, or the size. All indexes that pass must come first. */
  public static int partitionPoint(int size, IntPredicate isBefore) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isBefore.test(middle)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The starts and all nodes that their successors lead to, nearest first. */
  public static <T> Set<T> reachable(Collection<T> starts, Function<T, Stream<T>> successors) {
    Set<T> seen = new LinkedHashSet<>(starts);
    Deque<T> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      successors.apply(open.remove()).filter(seen::add).forEach(open::add);
    }
    return seen;
  }
}
