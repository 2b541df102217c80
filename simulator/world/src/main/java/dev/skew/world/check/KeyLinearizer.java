package dev.skew.world.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks incrementally whether the operations on one key are linearizable.
 *
 * <p>This is the search of Wing and Gong ("Testing and verifying concurrent objects", 1993) in the
 * just-in-time form of Lowe ("Testing for linearizability", 2017): an operation is linearized only
 * when it completes, together with the open writes that must precede it, and equal configurations
 * are merged. Three optimizations apply to a register. An unobserved write is placed only when it
 * completes, just before any overwrite linearized since it started. An overwritten value is
 * retained while a pending read may return it. And past times are kept only relative to the starts
 * of pending operations ({@link Horizon}); otherwise a hanging read would double the orders with
 * each pair of writes. So the number of configurations stays near the number of pending writes, and
 * is one when the key is idle.
 *
 * <p>An indeterminate write may take effect at any time after its start, or never; it stays open
 * until every configuration has linearized it, and adds no configuration until its value is read.
 * Values need not be unique, but unique values are cheapest.
 *
 * <p>Logical time counts invocations, because completions between the same two invocations are
 * indistinguishable.
 *
 * <p>One response may explore at most {@code budget} configurations. Beyond that the key is
 * permanently undecided ({@link #isBudgetExceeded}).
 */
final class KeyLinearizer {

  /** The value of an absent key. */
  static final String ABSENT = "\0absent";

  /** Up to this many configurations are not worth merging. */
  private static final int MERGE_THRESHOLD = 3;

  /** This many comparisons cost about as much as creating one configuration. */
  private static final int COMPARISONS_PER_STEP = 8;

  private final int budget;
  private final List<@Nullable OpenWrite> open = new ArrayList<>();
  private final List<Integer> freeSlots = new ArrayList<>();
  private final Map<String, List<OpenWrite>> producers = new HashMap<>();
  private final PendingReaders readers = new PendingReaders();
  private List<Configuration> configurations = new ArrayList<>(1);
  private long invocations;
  private int explored;
  private boolean budgetExceeded;

  /**
   * @param initial the possible initial values of the key
   */
  KeyLinearizer(int budget, Collection<String> initial) {
    this.budget = budget;
    for (String state : initial) {
      configurations.add(Configuration.withValue(state));
    }
  }

  /** Starts a write; {@code expected} is null if it is unconditional. */
  OpenWrite beginWrite(@Nullable String expected, String produced) {
    long at = ++invocations;
    if (budgetExceeded) {
      return new OpenWrite(expected, produced, at, 0);
    }
    int slot = freeSlots.isEmpty() ? open.size() : freeSlots.remove(freeSlots.size() - 1);
    OpenWrite write = new OpenWrite(expected, produced, at, slot);
    if (slot == open.size()) {
      open.add(write);
    } else {
      open.set(slot, write);
    }
    producers.computeIfAbsent(produced, value -> new ArrayList<>(1)).add(write);
    if (!write.overwrites()) {
      readers.add(at);
    }
    return write;
  }

  /** Starts a read and returns its logical time, which identifies it. */
  long beginRead() {
    readers.add(++invocations);
    return invocations;
  }

  /** Ends a read without a value. */
  void dropRead(long startedAt) {
    readers.remove(startedAt);
    mergeEquivalent();
  }

  /**
   * Completes a read; returns false if no linearization explains it. The check then continues both
   * without the read and with its value assumed.
   */
  boolean completeRead(long startedAt, String value) {
    long at = now();
    readers.remove(startedAt);
    if (budgetExceeded) {
      return true;
    }
    explored = 0;
    List<Configuration> next = new ArrayList<>(configurations.size());
    for (Configuration configuration : configurations) {
      if (configuration.state.equals(value)
          || PastValue.find(configuration.seen, value, startedAt, false) != null) {
        add(next, configuration);
      } else {
        for (Placement placement : placeInPast(configuration, value, startedAt)) {
          add(next, placement.configuration());
        }
        for (Configuration moved : placeAtEnd(configuration, value, at)) {
          add(next, moved);
        }
      }
    }
    if (!next.isEmpty() || isOverBudget()) {
      return replaceWith(next);
    }
    List<Configuration> either = new ArrayList<>(configurations);
    for (Configuration configuration : configurations) {
      add(either, configuration.assume(value));
    }
    replaceWith(either);
    return false;
  }

  /**
   * Completes an acknowledged write, even after a timeout; returns false if no linearization
   * explains it. The written value is then assumed.
   */
  boolean completeWrite(OpenWrite write) {
    long at = now();
    if (!write.overwrites() && !write.indeterminate) {
      readers.remove(write.startedAt);
    }
    if (budgetExceeded) {
      return true;
    }
    explored = 0;
    List<Configuration> next = new ArrayList<>(configurations.size());
    for (Configuration configuration : configurations) {
      if (configuration.hasLinearized(write)) {
        add(next, configuration.release(write));
      } else if (write.overwrites()) {
        if (write.startedAt < configuration.overwrittenAt) {
          add(next, configuration.hide(write, readers.any()));
        }
        add(next, configuration.apply(write, at, readers.any()));
      } else {
        completeConditional(configuration, write, at, next);
      }
    }
    close(write);
    if (!next.isEmpty() || explored > budget) {
      return replaceWith(next);
    }
    for (Configuration configuration : configurations) {
      add(next, configuration.apply(write, at, readers.any()).release(write));
    }
    replaceWith(next);
    return false;
  }

  /**
   * Fails a write definitely; returns false if its effect was observed anyway. The write is then
   * assumed to have happened.
   */
  boolean failWrite(OpenWrite write) {
    if (!write.overwrites()) {
      readers.remove(write.startedAt);
    }
    if (budgetExceeded) {
      return true;
    }
    explored = 0;
    List<Configuration> next = new ArrayList<>(configurations.size());
    for (Configuration configuration : configurations) {
      if (!configuration.hasLinearized(write)) {
        add(next, configuration);
      }
    }
    close(write);
    if (!next.isEmpty() || explored > budget) {
      return replaceWith(next);
    }
    for (Configuration configuration : configurations) {
      add(next, configuration.release(write));
    }
    replaceWith(next);
    return false;
  }

  /** Marks a write as indeterminate after its client timed out. */
  void abandonWrite(OpenWrite write) {
    if (!write.overwrites()) {
      readers.remove(write.startedAt);
    }
    if (budgetExceeded) {
      return;
    }
    write.indeterminate = true;
    if (write.certain) {
      discard(write);
    }
    mergeEquivalent();
  }

  boolean isBudgetExceeded() {
    return budgetExceeded;
  }

  int configurationCount() {
    return configurations.size();
  }

  /** The current logical time: after all past invocations and not after the next. */
  private long now() {
    return invocations + 1;
  }

  private void completeConditional(
      Configuration configuration, OpenWrite write, long at, List<Configuration> next) {
    String expected = expectedBy(write);
    write.onPath = true;
    if (configuration.state.equals(expected)) {
      add(next, configuration.apply(write, at, readers.any()));
    }
    for (Configuration moved : placeAtEnd(configuration, expected, at)) {
      add(next, moved.apply(write, at, readers.any()));
    }
    for (Placement placement : placeInPast(configuration, expected, write.startedAt)) {
      add(next, placement.extend(write.produced).configuration());
    }
    write.onPath = false;
  }

  /** All ways to linearize open writes at the end of the order so that the key has the value. */
  private List<Configuration> placeAtEnd(Configuration from, String value, long at) {
    List<OpenWrite> writes = producers.get(value);
    if (writes == null) {
      return List.of();
    }
    List<Configuration> found = new ArrayList<>(2);
    boolean indeterminateTried = false;
    for (OpenWrite write : writes) {
      if (write.onPath || from.hasLinearized(write) || isOverBudget()) {
        continue;
      }
      if (write.overwrites()) {
        if (shouldTry(write, indeterminateTried)) {
          found.add(from.apply(write, at, /* hasReaders= */ true).markLinearized(write));
          indeterminateTried |= write.indeterminate;
        }
        continue;
      }
      String expected = expectedBy(write);
      write.onPath = true;
      if (from.state.equals(expected)) {
        found.add(from.apply(write, at, /* hasReaders= */ true).markLinearized(write));
      }
      for (Configuration moved : placeAtEnd(from, expected, at)) {
        found.add(moved.apply(write, at, /* hasReaders= */ true).markLinearized(write));
      }
      write.onPath = false;
    }
    return found;
  }

  /**
   * All ways to linearize open writes just before a past overwrite so that the key had the value
   * after time {@code after}.
   */
  private List<Placement> placeInPast(Configuration from, String value, long after) {
    List<Placement> found = new ArrayList<>(2);
    for (PastValue at = from.seen; at != null && at.until > after; at = at.older) {
      if (at.overwritten && at.value.equals(value)) {
        found.add(new Placement(from, at));
      }
    }
    List<OpenWrite> writes = producers.getOrDefault(value, List.of());
    boolean indeterminateTried = false;
    for (OpenWrite write : writes) {
      long since = Math.max(after, write.startedAt);
      if (write.onPath || from.hasLinearized(write) || isOverBudget()) {
        continue;
      }
      if (write.overwrites()) {
        if (from.overwrittenAt > since && shouldTry(write, indeterminateTried)) {
          found.add(
              Placement.of(
                  from.markLinearized(write).hide(write, true), value, from.overwrittenAt));
          indeterminateTried |= write.indeterminate;
        }
        continue;
      }
      write.onPath = true;
      String expected = expectedBy(write);
      for (Placement placement : placeInPast(from, expected, since)) {
        found.add(placement.extend(value).take(write));
      }
      write.onPath = false;
    }
    return found;
  }

  /** Indeterminate writes of the same value are interchangeable, so only the first is tried. */
  private static boolean shouldTry(OpenWrite write, boolean indeterminateTried) {
    write.substituted |= write.indeterminate && indeterminateTried;
    return !(write.indeterminate && indeterminateTried);
  }

  private static String expectedBy(OpenWrite conditional) {
    return Objects.requireNonNull(conditional.expected);
  }

  private boolean isOverBudget() {
    explored++;
    return explored > budget;
  }

  private void add(List<Configuration> set, Configuration candidate) {
    if (isOverBudget()) {
      return;
    }
    long oldest = readers.oldest();
    explored += set.size() / COMPARISONS_PER_STEP;
    for (int i = 0; i < set.size(); i++) {
      if (set.get(i).dominates(candidate, open, oldest)) {
        return;
      }
      if (candidate.dominates(set.get(i), open, oldest)) {
        set.set(i, candidate);
        removeDominated(set, i + 1, candidate, oldest);
        return;
      }
    }
    set.add(candidate);
  }

  private void removeDominated(List<Configuration> set, int from, Configuration by, long oldest) {
    for (int i = set.size() - 1; i >= from; i--) {
      if (by.dominates(set.get(i), open, oldest)) {
        set.remove(i);
      }
    }
  }

  private boolean replaceWith(List<Configuration> next) {
    if (explored > budget) {
      giveUp();
      return true;
    }
    boolean explained = !next.isEmpty();
    if (explained) {
      configurations = next;
    }
    mergeEquivalent();
    if (explained && !budgetExceeded) {
      markCertainWrites();
    }
    return explained;
  }

  private void giveUp() {
    budgetExceeded = true;
    configurations = new ArrayList<>();
    producers.clear();
    open.clear();
  }

  /** Merges configurations that no pending operation can distinguish. */
  private void mergeEquivalent() {
    if (configurations.size() <= MERGE_THRESHOLD && !hasStalePastValues()) {
      return;
    }
    explored = 0;
    Horizon horizon = Horizon.of(readers, open);
    List<Configuration> next = new ArrayList<>(configurations.size());
    int longest = 0;
    for (Configuration configuration : configurations) {
      Configuration rest = configuration.within(horizon);
      longest = Math.max(longest, rest.seen == null ? 0 : rest.seen.length);
      add(next, rest);
    }
    readers.onPruned(longest);
    if (explored > budget) {
      giveUp();
    } else {
      configurations = next;
    }
  }

  private boolean hasStalePastValues() {
    boolean stale = false;
    for (int i = 0; i < configurations.size(); i++) {
      PastValue seen = configurations.get(i).seen;
      stale |= seen != null && (!readers.any() || seen.length > readers.pruneThreshold());
    }
    return stale;
  }

  private void markCertainWrites() {
    long[] common = configurations.get(0).linearized;
    for (int i = 1; common.length > 0 && i < configurations.size(); i++) {
      common = Bits.intersection(common, configurations.get(i).linearized);
    }
    for (int word = 0; word < common.length; word++) {
      for (long rest = common[word]; rest != 0; rest &= rest - 1) {
        OpenWrite write = open.get((word << 6) + Long.numberOfTrailingZeros(rest));
        if (write != null && !write.certain) {
          write.certain = true;
          if (write.indeterminate) {
            discard(write);
          }
        }
      }
    }
  }

  /** Discards an indeterminate write that every configuration has linearized. */
  private void discard(OpenWrite write) {
    configurations.replaceAll(configuration -> configuration.release(write));
    close(write);
  }

  private void close(OpenWrite write) {
    write.closed = true;
    open.set(write.slot, null);
    freeSlots.add(write.slot);
    List<OpenWrite> sameValue = producers.get(write.produced);
    if (sameValue != null) {
      sameValue.remove(write);
      if (sameValue.isEmpty()) {
        producers.remove(write.produced);
      }
    }
  }

  /** A configuration and the past value in it after which the next write is placed. */
  private record Placement(Configuration configuration, PastValue pastValue) {

    static Placement of(Configuration configuration, String value, long until) {
      PastValue pastValue = PastValue.find(configuration.seen, value, until - 1, true);
      if (pastValue == null) {
        throw new AssertionError("no past value " + value + " until time " + until);
      }
      return new Placement(configuration, pastValue);
    }

    Placement extend(String produced) {
      PastValue seen = configuration.seen;
      if (seen == null) {
        throw new AssertionError("no past values to extend");
      }
      long until = pastValue.until;
      Configuration extended = configuration.withSeen(PastValue.extend(seen, pastValue, produced));
      return of(extended, produced, until);
    }

    Placement take(OpenWrite write) {
      return new Placement(configuration.markLinearized(write), pastValue);
    }
  }

  int slotCount() {
    return open.size();
  }
}
