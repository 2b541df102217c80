package dev.skew.world.check;

import dev.skew.kernel.Searches;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Entries about the writes of one key, in the order of acknowledgment. A write starts before it is
 * acknowledged, so the writes that started after some time are all near the end.
 */
final class WriteSequence<T> {

  private final Function<T, AcknowledgedWrite> writeOf;
  private final List<T> entries = new ArrayList<>();
  private long latestStartNanos = -1;

  WriteSequence(Function<T, AcknowledgedWrite> writeOf) {
    this.writeOf = writeOf;
  }

  int size() {
    return entries.size();
  }

  /** When the last of its writes started; negative if it has none. */
  long latestStartNanos() {
    return latestStartNanos;
  }

  /** Adds the write that was acknowledged last. */
  void append(T entry) {
    entries.add(entry);
    latestStartNanos = Math.max(latestStartNanos, writeOf.apply(entry).startNanos());
  }

  /** Adds entries that are in order among themselves. */
  void merge(List<T> added) {
    int before = entries.size();
    added.forEach(this::append);
    if (before > 0
        && before < entries.size()
        && writeAt(before).acknowledgedNanos() < writeAt(before - 1).acknowledgedNanos()) {
      entries.sort(Comparator.comparingLong(each -> writeOf.apply(each).acknowledgedNanos()));
    }
  }

  /** A view of the last entries, which is valid until the sequence changes. */
  List<T> acknowledgedAfter(long nanos) {
    return entries.subList(countAcknowledgedBy(nanos), entries.size());
  }

  List<T> startedAfter(long nanos) {
    return acknowledgedAfter(nanos).stream().filter(each -> hasStartedAfter(each, nanos)).toList();
  }

  List<T> removeStartedAfter(long nanos) {
    List<T> removed = startedAfter(nanos);
    acknowledgedAfter(nanos).removeIf(each -> hasStartedAfter(each, nanos));
    findLatestStart();
    return removed;
  }

  List<T> remove(Predicate<T> filter) {
    List<T> removed = entries.stream().filter(filter).toList();
    entries.removeIf(filter);
    findLatestStart();
    return removed;
  }

  /** Removes the older half, and returns when the last of those writes started. */
  long dropOlderHalf() {
    List<T> older = entries.subList(0, entries.size() / 2);
    long startNanos =
        older.stream().mapToLong(each -> writeOf.apply(each).startNanos()).max().orElse(-1);
    older.clear();
    findLatestStart();
    return startNanos;
  }

  /** The first write that started after one time and was acknowledged by another. */
  Optional<AcknowledgedWrite> firstBetween(long afterNanos, long byNanos) {
    int end = countAcknowledgedBy(byNanos);
    for (int i = countAcknowledgedBy(afterNanos); i < end; i++) {
      if (writeAt(i).startNanos() > afterNanos) {
        return Optional.of(writeAt(i));
      }
    }
    return Optional.empty();
  }

  /** The last write that started after one time and was acknowledged by another. */
  Optional<AcknowledgedWrite> lastBetween(long afterNanos, long byNanos) {
    int first = countAcknowledgedBy(afterNanos);
    for (int i = countAcknowledgedBy(byNanos) - 1; i >= first; i--) {
      if (writeAt(i).startNanos() > afterNanos) {
        return Optional.of(writeAt(i));
      }
    }
    return Optional.empty();
  }

  private int countAcknowledgedBy(long nanos) {
    return Searches.partitionPoint(entries.size(), i -> writeAt(i).acknowledgedNanos() <= nanos);
  }

  private void findLatestStart() {
    latestStartNanos = -1;
    for (int i = size() - 1; i >= 0 && writeAt(i).acknowledgedNanos() > latestStartNanos; i--) {
      latestStartNanos = Math.max(latestStartNanos, writeAt(i).startNanos());
    }
  }

  private boolean hasStartedAfter(T entry, long nanos) {
    return writeOf.apply(entry).startNanos() > nanos;
  }

  private AcknowledgedWrite writeAt(int index) {
    return writeOf.apply(entries.get(index));
  }
}
