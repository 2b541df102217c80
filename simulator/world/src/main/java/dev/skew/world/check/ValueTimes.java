package dev.skew.world.check;

import dev.skew.world.kv.MergedValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The time by which each value of one key had taken effect. A write that begins after that time
 * must replace the value.
 *
 * <p>A value has taken effect once it is acknowledged or read. For a value whose client has given
 * up, or that no client of the history wrote, the ledger supplies the time at which it saw it.
 */
final class ValueTimes {

  /** The time of a value that may take effect at any later time. */
  private static final long OPEN = KnownWrite.NEVER;

  private static final int MAX_NOTED = 64;

  /**
   * @param isExplained whether a client or an operator is known to have written the value
   */
  private record Note(long atNanos, boolean isExplained) {}

  private final WriteLog log;
  private final WriteLog.KeyWrites writes;
  private final KeySemantics semantics;

  /** The times that the history does not give, oldest first; null while there is none. */
  private @Nullable Map<String, Note> noted;

  private long deletedNanos = -1;

  /** When a server last applied a deletion, whether or not its client still waited. */
  private long removedNanos = -1;

  ValueTimes(WriteLog log, WriteLog.KeyWrites writes, KeySemantics semantics) {
    this.log = log;
    this.writes = writes;
    this.semantics = semantics;
  }

  /** The time of the newest of several copies; negative if there is none. */
  long ofNewest(List<List<String>> copies) {
    long newest = -1;
    for (int i = 0; i < copies.size(); i++) {
      newest = Math.max(newest, of(copies.get(i)));
    }
    return newest;
  }

  /**
   * The time of the newest copy, if no deletion has taken effect unnoticed after its client had
   * given up.
   */
  long ofNewestWithoutLateDeletions(List<List<String>> copies) {
    long absenceNanos =
        Math.max(justBefore(writes.deletionAwaitedNanos()), Math.max(deletedNanos, removedNanos));
    return copies.stream().mapToLong(copy -> of(copy, absenceNanos)).max().orElse(-1);
  }

  /** The time by which every write that can explain a copy had taken effect. */
  long of(List<String> copy) {
    return of(copy, ofAbsence());
  }

  private long of(List<String> copy, long absenceNanos) {
    long newest = copy.isEmpty() || semantics != KeySemantics.REGISTER ? absenceNanos : -1;
    for (int i = 0; i < copy.size(); i++) {
      newest = Math.max(newest, ofValue(copy.get(i)));
    }
    return newest;
  }

  /** The distinct times of the values in some copies, as far as they are not after a limit. */
  List<Long> upTo(long limitNanos, List<List<String>> copies) {
    List<Long> found = new ArrayList<>();
    for (List<String> copy : copies) {
      if (copy.isEmpty()) {
        addUpTo(limitNanos, ofAbsence(), found);
      }
      for (String value : MergedValue.parts(copy)) {
        addUpTo(limitNanos, ofValue(value), found);
      }
    }
    return found;
  }

  private static void addUpTo(long limitNanos, long nanos, List<Long> found) {
    if (nanos >= 0 && nanos <= limitNanos && !found.contains(nanos)) {
      found.add(nanos);
    }
  }

  /** Whether a copy can come from a write that had not taken effect before a time. */
  boolean isAsNewAs(List<String> copy, long nanos) {
    for (int i = copy.size() - 1; i >= 0; i--) {
      if (ofValue(copy.get(i)) >= nanos) {
        return true;
      }
    }
    return (copy.isEmpty() || semantics != KeySemantics.REGISTER) && ofAbsence() >= nanos;
  }

  private long ofAbsence() {
    return Math.max(justBefore(writes.absenceSettledNanos()), deletedNanos);
  }

  long ofValue(String value) {
    long known = knownTimeOf(value);
    if (known != WriteLog.UNKNOWN_VALUE) {
      return known;
    }
    List<String> parts = MergedValue.parts(value);
    return parts.size() == 1 ? OPEN : of(parts);
  }

  private long knownTimeOf(String value) {
    Note note = noted == null ? null : noted.get(value);
    return note == null ? justBefore(log.settledNanos(writes, value)) : note.atNanos;
  }

  /**
   * A value precedes the response that shows it, and so a write that begins at the same instant.
   */
  private static long justBefore(long responseNanos) {
    return responseNanos > 0 && responseNanos != OPEN ? responseNanos - 1 : responseNanos;
  }

  private boolean isExplained(String value) {
    Note note = noted == null ? null : noted.get(value);
    return note == null
        ? log.settledNanos(writes, value) != WriteLog.UNKNOWN_VALUE
        : note.isExplained;
  }

  /** Whether a copy has a value that the retained history does not explain. */
  boolean hasUnknownValue(List<String> copy) {
    for (String value : copy) {
      if (!isExplained(value)) {
        List<String> parts = MergedValue.parts(value);
        if (parts.size() == 1 || hasUnknownValue(parts)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether a value can still take effect at a later time. */
  boolean isOpen(String value) {
    return ofValue(value) == OPEN;
  }

  /** A value is stored, so it has taken effect by now, unless its client still waits for it. */
  void onStored(String value, long atNanos) {
    if (!isOpen(value)) {
      return;
    }
    for (String part : MergedValue.parts(value)) {
      KnownWrite write = writes.find(part);
      if (isOpen(part) && (write == null || write.completed)) {
        note(part, new Note(atNanos, isExplained(part)));
      }
    }
  }

  /** A server has applied a deletion. */
  void onRemoved(long atNanos) {
    removedNanos = atNanos;
  }

  /** Keeps the time of a value that later writes may push out of the history. */
  void retain(String value) {
    long known = knownTimeOf(value);
    if (known != WriteLog.UNKNOWN_VALUE) {
      note(value, new Note(known, isExplained(value)));
    }
  }

  /** A client writes a value, perhaps one that the key has had before. */
  void onInvoked(String value) {
    if (noted != null) {
      noted.remove(value);
    }
  }

  /**
   * Sets the time of a write for which the history gives none, or too early a one.
   *
   * @param value empty for a deletion
   */
  void onWritten(Optional<String> value, long atNanos) {
    value.ifPresentOrElse(
        each -> note(each, new Note(atNanos, true)), () -> deletedNanos = atNanos);
  }

  private void note(String value, Note note) {
    if (noted == null) {
      noted = new LinkedHashMap<>();
    }
    noted.remove(value);
    noted.put(value, note);
    if (noted.size() > MAX_NOTED) {
      noted.remove(noted.keySet().iterator().next());
    }
  }
}
