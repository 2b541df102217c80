package dev.skew.world.check;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An immutable linearization of all operations completed so far. */
final class Configuration {

  /** The value of the key at the end of the order. */
  final String state;

  /** The slots of the open writes that are already linearized. */
  final long[] linearized;

  /**
   * The logical time of the last linearized overwrite, or -1; a write that started earlier can be
   * linearized just before it, unobserved.
   */
  final long overwrittenAt;

  /** Past values that pending reads may have observed. */
  final @Nullable PastValue seen;

  private Configuration(
      String state, long[] linearized, long overwrittenAt, @Nullable PastValue seen) {
    this.state = state;
    this.linearized = linearized;
    this.overwrittenAt = overwrittenAt;
    this.seen = seen;
  }

  static Configuration withValue(String state) {
    return new Configuration(state, Bits.NONE, -1, null);
  }

  boolean hasLinearized(OpenWrite write) {
    return Bits.has(linearized, write.slot);
  }

  Configuration markLinearized(OpenWrite write) {
    return new Configuration(state, Bits.with(linearized, write.slot), overwrittenAt, seen);
  }

  Configuration release(OpenWrite write) {
    long[] rest = Bits.without(linearized, write.slot);
    return rest == linearized ? this : new Configuration(state, rest, overwrittenAt, seen);
  }

  /** Linearizes the write at the end of the order, at logical time {@code at}. */
  Configuration apply(OpenWrite write, long at, boolean hasReaders) {
    return new Configuration(
        write.produced,
        linearized,
        write.overwrites() ? at : overwrittenAt,
        hasReaders ? PastValue.insert(seen, state, at, write.overwrites()) : null);
  }

  /** Linearizes an overwrite just before the last one. */
  Configuration hide(OpenWrite write, boolean hasReaders) {
    if (!hasReaders) {
      return this;
    }
    return withSeen(PastValue.insert(seen, write.produced, overwrittenAt, /* overwritten= */ true));
  }

  Configuration withSeen(@Nullable PastValue pastValues) {
    return new Configuration(state, linearized, overwrittenAt, pastValues);
  }

  /** Drops the detail that no pending operation can distinguish. */
  Configuration within(Horizon horizon) {
    return new Configuration(
        state,
        linearized,
        horizon.normalizeOverwrite(overwrittenAt),
        PastValue.within(seen, horizon));
  }

  /** Assumes a value that no linearization explains. */
  Configuration assume(String value) {
    return new Configuration(value, linearized, overwrittenAt, seen);
  }

  /**
   * Whether this allows every continuation that {@code other} allows: it has the same value and at
   * least the same past values, and can omit or hide each write that only the other has linearized.
   *
   * @param open open writes by slot
   * @param oldestReader the start time of the oldest pending read
   */
  boolean dominates(Configuration other, List<@Nullable OpenWrite> open, long oldestReader) {
    return overwrittenAt >= other.overwrittenAt
        && state.equals(other.state)
        && Bits.isSubset(linearized, other.linearized)
        && canOmit(other.linearized, open)
        && hasSeenAllOf(other.seen, oldestReader)
        && hasPlacesOf(other.seen, open);
  }

  /**
   * A conditional write uses up the past value that it follows, so several that expect one value
   * need an occurrence each. For a single one, {@link #hasSeenAllOf} is enough.
   */
  private boolean hasPlacesOf(@Nullable PastValue others, List<@Nullable OpenWrite> open) {
    if (others == null || others == seen || countConditional(open) < 2) {
      return true;
    }
    for (OpenWrite write : open) {
      if (write != null
          && write.expected != null
          && !PastValue.hasAsManyOverwritten(seen, others, write.expected, write.startedAt)) {
        return false;
      }
    }
    return true;
  }

  private static int countConditional(List<@Nullable OpenWrite> open) {
    int count = 0;
    for (OpenWrite write : open) {
      count += write == null || write.overwrites() ? 0 : 1;
    }
    return count;
  }

  private boolean canOmit(long[] otherLinearized, List<@Nullable OpenWrite> open) {
    for (int word = 0; word < otherLinearized.length; word++) {
      long extra = otherLinearized[word] & ~(word < linearized.length ? linearized[word] : 0);
      for (; extra != 0; extra &= extra - 1) {
        OpenWrite write = open.get((word << 6) + Long.numberOfTrailingZeros(extra));
        boolean canHide = write != null && write.overwrites() && write.startedAt < overwrittenAt;
        if (write == null || !(write.indeterminate || canHide)) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean hasSeenAllOf(@Nullable PastValue others, long oldestReader) {
    if (others == seen) {
      return true;
    }
    // The lists are mostly equal, so walk them together and search only where they differ.
    PastValue own = seen;
    for (PastValue at = others; at != null && at.until > oldestReader; at = at.older) {
      while (own != null && own.until > at.until) {
        own = own.older;
      }
      if (own == at) {
        return true;
      }
      if (own != null && own.covers(at)) {
        own = own.older;
      } else if (PastValue.find(seen, at.value, at.until - 1, at.overwritten) == null) {
        return false;
      }
    }
    return true;
  }
}
