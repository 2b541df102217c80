package dev.skew.rehearse.run;

import static dev.skew.kernel.Checks.check;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Onlooker;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * When a run stands still for a moment: every whole second, at edges of spans, whenever an onlooker
 * wants to look, and at its end. Standing still changes nothing: no event is moved or added.
 */
final class Stops {

  private final long endNanos;
  private final TreeSet<Long> edges;
  private final List<Onlooker> onlookers;

  /**
   * @param edges in any order; those after the end do not count
   */
  Stops(long endNanos, Collection<Long> edges, List<Onlooker> onlookers) {
    this.endNanos = endNanos;
    this.edges = new TreeSet<>(edges);
    this.edges.add(endNanos);
    this.onlookers = List.copyOf(onlookers);
  }

  /** The next stop after an instant before the end. */
  long after(long nanos) {
    long next = (nanos / Checkpoint.INTERVAL_NANOS + 1) * Checkpoint.INTERVAL_NANOS;
    Long edge = edges.higher(nanos);
    next = edge == null ? next : Math.min(next, edge);
    for (Onlooker onlooker : onlookers) {
      long wanted = onlooker.nextNanos();
      check(wanted > nanos, "an onlooker wants to look at %d ns, at %d ns", wanted, nanos);
      next = Math.min(next, wanted);
    }
    return Math.min(next, endNanos);
  }

  /** Lets those look who want to at this stop. */
  void show(long atNanos) {
    for (Onlooker onlooker : onlookers) {
      if (onlooker.nextNanos() == atNanos) {
        onlooker.look(atNanos);
      }
    }
  }

  /** Estimated heap of what the onlookers have recorded. */
  long estimatedBytes() {
    return onlookers.stream().mapToLong(Onlooker::estimatedBytes).sum();
  }
}
