package dev.skew.world.check;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list, latest first, of past values of a key that a pending read may have observed.
 */
final class PastValue {

  final String value;

  /**
   * The logical time at which the value was replaced; operations that started earlier may have
   * observed it.
   */
  final long until;

  /**
   * Whether an overwrite replaced it, so that more writes can be linearized just before that one.
   */
  final boolean overwritten;

  final int length;
  final @Nullable PastValue older;

  PastValue(String value, long until, boolean overwritten, @Nullable PastValue older) {
    this.value = value;
    this.until = until;
    this.overwritten = overwritten;
    this.older = older;
    this.length = older == null ? 1 : older.length + 1;
  }

  /** Inserts a value in order of {@code until}. */
  static PastValue insert(@Nullable PastValue list, String value, long until, boolean overwritten) {
    List<PastValue> newer = new ArrayList<>(0);
    PastValue at = list;
    for (; at != null && at.until > until; at = at.older) {
      newer.add(at);
    }
    return prepend(newer, new PastValue(value, until, overwritten, at));
  }

  /**
   * Linearizes a conditional write after {@code target}, just before the overwrite that replaced
   * it.
   */
  static PastValue extend(@Nullable PastValue list, PastValue target, String produced) {
    List<PastValue> newer = new ArrayList<>(0);
    for (PastValue at = list; at != null && at != target; at = at.older) {
      newer.add(at);
    }
    PastValue ended = new PastValue(target.value, target.until, false, target.older);
    return prepend(newer, new PastValue(produced, target.until, /* overwritten= */ true, ended));
  }

  /** The latest entry of the value that an operation started at {@code after} may have observed. */
  static @Nullable PastValue find(
      @Nullable PastValue list, String value, long after, boolean onlyOverwritten) {
    for (PastValue at = list; at != null && at.until > after; at = at.older) {
      if ((at.overwritten || !onlyOverwritten) && at.value.equals(value)) {
        return at;
      }
    }
    return null;
  }

  /**
   * Whether each overwritten entry of a value in {@code others} that is later than {@code after}
   * has a distinct one in {@code list} that is no earlier.
   */
  static boolean hasAsManyOverwritten(
      @Nullable PastValue list, @Nullable PastValue others, String value, long after) {
    PastValue own = find(list, value, after, /* onlyOverwritten= */ true);
    for (PastValue other = find(others, value, after, /* onlyOverwritten= */ true);
        other != null;
        other = find(other.older, value, after, /* onlyOverwritten= */ true)) {
      if (own == null || own.until < other.until) {
        return false;
      }
      own = find(own.older, value, after, /* onlyOverwritten= */ true);
    }
    return true;
  }

  /** Whether every operation that may have observed {@code other} may also have observed this. */
  boolean covers(PastValue other) {
    return until >= other.until && (overwritten || !other.overwritten) && value.equals(other.value);
  }

  /** The entries that a pending operation may have observed, with normalized times. */
  static @Nullable PastValue within(@Nullable PastValue list, Horizon horizon) {
    List<PastValue> kept = new ArrayList<>();
    for (PastValue at = list; at != null; at = at.older) {
      long until = horizon.normalizeObservation(at.until);
      if (until <= 0) {
        break;
      }
      kept.add(until == at.until ? at : new PastValue(at.value, until, at.overwritten, null));
    }
    return kept.isEmpty() ? null : prepend(kept, null);
  }

  private static PastValue prepend(List<PastValue> newer, @Nullable PastValue tail) {
    PastValue list = tail;
    for (int i = newer.size() - 1; i >= 0; i--) {
      PastValue at = newer.get(i);
      list = new PastValue(at.value, at.until, at.overwritten, list);
    }
    if (list == null) {
      throw new AssertionError("both lists are empty");
    }
    return list;
  }
}
