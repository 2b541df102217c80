package dev.skew.kernel;

/**
 * The source of all randomness. Streams are forked by (purpose, name), so adding a consumer does
 * not affect other streams.
 *
 * @param value any 64 bits
 */
public record Seed(long value) {

  /** The seed of the stream that {@code name} uses for {@code purpose}; a pure function. */
  public Seed fork(String purpose, String name) {
    long forked = RandomSource.mix(value ^ Fnv.of(purpose));
    return new Seed(RandomSource.mix(forked + RandomSource.GOLDEN_GAMMA ^ Fnv.of(name)));
  }

  public RandomSource random() {
    return new RandomSource(value);
  }
}
