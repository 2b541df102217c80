package dev.skew.kernel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares two runs event by event, whether they run concurrently or in sequence. Only events that
 * the other run has not reached are buffered, and none after the runs diverge.
 */
public final class HistoryComparison {

  private static final int MAX_COMMON_EVENTS = 10;
  private static final int BATCH_SIZE = 1_024;

  /** An event may reference mutable state, so its digest is computed immediately. */
  private record Entry(long atNanos, TraceEvent event, long digest) {}

  private final Side first = new Side();
  private final Side second = new Side();
  private final Deque<Entry> common = new ArrayDeque<>();
  private long index;
  private volatile boolean hasDiverged;

  /** One of the two runs. */
  private final class Side implements TraceListener {

    /** Accessed only by this run's thread. */
    private final List<Entry> batch = new ArrayList<>(BATCH_SIZE);

    /** Events that the other run has not reached; guarded by the comparison's lock. */
    private final Deque<Entry> unmatched = new ArrayDeque<>();

    @Override
    public void onTraceEvent(long atNanos, TraceEvent event) {
      if (hasDiverged) {
        return;
      }
      batch.add(new Entry(atNanos, event, digest(atNanos, event)));
      if (batch.size() == BATCH_SIZE) {
        compare(this);
      }
    }

    private void retainOnlyNext() {
      Entry next = unmatched.remove();
      unmatched.clear();
      unmatched.add(next);
    }
  }

  /** Returns the listener for all events of the first run. */
  public TraceListener first() {
    return first;
  }

  /** Returns the listener for all events of the second run. */
  public TraceListener second() {
    return second;
  }

  /**
   * Returns the first difference; call it after both runs have ended.
   *
   * @return empty if the runs are equal
   */
  public synchronized Optional<Divergence> result() {
    compare(first);
    compare(second);
    return first.unmatched.isEmpty() && second.unmatched.isEmpty()
        ? Optional.empty()
        : Optional.of(divergence());
  }

  private synchronized void compare(Side side) {
    if (!hasDiverged) {
      side.unmatched.addAll(side.batch);
    }
    side.batch.clear();
    while (!hasDiverged && !first.unmatched.isEmpty() && !second.unmatched.isEmpty()) {
      if (first.unmatched.element().digest() == second.unmatched.element().digest()) {
        common.addLast(first.unmatched.remove());
        second.unmatched.remove();
        index++;
        if (common.size() > MAX_COMMON_EVENTS) {
          common.removeFirst();
        }
      } else {
        hasDiverged = true;
        first.retainOnlyNext();
        second.retainOnlyNext();
      }
    }
  }

  /** Events are formatted only at the end, when the state they reference no longer changes. */
  private Divergence divergence() {
    List<String> lines =
        common.stream()
            .map(each -> Divergence.Moment.of(each.atNanos(), each.event()).line())
            .toList();
    return new Divergence(
        index, moment(first.unmatched.peek()), moment(second.unmatched.peek()), lines);
  }

  private static Divergence.@Nullable Moment moment(@Nullable Entry entry) {
    return entry == null ? null : Divergence.Moment.of(entry.atNanos(), entry.event());
  }

  private static long digest(long atNanos, TraceEvent event) {
    TraceHash hash = new TraceHash();
    hash.begin(atNanos, event.kind());
    event.describe(hash);
    return hash.value();
  }
}
