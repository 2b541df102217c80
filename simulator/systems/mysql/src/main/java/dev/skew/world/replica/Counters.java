package dev.skew.world.replica;

/** The values of the {@link ServerCounter}s. */
@SuppressWarnings("EnumOrdinal") // ordinals are only array indexes here
final class Counters {

  private final long[] values = new long[ServerCounter.values().length];

  long get(ServerCounter counter) {
    return values[counter.ordinal()];
  }

  void add(ServerCounter counter, long amount) {
    values[counter.ordinal()] += amount;
  }

  void increment(ServerCounter counter) {
    add(counter, 1);
  }

  /** Raises a high-water mark. */
  void raise(ServerCounter counter, long value) {
    values[counter.ordinal()] = Math.max(get(counter), value);
  }
}
